import type { EdgePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { isAlive } from '../pool/borrow.ts'
import { processOf } from '../pool/idle.ts'

// With `balancePer: connection`, the load balancer sees only new connections. Without a pool, a calling replica has one
// channel per called service, which carries any number of attempts, as in HTTP/2. `slot` is the calling replica's.

/** A replica that fails its readiness probe keeps its connections. One that shuts down makes its callers reconnect. */
function keepsConnections(world: SystemWorld, server: number, target: number): boolean {
  const { isListening, isRouted, phase } = world.services[server]!.pool.replicas[target]!
  return isListening && (isRouted || phase !== 'terminating')
}

export function openChannel(world: SystemWorld, edge: EdgePlan, slot: number, target: number): void {
  const { connections, pool } = world.services[edge.to]!
  world.edges[edge.channelOwner]!.channels[slot] = {
    server: edge.to,
    target,
    generation: pool.replicas[target]!.generation,
  }
  if (connections) connections.open[target]! += 1
}

export function closeChannel(world: SystemWorld, edge: EdgePlan, slot: number): void {
  const { channels } = world.edges[edge.channelOwner]!
  const channel = channels[slot]
  if (!channel) return
  const { connections } = world.services[edge.to]!
  if (connections && isAlive(world, channel)) connections.open[channel.target]! -= 1
  delete channels[slot]
}

/** Returns the slot of the replica that an open connection leads to, or undefined if the attempt needs a new one. */
export function reuseConnection(world: SystemWorld, edge: EdgePlan, slot: number): number | undefined {
  if (edge.pool)
    return processOf(world, edge.pool, slot).idleTo.findLast((target) => keepsConnections(world, edge.to, target))
  const channel = world.edges[edge.channelOwner]!.channels[slot]
  if (channel && isAlive(world, channel) && keepsConnections(world, edge.to, channel.target)) return channel.target
  closeChannel(world, edge, slot)
  return undefined
}
