import type { Millis } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import type { Samples } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import { type AxisRange, updateAxisRange } from './range.ts'
import {
  type BarChartData,
  type ChartPoint,
  getSampleInterval,
  pointAtEnd,
  samplesToBars,
  samplesToPoints,
} from './samples.ts'

/** The data that a chart plots until its next redraw. */
export interface ChartRowData {
  /** Points within the time range, plus one on each side. */
  readonly rows: readonly ChartPoint[]
  /** Time of the latest sample of this chart's probes, or 0 if there is none. */
  readonly known: Millis
  readonly bars: BarChartData | undefined
  readonly range: AxisRange
  readonly view: TimeRange
  readonly empty: boolean
  /** The other run in a comparison. */
  readonly beside: Pick<ChartRowData, 'rows' | 'bars'>
}

/** Maximum number of bars in a chart. It is fixed so that bar values do not depend on the screen size. */
const MAX_BARS = 30

interface Input {
  readonly chart: Chart
  readonly samples: Samples | undefined
  readonly view: TimeRange
  /** Samples of the other run in a comparison, which the y-axis must also include. */
  readonly beside?: Samples | undefined
  /** Whether that run is drawn in this chart. */
  readonly isOverlaid?: boolean
  /** Extra values that the y-axis must include, such as thresholds. */
  readonly levels: readonly number[]
  readonly hidden: ReadonlySet<string>
}

/** Prepares a chart's data. The previous range and the wall-clock time `at` keep the y-axis stable. */
export function prepareRowData(input: Input, before: AxisRange | undefined, at: Millis): ChartRowData {
  const { chart, samples, view, levels, hidden } = input
  const probes = [...new Set(chart.series.map(({ probe }) => probe))]
  const { rows, settled, bars } = toRows(input, samples, probes)
  const stacked = chart.kind === 'bars'
  const visible = probes.filter((probe) => !hidden.has(probe))
  const beside = toRows(input, input.beside, probes)
  const shown = extent([...settled, ...beside.settled], visible, stacked)
  const all = extent(input.isOverlaid ? [...rows, ...beside.rows] : rows, probes, stacked)
  const high = Math.max(shown.high, chart.floor ?? 0, ...levels)
  // Two compared charts have different histories, so their common scale must depend on the data alone.
  const range = updateAxisRange(
    input.beside && !input.isOverlaid ? undefined : before,
    Math.min(shown.low, ...levels),
    high,
    at,
  )
  // A chart of a newly selected part has only the previous selection's samples until its next redraw.
  const known = probes.some((probe) => samples?.values[probe]) ? (samples?.time.at(-1) ?? 0) : 0
  return { rows, known, bars, range, view, beside, empty: stacked ? all.high <= 0 : !all.known }
}

/** Converts samples to points or bars. */
function toRows({ chart, view }: Input, samples: Samples | undefined, probes: readonly string[]) {
  if (!samples) return { rows: [], settled: [], bars: undefined }
  const shortest = (view.to - view.from) / MAX_BARS
  // In bars of 0.8 s, a steady two requests per second would look uneven.
  const min = shortest > 500 ? Math.ceil(shortest / 1000) * 1000 : shortest
  const bars = chart.kind === 'bars' ? samplesToBars(samples, probes, min) : undefined
  const margin = bars ? bars.span / 2 : getSampleInterval(samples)
  const rows = (bars ? bars.rows : [...samplesToPoints(samples, probes), ...pointAtEnd(samples, probes)]).filter(
    ({ time }) => time + margin >= view.from && time - margin <= view.to,
  )
  // A single call makes a sliver of a bar very high, so a bar counts for the y-axis once it is half complete.
  const settled = bars ? rows.filter(({ time }) => time <= (samples.time.at(-1) ?? 0)) : rows
  return { rows, settled, bars }
}

/** The minimum and maximum, including 0. Stacked series are summed. */
function extent(rows: readonly ChartPoint[], probes: readonly string[], stacked: boolean) {
  let low = 0
  let high = 0
  let known = false
  for (const row of rows) {
    let sum = 0
    for (const probe of probes) {
      const value = row[probe]
      if (value === null || value === undefined) continue
      known = true
      sum = stacked ? sum + value : value
      low = Math.min(low, sum)
      high = Math.max(high, sum)
    }
  }
  return { low, high, known }
}
