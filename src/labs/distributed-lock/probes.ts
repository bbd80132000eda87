import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, runTotal, usageTotal, withScope } from '../../contract/declare.ts'
import { percentile, runPercentile } from '../../kits/latencies.ts'
import { hasTokens } from './model/config.ts'
import type { LockTotals } from './model/counters.ts'
import { maxOrphanedLockTime } from './model/faults.ts'
import type { LockWorld } from './model/world.ts'
import type { LockParams, params } from './params/index.ts'

type LockProbe = Probe<typeof params, LockWorld>

/** The sliding window for lock wait percentiles. */
const WINDOW: Millis = 30_000

const total = (name: keyof LockTotals, label: string): LockProbe => counter(label, '', ({ totals }) => totals[name])

const wait = (share: number, label: string): LockProbe =>
  gauge(label, 'ms', ({ waits }, _, now) => percentile(waits, share, now, WINDOW))

export const waitingStates: readonly string[] = ['asking', 'waiting.backoff', 'waiting.queued']

const clientsInStates = (label: string, states: readonly string[]): LockProbe =>
  gauge(label, '', ({ actors }) => actors.filter(({ lock }) => states.includes(lock.state)).length)

/** The longest recent wait for a lock, whether it ended with a grant, ended with a timeout or has not ended. */
function longestWait({ actors, totals, waits }: LockWorld, { acquireTimeout }: LockParams, now: Millis): Millis {
  const lengths = [
    percentile(waits, 1, now, WINDOW),
    now - totals.gaveUpAt <= WINDOW ? acquireTimeout : NaN,
    ...actors.filter(({ lock }) => waitingStates.includes(lock.state)).map(({ requestedAt }) => now - requestedAt),
  ].filter((length) => length >= 0)
  return lengths.length > 0 ? Math.max(...lengths) : NaN
}

const ratio = (part: number, whole: number): number => (whole > 0 ? part / whole : 0)

/** Values sampled for charts, metrics and goals. Token probes refer to the first lock. */
export const probes = {
  acquired: withScope({ covers: 'usage' }, total('acquired', 'Locks acquired')),
  gaveUp: total('gaveUp', 'Acquire timeouts'),
  lost: total('lost', 'Lost locks detected by clients'),
  requests: withScope({ covers: 'usage' }, total('requests', 'Acquire requests')),
  accepted: withScope({ covers: 'usage' }, total('accepted', 'Writes accepted')),
  rejected: total('rejected', 'Writes rejected'),
  conflicts: total('conflicts', 'Stale writes accepted'),
  conflictsSoFar: runTotal('Total stale writes', '', ({ totals }) => totals.conflicts),
  acceptedSoFar: usageTotal('Total accepted writes', '', ({ totals }) => totals.accepted),
  rightWrites: usageTotal('Valid writes', '', ({ totals }) => totals.accepted - totals.conflicts),
  p50: withScope(
    { omits: 'gaveUp', percentile: { rank: 0.5, of: 'acquired' } },
    wait(0.5, 'Median wait until a lock is granted'),
  ),
  p95: withScope(
    { wholeRun: 'runP95', omits: 'gaveUp', percentile: { rank: 0.95, of: 'acquired' } },
    wait(0.95, '95th percentile of the wait until a lock is granted'),
  ),
  longestWait: gauge('Longest recent wait for a lock', 'ms', longestWait),
  issued: usageTotal('Latest token issued', '', ({ groundTruth }, params) =>
    hasTokens(params) && groundTruth.issued[0] ? groundTruth.issued[0] : NaN,
  ),
  seen: usageTotal('Highest token that the storage accepted', '', ({ unfenced, fenced }, params) => {
    const stored = (params.fencing === 'none' ? unfenced : fenced)[0]
    return stored && hasTokens(params) && stored.highestAccepted > 0 ? stored.highestAccepted : NaN
  }),
  written: usageTotal('Token of the last accepted write', '', ({ unfenced, fenced }, params) => {
    const stored = (params.fencing === 'none' ? unfenced : fenced)[0]
    return stored && hasTokens(params) && stored.token > 0 ? stored.token : NaN
  }),
  holding: clientsInStates('Clients acting as lock holder', ['holding.working', 'holding.renewing']),
  waiting: clientsInStates('Waiting clients', waitingStates),
  falseExpiryShare: runStatistic('Locks lost while in use', 'share', ({ totals }) =>
    ratio(totals.falseExpiries, totals.acquired),
  ),
  orphanTime: {
    label: 'Longest hold by a crashed client',
    unit: 'ms',
    kind: 'level',
    covers: 'run',
    read: (world, _, now) => maxOrphanedLockTime(world, now),
    unfinished: ({ groundTruth }) => groundTruth.orphanedAt.some((since) => since >= 0),
  },
  requestsEach: runStatistic('Requests per acquisition', '', ({ totals }) =>
    totals.acquired > 0 ? totals.requests / totals.acquired : NaN,
  ),
  gaveUpShare: runStatistic('Acquire timeout rate', 'share', ({ totals }) => ratio(totals.gaveUp, totals.started)),
  runP95: {
    label: 'Wait p95, whole run',
    unit: 'ms',
    kind: 'level',
    covers: 'run',
    omits: 'gaveUp',
    percentile: { rank: 0.95, of: 'acquired' },
    read: ({ waits }) => runPercentile(waits, 0.95),
  },
} as const satisfies Readonly<Record<string, LockProbe>>

/** Sampling period of all probes. */
export const SAMPLE_INTERVAL: Millis = 100
