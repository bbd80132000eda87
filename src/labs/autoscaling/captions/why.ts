import {
  formatCount,
  formatDuration,
  formatNumber,
  formatPercent,
  formatQuantity,
  formatTimestamp,
} from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { countByPhase } from '../../../engines/autoscaling/fleet.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { DECISION_LOG_CAPACITY, type DecisionRecord, decisionAt, lastDecision } from '../model/decision-log.ts'
import type { ScalingEvent } from '../model/events.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { explainEvaluation, formatDecisionBadge } from './decisions.ts'
import { readEvaluation } from './evaluation.ts'
import { readService, type Service } from './index.ts'

type ScalingRunState = RunState<typeof params, ScalingWorld>
type ScalingInquiry = Inquiry<typeof params, ScalingWorld, ScalingEvent>

function describeLoad({ offered, ready, warming }: Service, perInstance: number): string {
  const serving = ready + warming
  const load = `The load is ${formatQuantity(Math.round(offered), '/s')}`
  return serving === 0
    ? `${load}, and no instance is serving`
    : `${load}, and ${formatCount(serving, 'instances')} can serve ${formatQuantity(serving * perInstance, '/s')}`
}

const POLICY_RULES: Readonly<Record<Exclude<ScalingInquiry['params']['policy'], 'thresholds'>, string>> = {
  matrix: 'The matrix scales only when CPU, memory and request rate together match one of its rows.',
  steps: 'Step scaling acts only after an alarm has been breached for enough periods in a row.',
  tracking: 'Target tracking acts only after CPU has stayed away from the target for enough periods in a row.',
  hpa: 'The HPA scales by the ratio of the metric to its target, within its tolerance, stabilization windows and limits.',
  predictive: 'The predictive policy sets the count from its forecast of the load.',
  scheduled: 'The schedule sets the count by the time of day.',
}

/** Gives the rule behind an evaluation that changed nothing. The caption already has its reading and outcome. */
function describeRule({ outcome }: DecisionRecord, settings: ScalingInquiry['params']): string {
  const { lower, policy, upper } = settings
  if (policy !== 'hpa' && (outcome === 'skipped' || outcome === 'ignored'))
    return 'After an action, the autoscaler waits for its effect to show in the metrics before it acts again.'
  if (policy !== 'hpa' && outcome === 'bounded')
    return 'The count stays within its limits, whatever the policy recommends.'
  if (policy !== 'thresholds') return POLICY_RULES[policy]
  return `The CPU thresholds are ${formatPercent(upper)} for scaling up and ${formatPercent(lower)} for scaling down.`
}

/** Tells how the load compares with the capacity, and what the autoscaler made of its reading. */
export function account(inquiry: ScalingInquiry): string | undefined {
  const { caption, now, occurrence, params: settings, world } = inquiry
  const record = lastDecision(world.decisionLog)
  if (!caption && record?.event !== occurrence?.event) return undefined
  const evaluation = record
    ? explainEvaluation(readEvaluation(world, settings, record, now))
    : 'No evaluation has run yet.'
  // A lasting condition may have begun after the last evaluation, so its load is the caption's.
  const service = caption?.figures?.['offered'] === undefined ? readService(inquiry) : (caption.figures as Service)
  const load = describeLoad(service, settings.capacity)
  const startup = formatDuration(settings.startUp)
  if (hasKind(caption, 'crashing') || hasKind(caption, 'crash'))
    return (
      `A crashed instance stops serving at once, and its replacement takes ${startup} to start. ` +
      `${load}.${hasKind(caption, 'scaled') ? ` ${evaluation}` : ''}`
    )
  if (hasKind(caption, 'noMetrics') || hasKind(caption, 'frozen'))
    return `The autoscaler sees only its metrics, and they no longer follow the load. ${load}.`
  if (hasKind(caption, 'manual')) return 'A manual count applies at once, and holds until the next evaluation.'
  if (hasKind(caption, 'fixed'))
    return `${load}. The minimum equals the maximum, so no evaluation can change the count.`
  if (hasKind(caption, 'flapping'))
    return `Each action moves the reading past the opposite threshold, so a later evaluation reverses it. ${evaluation}`
  if (hasKind(caption, 'overloaded') || hasKind(caption, 'failing')) {
    const isShort = service.offered > (service.ready + service.warming) * settings.capacity
    const effect = isShort
      ? 'so the excess queues or fails'
      : 'but requests from an earlier shortage are still affected'
    const delay =
      service.starting > 0
        ? `New instances take ${startup} to start.`
        : `${record ? 'The last evaluation: ' : ''}${evaluation}`
    return `${load}, ${effect}. ${delay}`
  }
  if (!record) return `${load}. The first evaluation comes after ${formatDuration(settings.evaluatePeriod)}.`
  if (hasKind(caption, 'holding')) return `${load}. ${describeRule(record, settings)}`
  const delay = record.desired > record.current ? ` A new instance takes ${startup} to start.` : ''
  const surge = record.desired < record.current ? inquiry.findEvent(({ type }) => type === 'surge') : undefined
  const surgeEnd = surge?.event.type === 'surge' ? surge.time + surge.event.lasts : Infinity
  const relief = surgeEnd <= now ? `The load surge ended at ${formatTimestamp(surgeEnd)}. ` : ''
  return `${relief}${describeLoad(readService(inquiry), settings.capacity)}. ${evaluation}${delay}`
}

type Badge = DecisionEvidence['items'][number]

/** Maximum number of evaluations listed as evidence. */
const MAX = 8

const { decision, hpa, machine, policy } = partRegistry.parts

const acts: readonly number[] = [
  machine.exceeds,
  machine.underuses,
  decision.applies,
  decision.skips,
  decision.above,
  decision.below,
  decision.between,
  hpa.applies,
  hpa.stabilises,
  hpa.limits,
  ...Object.values<number>(policy),
]

const toneOf = ({ current, desired, outcome }: DecisionRecord): Badge['tone'] => {
  if (outcome === 'skipped' || outcome === 'ignored') return 'idle'
  return desired === current ? 'fine' : 'caution'
}

/** Lists recent evaluations, oldest first, to explain a scaling decision. */
export function evidence(part: number, { world }: ScalingRunState): DecisionEvidence | undefined {
  const { decisionLog } = world
  if (!acts.includes(part) || decisionLog.total === 0) return undefined
  const first = Math.max(0, decisionLog.total - Math.min(MAX, DECISION_LOG_CAPACITY))
  const items = Array.from({ length: decisionLog.total - first }, (_, i): Badge => {
    const record = decisionAt(decisionLog, first + i)
    return { label: formatDecisionBadge(record), tone: toneOf(record), event: record.event }
  })
  return { title: 'Metrics used by recent evaluations.', items }
}

/** Summarizes the state of the fleet since the last scaling action. */
export function followUpStats(part: number, { world, now }: ScalingRunState): readonly (readonly [string, string])[] {
  if (part !== machine.exceeds && part !== machine.underuses && part !== decision.applies && part !== hpa.applies)
    return []
  const { fleet, decisionLog, marks } = world
  const { pending, starting, warming, ready } = countByPhase(fleet)
  return [
    [
      'Last action',
      `${marks.from} → ${marks.to}, ${formatDuration(Math.round((now - marks.actionAt) / 1000) * 1000)} ago`,
    ],
    ['Not ready yet', formatNumber(pending + starting + warming)],
    ['Ready', formatQuantity(ready, 'instances')],
    ['Total actions', formatNumber(decisionLog.actions)],
  ]
}
