import type { Act } from '../../contract/lab.ts'
import type { NumberParam } from '../../contract/param.ts'
import type { LimiterEvent } from './model/events.ts'
import type { params } from './params/index.ts'

type LimiterAct = Act<typeof params, LimiterEvent>

const argument = { kind: 'number', group: 'load', min: 1, max: 1000, step: 1, unit: '' } as const

const user = {
  ...argument,
  label: 'User',
  help: 'The user who sends the calls, capped at the number of users.',
  default: 1,
} as const satisfies NumberParam

/** Actions that the user can trigger during a run. */
export const acts = {
  burst: {
    label: 'Send a burst',
    help: 'User 1 sends 25 calls simultaneously, on top of the traffic pattern.',
    group: 'load',
    icon: 'zap',
    key: '1',
    flag: 'burst of {calls}',
    args: {
      calls: {
        ...argument,
        label: 'Calls',
        help: 'Number of simultaneous calls.',
        unit: 'calls',
        default: 25,
        limits: { max: 10_000, reason: 'they all arrive in one event' },
      },
      user,
    },
    event: ({ calls = 25, user: who = 1 }) => ({ type: 'burst', calls, user: who }),
  },
  call: {
    label: 'One call',
    help: 'User 1 sends one call.',
    group: 'load',
    icon: 'step-forward',
    key: '2',
    flag: 'one call',
    args: { user },
    event: ({ user: who = 1 }) => ({ type: 'burst', calls: 1, user: who }),
  },
  setTokens: {
    label: 'Set tokens',
    help: 'Sets the selected user’s bucket to 45 tokens, or to its capacity if that is lower.',
    group: 'mechanism',
    icon: 'pin',
    key: 't',
    flag: '{tokens} tokens left',
    args: {
      tokens: {
        ...argument,
        group: 'mechanism',
        label: 'Tokens',
        help: 'Number of tokens, up to the bucket’s capacity.',
        unit: 'tokens',
        min: 0,
        default: 45,
      },
    },
    event: ({ tokens = 45 }) => ({ type: 'setTokens', tokens }),
  },
  forget: {
    label: 'Reset limiters',
    help: 'Clears the state of every limiter.',
    group: 'mechanism',
    icon: 'rotate-ccw',
    key: 'c',
    flag: 'limiters reset',
    event: () => ({ type: 'forget' }),
  },
  setBack: {
    label: 'Clock back 10 s',
    help: 'Sets the limiters’ clock back. The naive token bucket loses tokens as a result.',
    group: 'faults',
    icon: 'clock',
    key: 'k',
    flag: 'clock back {seconds} s',
    args: {
      seconds: {
        ...argument,
        group: 'faults',
        label: 'Seconds',
        help: 'How far the clock is set back.',
        max: 60,
        default: 10,
      },
    },
    event: ({ seconds = 10 }) => ({ type: 'setBack', duration: seconds * 1000 }),
  },
  cut: {
    label: 'Stop server',
    help: 'Makes the distributed limiter’s shared server unreachable.',
    group: 'faults',
    icon: 'power',
    key: 'd',
    flag: 'server down',
    sets: { server: 'away' },
  },
  mend: {
    label: 'Restore server',
    help: 'Makes the shared server reachable again.',
    group: 'faults',
    icon: 'wrench',
    key: 'h',
    flag: 'server restored',
    sets: { server: 'up' },
  },
  sendOne: {
    label: 'Send one',
    help: 'The selected user sends one call, and its path is marked.',
    group: 'load',
    icon: 'step-forward',
    key: '3',
    flag: 'one call',
    event: () => ({ type: 'tracked' }),
  },
  flood: {
    label: 'Flood from user 1',
    help: 'User 1 sends 20 calls per second, in place of its traffic pattern.',
    group: 'load',
    icon: 'megaphone',
    key: '4',
    flag: 'user 1 floods',
    endedBy: 'endFlood',
    sets: { pattern: 'steady', patternRate: 20 },
  },
  endFlood: {
    label: 'Restore normal rate',
    help: 'Sets user 1’s rate to one call every two seconds.',
    group: 'load',
    icon: 'wrench',
    key: '5',
    flag: 'flood ends',
    sets: { patternRate: 0.5 },
  },
} as const satisfies Readonly<Record<string, LimiterAct>>
