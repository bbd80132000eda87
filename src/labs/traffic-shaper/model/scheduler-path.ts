import type { Packet, RouterEdge } from '../../../engines/scheduling/packet.ts'
import type { SchedulerQueue } from '../../../engines/scheduling/queue.ts'
import type { SimContext } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type SchedulerBranch, selectedBranch } from '../diagrams/scheduler-flow.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperWorld } from './world.ts'

type Context = Pick<SimContext<ShaperParams, never, never>, 'now' | 'params' | 'recordPart'>

const { scheduler } = partRegistry.parts

const partsOf = (branch: SchedulerBranch) => ({
  joins: scheduler[`${branch}Joins`]!,
  asks: scheduler[`${branch}Asks`]!,
  sends: scheduler[`${branch}Sends`]!,
  waits: scheduler[`${branch}Waits`]!,
})

const parts = {
  fifo: partsOf('fifo'),
  priority: partsOf('priority'),
  roundRobin: partsOf('roundRobin'),
  drr: partsOf('drr'),
  wfq: partsOf('wfq'),
}

const findParts = ({ code }: ShaperWorld, params: ShaperParams) => {
  const branch = code ? undefined : selectedBranch(params)
  return branch && parts[branch]
}

function record({ tracked }: ShaperWorld, part: number, id: number, waited: number, ctx: Context): void {
  ctx.recordPart(part, id, waited)
  if (tracked.id !== id) return
  const last = tracked.stops.at(-1)!
  if (!last.parts.includes(part)) tracked.stops[tracked.stops.length - 1] = { ...last, parts: [...last.parts, part] }
}

/** Records that a packet has joined the scheduler's queue. */
export function recordEnqueue(world: ShaperWorld, id: number, ctx: Context): void {
  const own = findParts(world, ctx.params)
  if (own) record(world, own.joins, id, 0, ctx)
}

/** Returns a packet that the scheduler has just passed over: the next of a FIFO queue, or the head of another class. */
function findPassedOver({ active, classes, config, packets }: SchedulerQueue, chosen: Packet): Packet | undefined {
  if (config.kind === 'fifo') return packets[0]
  const other = active.find((key) => key !== chosen[config.by])
  return other === undefined ? undefined : classes[other]!.packets[0]
}

/** Records the scheduler's choice of a packet, and one of the packets that it left waiting. */
export function recordChoice(world: ShaperWorld, chosen: Packet, ctx: Context): void {
  const own = findParts(world, ctx.params)
  if (!own) return
  const passed = findPassedOver(world.router.queue, chosen)
  record(world, own.asks, chosen.id, ctx.now - chosen.arrived, ctx)
  record(world, own.sends, chosen.id, ctx.now - chosen.arrived, ctx)
  if (passed) record(world, own.waits, passed.id, ctx.now - passed.arrived, ctx)
}

/** Records a drop by a full queue. */
export function recordOverflow(world: ShaperWorld, reason: RouterEdge, id: number, ctx: Context): void {
  if (reason === 'full' && findParts(world, ctx.params)) ctx.recordPart(scheduler['full']!, id)
}
