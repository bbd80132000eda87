import type { Millis } from '../base/units.ts'

/** Durations in buckets whose width is at most 1.6% of their value, for percentiles of any size over an entire run. */
export interface LogHistogram {
  readonly counts: Int32Array
  total: number
  max: Millis
}

/** Each power of two has 2⁶ buckets. A bucket's index is the leading bits of a double, which needs no logarithm. */
const DROPPED_BITS = 20 - 6
const MIN_VALUE: Millis = 1 / 128
const MAX_VALUE: Millis = 0x1_0000_0000
/** Keeps a duration that exceeds a bucket's upper bound only by a rounding error in that bucket. */
const TOLERANCE: Millis = 1e-5

const bits = new DataView(new ArrayBuffer(8))

function leadingBits(value: number): number {
  bits.setFloat64(0, value)
  return bits.getUint32(0) >>> DROPPED_BITS
}

const FIRST = leadingBits(MIN_VALUE)
const bucketOf = (value: Millis): number =>
  leadingBits(Math.min(MAX_VALUE, Math.max(MIN_VALUE, value - TOLERANCE))) - FIRST

function upperBound(bucket: number): Millis {
  bits.setUint32(0, (FIRST + bucket + 1) << DROPPED_BITS)
  bits.setUint32(4, 0)
  return bits.getFloat64(0)
}

export const createLogHistogram = (): LogHistogram => ({
  counts: new Int32Array(bucketOf(MAX_VALUE) + 1),
  total: 0,
  max: 0,
})

export function addToLogHistogram(into: LogHistogram, value: Millis): void {
  into.counts[bucketOf(value)]! += 1
  into.total += 1
  if (value > into.max) into.max = value
}

/** Returns the nearest-rank quantile, rounded up to its bucket's bound, or NaN if the histogram is empty. */
export function logQuantile({ counts, max, total }: LogHistogram, fraction: number): Millis {
  let above = total - Math.ceil(fraction * total)
  for (let bucket = bucketOf(max); bucket >= 0; bucket -= 1) {
    above -= counts[bucket]!
    if (above < 0) return Math.min(max, upperBound(bucket))
  }
  return NaN
}
