import { expect, test } from 'vitest'
import {
  acquireRetry,
  createRetryBudget,
  recordRequest,
  recordResult,
  retryBudgetPolicies,
} from '../../src/engines/retry-budget.ts'

test('gRPC retries while strictly more than half of the tokens are left, and ten successes earn one back', () => {
  const rule = retryBudgetPolicies.grpc
  const budget = createRetryBudget(rule)
  const retries = Array.from({ length: 6 }, () => {
    recordResult(budget, rule, false, 0)
    return acquireRetry(budget, rule, false, 0, 0) > 0
  })
  expect(retries).toEqual([true, true, true, true, false, false])
  for (let n = 0; n < 11; n += 1) recordResult(budget, rule, true, 0)
  expect(acquireRetry(budget, rule, false, 0, 0)).toBeGreaterThan(0)
})

test('Finagle allows 0.2 retries per request plus 100 per 10 s', () => {
  const rule = retryBudgetPolicies.finagle
  const budget = createRetryBudget(rule)
  for (let n = 0; n < 50; n += 1) recordRequest(budget, rule, 0)
  let retries = 0
  while (acquireRetry(budget, rule, false, 0, 0) > 0) retries += 1
  expect(retries).toBe(110)
  expect(acquireRetry(budget, rule, false, 0, 8999)).toBe(0)
  expect(acquireRetry(budget, rule, false, 0, 10_000)).toBe(1)
})

test('Envoy limits concurrent retries to 20% of active calls, with a minimum of three', () => {
  const rule = retryBudgetPolicies.envoy
  const budget = createRetryBudget(rule)
  const granted = (active: number): boolean => acquireRetry(budget, rule, false, active, 0) > 0
  expect([granted(5), granted(5), granted(5), granted(5)]).toEqual([true, true, true, false])
  expect(granted(20)).toBe(true)
  expect(granted(20)).toBe(false)
  recordResult(budget, rule, false, 1)
  expect(granted(20)).toBe(true)
})

test('AWS charges 5 per retry, or 10 after a timeout, and refunds it on success', () => {
  const rule = retryBudgetPolicies.aws
  const budget = createRetryBudget(rule)
  expect(acquireRetry(budget, rule, false, 0, 0)).toBe(5)
  const price = acquireRetry(budget, rule, true, 0, 0)
  expect(price).toBe(10)
  expect(budget.tokens).toBe(485)
  recordResult(budget, rule, true, price)
  expect(budget.tokens).toBe(495)
  recordResult(budget, rule, true, 0)
  expect(budget.tokens).toBe(496)
  while (acquireRetry(budget, rule, false, 0, 0) > 0);
  expect(budget.tokens).toBe(1)
})

test('successes never raise the AWS quota above its 500 tokens', () => {
  const rule = retryBudgetPolicies.aws
  const budget = createRetryBudget(rule)
  for (let n = 0; n < 50; n += 1) recordResult(budget, rule, true, 0)
  let retries = 0
  while (acquireRetry(budget, rule, false, 0, 0) > 0) retries += 1
  expect(retries).toBe(100)
})
