import type { EventDetail } from '../../../design/code/binding.ts'
import { type OfferResult, offer, reconfigure, reject, take } from '../../../engines/backpressure/operations.ts'
import type { QueueConfig } from '../../../engines/backpressure/queue.ts'
import { rejectThreshold } from '../../../engines/backpressure/watermarks.ts'
import { currentSignal, designDriver } from '../design/driver.ts'
import type { PressureContext, PressureWorld } from './world.ts'

/** Runs an operation of a user's class. If the code fails, the result is 0: a rejection, or the oldest item. */
function askCode(world: PressureWorld, ctx: PressureContext, detail: EventDetail): number {
  const { memory } = world.designSlot!.code!
  memory['result'] = 0
  designDriver.notify(world, ctx, 'item', 0, detail)
  return memory['result']
}

/** Returns settings under which the engine holds `depth` items and drops none, so that it mirrors a user's class. */
const mirrorConfig = ({ config }: PressureWorld, depth: number): QueueConfig => ({
  ...config,
  rule: 'watermarks',
  overflow: 'reject',
  capacity: Math.max(config.capacity, depth),
})

/** Offers an item to the queue. A user's code or diagram can reject it although there is space. */
export function offerToQueue(world: PressureWorld, ctx: PressureContext, item: number): OfferResult {
  const { config, designSlot, queue } = world
  const depth = queue.fifo.size
  if (designSlot?.code)
    return askCode(world, ctx, { offered: item })
      ? offer(queue, mirrorConfig(world, depth + 1), item, ctx.now)
      : reject(queue)
  return currentSignal(world) === 'red' && depth < rejectThreshold(config)
    ? reject(queue)
    : offer(queue, config, item, ctx.now)
}

/** Removes the next item from a queue that is not empty. A user's code chooses which. */
export function takeFromQueue(world: PressureWorld, ctx: PressureContext): number {
  const { config, designSlot, queue } = world
  if (!designSlot?.code) return take(queue, config, ctx.now)
  return take(queue, mirrorConfig(world, 0), ctx.now, askCode(world, ctx, { isTake: 1 }))
}

/** Applies changed settings. A user's code keeps the items beyond a reduced capacity. */
export function reconfigureQueue(world: PressureWorld, ctx: PressureContext): void {
  const { config, designSlot, queue } = world
  reconfigure(queue, designSlot?.code ? mirrorConfig(world, queue.fifo.size) : config, ctx.now)
}
