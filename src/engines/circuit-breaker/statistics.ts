import type { Millis } from '../../base/units.ts'
import { topLevelState } from '../../machine/machine.ts'
import { type Breaker, countedCalls, countedFailures } from './breaker.ts'
import type { BreakerState } from './machine.ts'
import {
  type BreakerConfig,
  callsUntilMinimum,
  effectiveMinimumCalls,
  failureThreshold,
  minCountForRate,
} from './policy.ts'
import { rollWindow } from './window.ts'

/** A read-only snapshot of the breaker's counters. */
export interface BreakerStatistics {
  /** The stored state. It remains open after the wait expires until the next call arrives. */
  readonly state: BreakerState
  readonly failures: number
  readonly successes: number
  readonly total: number
  readonly rejected: number
  readonly ignored: number
  readonly late: number
  /** Successes ÷ results, or 0 without results. The reference profile divides by all calls, including rejected ones. */
  readonly successRate: number
  readonly lastFailure: Millis | undefined
  readonly transitions: number
}

/** How close a closed breaker is to tripping. */
export interface TripProgress {
  readonly failures: number
  /** Number of calls evaluated. The breaker opens when `limit` of them fail. */
  readonly calls: number
  readonly limit: number
  /** Calls still needed to reach the minimum. */
  readonly missing: number
  readonly slow: number
  /** Number of calls evaluated for slowness. `slowLimit` slow calls open the breaker (Infinity if detection is off). */
  readonly slowCalls: number
  readonly slowLimit: number
  readonly slowMissing: number
}

/** Evaluates the trip rule at `now`, excluding expired buckets, without modifying the breaker. */
export function measureTripProgress(breaker: Breaker, config: BreakerConfig, now: Millis): TripProgress {
  const timed = config.window === 'time'
  const { window } = breaker
  const present = timed
    ? { ...breaker, window: { ...window, buckets: window.buckets.slice(), began: window.began.slice() } }
    : breaker
  if (timed) rollWindow(present.window, config, now)
  const calls = countedCalls(present, config)
  const { calls: slowCalls, slow } = present.window
  return {
    failures: countedFailures(present, config),
    calls,
    limit: failureThreshold(config, calls),
    missing: callsUntilMinimum(config, calls),
    slow,
    slowCalls,
    slowLimit: config.slow ? minCountForRate(config, slowCalls, config.slowRateToOpen) : Infinity,
    slowMissing: Math.max(0, effectiveMinimumCalls(config) - slowCalls),
  }
}

/** When an open breaker's wait ends; Infinity in every other state. */
export const openUntil = (breaker: Breaker, config: BreakerConfig): Millis => {
  if (topLevelState(breaker.state) !== 'open') return Infinity
  return config.waitFrom === 'lastFailure' ? breaker.lastFailure + config.openWait : breaker.since + breaker.wait
}
