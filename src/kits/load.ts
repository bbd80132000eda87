import type { Millis } from '../base/units.ts'
import type { Random } from '../sim/random.ts'

/** The arrival rate over time. Every shape is piecewise constant, so inter-arrival times can be computed exactly. */
export interface Load {
  /**
   * `steady`: constant. `sine`: oscillates between the base rate and the peak. `ramp`: rises to the peak and stays
   * there. `spike`: one peak after the first period. `bursts`: the peak rate for part of each period, and zero
   * otherwise.
   */
  readonly loadShape: 'steady' | 'sine' | 'ramp' | 'spike' | 'bursts'
  /** Base rate in requests per second. */
  readonly arrivalRate: number
  /** The peak rate as a multiple of the base rate. */
  readonly peakFactor: number
  readonly peakPeriod: Millis
  /** Duration of a spike or burst as a positive fraction of the period. */
  readonly peakShare: number
  /** A Poisson process, or evenly spaced arrivals. */
  readonly arrivals: 'poisson' | 'even'
  /** How many calls each arrival brings, at the same mean rate of calls. Defaults to 1. */
  readonly simultaneous?: number
}

type Shape = Omit<Load, 'arrivals'>

/** Steps in a period of a sine or ramp. */
const STEPS = 32

/** (1 − cos) ÷ 2 at the midpoint of each step. A Taylor series gives identical values in every browser. */
const SINE_STEPS: readonly number[] = Array.from({ length: STEPS }, (_, step) => {
  const turn = (step + 0.5) / STEPS
  const x = (turn > 0.5 ? turn - 1 : turn) * 6.283185307179586
  let term = 1
  let cosine = 1
  for (let n = 2; n <= 24; n += 2) {
    term *= (-x * x) / (n * (n - 1))
    cosine += term
  }
  return (1 - cosine) / 2
})

/** Returns the index of the constant-rate step that contains `now`. */
function stepAt(load: Shape, now: Millis): number {
  const { peakPeriod: period, peakShare: share } = load
  switch (load.loadShape) {
    case 'steady':
      return 0
    case 'sine':
    case 'ramp':
      return Math.floor((now * STEPS) / period)
    case 'spike':
      return now < period ? 0 : now < period * (1 + share) ? 1 : 2
    case 'bursts': {
      const round = Math.floor(now / period)
      return now < (round + share) * period ? round * 2 : round * 2 + 1
    }
  }
}

/** Returns a step's end time, or Infinity for the last step. */
function stepEnd(load: Shape, step: number): Millis {
  const { peakPeriod: period, peakShare: share } = load
  switch (load.loadShape) {
    case 'steady':
      return Infinity
    case 'sine':
      return ((step + 1) * period) / STEPS
    case 'ramp':
      return step < STEPS ? ((step + 1) * period) / STEPS : Infinity
    case 'spike':
      return step === 0 ? period : step === 1 ? period * (1 + share) : Infinity
    case 'bursts':
      return step % 2 === 0 ? (step / 2 + share) * period : ((step + 1) / 2) * period
  }
}

/** Returns a step's rate in requests per second. */
function stepRate(load: Shape, step: number): number {
  const { arrivalRate: rate, peakFactor: peak } = load
  switch (load.loadShape) {
    case 'steady':
      return rate
    case 'sine':
      return rate * (1 + (peak - 1) * (SINE_STEPS[step % STEPS] as number))
    case 'ramp':
      return step < STEPS ? rate * (1 + ((peak - 1) * (step + 0.5)) / STEPS) : rate * peak
    case 'spike':
      return step === 1 ? rate * peak : rate
    case 'bursts':
      return step % 2 === 0 ? rate * peak : 0
  }
}

/** Returns the offered load at `now` in requests per second. */
export const rateAt = (load: Load, now: Millis): number => stepRate(load, stepAt(load, now))

/** Returns the mean offered load in requests per second. Requires `from` < `until`. */
export function meanRate(load: Shape, from: Millis, until: Millis): number {
  let sum = 0
  for (let at = from, step = stepAt(load, from); at < until; step += 1) {
    const end = Math.min(until, stepEnd(load, step))
    sum += stepRate(load, step) * (end - at)
    at = end
  }
  return sum / (until - from)
}

/** Returns when the load integrated from `now` reaches `demand` requests, or Infinity if it never does. */
export function timeAfterDemand(load: Load, now: Millis, demand: number): Millis {
  if (!(load.arrivalRate > 0)) return Infinity
  if (load.loadShape === 'steady') return now + (demand * 1000) / load.arrivalRate
  let left = demand
  let at = now
  for (let step = stepAt(load, now); ; step += 1) {
    const rate = stepRate(load, step) / 1000
    const end = stepEnd(load, step)
    const due = rate > 0 ? at + left / rate : Infinity
    if (due <= end) return due
    if (end > at) {
      left -= rate * (end - at)
      at = end
    }
  }
}

/** Returns the time of the next open-loop arrival, or Infinity if the rate is 0. */
export const nextArrival = (load: Load, now: Millis, random: Random): Millis =>
  timeAfterDemand(load, now, (load.simultaneous ?? 1) * (load.arrivals === 'poisson' ? random.exponential(1) : 1))

/** Returns the mean load in the long run, when a ramp has reached its peak and a spike is over. */
export const sustainedRate = (load: Shape): number => meanRate(load, 2 * load.peakPeriod, 3 * load.peakPeriod)
