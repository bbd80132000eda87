import { formatNumber, formatQuantity, type Millis, type Unit } from '../../base/units.ts'
import type { Chart } from '../../contract/chart.ts'
import { varySetting } from '../../contract/display/governed.ts'
import { PLACEHOLDER } from '../../contract/display/text.ts'
import { describeGoal } from '../../contract/goal-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import type { Goal } from '../../contract/preset.ts'
import { findSelector } from '../../contract/timeline.ts'
import { applyAct } from '../../scenario/run.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import { formatChartValue, formatLegendValue, getValueSuffix } from './value-format.ts'

/** A threshold line with its current value and label. */
export interface Threshold {
  readonly value: number
  readonly text: string
  /** Set while the user points at a setting that moves it. */
  readonly isHighlighted?: true
  /** Its values over time, if it has changed. Each holds until the next, and one without a value is a gap. */
  readonly steps?: readonly { readonly from: Millis; readonly value: number | undefined }[]
}

/** The settings that applied from a time on. */
export interface SettingsPeriod {
  readonly from: Millis
  readonly values: ParamValues
}

/**
 * Of the changes within one such part of the time range, only the last is drawn. It bounds the work for a long drag.
 */
const RESOLUTION = 1 / 200

/**
 * Lists the settings that applied within a time range. A chart shows the whole history of the algorithm that is
 * selected now, so that selection comes from `current`.
 */
export function listSettingsPeriods(
  lab: AnyLab,
  { acts, params }: Pick<Scenario, 'acts' | 'params'>,
  current: ParamValues,
  view: TimeRange,
): readonly SettingsPeriod[] {
  const selector = findSelector(lab)
  const selection = selector === undefined ? {} : { [selector]: current[selector]! }
  const cellOf = (at: Millis): number => Math.ceil(Math.max(0, at - view.from) / (view.to - view.from) / RESOLUTION)
  const changes = [{ at: 0 }, ...acts]
  let values = params
  return changes.flatMap(({ at, ...act }, index) => {
    values = applyAct(lab, values, act)
    const isSuperseded = cellOf(changes[index + 1]?.at ?? Infinity) === cellOf(at)
    return isSuperseded || at > view.to ? [] : [{ from: at, values: { ...values, ...selection } }]
  })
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

/** The threshold lines of a chart. One that the current `values` do not have is labelled as it last was. */
export function chartThresholds(
  chart: Chart,
  declared: Params,
  values: ParamValues,
  periods: readonly SettingsPeriod[] = [],
  highlightedSettings: readonly string[] = [],
): readonly Threshold[] {
  return (chart.marks ?? []).flatMap((mark) => {
    const read = (settings: ParamValues): number | undefined => {
      const value = mark.value(settings)
      return Number.isFinite(value) ? value : undefined
    }
    const labelled = [...periods.map((period) => period.values), values].findLast((each) => read(each) !== undefined)
    if (!labelled) return []
    const steps = periods
      .map((period) => ({ from: period.from, value: read(period.values) }))
      .filter(({ value }, index, all) => index === 0 || value !== all[index - 1]!.value)
    const moves = (other: ParamValues): boolean => (read(other) ?? read(labelled)) !== read(labelled)
    const isHighlighted = highlightedSettings.some((name) => varySetting(declared, name, labelled).some(moves))
    const threshold = {
      value: read(labelled)!,
      text: formatThresholdLabel(mark.label, declared, labelled),
      ...(isHighlighted && { isHighlighted }),
    }
    return [steps.some(({ value }) => value !== threshold.value) ? { ...threshold, steps } : threshold]
  })
}

/** A threshold's label as it is drawn: followed by its value, unless it has a number already. */
export const labelThreshold = ({ text, value }: Threshold, chart: Chart, factor: number): string =>
  /\d/.test(text.replace(/\bp\d+/, '')) ? text : `${text} ${formatLegendValue(value, factor, getValueSuffix(chart))}`

/** Names a threshold and gives its value, for screen readers. */
export const describeThreshold = ({ text, value }: Threshold, factor: number): string =>
  `threshold ${formatChartValue(value, factor)} (${text})`

/** A level piece of a threshold's line. */
export interface ThresholdPiece extends TimeRange {
  readonly value: number
}

/** Cuts a threshold's line into its level pieces within a time range, from left to right. */
export function listThresholdPieces({ steps, value }: Threshold, view: TimeRange): readonly ThresholdPiece[] {
  return (steps ?? [{ from: 0, value }]).flatMap((step, index, all) => {
    const from = Math.max(step.from, view.from)
    const to = Math.min(all[index + 1]?.from ?? Infinity, view.to)
    return step.value === undefined || from > to ? [] : [{ from, to, value: step.value }]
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
