import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

/** Tuning challenges, each evaluated over several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'noisy',
    title: 'Contain a noisy neighbour',
    text:
      'User 1 floods every 15 s while 99 others each send four calls per 10 s. The global limit is 70 per ' +
      'second. Reject at most 0.1% of the other users’ calls, and still allow user 1 at least 60 calls per minute.',
    background: 'The **user rate** is the refill rate of each user’s bucket.',
    fixed: {
      focus: 'gates',
      users: 100,
      addresses: 100,
      background: 40,
      pattern: 'bursts',
      patternCalls: 300,
      patternSpread: 1000,
      patternEvery: 15_000,
      globalRate: 70,
      cost: 1,
      gaps: 'poisson',
      inequality: 0,
    },
    until: 60_000,
    goals: [
      { probe: 'othersRefused', atMost: 0.001 },
      { probe: 'firstAdmitted', atLeast: 60 },
    ],
    controls: ['userBurst', 'userRate'],
    screen: { chart: 'users', pictureHeight: 240 },
    explain(missed, _settings, { refusedByAll = 0 }) {
      if (missed === 'firstAdmitted')
        return (
          'A burst of {userBurst} and a rate of {userRate} protect the others, ' +
          'but allow too little of each of user 1’s floods.'
        )
      if (refusedByAll > 0)
        return (
          'A burst of {userBurst} and a rate of {userRate} let user 1 empty the global bucket, so the global limit ' +
          'rejected other users’ calls.'
        )
      return 'A burst of {userBurst} and a rate of {userRate} are so tight that ordinary users hit their own limit.'
    },
    hint:
      '“Multi-tier: user burst” determines how much of the global bucket one user can take at once. Work out ' +
      'how much of it the other users leave free. The user rate matters less.',
    solution: { userBurst: 15, userRate: 5 },
    explanation:
      'The user burst fits into what the others leave of the global bucket, so a flood empties only its own ' +
      'bucket. The user rate bounds a flood that never pauses.',
    further: [
      {
        title: 'If user 1 floods without pause, the others lose at most 1%',
        fixed: { pattern: 'steady', patternRate: 150 },
        acts: [],
        until: 20_000,
        goals: [{ probe: 'othersRefused', atMost: 0.01 }],
        misses: [
          {
            text:
              'Short floods are contained, but in a long one, user 1 takes so much of the global limit that other users are' +
              ' rejected.',
          },
        ],
      },
    ],
  },
  {
    key: 'bursts',
    title: 'Allow bursts of 200, up to 1,000 per minute',
    text:
      'User 1 sends 200 calls every 15 s, which the hybrid limiter should allow, plus two extra bursts of 300. ' +
      'Allow at most 1,000 calls in any minute and reject at most 400 in total.',
    background:
      'The hybrid limiter has three limits: a token bucket for bursts, a sustained limit per user, and an **IP ' +
      'limit** per address.',
    fixed: {
      focus: 'hybrid',
      users: 1,
      background: 0,
      pattern: 'bursts',
      patternCalls: 200,
      patternSpread: 0,
      patternEvery: 15_000,
      window: 60_000,
      cost: 1,
    },
    acts: [
      { at: 50_000, do: 'burst', with: { calls: 300 } },
      { at: 55_000, do: 'burst', with: { calls: 300 } },
    ],
    seeds: [1, 2, 3],
    until: 120_000,
    goals: [
      { probe: 'hybridMost', atMost: 1000 },
      { probe: 'hybridRefused', atMost: 400 },
    ],
    controls: ['hybridBurst', 'hybridRate', 'hybridLimit', 'hybridAddress'],
    screen: { chart: 'reasons', diagram: false, pictureHeight: 170 },
    explain(missed) {
      if (missed === 'hybridMost')
        return (
          'The sustained limit of {hybridLimit} ' +
          'and the IP limit of {hybridAddress} both let the extra bursts through.'
        )
      return (
        'The tightest limit decides. The burst limit rejected {refusedByUser} calls, the sustained limit ' +
        '{refusedByWindow}, and the IP limit {refusedByAddress}.'
      )
    },
    hint: 'The tightest limit determines the result. Which of the three rejects first?',
    solution: { hybridAddress: 1000 },
    explanation:
      'A call must pass all three limits, so the tightest decides. With the IP limit raised, the regular bursts ' +
      'fit, and the sustained limit still caps the total.',
  },
  {
    key: 'distributed',
    title: 'Share one limit across four gateways',
    text:
      'User 1 sends 60 calls per second, plus a burst of 300 every 4 s. Four gateways are each 20 ms from ' +
      'the shared server, and one clock is 800 ms ahead. ' +
      'Allow at most 202 calls in any 10 s, and 1,200 ± 1% in one minute.',
    background:
      'The gateways share one sliding log. The **counter update strategy** orders their check and their update ' +
      'of it, and the **timestamp source** is the clock that dates its entries.',
    fixed: {
      focus: 'distributed',
      users: 1,
      gateways: 4,
      latency: 20,
      jitter: 0.5,
      skew: 800,
      resolution: 1,
      background: 60,
      gaps: 'poisson',
      pattern: 'bursts',
      patternCalls: 300,
      patternSpread: 200,
      patternEvery: 4000,
      window: 10_000,
      cost: 1,
      server: 'up',
    },
    until: 60_000,
    goals: [
      { probe: 'sharedMost', atMost: 202 },
      { probe: 'sharedAdmitted', atLeast: 1188, atMost: 1212 },
    ],
    controls: ['limit', 'order', 'clock'],
    screen: { chart: 'outcomes', diagram: false, pictureHeight: 170 },
    explain(missed, { limit, order, clock }) {
      if (missed === 'sharedAdmitted' && limit < 198)
        return 'A limit of {limit} per 10 s is too low for 1,200 calls in a minute.'
      if (missed === 'sharedAdmitted') return undefined
      if (limit > 202) return 'The limit itself allows {limit} calls in 10 s.'
      if (order === 'alone') return 'Each gateway counts alone, so each of the four allows the whole limit.'
      if (order === 'readThenAdd')
        return (
          'Gateways read the count and add to it in separate steps, so calls that arrive in between all see the ' +
          'same free capacity.'
        )
      if (clock === 'gateway')
        return 'The gateway whose clock is ahead expires entries 800 ms early, which frees capacity too soon.'
      return undefined
    },
    hint:
      'Lowering the limit costs too much throughput. Between which two steps can another gateway read the same ' +
      'count? Which clock expires the entries?',
    solution: { limit: 200, order: 'atomic', clock: 'server' },
    explanation:
      'An atomic update leaves no gap in which two gateways see the same free capacity. With the server’s ' +
      'clock, no gateway expires entries early.',
  },
])
