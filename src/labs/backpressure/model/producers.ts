import type { Millis } from '../../../base/units.ts'
import { consumeDemand } from '../../../engines/backpressure/credit.ts'
import { type ProducerConfig, sendingRate } from '../../../engines/backpressure/producer.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { add } from '../../../kits/flows/counter.ts'
import { FlowKit } from '../../../kits/flows/kit.ts'
import { recordStop, startTracking } from '../../../kits/tracking.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { PressureParams } from '../params/index.ts'
import { drainInbound, offerItem } from './admission.ts'
import { addToBacklog, takeFromBacklog } from './backlog.ts'
import { enterBuffers } from './buffer-chain.ts'
import { baseRateOf, isCompliant } from './config.ts'
import { handleTransmitted } from './consumers.ts'
import { producerStreams } from './events.ts'
import { ACTIVITY, type PressureContext, type PressureWorld } from './world.ts'

const { credit, flow } = partRegistry.parts

/** Stands for the tracked item's ID until its producer may send it. */
const UNSENT = -1

const sends = [flow.first, flow.second, flow.third] as const

/** Returns a producer's flow-control settings. Rogue producers ignore backpressure. */
export const producerConfigAt = (world: PressureWorld, params: PressureParams, index: number): ProducerConfig =>
  isCompliant(params, index) ? world.reaction : world.ignoring

/** Returns a producer's desired rate in items per second, including load peaks. */
export const desiredRateAt = ({ peak }: PressureWorld, params: PressureParams, index: number): number =>
  baseRateOf(params, index) * (peak ? params.peakFactor : 1)

/** The base rate, in items per second, for draining the backlog of a producer whose own load is zero. */
const IDLE_RATE = 1

/**
 * Returns the items per second that a producer would send without flow control. It is higher while it has a backlog.
 */
export function unthrottledRateAt(world: PressureWorld, params: PressureParams, index: number): number {
  const desired = desiredRateAt(world, params, index)
  const isBehind = params.keepsBacklog && world.senders.backlogs[index]!.size > 0
  return isBehind ? params.catchUp * (desired || IDLE_RATE) : desired
}

/** Returns a producer's actual rate in items per second, after flow control. */
export function rateAt(world: PressureWorld, params: PressureParams, index: number): number {
  const producer = world.producers[index]
  if (!producer || (world.senders.blocked[index] as number) > 0) return 0
  return sendingRate(producer, producerConfigAt(world, params, index), unthrottledRateAt(world, params, index))
}

/** Draws the time to the next item, as a multiple of the mean gap. */
function gap(index: number, { params, random }: PressureContext): number {
  const stream = producerStreams[index % producerStreams.length]
  return params.arrivals === 'poisson' && stream ? random[stream].exponential(1) : 1
}

/**
 * Generates the producers' traffic, with one source and one set of counters for each, and a link for the outbound
 * network. A producer that keeps a backlog creates items at its desired rate despite flow control. Any other creates
 * only the items that it may send.
 */
export const flowKit = new FlowKit<PressureWorld, PressureContext>({
  rate: (world, index, { params }) => (params.keepsBacklog ? desiredRateAt : rateAt)(world, params, index),
  gap,
  onSend: (world, index, ctx) => (ctx.params.keepsBacklog ? createItem : send)(world, ctx, index),
  onTransmitted: handleTransmitted,
})

/** Starts a producer. Evenly spaced producers are staggered. */
export function beginSending(world: PressureWorld, ctx: PressureContext, index: number): void {
  const { arrivals, producers } = ctx.params
  flowKit.begin(world, index, arrivals === 'even' ? (index + 1) / producers : gap(index, ctx), ctx)
}

