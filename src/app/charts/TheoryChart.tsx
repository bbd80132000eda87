import { useMemo } from 'react'
import { CartesianGrid, ErrorBar, Legend, Line, LineChart, Tooltip, XAxis, YAxis } from 'recharts'
import { formatSignificant } from '../../base/units.ts'
import type { Theory } from '../../contract/theory.ts'
import type { JobResult } from '../../worker/protocol.ts'
import { axisLabel, logScaleTicks, resultChartStyle } from './result-style.ts'

/** The letters with which the formulas write these inputs. */
const GREEK_LETTERS: Readonly<Record<string, string>> = { beta: 'β', rho: 'ρ', tau: 'τ' }

/** A simulation measurement to compare with a theoretical result. */
export type TheoryPoint = Extract<JobResult, { readonly kind: 'theory' }>['points'][number]

const STEPS = 120
const dashes = ['2 3', '7 3', '10 3 2 3', '14 4', '1 6']
const measuredStyle = {
  stroke: 'var(--accent)',
  strokeWidth: 0,
  dot: { r: 4, strokeWidth: 2, fill: 'var(--panel)' },
  legendType: 'circle',
  isAnimationActive: false,
} as const

/** The value of each curve at one x, and the measurement if there is one. Null values are not plotted. */
interface Row {
  readonly x: number
  readonly curves: readonly (number | null)[]
  readonly measured?: number | null
  /** Length of the error bar below and above the point. */
  readonly error?: readonly [number, number]
}

/** Formats the inputs of a formula, such as "load 0.5, servers 2". */
export const formatFormulaInputs = (at: Readonly<Record<string, number>>): string =>
  Object.entries(at)
    .map(([name, value]) => `${GREEK_LETTERS[name] ?? name} ${formatSignificant(value)}`)
    .join(', ')

/** Theoretical curves, with measured points and error bars once they are available. */
export function TheoryChart({ theory, points }: { readonly theory: Theory; readonly points: readonly TheoryPoint[] }) {
  const { x, y, curves } = theory
  const along = useMemo(() => sampleXValues(theory).map((position) => rowAt(theory, position)), [theory])
  const rows = [...points.flatMap((point) => measuredRow(theory, point)), ...along].sort((a, b) => a.x - b.x)
  const values = rows.flatMap((row) => [...row.curves, row.measured].flatMap((value) => value ?? []))
  const format = (value: unknown, _name: unknown, { dataKey, payload }: { dataKey?: unknown; payload?: Row }): string =>
    `${formatSignificant(Number(value))}${dataKey === 'measured' ? ` ± ${formatSignificant(payload?.error?.[1] ?? NaN)}` : ''}`
  return (
    <div>
      <h3>{y.label}</h3>
      <LineChart
        {...resultChartStyle.chart}
        data={rows}
        aria-label={`${theory.title}: theoretical curves and ${points.length} measured points`}
      >
        <CartesianGrid {...resultChartStyle.grid} />
        <XAxis
          {...resultChartStyle.axis}
          {...(x.log ? logAxis([x.min, x.max]) : { domain: [x.min, x.max] })}
          dataKey="x"
          height={40}
          tickFormatter={formatSignificant}
          label={axisLabel(x.label, 'insideBottom')}
        />
        <YAxis
          {...resultChartStyle.axis}
          {...(y.log ? logAxis(values) : { niceTicks: 'snap125' })}
          width="auto"
          tickFormatter={formatSignificant}
        />
        <Tooltip
          {...resultChartStyle.tooltip}
          formatter={format}
          labelFormatter={(at) => `${x.label}: ${formatSignificant(Number(at))}`}
        />
        <Legend {...resultChartStyle.legend} />
        {curves.map((curve, i) => (
          <Line
            key={formatFormulaInputs(curve)}
            {...resultChartStyle.law}
            dataKey={`curves[${i}]`}
            name={formatFormulaInputs(curve) || 'formula'}
            strokeDasharray={dashes[i % dashes.length]!}
          />
        ))}
        {points.length > 0 && (
          <Line {...measuredStyle} dataKey="measured" name="measured">
            <ErrorBar dataKey="error" direction="y" stroke="var(--accent)" isAnimationActive={false} />
          </Line>
        )}
      </LineChart>
    </div>
  )
}

function logAxis(values: readonly number[]) {
  const ticks = logScaleTicks(Math.min(...values), Math.max(...values))
  return { scale: 'log', ticks, domain: [ticks[0] ?? 1, ticks.at(-1) ?? 10] } as const
}

const sampleXValues = ({ x: { min, max, log } }: Theory): readonly number[] =>
  Array.from({ length: STEPS + 1 }, (_, i) =>
    log ? min * (max / min) ** (i / STEPS) : min + ((max - min) * i) / STEPS,
  )

const drawable = ({ y }: Theory, value: number): number | null =>
  Number.isFinite(value) && (value > 0 || !y.log) ? value : null

const rowAt = (theory: Theory, x: number): Row => ({
  x,
  curves: theory.curves.map((curve) => drawable(theory, theory.expected({ ...curve, [theory.x.name]: x }))),
})

/** Converts a measurement to a chart row. Returns none if it lies outside the x-axis. */
function measuredRow(theory: Theory, { at, measured, error }: TheoryPoint): readonly Row[] {
  const x = at[theory.x.name]
  if (x === undefined || x < theory.x.min || x > theory.x.max) return []
  // An error bar cannot reach zero on a logarithmic axis.
  const down = theory.y.log ? Math.min(error, measured * 0.9) : error
  return [{ ...rowAt(theory, x), measured: drawable(theory, measured), error: [down, error] }]
}
