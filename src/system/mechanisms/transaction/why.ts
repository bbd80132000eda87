import { formatCount } from '../../../base/units.ts'
import type { EdgePlan, Plan } from '../../model/plan.ts'
import { countPending } from '../../model/symptoms.ts'
import type { SystemWorld } from '../../model/world.ts'
import { serviceName } from '../names.ts'
import { countOpen, countPooled } from '../pool/state.ts'
import { listAwaited } from './plan.ts'

/** Transactions that hold connections to `server` while their requests wait, mostly for the call `awaited`. */
export interface IdleTransactions {
  readonly server: number
  readonly held: number
  readonly awaited: EdgePlan
}

/**
 * Finds idle transactions that hold at least half of the in-use connections of a call's pool. Without a pool, they are
 * compared with the server's open connections.
 */
export function findIdleTransactions(
  world: SystemWorld,
  plan: Plan,
  { pool, to }: EdgePlan,
): IdleTransactions | undefined {
  const begins = plan.edges.filter(
    (edge) => edge.to === to && world.edges[edge.index]!.held > 0 && (!pool || edge.pool === pool),
  )
  const pendingOn = ({ index }: EdgePlan): number => countPending(world, index)
  const calls = [...new Set(begins.flatMap((begin) => listAwaited(plan, begin)))]
  const [awaited] = calls.toSorted((a, b) => pendingOn(b) - pendingOn(a))
  if (!awaited) return undefined
  const held = begins.reduce((sum, { index }) => sum + world.edges[index]!.held, 0)
  const waiting = calls.reduce((sum, call) => sum + pendingOn(call), 0)
  const all = pool ? countPooled(world.pools[pool.index]!).inUse : countOpen(world.services[to]!.connections!)
  return 2 * Math.min(held, waiting) >= all ? { server: to, held, awaited } : undefined
}

export const describeIdleTransactions = (
  plan: Plan,
  { awaited, held, server }: IdleTransactions,
  verb: 'hold' | 'held',
): string =>
  `Transactions of ${serviceName(plan, awaited.from)} ${verb} ${formatCount(held, 'connections')} to ` +
  `${serviceName(plan, server)} while waiting for ${serviceName(plan, awaited.to)}.`
