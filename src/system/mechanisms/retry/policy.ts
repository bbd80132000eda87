import type { Millis } from '../../../base/units.ts'
import { backoffDelay } from '../../../engines/backoff.ts'
import { acquireRetry } from '../../../engines/retry-budget.ts'
import type { SystemContext } from '../../model/context.ts'
import type { EdgePlan } from '../../model/plan.ts'
import type { ClientState } from '../../model/world.ts'

/** Returned by `planRetry` when the call will not be retried. */
export const NO_RETRY = -1

/**
 * Decides whether to retry after failed attempt number `attempt`, and charges the budget if so. Returns the backoff
 * delay or `NO_RETRY`. A retry must start before `deadline`.
 */
export function planRetry(
  { budget }: ClientState,
  edge: EdgePlan,
  caller: number,
  request: number,
  attempt: number,
  deadline: Millis,
  ctx: SystemContext,
): Millis {
  const parts = edge.parts.call
  if (attempt >= edge.attempts) {
    ctx.recordStep(parts.exhausted, caller, request, attempt, edge.attempts)
    return NO_RETRY
  }
  const delay = backoffDelay(edge.backoff, attempt - 1, 0, ctx.edgeRandom[edge.index]!.backoff.uniform())
  if (ctx.now + delay >= deadline) {
    ctx.recordStep(parts.tooLate, caller, request, delay, Math.max(0, deadline - ctx.now))
    return NO_RETRY
  }
  if (acquireRetry(budget, edge.budget, false, 0, ctx.now) === 0) {
    ctx.recordStep(parts.overBudget, caller, request, attempt)
    return NO_RETRY
  }
  ctx.recordStep(parts.backsOff, caller, request, attempt, delay)
  return delay
}
