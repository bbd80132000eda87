import type { Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import { allOf, type Requirement } from '../../../course/model/check.ts'
import type { GatewayWorld } from '../model/world.ts'
import type { GatewayParams, params } from '../params/index.ts'
import {
  admitsCorrectly,
  failsAtMost,
  type Judge,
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
  judges: () => readonly Judge[],
): Check<typeof params, GatewayWorld> {
  return {
    situation,
    until,
    ...story,
    fixed: { ...system, ...story.fixed },
    createJudge: () => allOf([routesIfPossible(), ...judges()]),
  }
}

export const rules: readonly Requirement<typeof params, GatewayWorld>[] = [
  {
    key: 'authentication',
    title: 'Only a missing, unverified or expired token is unauthenticated',
    checks: [
      run('Half of the tokens are invalid.', 3000, { fixed: { ...ample, badTokens: 0.5 } }, () => [admitsCorrectly()]),
    ],
  },
  {
    key: 'authorization',
    title: 'A token without the required scope is forbidden',
    checks: [
      run('Some tokens lack the scope.', 1000, { fixed: { ...ample, noScope: 0.4 } }, () => [admitsCorrectly()]),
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
    ],
  },
  {
    key: 'order',
    title: 'Rejected requests do not use up the global limit',
    checks: [
      run(
        'A greedy user and a token forger each send 80 requests per second.',
        1500,
        { fixed: { ...ample, noisyRate: 80, forgedRate: 80 } },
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
    ],
  },
  {
    key: 'breaker',
    title: 'A backend that is down for 6 s fails at most 15 requests, and scattered errors cause no 503',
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
    ],
  },
  {
    key: 'recovery',
    title: 'Five seconds after it recovers, a backend gets at least 15% again',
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
    ],
  },
]
