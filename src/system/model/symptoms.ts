import type { OperationState } from '../mechanisms/operations/state.ts'
import type { Replica } from './controllers/pool.ts'
import type { OperationPlan } from './operation-plan.ts'
import type { EdgePlan, Plan, QueuePlan } from './plan.ts'
import type { SystemWorld } from './world.ts'

// Conditions that captions, the diagnosis and the Why panel report, judged by the last second.

const SATURATED = 0.95

/** Whether a service with a limited number of cores uses all of them. */
export const isOutOfCpu = ({ services }: SystemWorld, plan: Plan, service: number): boolean =>
  plan.services[service]!.cores > 0 && services[service]!.cpu >= SATURATED

/** Whether the network takes a call's whole timeout, or has become so slow that it dominates the call's latency. */
export const hasSlowNetwork = ({ health }: SystemWorld, { index, latency, timeout }: EdgePlan): boolean =>
  2 * latency >= timeout || 2 * (latency - health.networkDelays[index]!) > health.expected[index]!.usual

/** Counts the calls of an edge that have begun and not ended. */
export const countPending = ({ edges }: SystemWorld, edge: number): number =>
  edges[edge]!.inFlight + edges[edge]!.backingOff + edges[edge]!.suspended

/** If most busy workers of a service are blocked, returns the call that most of them wait for. */
export function findBlockingCall(world: SystemWorld, plan: Plan, service: number): EdgePlan | undefined {
  const { calling, processing } = world.services[service]!
  const { edges } = plan.services[service]!
  if (calling <= processing || edges.length === 0) return undefined
  return plan.edges[edges.reduce((most, next) => (countPending(world, next) > countPending(world, most) ? next : most))]
}

/** In a deadlock, at least this share of each service's busy workers waits for the next service of the cycle. */
const MIN_BLOCKED = 0.9

/**
 * Finds a cycle of calls on which a service's workers wait for requests that are queued for those same workers. Returns
 * the services on it, starting with `service`.
 */
export function findDeadlock(world: SystemWorld, plan: Plan, service: number): readonly number[] | undefined {
  if (world.services[service]!.queued === 0) return undefined
  const cycle = [service]
  for (const caller of cycle) {
    const next = findBlockingCall(world, plan, caller)?.to
    const { calling, processing } = world.services[caller]!
    const calls = plan.services[caller]!.edges.map((edge) => plan.edges[edge]!).filter(({ to }) => to === next)
    const pending = calls.reduce((sum, { index }) => sum + countPending(world, index), 0)
    const isBroken = calls.some((edge) => world.edges[edge.index]!.cutBy > 0 || hasSlowNetwork(world, edge))
    if (next === undefined || isBroken || Math.min(pending, calling) < MIN_BLOCKED * (calling + processing)) break
    if (next === service) return calls.some(({ index }) => world.edges[index]!.recent.succeeded > 0) ? undefined : cycle
    if (!cycle.includes(next)) cycle.push(next)
  }
  return undefined
}

/** Lists the replicas that a failed probe is stopping, and that are finishing their requests first. */
export const listDraining = ({ services }: SystemWorld, service: number): readonly Replica[] =>
  services[service]!.pool.replicas.filter(({ isListening, phase }) => phase === 'running' && !isListening)

/** The minimum share of a service's busy workers that one operation must hold to count as starving the others. */
const MIN_CROWDING = 0.6

/** Finds a named operation that holds most of a service's busy workers but has a much smaller share of its requests. */
export function findCrowdingOperation(world: SystemWorld, plan: Plan, service: number): OperationPlan | undefined {
  const { calling, processing, total } = world.services[service]!
  const index = plan.services[service]!.operations.find((operation) => {
    const own = world.operations[operation]
    const held = own ? own.busy / (calling + processing) : 0
    return own && held >= MIN_CROWDING && 2 * own.requests < held * total.requests
  })
  return index === undefined ? undefined : plan.operations[index]
}

/**
 * Finds a queue whose deliveries hold most of a service's busy workers while other work waits for them. `starved` is
 * the queue of that work, or undefined if it consists of requests.
 */
export function findCrowdingQueue(
  { messaging, services }: SystemWorld,
  plan: Plan,
  service: number,
): { readonly queue: QueuePlan; readonly starved: QueuePlan | undefined } | undefined {
  const { calling, processing, queued } = services[service]!
  const consumed = plan.services[service]!.consumes.map((index) => plan.queues[index]!)
  const waiting = consumed.filter(({ index }) => messaging.queues[index]!.broker.waiting > 0)
  const queue = waiting.find(
    ({ index }) => messaging.queues[index]!.running >= MIN_CROWDING * Math.max(1, calling + processing),
  )
  const starved = waiting.find((other) => other !== queue)
  return queue && (starved || queued > 0) ? { queue, starved } : undefined
}

/** Finds a named operation of a service that has been slowed down, or that has injected errors. */
export function findFaultyOperation(
  world: SystemWorld,
  plan: Plan,
  service: number,
  fault: 'slow' | 'errors',
): { readonly operation: OperationPlan; readonly state: OperationState } | undefined {
  for (const index of plan.services[service]!.operations) {
    const state = world.operations[index]
    if (state && (fault === 'slow' ? state.slowdown > 1 : state.injectedErrorRate > 0))
      return { operation: plan.operations[index]!, state }
  }
  return undefined
}

/** The highest factor by which a spike multiplies the rate of a traffic source. */
export const highestSpike = ({ edges, spike }: SystemWorld, { spec }: Plan): number =>
  spike * Math.max(...spec.traffic.map((_, source) => edges[source]!.spike))

/** Returns the edges on the way to a service, starting with those that lead to it directly. */
export function listUpstreamEdges({ edges }: Plan, service: number): readonly EdgePlan[] {
  const upstream = new Set([service])
  const found: EdgePlan[] = []
  for (const callee of upstream)
    for (const edge of edges.filter(({ to }) => to === callee)) {
      upstream.add(edge.from)
      found.push(edge)
    }
  return found
}
