import { MAX_MESSAGES } from '../../format/limits.ts'
import type { SystemContext } from '../../model/context.ts'
import type { QueuePlan } from '../../model/plan.ts'
import { NO_REQUEST, NO_ROW } from '../../model/rows.ts'
import { lastRequest, type SystemWorld } from '../../model/world.ts'
import { addMessage } from './broker.ts'
import { storedIn, sumQueues } from './state.ts'

// The producers' side of a queue.

/**
 * Schedules a poll for messages by a service's free workers. The poll is a separate event, so that a finishing worker
 * has been released by then and queued requests take priority over messages.
 */
export function requestPoll({ messaging }: SystemWorld, service: number, ctx: SystemContext): void {
  if (messaging.isPolling[service] === 1) return
  for (const queue of ctx.plan.services[service]!.consumes) {
    if (messaging.queues[queue]!.broker.waiting === 0) continue
    messaging.isPolling[service] = 1
    ctx.at(ctx.now, { type: 'poll', service })
    return
  }
}

/** Stores a message unless the queue is full. `row` is the producer's. */
function publish(world: SystemWorld, queue: QueuePlan, row: number, request: number, ctx: SystemContext): boolean {
  const state = world.messaging.queues[queue.index]!
  const { broker } = state
  const isOverLimit = sumQueues(world.messaging, storedIn) >= MAX_MESSAGES
  if (isOverLimit || broker.waiting >= (queue.spec.capacity ?? Infinity)) {
    if (isOverLimit) world.overLimit += 1
    state.rejected += 1
    state.lastRejectedAt = ctx.now
    ctx.recordStep(queue.parts.rejects, row, request)
    return false
  }
  addMessage(broker, request, ctx.now, ctx.number)
  state.thisSecond.published += 1
  if (row !== NO_ROW) {
    const { index } = ctx.plan.bySlot[world.requests.calls.service[row]!]!
    state.thisSecond.byProducer[index] = (state.thisSecond.byProducer[index] ?? 0) + 1
  }
  ctx.recordStep(queue.parts.enqueues, row, request, broker.published)
  requestPoll(world, queue.consumer, ctx)
  return true
}

/** Publishes a request's messages in order, and fails the request at the first full queue. A health check has none. */
export function publishAll(world: SystemWorld, row: number, ctx: SystemContext): void {
  const { calls } = world.requests
  const { publishes } = ctx.plan.operations[calls.operation[row]!]!
  if (publishes.length === 0 || calls.failedBy[row]! > 0) return
  // Publishing counts as one more call in the request's diagram.
  calls.callsStarted[row]! += 1
  if (calls.request[row] === NO_REQUEST) return
  if (!publishes.every((queue) => publish(world, ctx.plan.queues[queue]!, row, calls.request[row]!, ctx)))
    calls.failedBy[row] = ctx.number
}

/** Publishes messages from producers outside the system. */
export function publishExternal(world: SystemWorld, queue: QueuePlan, count: number, ctx: SystemContext): void {
  const state = world.messaging.queues[queue.index]!
  for (let sent = 0; sent < count; sent += 1) {
    world.messaging.external += 1
    if (publish(world, queue, NO_ROW, lastRequest(world), ctx)) continue
    state.dropped += 1
    state.recent.lost += 1
    state.lastFailedRequest = lastRequest(world)
  }
}

/** Schedules the next message of a queue's own rate. */
export function scheduleMessage(world: SystemWorld, { index, spec }: QueuePlan, ctx: SystemContext): void {
  if (spec.rate === 0) return
  const mean = 1000 / (spec.rate * world.spike)
  const gap = spec.arrivals === 'constant' ? mean : ctx.queueRandom[index]!.exponential(mean)
  ctx.at(ctx.now + gap, { type: 'publish', queue: index, generation: world.messaging.queues[index]!.generation })
}

/** Starts a queue's outside producers, or restarts them at the current rate. */
export function startProducers(world: SystemWorld, queue: QueuePlan, ctx: SystemContext): void {
  world.messaging.queues[queue.index]!.generation += 1
  scheduleMessage(world, queue, ctx)
}
