import { formatCount } from '../../../base/units.ts'
import type { EdgePlan, Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { linkName } from '../names.ts'

/** A replica is underused if it has at most this fraction of the connections of a saturated replica. */
const FEW = 2 / 3

/** The busiest call that is balanced per connection, and how many of its service's ready replicas are underused. */
export interface Imbalance {
  readonly call: EdgePlan
  readonly underused: number
  readonly ready: number
}

/** Counts a service's connections by slot. */
function countConnections(world: SystemWorld, calls: readonly EdgePlan[], service: number): Int32Array {
  const { connections, pool } = world.services[service]!
  if (connections) return connections.open
  const counts = new Int32Array(pool.replicas.length)
  for (const owner of new Set(calls.map(({ channelOwner }) => channelOwner)))
    for (const { target } of Object.values(world.edges[owner]!.channels)) counts[target]! += 1
  return counts
}

/** Finds whether long-lived connections fill some of a service's replicas while others have capacity to spare. */
export function findImbalance(world: SystemWorld, plan: Plan, service: number): Imbalance | undefined {
  const calls = plan.edges.filter(({ balancesConnections, to }) => balancesConnections && to === service)
  const [call] = calls.toSorted((a, b) => world.edges[b.index]!.total.requests - world.edges[a.index]!.total.requests)
  if (!call) return undefined
  const { cores, firstSlot, workers } = plan.services[service]!
  const { pool, runQueues } = world.services[service]!
  const isFull = (slot: number): boolean =>
    world.requests.services.busy[firstSlot + slot]! >= workers || (runQueues[slot]?.rows.length ?? 0) > Math.ceil(cores)
  const counts = countConnections(world, calls, service)
  const most = Math.max(0, ...counts.filter((_, slot) => isFull(slot)))
  const underused = pool.readySlots.filter((slot) => counts[slot]! <= FEW * most && !isFull(slot)).length
  return most > 0 && underused > 0 ? { call, underused, ready: pool.readySlots.length } : undefined
}

export const describeImbalance = (plan: Plan, { call, ready, underused }: Imbalance, verb: 'stay' | 'stayed'): string =>
  `Calls ${linkName(plan, call)} ${verb} on their connections, ` +
  `leaving ${underused} of ${formatCount(ready, 'ready replicas')} underused.`
