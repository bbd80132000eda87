import { sum } from '../../../base/math.ts'
import type { Millis } from '../../../base/units.ts'

export const mean = (values: readonly number[]): number => sum(values) / values.length

/** The standard deviation of a sample, divided by its mean. 0 for a single value. */
export function variation(values: readonly number[]): number {
  const center = mean(values)
  const squares = sum(values.map((value) => (value - center) * (value - center)))
  return values.length > 1 && center > 0 ? Math.sqrt(squares / (values.length - 1)) / center : 0
}

/** The nearest-rank percentile of ascending values. */
export const percentile = (sorted: Float64Array, ratio: number): number => sorted[Math.ceil(ratio * sorted.length) - 1]!

/** Returns NaN for an empty list. */
export const median = (values: readonly number[]): number =>
  percentile(Float64Array.from(values).sort(), 0.5) ?? Number.NaN

/** Three significant digits are more than a sample of traces supports. */
export const rounded = (value: number): number => Number(value.toPrecision(3))

/** Writes a duration as in the YAML, to the microsecond. */
export const durationText = (time: Millis): string => `${Math.max(0.001, Number(rounded(time).toFixed(3)))}ms`

export const ratioText = (ratio: number): string => `${Number(rounded(ratio * 100).toFixed(4))}%`
