import type { Millis } from '../../../base/units.ts'
import { countReplicas } from '../../model/controllers/pool.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { isConsuming, type QueueState } from './state.ts'

// Compares a queue's arrival rate with its consumer's capacity. Measurements are reduced to lower confidence bounds,
// because a queue of long jobs yields few samples and occasionally has a long backlog even at moderate load.

/** The estimates cover about this many deliveries, and the rate of arrivals at least this many seconds. */
const SAMPLE = 100
const MIN_SECONDS = 30
/** The number of standard errors subtracted from a measurement to obtain its lower confidence bound. */
const NOISE = 2

export function noteDuration({ durations }: QueueState, took: Millis): void {
  const kept = 1 - 1 / SAMPLE
  durations.count = kept * durations.count + 1
  durations.sum = kept * durations.sum + took
  durations.squares = kept * durations.squares + took * took
}

/** A lower bound on the mean duration of a delivery. */
function leastDuration({ durations: { count, squares, sum } }: QueueState, serviceTime: Millis): Millis {
  if (count < 4) return serviceTime
  const mean = sum / count
  return Math.max(serviceTime, mean - NOISE * Math.sqrt(Math.max(0, squares / count - mean * mean) / (count - 1)))
}

/**
 * Estimates the maximum number of concurrent deliveries. A consumer with a backlog is saturated, so this scales the
 * running deliveries up to the maximum replica count, and caps the result at the number of partitions.
 */
function maxConcurrency(world: SystemWorld, plan: Plan, { consumer, index, spec }: QueuePlan): number {
  const { pool, workload } = world.services[consumer]!
  const most = Math.max(workload.desired, plan.services[consumer]!.spec.autoscaler?.max ?? 0)
  const growth = Math.max(1, most / Math.max(1, countReplicas(pool, isConsuming)))
  return Math.min(spec.partitions ?? Infinity, growth * Math.max(1, world.messaging.queues[index]!.running))
}

/** Updates the estimated arrival rate and the count of consecutive seconds in which it exceeded the capacity. */
export function measureLoad(world: SystemWorld, plan: Plan, queue: QueuePlan): void {
  const state = world.messaging.queues[queue.index]!
  const { broker, lastSecond, produced } = state
  const duration = leastDuration(state, plan.operations[queue.operation]!.timing.serviceTime)
  const kept = 1 - 1 / Math.max(MIN_SECONDS, (SAMPLE * duration) / 1000)
  produced.count = Object.values(lastSecond.byProducer).reduce((sum, count) => sum + count, kept * produced.count)
  produced.seconds = kept * produced.seconds + 1
  const leastProduced = Math.max(0, produced.count - NOISE * Math.sqrt(produced.count))
  const rate = queue.spec.rate * world.spike + leastProduced / produced.seconds
  const isOverloaded = broker.waiting > 0 && (rate * duration) / 1000 > maxConcurrency(world, plan, queue)
  state.overloadedSeconds = isOverloaded ? state.overloadedSeconds + 1 : 0
}
