import type { LimitKind } from '../../../engines/backpressure/limit/config.ts'
import type { LimitDecision } from '../../../engines/backpressure/limit/estimate.ts'
import { acquirePermit, currentLimit, releasePermit } from '../../../engines/backpressure/limit/limiter.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { PressureParams } from '../params/index.ts'
import type { WorkItem } from './events.ts'
import type { PressureContext, PressureWorld } from './world.ts'

const { credit: parts } = partRegistry.parts

/** The edges that lead to a decision, the edge that takes it, and the value that this edge records. */
interface Path {
  readonly via: readonly Part[]
  readonly last: Part
  readonly value: 'latency' | 'inFlight' | 'congestion'
}

const aimdUse = [parts.aimdServed, parts.aimdInTime]
const vegasUse = [parts.vegasServed, parts.vegasCompares]
const vegasEstimate = [...vegasUse, parts.vegasUsed]
const gradientTolerance = [parts.gradient2Served, parts.gradient2Used]

const paths: Partial<Record<LimitKind, Partial<Record<LimitDecision, Path>>>> = {
  aimd: {
    dropped: { via: [], last: parts.aimdDropped, value: 'latency' },
    congested: { via: [parts.aimdServed], last: parts.aimdLate, value: 'latency' },
    underused: { via: aimdUse, last: parts.aimdUnderused, value: 'inFlight' },
    uncongested: { via: aimdUse, last: parts.aimdGrows, value: 'inFlight' },
  },
  vegas: {
    dropped: { via: [], last: parts.vegasDropped, value: 'latency' },
    baseline: { via: [parts.vegasServed], last: parts.vegasRebases, value: 'latency' },
    underused: { via: vegasUse, last: parts.vegasUnderused, value: 'inFlight' },
    uncongested: { via: vegasEstimate, last: parts.vegasGrows, value: 'congestion' },
    steady: { via: vegasEstimate, last: parts.vegasHolds, value: 'congestion' },
    congested: { via: vegasEstimate, last: parts.vegasShrinks, value: 'congestion' },
  },
  gradient2: {
    dropped: { via: [], last: parts.gradient2Dropped, value: 'latency' },
    underused: { via: [parts.gradient2Served], last: parts.gradient2Underused, value: 'inFlight' },
    uncongested: { via: gradientTolerance, last: parts.gradient2Grows, value: 'congestion' },
    congested: { via: gradientTolerance, last: parts.gradient2Scales, value: 'congestion' },
  },
}

export const isLimitReached = ({ limit, limiter }: PressureWorld): boolean =>
  limiter.inFlight >= currentLimit(limiter, limit)

/** Whether items wait although a consumer is free, because the concurrency limit is reached. */
export const keepsConsumersIdle = (world: PressureWorld, { consumers, consumerState }: PressureParams): boolean =>
  consumerState !== 'stopped' && world.queue.fifo.size > 0 && world.busy < consumers && isLimitReached(world)

/** Takes a permit for an item that enters service, and returns the number of items in service. */
export function takePermit({ limit, limiter }: PressureWorld, ctx: PressureContext, item: number): number {
  const inFlight = acquirePermit(limiter, limit)
  if (limit.limiter === 'fixed') {
    ctx.recordPart(parts.fixedChecks, item)
    ctx.recordPart(parts.fixedAdmits, item, inFlight, limit.initialLimit)
  }
  return inFlight
}

/** Records that the newest item stays in the queue, if a fixed limit keeps it there. */
export function recordWaitForPermit(world: PressureWorld, ctx: PressureContext, item: number): void {
  if (world.limit.limiter !== 'fixed' || world.queue.fifo.size === 0 || !isLimitReached(world)) return
  ctx.recordPart(parts.fixedChecks, item)
  ctx.recordPart(parts.fixedWaits, item, world.limit.initialLimit)
}

/** Returns an item's permit, and records what an adaptive limit made of it. `served` is false if it was rejected. */
export function returnPermit(
  { limit, limiter }: PressureWorld,
  ctx: PressureContext,
  work: WorkItem,
  served: boolean,
): void {
  const { estimate } = limiter
  const { item, inFlightAtStart: inFlight } = work
  const latency = ctx.now - work.taken
  const before = estimate.limit
  const draw = limit.limiter === 'vegas' ? ctx.random.limits.uniform() : 0
  const decision = releasePermit(limiter, limit, inFlight, served ? 'success' : 'dropped', latency, draw)
  const path = decision && paths[limit.limiter]?.[decision]
  if (!path) return
  for (const part of path.via) ctx.recordPart(part, item)
  const values = { latency, inFlight, congestion: estimate.congestion }
  ctx.recordPart(path.last, item, values[path.value], before, estimate.limit)
}
