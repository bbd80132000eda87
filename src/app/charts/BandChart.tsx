import {
  Area,
  CartesianGrid,
  ComposedChart,
  type DotItemDotProps,
  Legend,
  Line,
  ReferenceDot,
  ReferenceLine,
  Tooltip,
  XAxis,
  YAxis,
} from 'recharts'
import { formatQuantity, type Unit } from '../../base/units.ts'
import { formatTemplateValue } from '../../contract/display/text.ts'
import type { NumberParam } from '../../contract/param.ts'
import type { SweepAxis } from '../../scenario/sweep/sweep.ts'
import { goalBoundaries, type SweepAnalysis, type SweepCellSummary } from '../../scenario/sweep/sweep-analysis.ts'
import { axisLabel, resultChartStyle } from './result-style.ts'
import type { Threshold } from './thresholds.ts'

interface BandChartProps {
  readonly axis: SweepAxis
  readonly param: NumberParam
  readonly probe: { readonly label: string; readonly unit: Unit }
  readonly answer: SweepAnalysis
  /** Labels the leading result. */
  readonly objective: 'lowest' | 'highest'
  /** The theoretical value at each point of the sweep. */
  readonly law: { readonly label: string; readonly values: readonly number[] } | undefined
  /** Parameter values at which theory predicts a change in behaviour. */
  readonly limits: readonly Threshold[]
  /** Goal thresholds for the probe. */
  readonly levels: readonly Threshold[]
  readonly onOpen: (cell: SweepCellSummary) => void
}

const band = {
  fill: 'var(--accent)',
  strokeWidth: 0,
  legendType: 'rect',
  activeDot: false,
  isAnimationActive: false,
} as const
const shade = (percent: number): string => `color-mix(in srgb, var(--accent) ${percent}%, var(--panel))`
const goalLine = { stroke: 'var(--failed)', strokeDasharray: '6 3' }

/** A probe against one parameter: the median over all seeds, with 50% and 90% bands. */
export function BandChart(props: BandChartProps) {
  const { axis, param, probe, answer, law, onOpen } = props
  const rows = answer.cells.map((cell, i) => ({
    x: axis.values[i],
    law: Number.isFinite(law?.values[i]) ? law?.values[i] : null,
    ...(Number.isFinite(cell.median) && { median: cell.median }),
    ...(Number.isFinite(cell.p75) && { half: [cell.p25, cell.p75] }),
    ...(Number.isFinite(cell.p95) && { most: [cell.p5, cell.p95] }),
  }))
  const across = (value: unknown): string => formatQuantity(Number(value), param.unit)
  const up = (value: unknown): string =>
    [value]
      .flat()
      .map((item) => formatTemplateValue(Number(item), probe.unit))
      .join(' to ')
  const scale = param.scale === 'log' && Math.min(...axis.values) > 0 ? 'log' : 'linear'
  const dot = ({ cx, cy, index }: DotItemDotProps) => (
    <CellDot x={cx} y={cy} cell={answer.cells[index]} onOpen={onOpen} />
  )
  return (
    <ComposedChart {...resultChartStyle.chart} data={rows} aria-label={`${probe.label} by ${param.label}`}>
      <CartesianGrid {...resultChartStyle.grid} />
      <XAxis
        {...resultChartStyle.axis}
        dataKey="x"
        scale={scale}
        domain={['dataMin', 'dataMax']}
        padding={{ left: 16, right: 8 }}
        ticks={[...axis.values]}
        height={40}
        tickFormatter={across}
        label={axisLabel(param.label, 'insideBottom')}
      />
      <YAxis
        {...resultChartStyle.axis}
        width="auto"
        padding={{ top: 16, bottom: 10 }}
        niceTicks="snap125"
        tickFormatter={up}
      />
      <Tooltip {...resultChartStyle.tooltip} formatter={up} labelFormatter={(x) => `${param.label} ${across(x)}`} />
      <Legend {...resultChartStyle.legend} />
      <Area {...band} dataKey="most" name="90% of seeds" stroke={shade(18)} fillOpacity={0.18} />
      <Area {...band} dataKey="half" name="50% of seeds" stroke={shade(40)} fillOpacity={0.27} />
      <Line
        dataKey="median"
        name={`${probe.label}, median`}
        stroke="var(--accent)"
        strokeWidth={2}
        dot={dot}
        activeDot={false}
        isAnimationActive={false}
      />
      {law && <Line {...resultChartStyle.law} dataKey="law" name={law.label} activeDot={false} />}
      <References {...props} />
    </ComposedChart>
  )
}

/** Picks the end of a threshold line that is further from the curve, so that its label does not cover the data. */
function labelSide(cells: readonly SweepCellSummary[], level: number) {
  const away = (end: number): number => Math.abs((cells.at(end)?.median ?? NaN) - level)
  return away(0) > away(-1) ? 'insideBottomLeft' : 'insideBottomRight'
}

function References({ answer: { best, cells }, axis, levels, limits, objective }: BandChartProps) {
  const at = ({ settings }: SweepCellSummary): number => Number(settings[axis.param])
  return (
    <>
      {levels.map(({ text, value }) => (
        <ReferenceLine
          key={text}
          {...goalLine}
          y={value}
          ifOverflow="extendDomain"
          label={axisLabel(text, labelSide(cells, value))}
        />
      ))}
      {limits.map(({ text, value }) => (
        <ReferenceLine key={text} x={value} stroke="var(--ink)" label={axisLabel(text, 'insideBottomLeft')} />
      ))}
      {goalBoundaries(cells).map(([met, missed]) => {
        const x = (at(met) + at(missed)) / 2
        const label = at(missed) > x ? axisLabel('fails →', 'insideTopLeft') : axisLabel('← fails', 'insideTopRight')
        return <ReferenceLine key={x} {...goalLine} x={x} label={label} />
      })}
      {best && (
        <ReferenceDot
          x={at(best)}
          y={best.median}
          r={9}
          fill="none"
          stroke="var(--ink)"
          pointerEvents="none"
          label={axisLabel(objective, 'top')}
        />
      )}
    </>
  )
}

interface CellDotProps extends Pick<BandChartProps, 'onOpen'> {
  readonly x: number | undefined
  readonly y: number | undefined
  readonly cell: SweepCellSummary | undefined
}

/** Marks one sweep value with a dot, or with a cross if any seed missed a goal or did not finish. */
function CellDot({ x, y, cell, onOpen }: CellDotProps) {
  if (!cell || y === undefined) return null
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the table has a button for each cell
    <g className="band-cell" transform={`translate(${x} ${y})`} cursor="pointer" onClick={() => onOpen(cell)}>
      <circle r={14} fill="transparent" />
      {cell.passed < cell.played || cell.unfinished > 0 ? (
        <path d="M-4-4 4 4M4-4-4 4" stroke="var(--failed)" strokeWidth={2.5} />
      ) : (
        <circle r={4} fill="var(--accent)" />
      )}
    </g>
  )
}
