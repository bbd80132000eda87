/**
 * How the watermarks are applied. With `watermarks`, backpressure starts above `high` and ends below `low`, or at
 * `high` without hysteresis; Netty compares the same way but never rejects. With `bands`, the signal is green below
 * `low`, yellow from `low` to `high` inclusive, and red above. With `drain`, backpressure starts at `high` and ends
 * when the queue is empty, as in Node streams. A full queue always rejects, and an empty one never applies
 * backpressure.
 */
export type WatermarkPolicy = 'watermarks' | 'bands' | 'drain'

/** Capacity and watermarks of a queue, in items. */
export interface Watermarks {
  readonly rule: WatermarkPolicy
  /** Maximum queue depth, a positive integer. */
  readonly capacity: number
  readonly high: number
  readonly low: number
  /** Only for `watermarks`. If false, the high watermark both starts and ends backpressure. */
  readonly hysteresis: boolean
}

/** Converts watermarks from fractions of capacity to items, removing floating-point error. */
export const watermarksFromRatios = (
  capacity: number,
  high: number,
  low: number,
): { readonly capacity: number; readonly high: number; readonly low: number } => ({
  capacity,
  high: items(high * capacity),
  low: items(low * capacity),
})

/** Tolerance for rounding to a whole number of items. */
const NEGLIGIBLE = 1e-9

const items = (amount: number): number => {
  const whole = Math.round(amount)
  return Math.abs(amount - whole) < NEGLIGIBLE ? whole : amount
}

/** Returns the smallest integer greater than `amount`. */
const above = (amount: number): number => Math.floor(amount) + 1

/** Returns the depth at which rejection starts: `capacity`, or just above `high` for `bands`. */
export const rejectThreshold = ({ rule, capacity, high }: Watermarks): number =>
  rule === 'bands' ? Math.min(above(high), capacity) : capacity

/** Returns the depth at which backpressure starts, at most the rejection threshold. */
export function pressureThreshold(marks: Watermarks): number {
  const { rule, high, low } = marks
  const first = rule === 'watermarks' ? above(high) : Math.ceil(rule === 'bands' ? low : high)
  return Math.max(1, Math.min(first, rejectThreshold(marks)))
}

/** Returns the greatest depth at which backpressure ends. It is ≥ 0 and below the backpressure threshold. */
export function resumeThreshold(marks: Watermarks): number {
  const { rule, hysteresis, low } = marks
  const last = pressureThreshold(marks) - 1
  if (rule === 'drain') return 0
  if (rule === 'bands' || !hysteresis) return last
  return Math.max(0, Math.min(last, Math.ceil(low) - 1))
}

/** Returns the depth at which the Filling state starts: just above `low` for `watermarks`, otherwise 1. */
export const fillingThreshold = ({ rule, low }: Watermarks): number =>
  rule === 'watermarks' ? Math.max(1, above(low)) : 1

/** Returns the watermark to report when backpressure starts. */
export const pressureWatermark = ({ rule, high, low }: Watermarks): number => (rule === 'bands' ? low : high)

/** Returns the watermark to report when backpressure ends. */
export const resumeWatermark = ({ rule, hysteresis, high, low }: Watermarks): number => {
  if (rule === 'drain') return 0
  return rule === 'watermarks' && !hysteresis ? high : low
}

/** Watermarks at 80% and 60% of capacity, with hysteresis. */
export const defaultWatermarks = (capacity: number): Watermarks => ({
  rule: 'watermarks',
  ...watermarksFromRatios(capacity, 0.8, 0.6),
  hysteresis: true,
})
