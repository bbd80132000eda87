import type { Millis } from '../../../base/units.ts'
import { type TokenBucket, tokenBucket } from '../../../engines/rate-limit/token-bucket.ts'
import { addToLogHistogram, createLogHistogram, type LogHistogram } from '../../../kits/log-histogram.ts'
import type { OperationPlan } from '../../model/operation-plan.ts'

/** The counts and faults of a named operation. Its requests also count for its service. */
export interface OperationState {
  requests: number
  succeeded: number
  failed: number
  /** Sum over the successful requests. */
  latency: Millis
  /** The latency histogram of completed requests. Only entry operations have one, to keep checkpoints small. */
  readonly latencies: LogHistogram | undefined
  /** Workers that its requests hold, over all replicas. */
  busy: number
  readonly bucket: TokenBucket | undefined
  /** Requests that its own rate limit rejected, and when it last did. */
  limited: number
  limitedAt: Millis
  /** The active faults, each with the number of the event that caused it. */
  slowdown: number
  slowedBy: number
  injectedErrorRate: number
  errorsBy: number
}

/** Returns undefined for a default operation, which the service's own state covers. */
export function createOperationState(
  { isEntry, limiter, name }: OperationPlan,
  now: Millis,
): OperationState | undefined {
  if (name === undefined) return undefined
  return {
    requests: 0,
    succeeded: 0,
    failed: 0,
    latency: 0,
    latencies: isEntry ? createLogHistogram() : undefined,
    busy: 0,
    bucket: limiter && tokenBucket.create(limiter, now),
    limited: 0,
    limitedAt: -Infinity,
    slowdown: 1,
    slowedBy: 0,
    injectedErrorRate: 0,
    errorsBy: 0,
  }
}

/** Counts an admitted request that leaves its replica after `took`. */
export function countExit(state: OperationState, hasSucceeded: boolean, heldWorker: boolean, took: Millis): void {
  if (heldWorker) state.busy -= 1
  if (state.latencies) addToLogHistogram(state.latencies, took)
  if (hasSucceeded) {
    state.succeeded += 1
    state.latency += took
  } else state.failed += 1
}
