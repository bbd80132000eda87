import type { Millis } from '../../../base/units.ts'
import type { LimitConfig } from './config.ts'
import { createEstimate, type LimitDecision, type LimitEstimate, updateLimit } from './estimate.ts'

/** Outcome reported to the limiter. `dropped` means timed out or rejected downstream. */
export type LimiterOutcome = 'success' | 'dropped' | 'ignored'

/** Limits the number of calls in flight. Invariant: requested = rejected + ended + inFlight. */
export interface ConcurrencyLimiter {
  readonly estimate: LimitEstimate
  inFlight: number
  requested: number
  rejected: number
  ended: number
}

/** Creates an idle limiter. `draw` is uniform in [0, 1). */
export const createConcurrencyLimiter = (config: LimitConfig, draw: number): ConcurrencyLimiter => ({
  estimate: createEstimate(config, draw),
  inFlight: 0,
  requested: 0,
  rejected: 0,
  ended: 0,
})

/** Returns the current integer limit, or Infinity if there is none. */
export function currentLimit(limiter: ConcurrencyLimiter, config: LimitConfig): number {
  if (config.limiter === 'none') return Infinity
  return Math.trunc(config.limiter === 'fixed' ? config.initialLimit : limiter.estimate.limit)
}

/**
 * Tries to admit a call. Returns the new in-flight count, to be passed to `releasePermit`, or 0 if the limit is
 * reached.
 */
export function acquirePermit(limiter: ConcurrencyLimiter, config: LimitConfig): number {
  limiter.requested += 1
  if (limiter.inFlight >= currentLimit(limiter, config)) {
    limiter.rejected += 1
    return 0
  }
  limiter.inFlight += 1
  return limiter.inFlight
}

/**
 * Completes a call and updates the limit. `inFlightAtStart` comes from `acquirePermit`. Only `vegas` uses `draw`,
 * uniform in [0, 1). Returns the rule that an adaptive limit applied.
 */
export function releasePermit(
  limiter: ConcurrencyLimiter,
  config: LimitConfig,
  inFlightAtStart: number,
  outcome: LimiterOutcome,
  latency: Millis,
  draw: number,
): LimitDecision | undefined {
  limiter.inFlight -= 1
  limiter.ended += 1
  if (outcome === 'ignored') return undefined
  return updateLimit(limiter.estimate, config, latency, inFlightAtStart, outcome === 'dropped', draw)
}
