import { formatNumber, formatQuantity, type Unit } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import { describeGoal } from '../../contract/condition.ts'
import { PLACEHOLDER } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import type { Goal } from '../../contract/preset.ts'

/** A threshold line with its current value and label. */
export interface Threshold {
  readonly value: number
  readonly text: string
}

/** Units that are written after the number. Counts are written without a unit. */
const WRITTEN_UNITS: ReadonlySet<Unit> = new Set(['ms', 'share', '/s'])

/** Replaces each `{name}` in a label with the current value of that parameter. */
export function formatThresholdLabel(label: string, declared: Params, values: ParamValues): string {
  return label.replace(PLACEHOLDER, (whole, name: string) => {
    const param = declared[name]
    const value = values[name] ?? param?.default
    if (param?.kind === 'number')
      return WRITTEN_UNITS.has(param.unit) ? formatQuantity(Number(value), param.unit) : formatNumber(Number(value))
    if (param?.kind === 'choice') return param.options[String(value)]?.label ?? whole
    return param?.kind === 'switch' ? (value ? 'on' : 'off') : whole
  })
}

/** The threshold lines of a chart for the current parameters. */
export function chartThresholds(chart: Chart, declared: Params, values: ParamValues): readonly Threshold[] {
  return (chart.marks ?? []).flatMap((mark) => {
    const value = mark.value(values as never)
    if (value === undefined || !Number.isFinite(value)) return []
    return [{ value, text: formatThresholdLabel(mark.label, declared, values) }]
  })
}

/** Threshold lines for the goals that apply to the given probes. */
export const goalThresholds = (lab: AnyLab, goals: readonly Goal[], probes: readonly string[]): readonly Threshold[] =>
  goals
    .filter(({ probe }) => probes.includes(probe))
    .flatMap((goal) =>
      (['atLeast', 'atMost'] as const).flatMap((side) => {
        const value = goal[side]
        return value === undefined
          ? []
          : [{ value, text: `goal: ${describeGoal(lab, { probe: goal.probe, for: goal.for ?? 0, [side]: value })}` }]
      }),
    )

/** Returns the metrics on which a goal line can be drawn: gauges in line charts, whose values are plotted unchanged. */
export const plottedGauges = (lab: AnyLab, { kind, series }: Chart): readonly string[] =>
  series.map(({ probe }) => probe).filter((probe) => kind === 'lines' && lab.probes[probe]?.kind === 'level')
