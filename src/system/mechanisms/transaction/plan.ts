import type { EdgePlan, Plan } from '../../model/plan.ts'
import { listCallsWithin } from './format.ts'

/** Lists the calls in the transaction that `begin` starts, including its commit. */
export function listEdgesWithin(plan: Plan, begin: EdgePlan): readonly EdgePlan[] {
  const { calls, edges, spec } = plan.operations[begin.fromOperation]!
  return listCallsWithin(spec, calls[begin.position]!).map((call) => plan.edges[edges[calls.indexOf(call)]!]!)
}

/** Lists the calls to other services, during which a transaction's connection is idle. */
export const listAwaited = (plan: Plan, begin: EdgePlan): readonly EdgePlan[] =>
  listEdgesWithin(plan, begin).filter(({ to }) => to !== begin.to)
