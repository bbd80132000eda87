import type { Millis } from '../base/units.ts'
import { addToLogHistogram, createLogHistogram, type LogHistogram, logQuantile } from './log-histogram.ts'

/** A ring buffer of recent latency samples. */
export interface Latencies {
  readonly times: Float64Array
  readonly values: Float64Array
  /** Number of samples recorded, including overwritten ones. */
  total: number
  /** Every sample of the run, if the buffer comes from `withWholeRun`. */
  readonly wholeRun: LogHistogram | undefined
}

const scratch = new Float64Array(4096)
/** Up to this many samples above a percentile, one pass with insertion is faster than quickselect. */
const MAX_TAIL_LENGTH = 32

/** Creates a buffer for the newest `capacity` samples. */
export const createLatencies = (capacity: 512 | 4096 = 512): Latencies => ({
  times: new Float64Array(capacity),
  values: new Float64Array(capacity),
  total: 0,
  wholeRun: undefined,
})

/** Makes an empty buffer also keep a histogram of the whole run, which takes 10 kB. */
export const withWholeRun = (samples: Latencies): Latencies => ({ ...samples, wholeRun: createLogHistogram() })

/** Returns a percentile of every sample so far, or NaN if none were kept. */
export const runPercentile = ({ wholeRun }: Latencies, fraction: number): Millis =>
  wholeRun ? logQuantile(wholeRun, fraction) : NaN

/** Records the latency of a request that completed at `now`. */
export function recordLatency(samples: Latencies, now: Millis, value: Millis): void {
  const at = samples.total & (samples.times.length - 1)
  samples.times[at] = now
  samples.values[at] = value
  samples.total += 1
  if (samples.wholeRun) addToLogHistogram(samples.wholeRun, value)
}

/**
 * Returns the nearest-rank percentile of the newest `max` samples within `window`, or NaN if there are none.
 * `fraction` ranges from 0 to 1.
 */
export function percentile(
  samples: Latencies,
  fraction: number,
  now: Millis,
  window: Millis,
  max = samples.times.length,
): Millis {
  const since = now - window
  const mask = samples.times.length - 1
  const first = samples.total > max ? samples.total - max : 0
  let count = 0
  for (let index = samples.total - 1; index >= first; index -= 1) {
    if ((samples.times[index & mask] as number) < since) break
    scratch[count] = samples.values[index & mask] as number
    count += 1
  }
  if (count === 0) return NaN
  const rank = Math.max(0, Math.ceil(fraction * count) - 1)
  return count - rank <= MAX_TAIL_LENGTH ? selectFromTail(count, count - rank) : quickselect(count, rank)
}

/** Returns the `length`-th largest of the first `count` entries of `scratch`, by keeping the largest ones sorted. */
function selectFromTail(count: number, length: number): number {
  for (let index = 1; index < count; index += 1) {
    const value = scratch[index] as number
    if (index >= length && value <= (scratch[length - 1] as number)) continue
    let at = Math.min(index, length - 1)
    for (; at > 0 && (scratch[at - 1] as number) < value; at -= 1) scratch[at] = scratch[at - 1] as number
    scratch[at] = value
  }
  return scratch[length - 1] as number
}

/** Returns the value with zero-based `rank` among the first `count` entries of `scratch` (Hoare's quickselect). */
function quickselect(count: number, rank: number): number {
  let low = 0
  let high = count - 1
  while (low < high) {
    const pivot = scratch[(low + high) >> 1] as number
    let left = low
    let right = high
    while (left <= right) {
      while ((scratch[left] as number) < pivot) left += 1
      while ((scratch[right] as number) > pivot) right -= 1
      if (left <= right) {
        const value = scratch[left] as number
        scratch[left] = scratch[right] as number
        scratch[right] = value
        left += 1
        right -= 1
      }
    }
    if (rank <= right) high = right
    else if (rank >= left) low = left
    else return pivot
  }
  return scratch[rank] as number
}

/** Returns the mean of the retained samples within `window`, or NaN if there are none. */
export function sampleMean({ times, total, values }: Latencies, now: Millis, window: Millis): Millis {
  let sum = 0
  let count = 0
  for (let at = Math.min(total, times.length) - 1; at >= 0; at -= 1) {
    if (times[at]! < now - window) continue
    sum += values[at]!
    count += 1
  }
  return sum / count
}
