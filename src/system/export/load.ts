import { callsPerRequest } from '../format/operations.ts'
import type { ServiceSpec } from '../format/types.ts'
import { sourceRate } from '../mechanisms/closed-loop/settings.ts'
import { expectedLatencies } from '../model/expected.ts'
import type { Plan } from '../model/plan.ts'
import { CLIENTS, type Edge, edgeSpec } from '../model/topology.ts'

/** The initial replica count, used to size exports. An autoscaler keeps the load per replica near its initial value. */
export const replicasOf = ({ autoscaler, replicas }: ServiceSpec): number =>
  autoscaler ? Math.min(autoscaler.max, Math.max(1, autoscaler.min, replicas)) : replicas

/** Returns a function that gives the rate of an edge. */
function createRates(plan: Plan, attemptsOf: (edge: Edge) => number): (edge: Edge) => number {
  const known: number[] = []
  function admittedBy(operation: number): number {
    const { service, spec } = plan.operations[operation]!
    known[operation] ??=
      messagesFor(operation) +
      Math.min(
        plan.edges.reduce((sum, edge) => sum + (edge.operation === operation ? rateOf(edge) : 0), 0),
        spec.rateLimit?.rate ?? Infinity,
        plan.spec.services[service]!.rateLimit?.rate ?? Infinity,
      )
    return known[operation]
  }
  function messagesFor(operation: number): number {
    const publishedTo = (queue: number): number =>
      plan.operations.reduce(
        (sum, { index, publishes }) => sum + (publishes.includes(queue) ? admittedBy(index) : 0),
        0,
      )
    return plan.queues.reduce(
      (sum, queue) => sum + (queue.operation === operation ? queue.spec.rate + publishedTo(queue.index) : 0),
      0,
    )
  }
  function rateOf(edge: Edge): number {
    const { from, fromOperation, index, position } = edge
    if (from === CLIENTS)
      return sourceRate(plan.spec.traffic[index]!, expectedLatencies(plan)[index]!.usual) * attemptsOf(edge)
    const { calls } = plan.operations[fromOperation]!
    const reads = admittedBy(fromOperation) * callsPerRequest(calls[position]!, calls)
    const { cache } = plan.edges[index]!
    // A key misses once per TTL plus the wait for its next read.
    return (cache && reads > 0 ? cache.keys / (cache.ttl / 1000 + cache.keys / reads) : reads) * attemptsOf(edge)
  }
  return rateOf
}

/** Returns the calls per second over an edge, from all calling replicas, while nothing fails. */
export const nominalRate = (plan: Plan, edge: Edge): number => createRates(plan, () => 1)(edge)

/** Returns the attempts per second over an edge if it and every edge upstream use all of their retries. */
export const attemptRate = (plan: Plan, edge: Edge): number =>
  createRates(plan, (each) => edgeSpec(plan.spec, each).retry?.attempts ?? 1)(edge)
