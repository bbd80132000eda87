/**
 * A y-axis range, and the wall-clock time in milliseconds since which it has been at least twice as large as needed.
 */
export interface AxisRange {
  readonly bottom: number
  readonly top: number
  readonly oversizedSince: number | undefined
}

/** Axis maxima whose halves are also round numbers. */
const TOPS = [1, 1.2, 1.6, 2, 2.4, 3, 4, 5, 6, 8, 10]
/** Wall-clock milliseconds that a range must be oversized before it shrinks. */
const SHRINK_DELAY_MS = 3000

/** The smallest round axis maximum that is at least `value`, which must be positive. */
export function roundUpAxisMax(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value))
  // Tolerates floating-point error, such as 0.30000000000000004.
  const factor = TOPS.find((top) => top * power >= value * (1 - 1e-9)) ?? 10
  return Number((factor * power).toPrecision(12))
}

/** A round range that contains `low`, `high` and 0. It is symmetric if the values have both signs. */
export function niceRange(low: number, high: number): { readonly bottom: number; readonly top: number } {
  const up = high > 0 ? roundUpAxisMax(high) : 0
  const down = low < 0 ? roundUpAxisMax(-low) : 0
  if (up === 0 && down === 0) return { bottom: 0, top: 1 }
  const both = Math.max(up, down)
  return up > 0 && down > 0 ? { bottom: -both, top: both } : { bottom: 0 - down, top: up }
}

/**
 * Updates a range with hysteresis: it grows immediately and shrinks after being oversized for 3 s. `at` is wall-clock
 * time.
 */
export function updateAxisRange(before: AxisRange | undefined, low: number, high: number, at: number): AxisRange {
  const { bottom, top } = niceRange(low, high)
  if (!before) return { bottom, top, oversizedSince: undefined }
  if (top > before.top || bottom < before.bottom) {
    return { ...niceRange(Math.min(bottom, before.bottom), Math.max(top, before.top)), oversizedSince: undefined }
  }
  if ((top - bottom) * 2 > before.top - before.bottom) {
    return before.oversizedSince === undefined ? before : { ...before, oversizedSince: undefined }
  }
  const oversizedSince = before.oversizedSince ?? at
  return at - oversizedSince >= SHRINK_DELAY_MS
    ? { bottom, top, oversizedSince: undefined }
    : { ...before, oversizedSince }
}

/** A range that need not contain 0. It ends at round tenths of the values' magnitude, so it rarely changes. */
export function fitRange(values: readonly number[]): AxisRange {
  const high = Math.max(0, ...values) || 1
  const step = 10 ** (Math.ceil(Math.log10(high)) - 1)
  const top = Math.ceil(high / step)
  const bottom = Math.min(top - 1, Math.floor(Math.min(...values) / step))
  return { bottom: bottom * step, top: top * step, oversizedSince: undefined }
}

/** Three ticks: both ends and the middle. */
export function rangeTicks({ bottom, top }: AxisRange): readonly number[] {
  return [bottom, (bottom + top) / 2, top]
}
