import type { Millis } from '../../base/units.ts'
import type { Samples } from '../../worker/protocol.ts'

/** The value of each probe at one time. Null is a gap. */
export type ChartPoint = Readonly<Record<string, number | null>> & { readonly time: number }

/** The time between samples; 0 when there are fewer than two. */
export function getSampleInterval({ time }: Samples): Millis {
  return time.length < 2 ? 0 : (time[1] as number) - (time[0] as number)
}

const known = (value: number | undefined): number | null => (value === undefined || Number.isNaN(value) ? null : value)

/**
 * One row per bucket, with its last values. Rows with its dips and peaks come before it at the same time, so that none
 * is drawn earlier than it happened.
 */
export function samplesToPoints({ extremes, time, values }: Samples, probes: readonly string[]): readonly ChartPoint[] {
  const rows: ChartPoint[] = []
  time.forEach((end, i) => {
    const last: Record<string, number | null> & { time: number } = { time: end }
    for (const probe of probes) last[probe] = known(values[probe]?.[i])
    for (const side of ['lows', 'highs'] as const) {
      let row: ChartPoint = last
      for (const probe of probes) {
        const value = known(extremes?.[probe]?.[side][i])
        if (value !== null) row = { ...row, [probe]: value }
      }
      if (row !== last) rows.push(row)
    }
    rows.push(last)
  })
  return rows
}

/** The gauges at the playback position, if that is past the last sample, so that a line ends at its legend's value. */
export function pointAtEnd({ here, time }: Samples, probes: readonly string[]): readonly ChartPoint[] {
  if (here.time <= (time.at(-1) ?? Infinity)) return []
  return [{ ...Object.fromEntries(probes.map((probe) => [probe, known(here.levels[probe])])), time: here.time }]
}

/** Leaves out what another run has not sampled yet, so that the unfinished bars of both cover the same time. */
export function samplesUntil({ time, values, extremes, here }: Samples, other: Samples | undefined): Samples {
  const end = other?.time.at(-1) ?? 0
  const count = time.findLastIndex((sampleTime) => sampleTime <= end) + 1
  return {
    time: time.subarray(0, count),
    values: Object.fromEntries(Object.entries(values).map(([probe, column]) => [probe, column.subarray(0, count)])),
    extremes,
    here: here.time > Math.max(end, other?.here.time || 0) ? { ...here, time: 0 } : here,
  }
}

/** Index of the last sample at or before `at`, or −1 if it is more than one interval old. */
export function findSampleIndex(samples: Samples, at: Millis): number {
  const { time } = samples
  let low = 0
  let high = time.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((time[middle] as number) <= at) low = middle + 1
    else high = middle
  }
  const age = low === 0 ? Number.POSITIVE_INFINITY : at - (time[low - 1] as number)
  return age <= Math.max(getSampleInterval(samples), 1) ? low - 1 : -1
}

/** The value of a gauge at `at`, or NaN if unknown. */
export function gaugeValueAt(samples: Samples, probe: string, at: Millis): number {
  const here = at === samples.here.time ? samples.here.levels[probe] : undefined
  return here ?? samples.values[probe]?.[findSampleIndex(samples, at)] ?? Number.NaN
}
