import {
  formatDuration,
  formatNumber,
  formatPercent,
  formatQuantity,
  formatTimestamp,
  type Millis,
} from '../../../base/units.ts'
import type { Highlight } from '../../../contract/lab.ts'
import { predictLoad } from '../../../engines/autoscaling/forecast.ts'
import { matchMatrixRow } from '../../../engines/autoscaling/matrix.ts'
import type { ScalingOutcome } from '../../../engines/autoscaling/scaler.ts'
import { scheduledInstances } from '../../../engines/autoscaling/schedule.ts'
import { forecastConfig, instanceLimits, matrixConfig, scheduleOf } from '../model/config.ts'
import { type DecisionRecord, lastDecision } from '../model/decision-log.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'

/** Final flowchart node for each outcome. */
const ends: Readonly<Record<ScalingOutcome, string>> = {
  applied: 'startCooldown',
  held: 'hold',
  skipped: 'skip',
  ignored: 'skip',
  bounded: 'atLimit',
  corrected: 'apply',
}

/** Highlights the last evaluation's outcome and annotates the flowchart with its values. */
export function decisionHighlight(world: ScalingWorld, params: ScalingParams, now: Millis): Highlight {
  if (params.policy === 'hpa') return { current: [], notes: { metrics: 'the HPA decides' } }
  const last = lastDecision(world.decisionLog)
  if (!last) return { current: [], notes: { metrics: 'not evaluated yet' } }
  const { min, max } = instanceLimits(params)
  const notes: Record<string, string> = {
    metrics: metricsText(last),
    evaluate: formatComparison(world, params, last, now),
    cooling:
      last.left > 0 && last.outcome !== 'applied'
        ? `yes, ${formatDuration(Math.ceil(last.left / 1000) * 1000)} left`
        : 'no',
    limits: `${min} to ${max}`,
  }
  const { actionAt, from, to } = world.marks
  if (actionAt >= 0) notes['apply'] = `${from} → ${to} at ${formatTimestamp(actionAt).slice(0, -4)}`
  if (last.outcome === 'skipped' || last.outcome === 'bounded') notes[ends[last.outcome]] = `${last.wanted} recommended`
  if (last.outcome === 'held') notes['hold'] = formatQuantity(last.current, 'instances')
  return { current: [ends[last.outcome]], notes }
}

/** Formats CPU, memory and request rate, in the order of the node's label. */
const metricsText = ({ cpu, memory, rps }: DecisionRecord): string =>
  `${formatPercent(cpu)}, ${formatPercent(memory)}, ${Number.isNaN(rps) ? '–' : formatNumber(Math.round(rps))}/s`

/** Formats the comparison made by the active policy. */
function formatComparison(world: ScalingWorld, params: ScalingParams, last: DecisionRecord, now: Millis): string {
  const { bound, cpu, current, measured, memory, rps } = last
  if (params.policy === 'scheduled') return `${formatNumber(scheduledInstances(scheduleOf(params), now))} scheduled`
  if (params.policy === 'predictive') {
    const load = predictLoad(world.autoscaler.forecast, forecastConfig(params), now)
    return Number.isNaN(load) ? 'no forecast' : `${formatNumber(Math.round(load))}/s forecast`
  }
  if (Number.isNaN(measured)) return 'no metric'
  if (params.policy === 'matrix')
    return `row: ${matrixRowLabels[matchMatrixRow(matrixConfig(params), { cpu, memory, rps }, current)]}`
  const sign = measured > bound ? '>' : measured < bound ? '<' : '='
  return `${formatPercent(measured)} ${sign} ${formatPercent(bound)}`
}

/** Display label for each matrix row. */
export const matrixRowLabels = {
  overloaded: '+3',
  busy: '+2',
  idle: '−2',
  quiet: '−1',
  between: 'hold',
} as const
