import { memo, type RefObject, useMemo, useRef } from 'react'
import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Samples } from '../../worker/protocol.ts'
import { hasSameSpan, type TimeRange } from '../state/session/time-range.ts'
import type { ChartRowLayout } from './column-layout.ts'
import { EndLabels } from './EndLabels.tsx'
import { Legend, type LegendEntry } from './Legend.tsx'
import { Plot } from './Plot.tsx'
import type { RedrawScheduler } from './redraw-scheduler.ts'
import { type ChartRowData, prepareRowData } from './row-data.ts'
import { OTHER_RUN_STYLE, type SeriesStyle, seriesStyles } from './series-style.ts'
import type { ShownSeries } from './shown-series.ts'
import { TimeAxis } from './TimeAxis.tsx'
import { TimeShift } from './TimeShift.tsx'
import { emptiestCorner, formatTheoryCitation } from './theory-note.ts'
import type { Threshold } from './thresholds.ts'
import { useScheduledValue } from './use-redraw.ts'
import { ThresholdLines, ValueAxis } from './ValueAxis.tsx'
import { formatChartValue, getChartUnitMultiplier, seriesValueAt } from './value-format.ts'

/** The data that a chart reads at its next scheduled redraw. */
export interface LatestChartData {
  readonly samples: Samples | undefined
  /** Samples of the other run in a comparison. */
  readonly beside: Samples | undefined
  readonly view: TimeRange
}

/** Minimum plot width, in pixels, for showing the theory citation. In a narrower plot it would cover the data. */
const MIN_WIDTH_FOR_NOTE = 450

interface ChartRowProps {
  readonly lab: AnyLab
  readonly chart: Chart
  readonly shown: ShownSeries
  readonly row: ChartRowLayout
  readonly left: number
  readonly width: number
  readonly newest: RefObject<LatestChartData>
  /** For each series that is a gauge, the value that the legend shows instead of the one last drawn. */
  readonly gauges: readonly (number | undefined)[] | undefined
  readonly marks: readonly Threshold[]
  /** Extra values that the y-axis must include, such as thresholds. */
  readonly levels: readonly number[]
  /** The time that the legend describes. Undefined during playback, when it describes the last samples drawn. */
  readonly at: Millis | undefined
  readonly scheduler: RedrawScheduler
  readonly hidden: ReadonlySet<string>
}

/**
 * One chart with its legend and axes. Between scheduled redraws, a CSS transform keeps it aligned with the time axis.
 */
export const ChartRow = memo(function ChartRow(props: ChartRowProps) {
  const { lab, chart, shown, row, left, width, at, hidden } = props
  const element = useRef<HTMLDivElement>(null)
  const data = useRowData(props, element)
  const factor = getChartUnitMultiplier(chart, lab.probes)
  const time = at ?? data.samples?.here.time ?? 0
  const values = useMemo(
    () =>
      chart.series.map((series) =>
        formatChartValue(
          data.samples ? seriesValueAt(chart, series, data.samples, data.bars, time) : Number.NaN,
          factor,
        ),
      ),
    [chart, data, time, factor],
  )
  const styles = useMemo(() => seriesStyles(chart), [chart])
  const entries = shown.own.map((series): LegendEntry => {
    const index = chart.series.findIndex(({ probe }) => probe === series.probe)
    const gauge = props.gauges?.[index]
    const value = gauge === undefined ? (values[index] ?? '') : formatChartValue(gauge, factor)
    return { series, style: styles[index] as SeriesStyle, value: hidden.has(series.probe) ? 'off' : orUnknown(value) }
  })
  const other = useOtherEntry(props, data, factor)
  const summary = [
    ...chart.series.map((series, i) => `${series.label} ${values[i]}`),
    ...(other ? [`${other.series.label} ${other.value}`] : []),
  ].join(', ')
  return (
    <div ref={element} className="chart-row" data-chart={chart.key} style={{ top: row.top, height: row.height }}>
      <div className="chart-label" style={{ top: -row.header }}>
        <Legend chart={chart} names={row.names} entries={entries} other={other} time={at} hidden={hidden} />
      </div>
      <div
        className="chart-plot"
        role="img"
        aria-label={`${chart.title} ${chart.unit} at ${formatTimestamp(time)}: ${data.empty ? emptyText(chart, data) : summary}`}
        style={{ left, width, height: row.height }}
      >
        <ValueAxis range={data.range} factor={factor} width={width} height={row.height} />
        <div className="chart-clip">
          <TimeShift drawn={data.view} width={width}>
            <Curves chart={chart} shown={shown} data={data} width={width} height={row.height} hidden={hidden} />
          </TimeShift>
        </div>
        <ThresholdLines chart={chart} marks={props.marks} data={data} width={width} height={row.height} />
        {row.names === 'ends' && (
          <EndLabels chart={chart} entries={entries} data={data} width={width} height={row.height} />
        )}
        {row.hasAxis && <TimeAxis width={width} />}
        {width >= MIN_WIDTH_FOR_NOTE && <Note chart={chart} data={data} />}
        {data.empty && (
          <p className="chart-empty">
            <span>{emptyText(chart, data)}</span>
          </p>
        )}
      </div>
    </div>
  )
})

