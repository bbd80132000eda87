import { formatDuration, formatNumber, formatPercent, formatQuantity, formatTimestamp } from '../../../base/units.ts'
import type { Highlight } from '../../../contract/lab.ts'
import type { ScalingOutcome } from '../../../engines/autoscaling/scaler.ts'
import { instanceLimits } from '../model/config.ts'
import { type DecisionRecord, lastDecision } from '../model/decision-log.ts'
import { describeMetric } from '../model/metric-units.ts'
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

/** The last evaluation, unless a policy that is no longer selected made it. */
export const findPolicyDecision = ({ decisionLog, marks }: ScalingWorld): DecisionRecord | undefined =>
  decisionLog.total > marks.policyIndex ? lastDecision(decisionLog) : undefined

/** Highlights the last evaluation's outcome and annotates the flowchart with its values. */
export function decisionHighlight(world: ScalingWorld, params: ScalingParams): Highlight {
  if (params.policy === 'hpa') return { current: [], notes: { metrics: 'the HPA decides' } }
  const last = findPolicyDecision(world)
  if (!last) return { current: [], notes: { metrics: 'not evaluated yet' } }
  const { min, max } = instanceLimits(params)
  const notes: Record<string, string> = {
    metrics: metricsText(last),
    evaluate: params.policy === 'matrix' ? `row: ${matchedRow(last)}` : describeMetric(last.measure, last.measured),
    cooling: describeCooldown(last),
    limits: `${min} to ${max}`,
  }
  const { actionAt, from, to } = world.marks
  if (actionAt >= 0) notes['apply'] = `${from} → ${to} at ${formatTimestamp(actionAt).slice(0, -4)}`
  if (last.outcome === 'skipped' || last.outcome === 'bounded') notes[ends[last.outcome]] = `${last.wanted} recommended`
  if (last.outcome === 'held') notes['hold'] = formatQuantity(last.current, 'instances')
  return { current: [ends[last.outcome]], notes }
}

/** Formats CPU, memory and request rate, in the order of the node's label. */
export const metricsText = ({ cpu, memory, rps }: DecisionRecord): string =>
  `${formatPercent(cpu)}, ${formatPercent(memory)}, ${Number.isNaN(rps) ? '–' : formatNumber(Math.round(rps))}/s`

function describeCooldown({ left, outcome }: DecisionRecord): string {
  if (left <= 0 || outcome === 'applied') return 'no'
  return left === Infinity ? 'still scaling' : `yes, ${formatDuration(Math.ceil(left / 1000) * 1000)} left`
}

/** The action of the matrix row that an evaluation matched. */
export const matchedRow = ({ why }: DecisionRecord): string =>
  why in matrixRowLabels ? matrixRowLabels[why as keyof typeof matrixRowLabels] : 'none'

/** Display label for each matrix row. */
export const matrixRowLabels = {
  overloaded: '+3',
  busy: '+2',
  idle: '−2',
  quiet: '−1',
  between: 'hold',
} as const