/** Sends one item to the queue, or to the inbound buffers in front of it. `waited` counts towards its latency. */
function send(world: PressureWorld, ctx: PressureContext, index: number, waited: Millis = 0): void {
  const { flows, producers } = world
  const producer = producers[index]
  if (!producer) return
  const usesCredit = producerConfigAt(world, ctx.params, index).reaction === 'credit'
  if (usesCredit && !consumeDemand(producer)) return
  const item = world.sentCount * producers.length + index
  world.sentCount += 1
  world.newest = item
  world.senders.backlogs[index]!.sentAt = ctx.now
  if (waited > 0) world.backlogWaits[item] = waited
  world.totals.longestBacklogWait = Math.max(world.totals.longestBacklogWait, waited)
  recordActivity(world.activity, Math.min(index, ACTIVITY.otherProducers), ctx.now)
  add(flows.offered, index, 1, ctx.now)
  ctx.recordPart(sends[index] ?? flow.others, item)
  if (usesCredit) ctx.recordPart(credit.spends, item)
  if (usesCredit && producer.demand < 1) ctx.recordPart(credit.runsOut, item)
  if (index === 0 && world.tracked.id === UNSENT) {
    world.tracked.id = item
    if (usesCredit)
      recordStop(world.tracked, { at: ctx.now, object: 'producers', parts: [credit.spends], text: 'used a credit' })
  }
  if (ctx.params.system === 'inbound') {
    enterBuffers(world, ctx, item)
    drainInbound(world, ctx)
  } else offerItem(world, ctx, item)
}

/** Whether flow control allows a producer to send a burst item now. */
function canBurst(world: PressureWorld, ctx: PressureContext, index: number): boolean {
  const producer = world.producers[index]
  if (!producer || (world.senders.blocked[index] as number) > 0) return false
  const { reaction } = producerConfigAt(world, ctx.params, index)
  if (reaction === 'pause') return !producer.paused
  return reaction !== 'credit' || producer.demand >= 1
}

/** Whether a producer may send a new item immediately, instead of adding it to its backlog. */
function canSendNow(world: PressureWorld, ctx: PressureContext, index: number): boolean {
  const { now, params } = ctx
  if (!canBurst(world, ctx, index)) return false
  if (!params.keepsBacklog) return true
  const { heldUntil, size } = world.senders.backlogs[index]!
  return size === 0 && heldUntil <= now && rateAt(world, params, index) >= desiredRateAt(world, params, index)
}

/** Gives a producer a new item, which it sends or else adds to its backlog. */
function createItem(world: PressureWorld, ctx: PressureContext, index: number): void {
  if (canSendNow(world, ctx, index)) send(world, ctx, index)
  else addToBacklog(world.senders.backlogs[index]!, ctx.now)
  resumeProducer(world, ctx, index)
}

/** Sends the backlog's oldest item if the producer's rate allows it, and schedules the next attempt. */
function drainBacklog(world: PressureWorld, ctx: PressureContext, index: number): void {
  const backlog = world.senders.backlogs[index]!
  while (backlog.size > 0) {
    const due = Math.max(backlog.heldUntil, backlog.sentAt + 1000 / rateAt(world, ctx.params, index))
    if (due > ctx.now) {
      if (due < Infinity && due !== backlog.drainAt) {
        backlog.drainAt = due
        ctx.at(due, { type: 'drain', index })
      }
      return
    }
    send(world, ctx, index, takeFromBacklog(backlog, ctx.now))
  }
}

/** Reschedules a producer after its desired rate or its permitted rate has changed. */
export function updateRate(world: PressureWorld, ctx: PressureContext, index: number): void {
  if (ctx.params.keepsBacklog) drainBacklog(world, ctx, index)
  flowKit.updateRate(world, index, ctx)
}

/** Lets a producer send what flow control allows. One that keeps no backlog releases its held burst items at once. */
export function resumeProducer(world: PressureWorld, ctx: PressureContext, index: number): void {
  const backlog = world.senders.backlogs[index]!
  while (!ctx.params.keepsBacklog && backlog.size > 0 && canBurst(world, ctx, index)) {
    takeFromBacklog(backlog, ctx.now)
    send(world, ctx, index)
  }
  updateRate(world, ctx, index)
}

/** Distributes a burst across the producers round robin. */
export function sendBurst(world: PressureWorld, ctx: PressureContext, count: number): void {
  world.episode.cause = ctx.number
  for (let i = 0; i < count && !ctx.excess; i += 1) createItem(world, ctx, i % world.producers.length)
}

/** Gives the first producer one more item, and tracks the next one that it sends. */
export function sendTrackedItem(world: PressureWorld, ctx: PressureContext): void {
  const text = canSendNow(world, ctx, 0) ? 'left producer 1' : 'was held back at producer 1'
  startTracking(world.tracked, UNSENT, { at: ctx.now, object: 'producers', parts: [], text })
  createItem(world, ctx, 0)
}
