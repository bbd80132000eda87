import { inferStores } from '../format/kinds.ts'
import type { EdgePlan, Plan } from '../model/plan.ts'

/** Lists the callee's database calls for which a call waits without limit, because neither has a timeout. */
export function listUnlimitedQueries(plan: Plan, call: EdgePlan): readonly EdgePlan[] {
  if (call.timeout < Infinity) return []
  const stores = inferStores(plan.spec)
  return plan.operations[call.operation]!.edges.map((index) => plan.edges[index]!).filter(
    ({ timeout, to }) => timeout === Infinity && stores[to] === 'database',
  )
}
