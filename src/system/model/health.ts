import type { Millis } from '../../base/units.ts'
import { createLogHistogram, type LogHistogram } from '../../kits/log-histogram.ts'
import { type ExpectedLatency, expectedLatencies } from './expected.ts'
import type { Status } from './machines/status.ts'
import type { Plan } from './plan.ts'

const edgeCounters = ['retries', 'timeouts', 'rejected', 'cacheHits', 'cacheMisses'] as const
const serviceCounters = ['limited', 'overflowed', 'shed'] as const

/**
 * For each counter, `recent` is the increase in the last full second, and `mark` is the total when that second ended.
 */
export interface Increases<Key extends string> {
  readonly keys: readonly Key[]
  readonly recent: Record<Key, number>
  readonly mark: Record<Key, number>
}

/** The measurements behind the system's status, its captions and the whole-run percentiles. */
export interface Health {
  /** The latency histogram of all completed client requests. */
  readonly latencies: LogHistogram
  /** Client requests that succeeded only after they were overdue. */
  late: number
  /** The highest latency of a successful request so far, indexed by traffic source. */
  readonly longestSuccess: Float64Array
  lastSuccessAt: Millis
  /** The mean latency of the last second's successes, smoothed over earlier ones if there were few. */
  latency: Millis
  /** Each edge's expected latency and network delay, computed from the settings at the start of the run. */
  readonly expected: readonly ExpectedLatency[]
  readonly networkDelays: readonly Millis[]
  /** For how many consecutive seconds the latency or the backlog has been far above the usual. */
  slowSeconds: number
  /** The status that client requests alone would give. */
  requestStatus: Status
  /** Whether too few requests or messages have completed to report the system as healthy. */
  lacksEvidence: boolean
  /** Number of the event in which the status last stopped being healthy. */
  unhealthySince: number
  readonly edges: readonly Increases<(typeof edgeCounters)[number]>[]
  readonly services: readonly Increases<(typeof serviceCounters)[number]>[]
}

function createIncreases<Key extends string>(keys: readonly Key[]): Increases<Key> {
  const zeros = () => Object.fromEntries(keys.map((key) => [key, 0])) as Record<Key, number>
  return { keys, recent: zeros(), mark: zeros() }
}

export function rollIncreases<Key extends string>(
  { keys, mark, recent }: Increases<Key>,
  totals: Readonly<Record<NoInfer<Key>, number>>,
): void {
  for (const key of keys) {
    recent[key] = totals[key] - mark[key]
    mark[key] = totals[key]
  }
}

export const createHealth = (plan: Plan, now: Millis): Health => ({
  latencies: createLogHistogram(),
  late: 0,
  longestSuccess: new Float64Array(plan.spec.traffic.length),
  lastSuccessAt: now,
  latency: 0,
  expected: expectedLatencies(plan).map((expected) => ({ ...expected })),
  networkDelays: plan.edges.map(({ latency }) => latency),
  slowSeconds: 0,
  requestStatus: 'healthy',
  lacksEvidence: false,
  unhealthySince: 0,
  edges: plan.edges.map(() => createIncreases([...edgeCounters])),
  services: plan.services.map(() => createIncreases([...serviceCounters])),
})
