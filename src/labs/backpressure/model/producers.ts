import { consumeDemand } from '../../../engines/backpressure/credit.ts'
import { type ProducerConfig, sendingRate } from '../../../engines/backpressure/producer.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { add } from '../../../kits/flows/counter.ts'
import { FlowKit } from '../../../kits/flows/kit.ts'
import { recordStop, startTracking } from '../../../kits/tracking.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { PressureParams } from '../params/index.ts'
import { drainInbound, offerItem } from './admission.ts'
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

/** Returns a producer's actual rate in items per second, after flow control. */
export function rateAt(world: PressureWorld, params: PressureParams, index: number): number {
  const producer = world.producers[index]
  if (!producer || (world.senders.blocked[index] as number) > 0) return 0
  return sendingRate(producer, producerConfigAt(world, params, index), desiredRateAt(world, params, index))
}

/** Draws the time to the next item, as a multiple of the mean gap. */
function gap(index: number, { params, random }: PressureContext): number {
  const stream = producerStreams[index % producerStreams.length]
  return params.arrivals === 'poisson' && stream ? random[stream].exponential(1) : 1
}

/** Each producer is one source and one counter class. The link models the outbound network. */
export const flowKit = new FlowKit<PressureWorld, PressureContext>({
  rate: (world, index, { params }) => rateAt(world, params, index),
  gap,
  onSend: (world, index, ctx) => send(world, ctx, index),
  onTransmitted: handleTransmitted,
})

/** Starts a producer. Evenly spaced producers are staggered. */
export function beginSending(world: PressureWorld, ctx: PressureContext, index: number): void {
  const { arrivals, producers } = ctx.params
  flowKit.begin(world, index, arrivals === 'even' ? (index + 1) / producers : gap(index, ctx), ctx)
}

/** Sends one item to the queue, or to the inbound buffers in front of it. */
function send(world: PressureWorld, ctx: PressureContext, index: number): void {
  const { flows, producers } = world
  const producer = producers[index]
  if (!producer) return
  const usesCredit = producerConfigAt(world, ctx.params, index).reaction === 'credit'
  if (usesCredit && !consumeDemand(producer)) return
  const item = world.sentCount * producers.length + index
  world.sentCount += 1
  world.newest = item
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

/** Sends as many pending burst items as flow control allows, then updates the producer's rate. */
export function resumeProducer(world: PressureWorld, ctx: PressureContext, index: number): void {
  const { senders } = world
  while ((senders.pending[index] as number) > 0 && canBurst(world, ctx, index)) {
    senders.pending[index] = (senders.pending[index] as number) - 1
    send(world, ctx, index)
  }
  flowKit.updateRate(world, index, ctx)
}

/** Distributes a burst across the producers round robin. */
export function sendBurst(world: PressureWorld, ctx: PressureContext, count: number): void {
  const { producers, senders } = world
  world.episode.cause = ctx.number
  for (let i = 0; i < count && !ctx.excess; i += 1) {
    const index = i % producers.length
    senders.pending[index] = (senders.pending[index] as number) + 1
    resumeProducer(world, ctx, index)
  }
}

/** Gives the first producer one more item, and tracks the next one that it sends. */
export function sendTrackedItem(world: PressureWorld, ctx: PressureContext): void {
  const text = canBurst(world, ctx, 0) ? 'left producer 1' : 'was held back at producer 1'
  startTracking(world.tracked, UNSENT, { at: ctx.now, object: 'producers', parts: [], text })
  world.senders.pending[0]! += 1
  resumeProducer(world, ctx, 0)
}
