import { formatDuration, type Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import { allOf, drawChecks, type Requirement } from '../../../course/model/check.ts'
import type { GatewayWorld } from '../model/world.ts'
import type { GatewayParams, params } from '../params/index.ts'
import {
  admitsCorrectly,
  alwaysRoutes,
  failsAtMost,
  type GatewayJudge,
  keepsLimit,
  respondsWithin,
  routesIfPossible,
  sendsShare,
} from './coding-judges.ts'

/** Three backends that can serve 20 requests per second each. */
export const system: Partial<GatewayParams> = {
  arrivalRate: 24,
  arrivals: 'even',
  users: 24,
  badTokens: 0,
  noScope: 0,
  backends: 3,
  workers: 2,
  serviceTime: 100,
  serviceDistribution: 'constant',
  userRate: 5,
  userBurst: 12,
  globalRate: 50,
  globalBurst: 25,
  errorsInRow: 4,
  openWait: 2000,
}

/** One backend can serve everything, so the rules about admission need no load balancing. */
const ample = { workers: 20 }
/** Slow requests succeed, so only their load gives a slow backend away. */
const withoutTimeouts = { tryTimeout: 10_000, timeout: 10_000 }
const allBackends = (condition: GatewayParams['backend1']) => ({
  backend1: condition,
  backend2: condition,
  backend3: condition,
})

function run(
  situation: string,
  until: Millis,
  story: Check<typeof params>,
  judges: () => readonly GatewayJudge[],
): Check<typeof params, GatewayWorld> {
  return {
    situation,
    until,
    ...story,
    fixed: { ...system, ...story.fixed },
    createJudge: () => allOf([routesIfPossible(), ...judges()]),
  }
}

/** Many ordinary users, so that none of them reaches a low limit by chance. */
const otherUserLimits = drawChecks(2, (between, turn) => {
  const limits =
    turn === 0
      ? { userRate: between(1, 3), userBurst: between(5, 7) }
      : { userRate: between(9, 12), userBurst: between(18, 22) }
  const at = 100 * between(2, 8)
  const story = { fixed: { ...ample, ...limits, arrivalRate: 4, users: 100 }, acts: [{ at, set: { noisyRate: 35 } }] }
  return run(`From ${formatDuration(at)} on, one user sends 35 requests per second.`, at + 2000, story, () => [
    admitsCorrectly(),
    keepsLimit('user', at),
  ])
})

/** A bucket must fill no further than its burst, and must outlast the arrival of many other users. */
const returningFloods = drawChecks(1, (between) => {
  const at = 1000 * between(5, 7)
  const fixed = { ...ample, arrivalRate: 1, users: 200, userRate: 3, userBurst: 6, noisyRate: 30, globalRate: 200 }
  const acts = [
    { at: 400, set: { noisyRate: 0 } },
    { at, set: { noisyRate: 30, arrivalRate: 60 } },
  ]
  const situation = `One user floods briefly, and again from ${formatDuration(at)} on, when many others arrive too.`
  return run(situation, at + 2000, { fixed, acts }, () => [admitsCorrectly(), keepsLimit('user', at)])
})

const otherGlobalLimits = drawChecks(1, (between) => {
  const at = 100 * between(20, 30)
  const fixed = { ...ample, arrivalRate: 2, globalRate: between(15, 25), globalBurst: between(8, 12) }
  const story = { fixed, acts: [{ at, set: { accountsRate: 60 } }] }
  return run(`From ${formatDuration(at)} on, 40 accounts send 60 requests per second.`, at + 1500, story, () => [
    admitsCorrectly('global-limit'),
    keepsLimit('global', at),
  ])
})

const impersonations = drawChecks(1, (between) => {
  const fixed = { ...ample, users: 1, arrivalRate: between(26, 34), badTokens: 0.9 }
  const situation =
    'Nine in ten requests that name one user have an invalid token. Only the valid ones may count towards that user’s limit.'
  return run(situation, 3000, { fixed }, () => [admitsCorrectly()])
})

const otherPools = drawChecks(2, (between, turn) => {
  const backends = turn === 0 ? between(5, 6) : 2
  const arrivalRate = 15 * backends
  const fixed = { backends, arrivalRate, users: 100, globalRate: 200 }
  return run(`${arrivalRate} requests per second need all ${backends} backends.`, 3000 - 1500 * turn, { fixed }, () => [
    admitsCorrectly(),
    respondsWithin(500),
  ])
})

const setBackend = (at: Millis, index: number, condition: GatewayParams['backend1']) => ({
  at,
  set: { [`backend${index + 1}`]: condition },
})

const eagerBreakers = drawChecks(2, (between, turn) => {
  const openWait = 1000 * (turn === 0 ? between(8, 12) : between(45, 50))
  const at = 100 * between(3, 9)
  const story = {
    fixed: {
      backends: 2,
      workers: 4,
      arrivalRate: turn === 0 ? 16 : 1,
      errorsInRow: 1,
      openWait,
      openWaitLongest: 60_000,
    },
    acts: [setBackend(at, 0, 'fails')],
  }
  const situation =
    `failureThreshold is 1, and recoveryTimeout is ${formatDuration(openWait)}. ` +
    'Backend 1 (index 0) is down for almost that long.'
  return run(situation, openWait, story, () => [admitsCorrectly(), failsAtMost(4)])
})

/** Each outage stays below the threshold. Together they exceed it, but two successes separate them. */
const patientBreakers = drawChecks(1, (between) => {
  const at = 100 * between(3, 9) + 50
  const fixed = { ...ample, backends: 1, arrivalRate: 10, errorsInRow: between(11, 14) }
  const failures = fixed.errorsInRow - 3
  const outage = 100 * failures
  const second = at + outage + 200
  const acts = [at, second].flatMap((from) => [setBackend(from, 0, 'fails'), setBackend(from + outage, 0, 'healthy')])
  const situation = `The only backend fails ${failures} requests in a row, serves two, and fails another ${failures}.`
  return run(situation, second + outage + 500, { fixed, acts }, () => [alwaysRoutes])
})

const relapses = drawChecks(1, (between) => {
  const index = between(0, 1)
  const first = 100 * between(3, 9)
  const second = first + 7500
  const acts = [first, second].flatMap((at) => [
    setBackend(at, index, 'fails'),
    setBackend(at + 2000, index, 'healthy'),
  ])
  const fixed = { backends: 2, workers: 4, errorsInRow: 3, openWait: 1000 }
  const situation =
    `Backend ${index + 1} of 2 is down for 2 s at ${formatDuration(first)}, ` +
    `and again at ${formatDuration(second)}. recoveryTimeout is 1 s.`
  return run(situation, second + 7500, { fixed, acts }, () => [
    admitsCorrectly(),
    sendsShare(index, first + 6000, { min: 15, until: second }),
    failsAtMost(9, second),
    sendsShare(index, second + 6000, { min: 15 }),
  ])
})

/** Slow requests keep all three backends busy at a low request rate, which keeps a long run cheap. */
const lightTraffic = {
  ...withoutTimeouts,
  arrivalRate: 10,
  serviceTime: 400,
  workers: 8,
  errorsInRow: 2,
  openWait: 1000,
}

const longOutage = run(
  'Backends 2 and 3 are down for the first 8 s. failureThreshold is 2, and recoveryTimeout is 1 s.',
  15_000,
  {
    fixed: { ...lightTraffic, backend2: 'fails', backend3: 'refuses' },
    acts: [{ at: 8000, set: allBackends('healthy') }],
  },
  () => [admitsCorrectly(), failsAtMost(38), sendsShare(1, 12_000, { min: 15 }), sendsShare(2, 12_000, { min: 15 })],
)

const slowSpell = run(
  'Backend 1 is five times slower for the first 3 s, and recoveryTimeout is 1 s.',
  11_000,
  { fixed: { ...lightTraffic, slowFactor: 5, backend1: 'slow' }, acts: [setBackend(3000, 0, 'healthy')] },
  () => [admitsCorrectly(), sendsShare(0, 7000, { min: 15 })],
)

export const rules: readonly Requirement<typeof params, GatewayWorld>[] = [
  {
    key: 'authentication',
    title: 'Only a missing, unverified or expired token is unauthenticated, whatever its scopes',
    checks: [
      run('Half of the tokens are invalid.', 3000, { fixed: { ...ample, badTokens: 0.5 } }, () => [admitsCorrectly()]),
    ],
  },
  {
    key: 'authorization',
    title: 'A valid token without the request’s exact scope is forbidden',
    checks: [
      run('Some tokens lack the scope.', 2000, { fixed: { ...ample, noScope: 0.4 } }, () => [admitsCorrectly()]),
    ],
  },
  {
    key: 'user-limit',
    title: 'A greedy user gets its burst and rate, and others are unaffected',
    checks: [
      run(
        'One user sends 30 requests per second.',
        4000,
        { fixed: { ...ample, arrivalRate: 8, noisyRate: 30 } },
        () => [admitsCorrectly(), keepsLimit('user', 0)],
      ),
      ...otherUserLimits,
      ...returningFloods,
    ],
  },
  {
    key: 'global-limit',
    title: 'A flood from many users is held to the global burst and rate',
    checks: [
      run(
        'From 1 s on, 40 accounts send 100 requests per second.',
        3000,
        { fixed: { ...ample, arrivalRate: 4 }, acts: [{ at: 1000, set: { accountsRate: 100 } }] },
        () => [admitsCorrectly('global-limit'), keepsLimit('global', 1000)],
      ),
      ...otherGlobalLimits,
    ],
  },
  {
    key: 'order',
    title: 'Rejected requests do not use up the global limit, nor invalid tokens a user’s limit',
    checks: [
      run(
        'A greedy user and a token forger each send 80 requests per second.',
        1500,
        { fixed: { ...ample, noisyRate: 80, forgedRate: 80 } },
        () => [admitsCorrectly()],
      ),
      ...impersonations,
      run(
        'Of 100 requests per second, most have an invalid token or lack the scope. globalRate is 30.',
        1500,
        {
          fixed: {
            ...ample,
            arrivalRate: 100,
            users: 200,
            badTokens: 0.3,
            noScope: 0.6,
            globalRate: 30,
            globalBurst: 12,
          },
        },
        () => [admitsCorrectly()],
      ),
    ],
  },
  {
    key: 'load',
    title: 'Requests follow load: none takes over 500 ms on healthy backends, and a slow one gets at most 20%',
    checks: [
      run('48 requests per second need all three backends.', 3500, { fixed: { arrivalRate: 48 } }, () => [
        admitsCorrectly(),
        respondsWithin(500),
      ]),
      ...[0, 2].map((index) =>
        run(
          `Backend ${index + 1} becomes ten times slower at 1 s.`,
          6000,
          { fixed: withoutTimeouts, acts: [{ at: 1000, set: { [`backend${index + 1}`]: 'slow' } }] },
          () => [admitsCorrectly(), sendsShare(index, 2000, { max: 20 })],
        ),
      ),
      ...otherPools,
    ],
  },
  {
    key: 'breaker',
    title:
      'A backend that is down fails at most failureThreshold requests per recoveryTimeout, plus 3. ' +
      'Fewer failures in a row cause no 503',
    checks: [
      run(
        'From 1 s on, backend 1 (index 0) fails in 2 ms, so it looks idle.',
        7000,
        { acts: [{ at: 1000, set: { backend1: 'fails' } }] },
        () => [admitsCorrectly(), failsAtMost(15)],
      ),
      run('Every backend fails 10% of its requests at random.', 8000, { fixed: { flaky: 0.1 } }, () => [
        admitsCorrectly(),
      ]),
      ...eagerBreakers,
      ...patientBreakers,
    ],
  },
  {
    key: 'recovery',
    title: 'From recoveryTimeout + 3 s after it recovers, a backend that was down or slow gets at least 15% again',
    checks: [
      run(
        'Backend 2 is down for the first 3 s.',
        10_500,
        { fixed: { backend2: 'fails' }, acts: [{ at: 3000, set: { backend2: 'healthy' } }] },
        () => [admitsCorrectly(), failsAtMost(15), sendsShare(1, 8000, { min: 15 })],
      ),
      run(
        'All backends are down for the first second.',
        7000,
        { fixed: allBackends('fails'), acts: [{ at: 1000, set: { ...allBackends('healthy'), arrivalRate: 8 } }] },
        () => [admitsCorrectly()],
      ),
      ...relapses,
      longOutage,
      slowSpell,
    ],
  },
]
