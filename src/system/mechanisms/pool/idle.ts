import type { Millis } from '../../../base/units.ts'
import type { SystemContext } from '../../model/context.ts'
import { isServing } from '../../model/controllers/pool.ts'
import type { ServicePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import type { PoolPlan } from './plan.ts'
import type { ProcessPool } from './state.ts'

// What a pool does between attempts: it opens and closes idle connections. `slot` is the calling replica's, and
// `target` is the slot of a replica of the server.

/** How often a pool that keeps its connections open tries again to open the missing ones. */
const RECONNECT_INTERVAL: Millis = 1000

export const processOf = (world: SystemWorld, pool: PoolPlan, slot: number): ProcessPool =>
  world.pools[pool.index]!.processes[slot]!

/** Whether a replica of a server is below its connection limit. */
export const hasRoom = (world: SystemWorld, server: ServicePlan, target: number): boolean =>
  world.services[server.index]!.connections!.open[target]! < (server.spec.maxConnections ?? Infinity)

export function countRefusal(world: SystemWorld, server: number, now: Millis): void {
  const connections = world.services[server]!.connections!
  connections.refused += 1
  connections.refusedAt = now
}

export function openIdle(world: SystemWorld, pool: PoolPlan, slot: number, target: number, ctx: SystemContext): void {
  const process = processOf(world, pool, slot)
  world.services[pool.to]!.connections!.open[target]! += 1
  process.opened += 1
  process.idleTo.push(target)
  process.idleSince.push(ctx.now)
  ctx.recordPart(pool.parts.opens, slot + 1)
}

/** Closes the idle connection at `position`, and records the transition `part`. */
export function closeIdle(
  world: SystemWorld,
  pool: PoolPlan,
  slot: number,
  position: number,
  part: number,
  ctx: SystemContext,
): void {
  const { idleSince, idleTo } = processOf(world, pool, slot)
  world.services[pool.to]!.connections!.open[idleTo[position]!]! -= 1
  idleTo.splice(position, 1)
  idleSince.splice(position, 1)
  ctx.recordPart(part, slot + 1)
}

/** How long a connection stays idle before the pool closes it, or learns that the server has. */
const idleLimit = (pool: PoolPlan, { plan }: SystemContext): Millis =>
  Math.min(pool.idleTimeout, plan.services[pool.to]!.spec.idleTimeout ?? Infinity)

const isShort = ({ idleTo, inUse }: ProcessPool, { idleTimeout, size }: PoolPlan): boolean =>
  idleTimeout === Infinity && idleTo.length + inUse < size

/** Sets the timer for the next idle timeout or reconnection, unless an earlier one is pending. */
export function scheduleUpkeep(world: SystemWorld, pool: PoolPlan, slot: number, ctx: SystemContext): void {
  const process = processOf(world, pool, slot)
  const expiry = (process.idleSince[0] ?? Infinity) + idleLimit(pool, ctx)
  const due = Math.min(expiry, isShort(process, pool) ? ctx.now + RECONNECT_INTERVAL : Infinity)
  if (!process.isOpen || due >= process.timerAt) return
  process.timerAt = Math.max(due, ctx.now)
  ctx.at(process.timerAt, { type: 'poolTimer', service: pool.from, pool: pool.index, slot })
}

/** Opens the connections that a pool without an idle timeout lacks, spread over the server's ready replicas. */
export function fillPool(world: SystemWorld, pool: PoolPlan, slot: number, ctx: SystemContext): void {
  const process = processOf(world, pool, slot)
  const server = ctx.plan.services[pool.to]!
  const { readySlots, replicas } = world.services[pool.to]!.pool
  const ready = readySlots.filter((target) => isServing(replicas[target]!))
  process.isCapped = false
  while (process.isOpen && ready.length > 0 && isShort(process, pool)) {
    const targets = ready.filter((target) => hasRoom(world, server, target))
    if (targets.length === 0) {
      process.isCapped = true
      countRefusal(world, pool.to, ctx.now)
      ctx.recordPart(pool.parts.refused, slot + 1)
      return
    }
    const turn = slot * pool.size + (pool.balancesConnections ? process.opened : process.idleTo.length + process.inUse)
    openIdle(world, pool, slot, targets[turn % targets.length]!, ctx)
  }
}

/** Closes the connections that have been idle too long or exceed the pool's size, and opens the missing ones. */
export function keepUp(world: SystemWorld, pool: PoolPlan, slot: number, ctx: SystemContext): void {
  const process = processOf(world, pool, slot)
  const { idleSince } = process
  const limit = idleLimit(pool, ctx)
  while (idleSince.length > 0 && idleSince[0]! + limit <= ctx.now)
    closeIdle(world, pool, slot, 0, pool.parts.expires, ctx)
  while (idleSince.length > 0 && idleSince.length + process.inUse > pool.size)
    closeIdle(world, pool, slot, 0, pool.parts.closes, ctx)
  fillPool(world, pool, slot, ctx)
  scheduleUpkeep(world, pool, slot, ctx)
}

/** Creates the pools of a process that is starting. They connect before the replica is ready. */
export function openPools(world: SystemWorld, service: number, slot: number, ctx: SystemContext): void {
  for (const pool of ctx.plan.pools) {
    if (pool.from !== service) continue
    processOf(world, pool, slot).isOpen = true
    keepUp(world, pool, slot, ctx)
  }
}

/** Closes the idle connections from and to a process that has ended. Those in use close when their attempts end. */
export function closeConnections(world: SystemWorld, service: number, ended: number, ctx: SystemContext): void {
  for (const pool of ctx.plan.pools) {
    if (pool.from !== service && pool.to !== service) continue
    for (const [slot, process] of world.pools[pool.index]!.processes.entries()) {
      if (pool.from === service && slot === ended) process.isOpen = false
      for (let position = process.idleTo.length - 1; position >= 0; position -= 1)
        if (!process.isOpen || (pool.to === service && process.idleTo[position] === ended))
          closeIdle(world, pool, slot, position, pool.parts.closes, ctx)
      scheduleUpkeep(world, pool, slot, ctx)
    }
  }
  world.services[service]!.connections?.open.fill(0, ended, ended + 1)
}
