import type { TimeRange } from '../../../state/session/time-range.ts'

/** A row reaches at least this multiple of its lowest decile, so that the noise of a steady service stays flat. */
const HEADROOM = 4

/** Returns the share of a time range that lies before a time. */
export const shareOf = ({ from, to }: TimeRange, time: number): number => (time - from) / Math.max(1, to - from)

/** Returns a service's latencies as an SVG path in the unit square. A gap is a period in which no attempt succeeded. */
export function traceLatency(times: ArrayLike<number>, latencies: ArrayLike<number>, range: TimeRange): string {
  const points = Array.from(times, (time, index) => ({
    x: shareOf(range, time),
    value: latencies[index] ?? NaN,
  })).filter(({ x }) => x >= 0 && x <= 1)
  const sorted = points
    .map(({ value }) => value)
    .filter(Number.isFinite)
    .sort((a, b) => a - b)
  const top = Math.max(1, sorted.at(-1) ?? 0, HEADROOM * (sorted[Math.floor(sorted.length / 10)] ?? 0))
  return points
    .map(({ x, value }, index) => {
      if (!Number.isFinite(value)) return ''
      const point = `${x.toFixed(3)} ${(1 - value / top).toFixed(2)}`
      // A line of no length shows a lone sample as a dot.
      return Number.isFinite(points[index - 1]?.value) ? `L${point}` : `M${point}h0`
    })
    .join('')
}
