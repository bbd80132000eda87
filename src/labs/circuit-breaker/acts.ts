import { group, oneOf } from '../../contract/declare.ts'
import type { Act } from '../../contract/lab.ts'
import { type Outcome, SERVER_ERROR } from '../../kits/faults.ts'
import type { BreakerEvent } from './model/events.ts'
import type { BreakerParams, params } from './params/index.ts'

type BreakerAct = Act<typeof params, BreakerEvent>

const healed: Partial<BreakerParams> = {
  backend: 'up',
  connectionErrors: 0,
  lostAnswers: 0,
  serverErrors: 0,
  clientErrors: 0,
}

/** Actions that the user can trigger during a run. */
export const acts = {
  burst: {
    label: 'Burst of calls',
    help: 'Sends many calls simultaneously.',
    group: 'load',
    icon: 'zap',
    key: '1',
    flag: 'burst of {calls}',
    args: {
      calls: {
        kind: 'number',
        group: 'load',
        label: 'Calls',
        help: 'Number of simultaneous calls.',
        unit: 'calls',
        min: 1,
        max: 1000,
        step: 1,
        default: 50,
      },
    },
    event: ({ calls = 0 }) => ({ type: 'burst', calls }),
  },
  call: {
    label: 'One call',
    help: 'Sends one deterministic call that takes exactly the mean service time.',
    group: 'load',
    icon: 'step-forward',
    key: '2',
    flag: 'one call',
    args: group('load', {
      fault: oneOf(0, 'Ends with', 'The outcome of the call.', [
        'success',
        'a connection error',
        'no response',
        'a 5xx',
        'a 4xx',
      ]),
    }),
    event: ({ fault = 0 }) => ({ type: 'single', fault: fault as Outcome }),
  },
  badCall: {
    label: 'Failing call',
    help: 'Sends one call that returns a server error.',
    group: 'load',
    icon: 'triangle-alert',
    key: '3',
    flag: 'one failing call',
    event: () => ({ type: 'single', fault: SERVER_ERROR }),
  },
  kill: {
    label: 'Take backend down',
    help: 'Stops the backend. Calls in progress are lost.',
    group: 'faults',
    icon: 'power',
    key: 'k',
    flag: 'backend down',
    sets: { backend: 'down' },
  },
  heal: {
    label: 'Restore backend',
    help: 'Brings the backend up and sets all error rates to 0.',
    group: 'faults',
    icon: 'power',
    key: 'h',
    flag: 'healed',
    sets: healed,
  },
  reset: {
    label: 'Restore breaker',
    help: 'Resets the breaker, which closes it and clears its counts.',
    group: 'faults',
    icon: 'rotate-ccw',
    key: 'c',
    flag: 'breaker reset',
    event: () => ({ type: 'reset' }),
  },
  force: {
    label: 'Force open',
    help: 'Rejects every call until the breaker is reset.',
    group: 'faults',
    icon: 'pin',
    key: 'o',
    flag: 'forced open',
    endedBy: 'reset',
    event: () => ({ type: 'force' }),
  },
  disable: {
    label: 'Disable',
    help: 'Allows every call until the breaker is reset.',
    group: 'faults',
    icon: 'split',
    key: 'd',
    flag: 'breaker disabled',
    endedBy: 'reset',
    event: () => ({ type: 'disable' }),
  },
  sendOne: {
    label: 'Send one',
    help: 'Sends one call and marks its path. It meets the same faults as any other call, and is not retried.',
    group: 'load',
    icon: 'step-forward',
    key: '4',
    flag: 'one call',
    event: () => ({ type: 'tracked' }),
  },
} as const satisfies Readonly<Record<string, BreakerAct>>
