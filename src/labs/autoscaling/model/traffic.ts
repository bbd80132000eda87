import type { Millis } from '../../../base/units.ts'

/** Interval at which requests are processed as a batch. */
export const TRAFFIC_TICK: Millis = 250
/** Maximum number of queued batches. Further requests merge into the newest batch. */
export const MAX_BATCHES = 1024
/** Number of ticks over which utilization is averaged. */
const UTILIZATION_TICKS = 4

/** Ring buffer of request batches, each with its arrival time, duration, size and number still queued. */
export interface BatchQueue {
  readonly from: Float64Array
  readonly span: Float64Array
  readonly count: Float64Array
  readonly left: Float64Array
  head: number
  batches: number
  waiting: number
}

export const createBatchQueue = (): BatchQueue => ({
  from: new Float64Array(MAX_BATCHES),
  span: new Float64Array(MAX_BATCHES),
  count: new Float64Array(MAX_BATCHES),
  left: new Float64Array(MAX_BATCHES),
  head: 0,
  batches: 0,
  waiting: 0,
})

/** The request queue, outcome counters and the running totals from which metrics are derived. */
export interface Traffic {
  readonly queue: BatchQueue
  /** Time up to which traffic has been processed. */
  until: Millis
  ticks: number
  /** Requests that the user has sent by hand since the last batch. */
  manual: number
  /** Fractional arrivals carried over between ticks. `credit` does the same for service capacity. */
  owed: number
  credit: number
  arrived: number
  served: number
  refused: number
  gaveUp: number
  /** When a request last failed, or NaN if none has. */
  failedAt: Millis
  /** Cumulative requests served. `availableWork` is how many could have been served at 100% CPU. */
  work: number
  availableWork: number
  /** The served and available work totals at the last utilization update. */
  lastWork: number
  lastAvailableWork: number
  utilisation: number
  /** Current capacity at 100% CPU, in requests per millisecond. */
  capacity: number
}

export const createTraffic = (now: Millis): Traffic => ({
  queue: createBatchQueue(),
  until: now,
  ticks: 0,
  manual: 0,
  owed: 0,
  credit: 0,
  arrived: 0,
  served: 0,
  refused: 0,
  gaveUp: 0,
  failedAt: NaN,
  work: 0,
  availableWork: 0,
  lastWork: 0,
  lastAvailableWork: 0,
  utilisation: 0,
  capacity: 0,
})

/** Counts a tick and recomputes utilization once per second. */
export function updateUtilization(traffic: Traffic): void {
  traffic.ticks += 1
  if (traffic.ticks % UTILIZATION_TICKS !== 0) return
  const capacity = traffic.availableWork - traffic.lastAvailableWork
  traffic.utilisation = capacity > 0 ? (traffic.work - traffic.lastWork) / capacity : NaN
  traffic.lastWork = traffic.work
  traffic.lastAvailableWork = traffic.availableWork
}
