import { coordinate, type Estimate, estimateMean, type Theory } from '../../../contract/theory.ts'
import { majority, recordResponse, redlock, remainingValidity, startRound } from '../../../engines/lock/quorum.ts'
import { createService, type LockConfig, lockOf, redisLock } from '../../../engines/lock/service.ts'
import { acquire } from '../../../engines/lock/service-operations.ts'
import { createStorageRecord, type FencingRule, tryWrite } from '../../../engines/lock/storage.ts'
import { exp } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'

const redlockValidity: Theory = {
  key: 'redlockValidity',
  title: 'Redlock validity time',
  law: 'validity = TTL − elapsed − drift, drift = 0.01 · TTL + 2 ms',
  source: 'Redis documentation, Distributed Locks with Redis, and its reference clients',
  pitfall:
    'Elapsed time is measured from before the first request. The result assumes no clock jumps and does not ' +
    'protect against a later pause.',
  x: { name: 'elapsed', label: 'Milliseconds to reach a majority', min: 0, max: 500 },
  y: { label: 'Validity in milliseconds' },
  curves: [{ ttl: 10_000 }, { ttl: 1000 }, { ttl: 200 }],
  expected: (at) => Math.max(0, remainingValidity(redlock, coordinate(at, 'ttl'), coordinate(at, 'elapsed'))),
  measure(at) {
    const round = startRound(redlock, coordinate(at, 'ttl'), 0)
    const elapsed = coordinate(at, 'elapsed')
    for (let node = 0; node < majority(redlock.nodes); node += 1) recordResponse(round, redlock, node, true, elapsed)
    return { value: round.validUntil - round.decidedAt, error: 0 }
  },
  replications: 1,
  rows: [
    { at: { ttl: 10_000, elapsed: 50 }, printed: 9848, absolute: 0 },
    { at: { ttl: 10_000, elapsed: 500 }, printed: 9398, absolute: 0 },
    { at: { ttl: 1000, elapsed: 20 } },
    { at: { ttl: 200, elapsed: 5 }, printed: 191, absolute: 0 },
  ],
}

const TRIALS = 5000
const lease: LockConfig = { ...redisLock, over: 'atOrAfter' }

interface Pauses {
  readonly stale: number
  readonly accepted: number
}

/**
 * Measures how often stale writes are attempted and accepted. In each trial a holder pauses and then writes. If the
 * pause outlasts `ttl` seconds, another client acquires the lock and writes first.
 */
function simulatePauses(ttl: number, theta: number, rule: FencingRule, random: Random): Pauses {
  const service = createService(1)
  const lock = lockOf(service, 0)
  const stored = createStorageRecord()
  let stale = 0
  let accepted = 0
  let now = 0
  for (let trial = 1; trial <= TRIALS; trial += 1) {
    acquire(service, lease, 0, { client: 1, owner: 2 * trial }, ttl, now)
    const { token } = lock
    const wakes = now + random.exponential(theta)
    const expired = acquire(service, lease, 0, { client: 2, owner: 2 * trial + 1 }, ttl, wakes) === 'granted'
    if (expired) {
      stale += 1
      tryWrite(stored, rule, 2, lock.token, wakes)
    }
    if (tryWrite(stored, rule, 1, token, wakes) && expired) accepted += 1
    now = wakes + 2 * ttl
  }
  return { stale: stale / TRIALS, accepted: accepted / TRIALS }
}

const source = 'Kleppmann, How to Do Distributed Locking, 2016; exponential pauses'

const pauseTheory = (
  of: Pick<Theory, 'key' | 'title' | 'law' | 'pitfall' | 'rows'>,
  rule: FencingRule,
  value: (found: Pauses) => number,
  expected: Theory['expected'],
): Theory => ({
  ...of,
  source,
  x: { name: 'theta', label: 'Mean pause θ in seconds', min: 0.5, max: 20 },
  y: { label: 'Fraction of acquisitions' },
  curves: [{ validity: 10 }, { validity: 5 }],
  expected,
  measure: (at, replications, random): Estimate =>
    estimateMean(replications, () =>
      value(simulatePauses(coordinate(at, 'validity'), coordinate(at, 'theta'), rule, random)),
    ),
  replications: 20,
})

const expiryProbability: Theory['expected'] = (at) => exp(-coordinate(at, 'validity') / coordinate(at, 'theta'))

const points = { usual: { validity: 10, theta: 2 }, long: { validity: 5, theta: 5 } }

const staleAttempts = pauseTheory(
  {
    key: 'staleAttempts',
    title: 'Pauses that outlast the lock',
    law: 'P(pause > validity) = e^(−validity ÷ θ), for pauses that are exponential with mean θ',
    pitfall:
      'A longer TTL makes this rarer but never impossible, and a crashed holder then blocks other clients for longer.',
    rows: [{ at: points.usual, printed: 0.00674, relative: 0.2 }, { at: points.long }],
  },
  'none',
  ({ stale }) => stale,
  expiryProbability,
)

const staleAccepted = pauseTheory(
  {
    key: 'staleAccepted',
    title: 'Stale writes accepted with fencing',
    law: '0 for any pause, provided that the next holder has written first',
    pitfall:
      'A stale write is still accepted until the storage has seen the new token, so the new holder must ' +
      'register it first.',
    rows: [{ at: points.usual, printed: 0, absolute: 0 }, { at: points.long }],
  },
  'maxSeen',
  ({ accepted }) => accepted,
  () => 0,
)

/** Theory checks for lock validity, long pauses and fencing. */
export const safetyTheory: readonly Theory[] = [redlockValidity, staleAttempts, staleAccepted]
