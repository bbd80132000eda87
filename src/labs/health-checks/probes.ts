import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, runTotal, withScope } from '../../contract/declare.ts'
import type { Check } from '../../engines/health/check.ts'
import type { Rotation } from '../../engines/health/rotation.ts'
import { percentile } from '../../kits/latencies.ts'
import { getMaxDetectionTime } from './model/rotation.ts'
import { BALANCER_CHECK, DB, LIVENESS_PROBE, READINESS_PROBE, STARTUP_PROBE } from './model/topology.ts'
import { getCheckConfig, getCheckState, type HealthTotals, type HealthWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type HealthProbe = Probe<typeof params, HealthWorld>

/** Sliding window for check latency. */
const WINDOW: Millis = 10_000
const SECOND: Millis = 1000

const total = (name: keyof HealthTotals, label: string): HealthProbe =>
  counter(label, 'requests', ({ totals }) => totals[name])

const times = (name: keyof HealthTotals, label: string): HealthProbe =>
  runTotal(label, '', ({ totals }) => totals[name])

/** Maximum recent latency of a check, in seconds. A timed-out run counts as its timeout. */
const maxCheckLatency = (source: number, label: string): HealthProbe =>
  gauge(label, '', ({ checkLatencies }, _, now) => {
    const runs = checkLatencies[source]
    return runs ? percentile(runs, 1, now, WINDOW) / SECOND : NaN
  })

const receiving = (service: number, label: string): HealthProbe =>
  gauge(label, '', ({ rotations }) => (rotations[service] as Rotation).size)

/** Queued work at a dependency, in seconds. */
const backlog = (dependency: number, label: string): HealthProbe =>
  gauge(label, '', ({ freeAt }, _, now) => Math.max(0, (freeAt[dependency] as number) - now) / SECOND)

const verdicts = ({ replicas }: HealthWorld, wanted: Check['verdict']): number => {
  let count = 0
  for (const { checks } of replicas) for (const { verdict } of checks) if (verdict === wanted) count += 1
  return count
}

/** The longest current series of failures of a probe on any pod, up to its threshold. NaN if the probe is off. */
function countFailuresInARow({ replicas, rules }: HealthWorld, source: number): number {
  const threshold = getCheckConfig(rules, source)?.fall
  if (threshold === undefined) return NaN
  let most = 0
  for (const replica of replicas) {
    const { consecutive, last } = getCheckState(replica, source)
    if (last !== 'fail' && last !== 'timeout') continue
    // The kubelet resets the count in the same event in which it reaches the threshold and kills the container.
    const hasKilled = consecutive === 0 && replica.container.state === 'stopping'
    most = Math.max(most, hasKilled ? threshold : consecutive)
  }
  return Math.min(most, threshold)
}

/** Measurements used by charts, metrics and challenges. */
export const probes = {
  requests: withScope({ covers: 'usage' }, total('requests', 'Requests')),
  served: withScope({ covers: 'usage' }, total('served', 'Served')),
  dependencyErrors: total('dependency', 'Failed at a dependency'),
  refused: total('refused', 'Rejected: no pod in rotation'),
  replicaErrors: total('replica', 'Failed at a pod'),
  failed: runTotal(
    'Requests that failed',
    'requests',
    ({ totals }) => totals.dependency + totals.refused + totals.replica,
  ),
  needless: total('needless', 'Avoidable failures'),
  needlessShare: runStatistic('Avoidable failure rate', 'share', ({ totals }) =>
    totals.requests > 0 ? totals.needless / totals.requests : 0,
  ),
  auth: receiving(0, 'Pods of Auth that get traffic'),
  orders: receiving(1, 'Pods of Orders that get traffic'),
  search: receiving(2, 'Pods of Search that get traffic'),
  available: gauge('Available pods', '', ({ rotations }) =>
    rotations.reduce((sum, { available }) => sum + available, 0),
  ),
  restarts: times('restarts', 'Restarts'),
  falseRestarts: times('falseRestarts', 'Restarts of healthy processes'),
  removals: times('removals', 'Removals from rotation'),
  falseRemovals: times('falseRemovals', 'Removals of healthy pods'),
  panics: times('panics', 'Panics'),
  ejections: runTotal('Ejections', '', ({ outliers }) => outliers.reduce((sum, { ejections }) => sum + ejections, 0)),
  detection: {
    label: 'Maximum time to remove a faulty pod',
    unit: 'ms',
    kind: 'level',
    covers: 'run',
    read: (world, _, now) => getMaxDetectionTime(world, now),
    unfinished: ({ replicas }) => replicas.some(({ undetected }) => undetected),
  },
  dbRun: maxCheckLatency(1, 'DB check'),
  apiRun: maxCheckLatency(2, 'API check'),
  cacheRun: maxCheckLatency(3, 'Cache check'),
  queueRun: maxCheckLatency(4, 'Queue check'),
  dbLine: backlog(DB, 'Database backlog'),
  failing: gauge('Failing checks', '', (world) => verdicts(world, 'fail')),
  unknowns: gauge('Checks with unknown status', '', (world) => verdicts(world, 'unknown')),
  verdictChanges: runTotal('Check status changes', '', ({ replicas }) =>
    replicas.reduce((sum, { checks }) => sum + checks.reduce((each, { changes }) => each + changes, 0), 0),
  ),
  livenessFailures: gauge('Consecutive liveness failures, up to the threshold', '', (world) =>
    countFailuresInARow(world, LIVENESS_PROBE),
  ),
  readinessFailures: gauge(
    'Consecutive readiness or active check failures, up to the threshold',
    '',
    (world, { rotationBy }) => countFailuresInARow(world, rotationBy === 'active' ? BALANCER_CHECK : READINESS_PROBE),
  ),
  startupFailures: gauge('Consecutive startup probe failures, up to the threshold', '', (world) =>
    countFailuresInARow(world, STARTUP_PROBE),
  ),
} as const satisfies Readonly<Record<string, HealthProbe>>

/** Sampling period of the lab's metrics. */
export const SAMPLE_INTERVAL: Millis = 100
