import type { Millis } from '../../../base/units.ts'

/** Durations in equal-width buckets, for percentiles over an entire run. */
export interface Histogram {
  readonly width: Millis
  readonly counts: Float64Array
  total: number
}

/** Creates an empty histogram. Durations above `max` go in the last bucket. */
export const createHistogram = (width: Millis, max: Millis): Histogram => ({
  width,
  counts: new Float64Array(Math.ceil(max / width) + 1),
  total: 0,
})

/** Records a duration, rounded up to a multiple of the bucket width. */
export function addToHistogram(into: Histogram, value: Millis): void {
  into.counts[Math.min(into.counts.length - 1, Math.ceil(value / into.width))]! += 1
  into.total += 1
}

/** Returns a histogram whose range includes `value`. The bucket width doubles as often as necessary. */
export function widenHistogram(histogram: Histogram, value: Millis): Histogram {
  const { counts, total, width } = histogram
  // The margin absorbs rounding errors in a duration that equals the maximum.
  if (value <= (counts.length - 1) * width + 1e-3) return histogram
  const merged = new Float64Array(counts.length)
  for (const [bucket, count] of counts.entries()) merged[Math.ceil(bucket / 2)]! += count
  return widenHistogram({ width: 2 * width, counts: merged, total }, value)
}

/** Returns the nearest-rank quantile, or NaN if the histogram is empty. */
export function quantile({ counts, total, width }: Histogram, fraction: number): Millis {
  let below = 0
  for (let bucket = 0; total > 0 && bucket < counts.length; bucket += 1) {
    below += counts[bucket]!
    if (below >= fraction * total) return bucket * width
  }
  return NaN
}
