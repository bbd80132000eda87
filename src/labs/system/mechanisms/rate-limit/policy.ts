import type { Millis } from '../../../../base/units.ts'
import { tryAcquire } from '../../../../engines/rate-limit/algorithm.ts'
import { createDecision } from '../../../../engines/rate-limit/decision.ts'
import { tokenBucket } from '../../../../engines/rate-limit/token-bucket.ts'
import type { ServicePlan } from '../../model/plan.ts'
import type { ServiceState } from '../../model/world.ts'

const decision = createDecision()

/** Whether the service's rate limit, if it has one, allows a request. Takes a token if so. */
export function limiterAllows({ bucket }: ServiceState, { limiter }: ServicePlan, now: Millis): boolean {
  if (!bucket || !limiter) return true
  tryAcquire(tokenBucket, limiter, bucket, now, 1, decision)
  return decision.allowed
}

/** Credits the time so far at the old rate. */
export function reconfigureLimiter(
  { bucket }: ServiceState,
  before: ServicePlan,
  after: ServicePlan,
  now: Millis,
): void {
  if (bucket && before.limiter && after.limiter) tokenBucket.reconfigure(before.limiter, after.limiter, bucket, now)
}
