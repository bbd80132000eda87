import type { Breaker } from '../../../src/engines/circuit-breaker/breaker.ts'
import type { BreakerConfig } from '../../../src/engines/circuit-breaker/policy.ts'
import type { BreakerStatistics } from '../../../src/engines/circuit-breaker/statistics.ts'

/**
 * Returns the breaker's counters. The reference profile, like its `get_stats`, reports only failures since the last
 * close.
 */
export function getBreakerStatistics(breaker: Breaker, config: BreakerConfig): BreakerStatistics {
  const { state, successes, total, rejected, ignored, late, transitions } = breaker
  const reference = config.statistics === 'reference'
  const failures = reference ? breaker.failures : breaker.failed
  const whole = reference ? total : successes + failures
  return {
    state,
    failures,
    successes,
    total,
    rejected,
    ignored,
    late,
    successRate: whole > 0 ? successes / whole : 0,
    lastFailure: breaker.hasFailed ? breaker.lastFailure : undefined,
    transitions,
  }
}