interface Drawn extends ChartRowData {
  readonly samples: Samples | undefined
  readonly besideSamples: Samples | undefined
}

const orUnknown = (value: string): string => (value === '–' ? 'n/a' : value)

function useOtherEntry(
  { chart, shown: { other }, at }: ChartRowProps,
  data: Drawn,
  factor: number,
): LegendEntry | undefined {
  return useMemo(() => {
    const samples = data.besideSamples
    if (!other) return undefined
    const value = samples ? seriesValueAt(chart, other, samples, data.beside.bars, at ?? samples.here.time) : Number.NaN
    return { series: other, style: OTHER_RUN_STYLE, value: orUnknown(formatChartValue(value, factor)) }
  }, [chart, other, data, at, factor])
}

/** The data to plot, updated only at this chart's scheduled redraws. */
function useRowData(props: ChartRowProps, element: RefObject<HTMLDivElement | null>): Drawn {
  const { chart, newest, levels, hidden } = props
  const overlaid = props.shown.other?.probe
  const shown = useScheduledValue(props.scheduler, chart.key, element, newest)
  const last = useRef<ChartRowData>(undefined)
  return useMemo(() => {
    const before = last.current && hasSameSpan(last.current.view, shown.view) ? last.current.range : undefined
    const data = prepareRowData({ ...shown, chart, levels, hidden, overlaid }, before, performance.now())
    last.current = data
    return { ...data, samples: shown.samples, besideSamples: shown.beside }
  }, [shown, chart, levels, hidden, overlaid])
}

interface CurvesProps {
  readonly chart: Chart
  readonly shown: ShownSeries
  readonly data: ChartRowData
  readonly width: number
  readonly height: number
  readonly hidden: ReadonlySet<string>
}

const Curves = memo(function Curves({ chart, shown, data, width, height, hidden }: CurvesProps) {
  if (data.empty) return null
  const { rows, bars, known, view, range } = data
  return (
    <Plot
      chart={chart}
      shown={shown}
      rows={rows}
      otherRows={data.beside.rows}
      span={bars?.span ?? 0}
      known={known}
      view={view}
      range={range}
      width={width}
      height={height}
      hidden={hidden}
    />
  )
})

/** Cites the theoretical curve in the emptiest corner of the plot. */
const Note = memo(function Note({ chart, data }: { chart: Chart; data: ChartRowData }) {
  const text = useMemo(() => formatTheoryCitation(chart, data.rows), [chart, data.rows])
  const corner = useMemo(() => {
    const probes = chart.series.map(({ probe }) => probe)
    return text === '' ? 'bottom-right' : emptiestCorner(data.rows, probes, data.view, data.range)
  }, [chart, data, text])
  return text === '' || data.empty ? null : <p className={`chart-note chart-note-${corner}`}>{text}</p>
})

/** Returns the message for a chart without data. The lab's custom message is used once sampling has started. */
function emptyText(chart: CurvesProps['chart'], { known }: ChartRowData): string {
  return known > 0 ? chart.empty : 'Drawn as the run plays.'
}
