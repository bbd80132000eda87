import { formatCount, formatDuration, formatNumber, formatPercent, pluralize } from '../../../base/units.ts'
import { countByPhase } from '../../../engines/autoscaling/fleet.ts'
import { lastDecision, listScaleUps } from '../model/decision-log.ts'
import { describeMetric } from '../model/metric-units.ts'
import type { ScalingParams } from '../params/index.ts'
import { type Evaluation, readEvaluation } from './evaluation.ts'
import { capacityOf, readService, type ScalingRunState } from './index.ts'

function describeUpPolicies(settings: ScalingParams): string {
  const { hpaBehavior, hpaUpPercent, hpaUpPeriod, hpaUpPods, hpaUpPodsPeriod, hpaUpSelect } = settings
  if (!hpaBehavior) return 'the HPA limits the size of each step'
  const limits = [
    ...(hpaUpPods > 0 ? [`${formatCount(hpaUpPods, 'pods')} per ${formatDuration(hpaUpPodsPeriod)}`] : []),
    ...(hpaUpPercent > 0 ? [`${hpaUpPercent}% per ${formatDuration(hpaUpPeriod)}`] : []),
  ]
  if (hpaUpSelect === 'disabled' || limits.length === 0) return 'the scale-up policies allow no change'
  return `the scale-up limit allows only ${limits.join(' or ')}`
}

/** Names the setting behind the reason that an evaluation recorded for adding too little. */
function describeReason(last: Evaluation, settings: ScalingParams): string | undefined {
  const { bound, breachesNeeded, desired, hpaUpWindow, max, measured, wanted, why } = last
  if (why === 'ScaleUpStabilized')
    return `the scale-up stabilization window of ${formatDuration(hpaUpWindow)} blocks scaling`
  if (why === 'ScaleUpLimit') return describeUpPolicies(settings)
  if (why === 'MetricsFailed') return 'the HPA cannot read its metric'
  if (wanted > desired && desired === max) return `the last evaluation stopped at the maximum of ${desired}`
  if (!(measured > bound)) return undefined
  if (last.assumed) return 'the HPA counts pods without a usable metric as idle'
  if (why === 'WithinTolerance')
    return `the metric is within the scale-up tolerance of ${formatPercent(settings.hpaToleranceUp)}`
  if (why === 'notYet')
    return `the alarm needs ${breachesNeeded} high readings in a row, ${formatDuration(settings.evaluatePeriod)} apart`
  return why === 'onTheWay' ? 'the policy waits for the effect of the instances that it last added' : undefined
}

/**
 * Says why a policy that scales in proportion to the CPU needs several steps, if the one under way is too small:
 * `CPU reads at most 100%, so a target of 50% can only double the count at each step`.
 */
export function describeSaturation(run: ScalingRunState): string | undefined {
  const { params: settings, world } = run
  const last = listScaleUps(world.decisionLog, world.marks.actionAt).at(-1)
  if (!last || !['hpa', 'tracking'].includes(settings.policy) || last.measure !== 'cpu') return undefined
  const { bound, desired, measured, wanted } = last
  const { offered, ready, warming } = readService(run)
  const isTooSmall = ready + warming < desired && capacityOf(desired, settings) < offered
  if (formatPercent(measured) !== formatPercent(settings.burstCpu) || wanted !== desired || !isTooSmall)
    return undefined
  const factor = formatNumber(measured / bound)
  const step = factor === '2' ? 'double the count' : `multiply the count by ${factor}`
  return `CPU reads at most ${formatPercent(measured)}, so a target of ${formatPercent(bound)} can only ${step} at each step`
}

/** Says what keeps capacity from rising, as a clause: `2 instances are still starting`. */
export function describeObstacle({ params: settings, world }: ScalingRunState): string {
  const { pending, starting, warming } = countByPhase(world.fleet)
  const { cooldown, state } = world.autoscaler.scaler
  const still = (count: number): string => `${formatCount(count, 'instances')} ${pluralize(count, 'is', 'are')} still`
  if (pending > 0) return 'the cluster has no room for more instances'
  if (starting > 0) return `${still(starting)} starting`
  if (state === 'cooldown.waiting') return `the cooldown of ${formatDuration(cooldown)} blocks scaling`
  const record = lastDecision(world.decisionLog)
  const reason = record && describeReason(readEvaluation(world, settings, record), settings)
  if (reason) return reason
  if (world.fleet.desired >= settings.maxInstances) return `the count is at its maximum of ${settings.maxInstances}`
  if (warming > 0) return `${still(warming)} warming up`
  if (settings.policy === 'scheduled' && !settings.beneath) return 'the schedule does not react to load'
  const reading =
    record && record.measure !== 'nothing' ? ` last saw ${describeMetric(record.measure, record.measured)} and` : ''
  const lag = settings.metricLag > 0 ? `, with metrics ${formatDuration(settings.metricLag)} old` : ''
  return `the autoscaler${reading} evaluates every ${formatDuration(settings.evaluatePeriod)}${lag}`
}
