import { createRetryBudget } from '../../engines/retry-budget.ts'
import { createBreakerState } from '../mechanisms/breaker/state.ts'
import type { SystemContext } from './context.ts'
import type { EdgePlan, ServicePlan } from './plan.ts'
import { CLIENTS } from './topology.ts'
import type { ClientState, SystemWorld } from './world.ts'

/** Returns the slot of the replica that handles the request in row `caller`. */
export const callerSlot = ({ requests }: SystemWorld, edge: EdgePlan, caller: number): number =>
  edge.from === CLIENTS ? 0 : requests.calls.service[caller]! - edge.firstCallerSlot

function createClient(world: SystemWorld, edge: EdgePlan, slot: number, ctx: SystemContext): ClientState {
  const { clients } = world.edges[edge.index]!
  const startedAt = Math.max(0, world.services[edge.from]?.workload.pods[slot]?.container.startedAt ?? 0)
  const client: ClientState = {
    slot,
    ...createBreakerState(edge.breaker, startedAt),
    budget: createRetryBudget(edge.budget),
    // As in Envoy and gRPC, round robin starts at a random offset, so that callers do not select replicas in lockstep.
    position: slot === 0 ? 0 : ctx.edgeRandom[edge.index]!.balancer.below(1 << 20),
    peers: [],
    outliers: undefined,
  }
  while (clients.length <= slot) clients.push(undefined)
  clients[slot] = client
  return client
}

/**
 * Returns the client-side state (circuit breaker, retry budget, load balancer) that the replica handling row `caller`
 * keeps for this edge. The state is created on first use.
 */
export function clientOf(world: SystemWorld, edge: EdgePlan, caller: number, ctx: SystemContext): ClientState {
  const slot = callerSlot(world, edge, caller)
  return world.edges[edge.index]!.clients[slot] ?? createClient(world, edge, slot, ctx)
}

/** Discards the client-side state of a replica whose process has ended. None of its attempts may be in flight. */
export function resetClients(world: SystemWorld, { edges }: ServicePlan, slot: number): void {
  for (const edge of edges) {
    const { clients } = world.edges[edge]!
    if (slot < clients.length) clients[slot] = undefined
  }
}
