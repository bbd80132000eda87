import { applicable, fileText, formatComments } from '../../../formats/export.ts'
import { TOO_MANY_REQUESTS } from '../breaker/resilience4j.ts'
import { indentLines } from '../format.ts'
import type { Backoff, RetryPolicy } from './policy.ts'

/** Retry wraps CircuitBreaker, so it would otherwise back off and retry each call that an open breaker rejects. */
const BREAKER_OPEN = 'io.github.resilience4j.circuitbreaker.CallNotPermittedException'

/** resilience4j jitters symmetrically around the wait, by a factor that must be below 1. */
function backoffFields({ base, high, low, max }: Backoff): readonly string[] {
  const isRandom = base > 0 && low < high
  return [
    isRandom
      ? `waitDuration: ${Math.ceil((base * (high + low)) / 2)}ms # the mean of the first backoff`
      : `waitDuration: ${base}ms`,
    ...(base > 0 && max > base
      ? ['enableExponentialBackoff: true', 'exponentialBackoffMultiplier: 2', `exponentialMaxWaitDuration: ${max}ms`]
      : []),
    ...(isRandom
      ? [
          'enableRandomizedWait: true',
          `randomizedWaitFactor: ${Math.min(0.99, (high - low) / (high + low)).toFixed(2)}`,
        ]
      : []),
  ]
}

/** Exports Spring Boot configuration for resilience4j's TimeLimiter and Retry. */
export function exportResilience4jRetry(policy: RetryPolicy, name = 'next'): string {
  const { backoff, cancels, retries, retriesRateLimited, summary, timeout } = policy
  const statuses = retriesRateLimited ? '5xx or 429' : '5xx'
  const ignored = applicable(BREAKER_OPEN, retriesRateLimited === false && TOO_MANY_REQUESTS)
  const instance = (module: string, fields: readonly string[]): readonly string[] => [
    `  ${module}:`,
    '    instances:',
    `      ${name}:`,
    ...indentLines(fields, 8),
  ]
  return fileText([
    ...formatComments('#', [
      ...summary,
      `Requires resilience4j 2. Only exceptions are retried, so the client must throw on a ${statuses} response.`,
      timeout < Infinity
        ? 'TimeLimiter needs a future or a reactive type. For a blocking client, set its connect and read timeouts.'
        : undefined,
    ]),
    'resilience4j:',
    ...(timeout < Infinity
      ? instance('timelimiter', [`timeoutDuration: ${timeout}ms`, `cancelRunningFuture: ${cancels}`])
      : []),
    ...instance('retry', [
      `maxAttempts: ${retries + 1}`,
      ...(retries > 0
        ? [...backoffFields(backoff), 'ignoreExceptions:', ...ignored.map((exception) => `  - ${exception}`)]
        : []),
    ]),
  ])
}
