import type { Plan } from '../model/plan.ts'
import { CLIENTS, type Edge } from '../model/topology.ts'
import type { ServiceSpec } from '../spec/types.ts'

/** The replicas that a service starts with. An autoscaler keeps the load of each near its value at this count. */
export const replicasOf = ({ autoscaler, replicas }: ServiceSpec): number =>
  autoscaler ? Math.min(autoscaler.max, Math.max(autoscaler.min, replicas)) : replicas

/** Returns the calls per second over an edge, from all calling replicas, while nothing fails. */
export function nominalRate(plan: Plan, { from, index }: Edge): number {
  if (from === CLIENTS) return plan.spec.traffic[index]!.rate
  const offered = plan.edges.reduce((sum, edge) => sum + (edge.to === from ? nominalRate(plan, edge) : 0), 0)
  const admitted = Math.min(offered, plan.spec.services[from]!.rateLimit?.rate ?? Infinity)
  const { cache } = plan.edges[index]!
  // A key misses once per TTL plus the wait for its next read.
  return cache && admitted > 0 ? cache.keys / (cache.ttl / 1000 + cache.keys / admitted) : admitted
}
