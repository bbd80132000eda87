import { rejectThreshold } from '../../../engines/backpressure/watermarks.ts'
import { power } from '../../../sim/exact.ts'
import { queueConfigOf, totalBaseRate, totalSlowdown } from '../model/config.ts'
import type { PressureParams } from '../params/index.ts'

/** M/M/1/K loss probability: (1 − ρ) ρᴷ ÷ (1 − ρᴷ⁺¹), or 1 ÷ (K + 1) at ρ = 1. K includes the item in service. */
export function mm1kLossProbability(capacity: number, load: number): number {
  if (Math.abs(load - 1) < 1e-9) return 1 / (capacity + 1)
  return ((1 - load) * power(load, capacity)) / (1 - power(load, capacity + 1))
}

/** Pollaczek–Khinchine mean wait for M/G/1: ρ (1 + c²) ÷ (2 (1 − ρ)) service times. */
export const pollaczekWait = (load: number, variation: number): number => (load * (1 + variation)) / (2 * (1 - load))

/** Loads this close to 1 are treated as 1, because the closed forms lose precision there. */
const NEAR = 1e-6

/** M/M/1/K loss probability, rearranged to avoid overflow when load > 1. */
export function lossProbability(load: number, capacity: number): number {
  if (load <= 1 + NEAR) return mm1kLossProbability(capacity, load)
  return (1 - 1 / load) / (1 - power(1 / load, capacity + 1))
}

/**
 * Mean number of items in an M/M/1/K system. For load > 1 it counts free slots, which behave like items at load 1 ÷ ρ.
 */
export function meanInSystem(load: number, capacity: number): number {
  if (Math.abs(load - 1) < NEAR) return capacity / 2
  if (load > 1) return capacity - meanInSystem(1 / load, capacity)
  const tail = power(load, capacity + 1)
  return load / (1 - load) - ((capacity + 1) * tail) / (1 - tail)
}

/** Mean M/M/1/K queue length, excluding the item in service. */
export function meanWaiting(load: number, capacity: number): number {
  const empty = lossProbability(1 / load, capacity)
  return meanInSystem(load, capacity) - (1 - empty)
}

/** Returns the M/M/1/K parameters, or undefined if the settings do not match that model. */
export function mm1kOf(params: PressureParams): { readonly load: number; readonly capacity: number } | undefined {
  const open = params.reaction === 'ignore' || params.disobedient >= params.producers
  const plain = params.system === 'queue' && params.overflow === 'reject' && params.holdBack === 0
  const poisson = params.arrivals === 'poisson' && params.loadShape === 'steady'
  const single = params.consumers === 1 && params.limiter === 'none' && params.consumerState !== 'stopped'
  if (!(open && plain && poisson && single && params.serviceDistribution === 'exponential')) return undefined
  const slow = totalSlowdown(params)
  const load = (totalBaseRate(params) * params.serviceTime * slow) / 1000
  return { load, capacity: rejectThreshold(queueConfigOf(params)) + 1 }
}
