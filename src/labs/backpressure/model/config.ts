import {
  type BufferLayer,
  type ChainConfig,
  createBufferConfig,
  defaultHighWatermarks,
} from '../../../engines/backpressure/chain/config.ts'
import type { CreditConfig } from '../../../engines/backpressure/credit.ts'
import { type LimitConfig, netflixDefaults } from '../../../engines/backpressure/limit/config.ts'
import type { ProducerConfig } from '../../../engines/backpressure/producer.ts'
import type { QueueConfig } from '../../../engines/backpressure/queue.ts'
import { watermarksFromRatios } from '../../../engines/backpressure/watermarks.ts'
import type { PressureParams } from '../params/index.ts'
import { MEMORY_LIMIT } from '../params/queue.ts'

/** Minimum AIMD rate in items per second. */
const MIN_RATE = 0.5

/** Returns the configured capacity, or the memory limit if the queue is unbounded. */
export const effectiveCapacity = ({ bounded, capacity }: PressureParams): number =>
  bounded ? capacity : Math.max(MEMORY_LIMIT, 5 * capacity)

/** Converts lab parameters to the queue engine's config. */
export const queueConfigOf = (params: PressureParams): QueueConfig => ({
  rule: params.rule,
  ...watermarksFromRatios(params.capacity, params.high, params.low),
  capacity: effectiveCapacity(params),
  hysteresis: params.hysteresis,
  overflow: params.overflow,
  target: params.target,
  interval: params.interval,
  holdBack: params.holdBack,
})

/** Returns the flow-control settings for compliant producers. */
export const producerConfigOf = (params: PressureParams): ProducerConfig => ({
  reaction: params.reaction,
  pausesAt: params.pausesAt,
  addedDelay: params.addedDelay,
  increase: params.increase,
  decrease: params.decrease,
  round: Math.max(params.period, 2 * params.feedbackDelay),
  minRate: MIN_RATE,
})

/** Returns the settings for credit-based flow control. */
export const creditConfigOf = ({ prefetch, refill }: PressureParams): CreditConfig => ({ prefetch, refill })

/** Returns Netflix's limiter defaults, with bounds scaled to this lab's small consumer pool. */
export const limitConfigOf = (params: PressureParams): LimitConfig => ({
  ...netflixDefaults(params.limiter),
  initialLimit: params.initialLimit,
  timeout: params.limitTimeout,
  minLimit: 1,
  maxLimit: Math.max(64, 2 * params.consumers, params.initialLimit),
})

/** Configures the three buffers with their default watermarks. */
export function chainConfigOf(params: PressureParams): ChainConfig {
  const buffer = (layer: BufferLayer) => createBufferConfig(params.bufferSize, defaultHighWatermarks[layer])
  return {
    direction: params.system === 'inbound' ? 'inbound' : 'outbound',
    layers: { application: buffer('application'), tcp: buffer('tcp'), os: buffer('os') },
    clients: params.producers,
    clientLimit: params.ownLimit,
    sendsRejections: params.answers,
    propagates: params.obeys,
  }
}

/** Returns a producer's desired off-peak rate in items per second. The last producer is the fastest. */
export function baseRateOf(params: PressureParams, index: number): number {
  const { disobedient, excess, offered, producers, rateSpread } = params
  const factor = index >= producers - disobedient ? excess : 1
  if (producers === 1) return offered * factor
  const weight = 1 + ((rateSpread - 1) * index) / (producers - 1)
  return (2 * offered * factor * weight) / (producers * (1 + rateSpread))
}

/** Returns the combined desired off-peak rate in items per second. */
export function totalBaseRate(params: PressureParams): number {
  let sum = 0
  for (let index = 0; index < params.producers; index += 1) sum += baseRateOf(params, index)
  return sum
}

/** Returns the factor by which faults lengthen the service time. */
export const totalSlowdown = ({ consumerState, slowdown, slowFactor }: PressureParams): number =>
  slowdown * (consumerState === 'slow' ? slowFactor : 1)

/** Returns the items per second that the consumers can process, ignoring contention. */
export const serviceRateOf = (params: PressureParams): number =>
  params.consumerState === 'stopped' ? 0 : (1000 * params.consumers) / (params.serviceTime * totalSlowdown(params))

/** Whether the consumers cannot keep up with the producers' full rate. */
export const exceedsCapacity = (params: PressureParams): boolean =>
  params.consumerState === 'stopped' || totalBaseRate(params) > serviceRateOf(params)

/** Whether a producer respects backpressure. */
export const isCompliant = ({ disobedient, producers }: PressureParams, index: number): boolean =>
  index < producers - disobedient

/** Whether a producer reacts to the green, yellow and red signals. */
export const isSignalDriven = (params: PressureParams, index: number): boolean =>
  params.reaction !== 'ignore' && params.reaction !== 'credit' && isCompliant(params, index)
