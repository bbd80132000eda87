import { capitalize, formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { HpaReason } from '../../../engines/autoscaling/hpa/hpa.ts'
import type { MetricProposal } from '../../../engines/autoscaling/hpa/replicas.ts'
import { instanceLimits } from '../model/config.ts'
import type { DecisionReason, DecisionRecord } from '../model/decision-log.ts'
import { describeMetric, formatMetricValue } from '../model/metric-units.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'

const wholeSeconds = (time: Millis): string => formatDuration(Math.max(0, Math.ceil(time / 1000) * 1000))

/** HPA reasons are capitalized, like Kubernetes condition reasons. */
const isHpa = (why: DecisionReason): why is HpaReason => /^[A-Z]/.test(why)

/** Describes an evaluation's input as the start of a sentence, such as "CPU 83%, above 80%". */
function describeDecisionInput({ bound, cpu, measure, measured, memory, why }: DecisionRecord): string {
  const text = describeMetric(measure, measured)
  if (why === 'schedule') return 'As scheduled'
  if (why === 'forecast') return `For ${text}`
  if (why === 'present') return `For ${text}, above the forecast`
  if (why === 'overloaded')
    return `CPU ${formatMetricValue('cpu', cpu)}, memory ${formatMetricValue('memory', memory)}, high request rate`
  if (why === 'quiet') return 'CPU, memory and requests are all low'
  if (measure === 'nothing') return 'No metric is available'
  if (isHpa(why)) return `${capitalize(text)} (target ${formatMetricValue(measure, bound)})`
  return `${capitalize(text)}, ${measured > bound ? 'above' : 'below'} ${formatMetricValue(measure, bound)}`
}

/** Completes the sentence "The autoscaler scaled up" with its reason. */
export function describeCause(record: DecisionRecord): string {
  const input = describeDecisionInput(record).replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())
  if (record.why === 'forecast') return 'to match the forecast'
  if (record.why === 'schedule' || record.why === 'present') return input
  return record.why === 'quiet' || record.measure === 'nothing' ? `because ${input}` : `after reading ${input}`
}

/** Explanation for each HPA condition reason that limits a change. */
const limitExplanations: Readonly<Partial<Record<DecisionReason, string>>> = {
  ScaleUpStabilized: 'limited by the stabilization window (ScaleUpStabilized)',
  ScaleDownStabilized: 'limited by the stabilization window (ScaleDownStabilized)',
  ScaleUpLimit: 'limited by the scale-up policies (ScaleUpLimit)',
  ScaleDownLimit: 'limited by the scale-down policies (ScaleDownLimit)',
  TooManyReplicas: 'limited by the maximum (TooManyReplicas)',
  TooFewReplicas: 'limited by the minimum (TooFewReplicas)',
}

/** Explains why an action fell short of the recommendation. Empty if it did not. */
export function describeLimit({ current, desired, wanted, why }: DecisionRecord): string {
  if (wanted === desired) return ''
  return (
    `, with ${formatNumber(wanted)} recommended but ` +
    `${limitExplanations[why] ?? `limited by the ${desired > current ? 'maximum' : 'minimum'}`}`
  )
}

/** Explains what is blocking a recommended change, or returns undefined if nothing is. */
export function explainBlockedScaling(
  world: ScalingWorld,
  params: ScalingParams,
  last: DecisionRecord,
  now: Millis,
): string | undefined {
  const verb = last.wanted === 1 ? 'is' : 'are'
  const recommendation = `${describeDecisionInput(last)}: ${formatCount(last.wanted, 'instances')} ${verb} recommended`
  const isSkipped = last.outcome === 'skipped' && !isHpa(last.why)
  if ((isSkipped || last.outcome === 'ignored') && world.autoscaler.scaler.state === 'stable')
    return 'The **cooldown has ended**, so the next evaluation may scale'
  if (isSkipped) return `${recommendation}, but scaling was **skipped**: ${describeCooldown(world, now)}`
  if (last.outcome === 'ignored') return `Metrics were **ignored**: ${describeCooldown(world, now)}`
  if (last.outcome === 'bounded' && !isHpa(last.why))
    return `${recommendation}, but ${last.desired} is the **${last.wanted > last.desired ? 'maximum' : 'minimum'}**`
  return isHpa(last.why) ? hpaGuard(world, params, last, recommendation) : alarmGuard(world, params, last)
}

/** Describes a correction forced by the limits, or by a schedule or forecast that raised the minimum. */
export function describeCorrection(params: ScalingParams, { current, desired }: DecisionRecord): string {
  const { min, max } = instanceLimits(params)
  const floor = params.policy === 'scheduled' ? 'schedule' : 'forecast'
  if (current >= min && current <= max) return `The **${floor}** requires at least ${desired}, up from ${current}`
  return `The count of ${current} was **outside the limits** of ${min} to ${max} and is now ${desired}`
}

