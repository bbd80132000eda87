import { Area, AreaChart, CartesianGrid, ReferenceArea, Tooltip, XAxis, YAxis } from 'recharts'
import { formatQuantity, formatTimestamp, type Millis, type Unit } from '../../base/units.ts'
import { summarizeSeries } from '../../view/spoken/series.ts'
import { axisLabel, resultChartStyle } from './result-style.ts'

interface VariantChartProps {
  readonly name: string
  readonly isHarm: boolean
  /** Evenly spaced samples from 0 to `until`. */
  readonly curve: readonly number[]
  readonly until: Millis
  /** The y-axis maximum, shared by all variants. */
  readonly max: number
  readonly unit: Unit
  readonly shaded: { readonly label: string; readonly from: Millis; readonly to: Millis } | undefined
}

const MAX_TICKS = 6
const steps: readonly Millis[] = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200].map((seconds) => seconds * 1000)

/** A finished run over time. All variant charts on a page share a cursor. */
export default function VariantChart({ name, isHarm, curve, until, max, unit, shaded }: VariantChartProps) {
  const rows = curve.map((value, i) => ({ time: (i * until) / (curve.length - 1), value }))
  const step = steps.find((item) => until / item <= MAX_TICKS) ?? until
  const ticks = Array.from({ length: Math.floor(until / step) + 1 }, (_, i) => i * step)
  const format = (value: unknown): string => formatQuantity(Number(value), unit)
  const points = rows.map(({ time, value }) => [time, value] as const)
  const colour = isHarm ? 'var(--failed)' : 'var(--accent)'
  return (
    <AreaChart
      {...resultChartStyle.chart}
      style={{ width: '100%', height: '100%' }}
      margin={{ top: 18, right: 24 }}
      data={rows}
      syncId="variants"
      aria-label={name}
      desc={summarizeSeries(name, points, { y: format }).text}
    >
      <CartesianGrid {...resultChartStyle.grid} />
      <XAxis
        {...resultChartStyle.axis}
        dataKey="time"
        domain={[0, until]}
        ticks={ticks}
        height={22}
        tickFormatter={(time: Millis) => formatTimestamp(time).replace('.000', '')}
      />
      <YAxis {...resultChartStyle.axis} domain={[0, max]} ticks={[0, max]} width={48} tickFormatter={format} />
      {shaded && (
        <ReferenceArea
          x1={shaded.from}
          x2={shaded.to}
          fill="var(--ink)"
          fillOpacity={0.06}
          label={axisLabel(shaded.label, 'top')}
        />
      )}
      <Tooltip
        {...resultChartStyle.tooltip}
        formatter={format}
        labelFormatter={(time) => formatTimestamp(Number(time))}
      />
      <Area
        dataKey="value"
        name={name}
        type="stepAfter"
        stroke={colour}
        strokeWidth={2}
        fill={colour}
        fillOpacity={0.14}
        isAnimationActive={false}
      />
    </AreaChart>
  )
}
