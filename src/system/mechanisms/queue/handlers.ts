import type { Handlers } from '../../../kits/events.ts'
import type { SystemContext } from '../../model/context.ts'
import type { QueueEvent } from '../../model/events.ts'
import type { Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { noteBurst } from './burst.ts'
import { armTimer, expireMessages, poll } from './deliver.ts'
import { publishExternal, requestPoll, scheduleMessage, startProducers } from './publish.ts'

export const queueHandlers: Handlers<SystemWorld, QueueEvent, SystemContext> = {
  publish(world, { generation, queue }, ctx) {
    if (generation !== world.messaging.queues[queue]!.generation) return
    scheduleMessage(world, ctx.plan.queues[queue]!, ctx)
    publishExternal(world, ctx.plan.queues[queue]!, 1, ctx)
  },
  burst(world, { messages, queue }, ctx) {
    noteBurst(world.messaging.queues[queue]!, messages)
    publishExternal(world, ctx.plan.queues[queue]!, messages, ctx)
  },
  poll: (world, { service }, ctx) => poll(world, ctx.plan.services[service]!, ctx),
  expire: (world, { queue }, ctx) => expireMessages(world, ctx.plan.queues[queue]!, ctx),
}

/** Applies changed parameters. A new visibility timeout also applies to the deliveries that have begun. */
export function reconfigureQueues(world: SystemWorld, before: Plan, ctx: SystemContext): void {
  for (const queue of ctx.plan.queues) {
    const old = before.queues[queue.index]!.spec
    if (queue.spec.rate !== old.rate || queue.spec.arrivals !== old.arrivals) startProducers(world, queue, ctx)
    armTimer(world, queue, ctx)
    requestPoll(world, queue.consumer, ctx)
  }
}