/** Describes the state of the shared cooldown. */
function describeCooldown({ autoscaler: { scaler }, marks }: ScalingWorld, now: Millis): string {
  if (scaler.state !== 'cooldown.waiting') return 'the last action is still in progress'
  const left = wholeSeconds(scaler.since + scaler.cooldown - now)
  return `the cooldown after scaling from ${marks.from} to ${marks.to} has ${left} left`
}

/** Explains why step scaling or target tracking is not scaling yet. */
function alarmGuard({ autoscaler }: ScalingWorld, params: ScalingParams, last: DecisionRecord): string | undefined {
  const steps = params.policy === 'steps'
  const { high, low } = steps ? autoscaler.alarms : autoscaler.tracking.alarms
  switch (last.why) {
    case 'notYet': {
      const needed = steps ? params.alarmPeriods : high > 0 ? params.periodsHigh : params.periodsLow
      const times = formatCount(Math.max(high, low), 'times')
      return `${describeDecisionInput(last)}, ${times} in a row: the alarm needs **${needed}**`
    }
    case 'onTheWay':
      return `${describeDecisionInput(last)}: **recently launched** instances already cover it`
    case 'noScaleIn':
      if (steps) return `${describeDecisionInput(last)}: scale-in is blocked **while instances warm up**`
      if (params.disableScaleIn) return `${describeDecisionInput(last)}: scale-in is **disabled**`
      return `${describeDecisionInput(last)}: a **cooldown** blocks scale-in`
    default:
      return undefined
  }
}

/** Explains why the HPA is not scaling, based on its condition reason. */
function hpaGuard(
  { lastHpaEvaluation }: ScalingWorld,
  params: ScalingParams,
  last: DecisionRecord,
  recommendation: string,
): string | undefined {
  switch (last.why) {
    case 'MetricsFailed':
      return describeFailedMetrics(lastHpaEvaluation)
    case 'ScaleUpStabilized': {
      const window = formatDuration(params.hpaUpWindow)
      return (
        `${recommendation}; **stabilization** holds ${last.desired}, the lowest recommendation in ${window} ` +
        '(ScaleUpStabilized)'
      )
    }
    case 'ScaleDownStabilized': {
      const window = formatDuration(params.hpaDownWindow)
      return (
        `${recommendation}; **stabilization** holds ${last.desired}, the highest recommendation in ${window} ` +
        '(ScaleDownStabilized)'
      )
    }
    case 'ScaleUpLimit':
    case 'ScaleDownLimit':
      return `${recommendation}; the **policies** allow no change now (${last.why})`
    case 'TooManyReplicas':
      return `${recommendation}; ${last.desired} is the **maximum** (TooManyReplicas)`
    case 'TooFewReplicas':
      return `${recommendation}; ${last.desired} is the **minimum** (TooFewReplicas)`
    default: {
      const proposal = lastHpaEvaluation.metrics[lastHpaEvaluation.chosen]
      return proposal && describeAdjustedPods(last, proposal)
    }
  }
}

/** Names the unavailable metrics and their effect on scaling. */
function describeFailedMetrics({ metrics, specs }: ScalingWorld['lastHpaEvaluation']): string {
  const failed = specs.filter((_, i) => metrics[i]?.reason === 'failed')
  if (failed.length === 0) return 'The HPA has **no metric** and cannot scale'
  const names = failed.map((spec) =>
    spec.kind === 'resource' ? (spec.name === 'cpu' ? 'CPU' : spec.name) : 'requests',
  )
  const known = failed.length === specs.length ? 'the HPA cannot scale' : 'scale-down is blocked'
  return `${capitalize(names.join(' and '))} **cannot be read** from any ready pod: ${known}`
}

/** Explains when unready or unmeasured pods cancel a recommended change. */
function describeAdjustedPods(
  last: DecisionRecord,
  { reason, missing, ratio, unready }: MetricProposal,
): string | undefined {
  if (reason !== 'filledWithinTolerance' && reason !== 'filledTurns' && reason !== 'countTurns') return undefined
  const up = ratio > 1
  const pods = [
    ...(up && unready > 0 ? [`${unready} not ready`] : []),
    ...(missing > 0 ? [`${missing} without a metric`] : []),
  ]
  const taken = up ? 'assumed idle' : 'assumed fully used'
  return `${describeDecisionInput(last)} on measured pods; with the **${pods.join(' and ')}** ${taken}, no scaling is needed`
}

/** Describes the metric of an evaluation that recommended no change. */
export function describeSteadyState(last: DecisionRecord): string {
  const text = describeMetric(last.measure, last.measured)
  if (last.measure === 'nothing') return 'no metric available'
  if (last.why === 'WithinTolerance')
    return `${text} (target ${formatMetricValue(last.measure, last.bound)}), within the tolerance`
  return isHpa(last.why) ? `${text} (target ${formatMetricValue(last.measure, last.bound)})` : text
}

/** Short label for an evaluation in the evidence list. */
export const formatDecisionBadge = (record: DecisionRecord): string => describeMetric(record.measure, record.measured)
