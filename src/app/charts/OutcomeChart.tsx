import { CartesianGrid, Legend, Line, LineChart, Tooltip, XAxis, YAxis } from 'recharts'
import { formatQuantity } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { getParam } from '../../contract/param.ts'
import type { AnyOutcomeCurve } from '../../scenario/sweep/outcomes.ts'
import { summarizeSeries } from '../../view/spoken/series.ts'
import { axisLabel, resultChartStyle } from './result-style.ts'

interface OutcomeChartProps {
  readonly lab: AnyLab
  readonly curve: AnyOutcomeCurve
  readonly rows: readonly Readonly<Record<string, number>>[]
}

const styles = [{ stroke: 'var(--accent)' }, { stroke: 'var(--ink-2)', strokeDasharray: '7 3' }]
const share = (value: unknown): string => formatQuantity(Number(value), 'share')

/** The percentage of runs with each outcome, against one parameter. */
export function OutcomeChart({ curve: { outcomes, param, title }, lab, rows }: OutcomeChartProps) {
  const { label, unit } = getParam(lab, param, 'number')
  const across = (value: unknown): string => formatQuantity(Number(value), unit)
  const describe = (probe: string): string => {
    const points = rows.map((row) => [Number(row[param]), Number(row[probe])] as const)
    return summarizeSeries(lab.probes[probe]?.label ?? probe, points, { x: across, y: share }).text
  }
  return (
    <LineChart
      {...resultChartStyle.chart}
      style={{ width: '100%', height: '100%' }}
      data={rows}
      aria-label={`${title} by ${label}`}
      desc={outcomes.map(describe).join(' ')}
    >
      <CartesianGrid {...resultChartStyle.grid} />
      <XAxis
        {...resultChartStyle.axis}
        dataKey={param}
        domain={['dataMin', 'dataMax']}
        ticks={rows.map((row) => Number(row[param]))}
        height={40}
        tickFormatter={across}
        label={axisLabel(label, 'insideBottom')}
      />
      <YAxis {...resultChartStyle.axis} domain={[0, 1]} width={44} tickFormatter={share} />
      <Tooltip {...resultChartStyle.tooltip} formatter={share} labelFormatter={(x) => `${label}: ${across(x)}`} />
      <Legend {...resultChartStyle.legend} />
      {outcomes.map((probe, i) => (
        <Line
          key={probe}
          {...styles[i % styles.length]}
          dataKey={probe}
          name={lab.probes[probe]?.label ?? probe}
          strokeWidth={2}
          dot={{ strokeDasharray: 'none', fill: 'var(--panel)' }}
          legendType="plainline"
          isAnimationActive={false}
        />
      ))}
    </LineChart>
  )
}
