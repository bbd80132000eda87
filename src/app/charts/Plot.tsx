import { Fragment, memo, type ReactElement, useMemo } from 'react'
import { Curve, Surface } from 'recharts'
import type { Millis } from '../../base/units.ts'
import type { Chart, Series } from '../../contract/chart.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import type { AxisRange } from './range.ts'
import type { ChartPoint } from './samples.ts'
import { hasAreaFill, type SeriesStyle, seriesStyles, sortSeriesForStacking } from './series-style.ts'

interface PlotProps {
  readonly chart: Chart
  readonly rows: readonly ChartPoint[]
  /** Duration of one bar. */
  readonly span: Millis
  /** Time of the latest sample. An incomplete bar ends here. */
  readonly known: Millis
  readonly view: TimeRange
  readonly range: AxisRange
  readonly width: number
  readonly height: number
  /** Probes hidden in the legend. */
  readonly hidden: ReadonlySet<string>
}

/** Vertical padding in pixels, so that a line at the edge of the plot is not clipped. */
const BLEED = 2

/**
 * The curves or bars of a chart, without axes or cursor. It uses only Recharts' shapes, because a full Recharts chart
 * recomputes its whole store on every update.
 */
export const Plot = memo(function Plot(props: PlotProps) {
  const { chart, width, height, hidden } = props
  const styles = useMemo(() => seriesStyles(chart), [chart])
  const shown = chart.series.filter(({ probe }) => !hidden.has(probe))
  const seriesStyle = (series: Series) => styles[chart.series.indexOf(series)] as SeriesStyle
  return (
    <Surface width={width} height={height + 2 * BLEED}>
      {chart.kind === 'bars'
        ? barsFor(sortSeriesForStacking(shown), seriesStyle, props)
        : shown.map(curvesFor(seriesStyle, props))}
    </Surface>
  )
})

type StyleLookup = (series: Series) => SeriesStyle

/** Maps time and value to pixels. */
function scaleOf({ view, range, width, height }: PlotProps) {
  const across = width / (view.to - view.from)
  const upwards = height / (range.top - range.bottom)
  return {
    across,
    x: (time: Millis) => (time - view.from) * across,
    y: (value: number) => BLEED + (range.top - value) * upwards,
  }
}

/** Draws a series as a line. The area below is filled if it is the only measured series. */
const curvesFor =
  (seriesStyle: StyleLookup, props: PlotProps) =>
  (series: Series): ReactElement => {
    const { probe, theory } = series
    const { stroke, width, dash, round } = seriesStyle(series)
    const { x, y } = scaleOf(props)
    const points = props.rows.map((row) => {
      const value = row[probe] ?? null
      return { x: x(row.time), y: value === null ? null : y(value) }
    })
    const stepped = props.chart.kind === 'lines' && props.chart.stepped && theory === undefined
    const type = stepped ? 'stepAfter' : 'linear'
    return (
      <Fragment key={probe}>
        {hasAreaFill(props.chart) && theory === undefined && (
          <Curve type={type} points={points} baseLine={y(0)} fill={stroke} fillOpacity={0.12} />
        )}
        <Curve
          type={type}
          points={points}
          fill="none"
          stroke={stroke}
          strokeWidth={width}
          {...(dash !== undefined && { strokeDasharray: dash })}
          // Round caps keep isolated points visible, but would merge dashes.
          strokeLinecap={round || dash === undefined ? 'round' : 'butt'}
          strokeLinejoin="round"
        />
      </Fragment>
    )
  }

/** Stacks the series in the given order. One path per series is much cheaper than one element per bar. */
function barsFor(stack: readonly Series[], seriesStyle: StyleLookup, props: PlotProps): readonly ReactElement[] {
  const { across, x, y } = scaleOf(props)
  const full = props.span * across
  const gap = full > 4 ? 1.5 : 0
  const known = x(props.known)
  const sums = props.rows.map(() => 0)
  return stack.map((series) => {
    const bars = props.rows.map((row, i) => {
      const base = sums[i] as number
      const sum = base + (row[series.probe] ?? 0)
      sums[i] = sum
      const left = x(row.time) - full / 2
      const width = Math.min(left + full, known) - left - gap
      const height = y(base) - y(sum)
      if (height < 0.01 || width <= 0) return ''
      const sides = [width, Math.max(height - 0.75, 0.75)].map((side) => side.toFixed(2))
      return `M${(left + gap / 2).toFixed(2)} ${y(sum).toFixed(2)}h${sides[0]}v${sides[1]}h-${sides[0]}Z`
    })
    return <path key={series.probe} d={bars.join('')} fill={seriesStyle(series).fill} />
  })
}
