import type { Millis } from '../../../base/units.ts'
import { returning, returns } from '../../../contract/design/code-slot.ts'
import { Project } from '../../../design/code/project.ts'
import { auditDeparture } from '../../../engines/scheduling/audit.ts'
import { spend, tokensOf } from '../../../engines/scheduling/bucket.ts'
import { drop, type Packet, type RouterContext, recordPacketEdge } from '../../../engines/scheduling/packet.ts'
import { append, type SchedulerQueue } from '../../../engines/scheduling/queue.ts'
import { createRouter, MAX_QUEUED, type Router } from '../../../engines/scheduling/router.ts'
import type { SimContext } from '../../../sim/model.ts'
import { MBIT, rootRate, type ShaperWorld, toRouterConfig } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'

// The router's root queue holds the packets in arrival order, and the learner's class selects them by ID.

type Context = SimContext<ShaperParams, unknown, never>

export const project: Project<ShaperWorld, ShaperParams> = new Project({
  className: 'TrafficShaper',
  config: (values) => ({ rate: rootRate(values) * MBIT * 1000, burst: values.shaperBurst }),
})

const types = ['voice', 'video', 'web', 'upload']
/** The timer's resolution. Without it, a class that always waits would keep time from advancing. */
const MIN_WAIT: Millis = 1

function store(world: ShaperWorld, packet: Packet, ctx: Context, context: RouterContext): void {
  const { id, connection, mark, bytes, arrived } = packet
  const { queue } = world.router
  const shown = { id, flow: connection, type: types[mark], bytes, arrivedAt: arrived }
  if (queue.size < MAX_QUEUED && project.call(world, ctx, 'enqueue', [shown, ctx.now], returns.boolean))
    append(queue, packet, ctx.now)
  else drop(packet, 'full', context)
}

/** Lets the learner's class queue or drop an arriving packet. */
export function admitByCode(world: ShaperWorld, packet: Packet, ctx: Context, context: RouterContext): void {
  recordPacketEdge(packet, 'unmetered', context)
  packet.rule = 'code'
  store(world, packet, ctx, context)
}

const expectAction = ({ packets }: SchedulerQueue) =>
  returning<{ readonly send?: number; readonly drop?: number; readonly wait?: Millis }>(
    '{ send: id } or { drop: id } with the ID of a packet that is still queued, or { wait: milliseconds }',
    (action) => {
      const [[key, value] = [], other] = Object.entries(action ?? {})
      if (other) return false
      if (key === 'wait') return Number.isFinite(value) && Number(value) >= 0
      return (key === 'send' || key === 'drop') && packets.some(({ id }) => id === value)
    },
  )

function take(queue: SchedulerQueue, id: number | undefined): Packet {
  const [packet] = queue.packets.splice(
    queue.packets.findIndex((each) => each.id === id),
    1,
  )
  queue.size -= 1
  queue.bytes -= packet!.cost
  return packet!
}

/** The router's bucket holds nothing back. It only shows how much of the limit the class has used. */
function meter({ audit, shaper }: Router, packet: Packet, context: RouterContext): void {
  if (!shaper) return
  recordPacketEdge(packet, 'shaped', context)
  spend(shaper, Math.min(packet.bytes, tokensOf(shaper, context.now)), context.now)
  auditDeparture(audit, shaper.rate, packet, context.now)
}

/** Returns the packet that the learner's class sends now, or the time until it wants to be asked again. */
export function selectByCode(world: ShaperWorld, ctx: Context, context: RouterContext): Packet | Millis {
  const { queue } = world.router
  while (queue.size > 0) {
    const action = project.call(world, ctx, 'dequeue', [ctx.now], expectAction(queue))
    if (!action) break
    if (action.wait !== undefined) {
      recordPacketEdge(queue.packets[0]!, 'held', context)
      return Math.max(MIN_WAIT, action.wait)
    }
    const packet = take(queue, action.send ?? action.drop)
    recordPacketEdge(packet, 'chosen', context)
    if (action.send === undefined) drop(packet, 'late', context)
    else {
      meter(world.router, packet, context)
      return packet
    }
  }
  return Infinity
}

/** Applies new settings. If the class had to be constructed again, it is offered the waiting packets once more. */
export function reconfigureByCode(world: ShaperWorld, ctx: Context, context: RouterContext): void {
  const { queue } = world.router
  const router = createRouter(toRouterConfig(ctx.params), ctx.now)
  const isStateLost = project.configure(world, ctx)
  world.router = isStateLost ? router : { ...router, queue }
  if (isStateLost) for (const packet of queue.packets) store(world, packet, ctx, context)
}
