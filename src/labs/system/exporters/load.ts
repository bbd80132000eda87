import type { Plan } from '../model/plan.ts'
import { CLIENTS, type Edge, edgeSpec } from '../model/topology.ts'
import type { ServiceSpec } from '../spec/types.ts'

/** The replicas that a service starts with. An autoscaler keeps the load of each near its value at this count. */
export const replicasOf = ({ autoscaler, replicas }: ServiceSpec): number =>
  autoscaler ? Math.min(autoscaler.max, Math.max(autoscaler.min, replicas)) : replicas

function rateOf(plan: Plan, edge: Edge, attemptsOf: (edge: Edge) => number): number {
  const { from, index } = edge
  if (from === CLIENTS) return plan.spec.traffic[index]!.rate * attemptsOf(edge)
  const offered = plan.edges.reduce((sum, other) => sum + (other.to === from ? rateOf(plan, other, attemptsOf) : 0), 0)
  const admitted = Math.min(offered, plan.spec.services[from]!.rateLimit?.rate ?? Infinity)
  const { cache } = plan.edges[index]!
  // A key misses once per TTL plus the wait for its next read.
  const calls = cache && admitted > 0 ? cache.keys / (cache.ttl / 1000 + cache.keys / admitted) : admitted
  return calls * attemptsOf(edge)
}

/** Returns the calls per second over an edge, from all calling replicas, while nothing fails. */
export const nominalRate = (plan: Plan, edge: Edge): number => rateOf(plan, edge, () => 1)

/** Returns the attempts per second over an edge if it and every edge upstream use all of their retries. */
export const attemptRate = (plan: Plan, edge: Edge): number =>
  rateOf(plan, edge, (each) => edgeSpec(plan.spec, each).retry?.attempts ?? 1)
