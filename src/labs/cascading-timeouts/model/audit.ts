import type { Millis } from '../../../base/units.ts'
import type { RetryBudgetPolicy } from '../../../engines/retry-budget.ts'

/** Creates independent counters for checking a caller's retry budget. */
export const createRetryLedger = (since: Millis) => ({ since, requests: 0, successes: 0, retries: 0 })

/** Whether the retries granted so far are within the maximum that the budget policy could allow. */
export function isWithinBudget(
  counts: ReturnType<typeof createRetryLedger>,
  rule: RetryBudgetPolicy,
  inFlight: number,
  active: number,
  now: Millis,
): boolean {
  switch (rule.rule) {
    case 'none':
      return true
    case 'successes':
      return counts.retries <= Math.ceil(rule.maxTokens / 2 + rule.tokenRatio * counts.successes)
    case 'requests': {
      const windows = 2 + Math.floor((now - counts.since) / rule.ttl)
      return counts.retries <= Math.ceil(rule.ratio * counts.requests + (windows * rule.minPerSecond * rule.ttl) / 1000)
    }
    case 'inFlight':
      return inFlight <= Math.max(rule.minConcurrency, rule.ratio * active)
    case 'quota':
      return counts.retries * rule.cost <= rule.maxTokens + counts.successes * rule.timeoutCost
  }
}
