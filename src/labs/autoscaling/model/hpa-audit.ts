import { sum } from '../../../base/math.ts'
import type { Millis } from '../../../base/units.ts'
import type { AutoscalerInput } from '../../../engines/autoscaling/autoscaler.ts'
import type { Pod, PodSample } from '../../../engines/autoscaling/hpa/pods.ts'
import type { Measurement } from '../../../engines/autoscaling/hpa/replicas.ts'
import type { ScalingParams } from '../params/index.ts'
import { instanceLimits } from './config.ts'

/** State of a second, independent implementation of the HPA algorithm that cross-checks the engine. */
export interface HpaAudit {
  readonly recommendations: { at: Millis; replicas: number }[]
  /** Scale events by direction. An outdated event is overwritten only by one in the same direction. */
  readonly changes: Readonly<Record<'Up' | 'Down', { at: Millis; by: number }[]>>
  checked: number
  /** Number of evaluations in which the engine's result differed. */
  mismatches: number
}

export const createHpaAudit = (): HpaAudit => ({
  recommendations: [],
  changes: { Up: [], Down: [] },
  checked: 0,
  mismatches: 0,
})

/** Recomputes the desired replica count and records any mismatch with the engine. */
export function checkHpa(
  audit: HpaAudit,
  params: ScalingParams,
  { current, hpa }: AutoscalerInput,
  desired: number,
  now: Millis,
): void {
  audit.checked += 1
  if (audit.recommendations.length === 0) audit.recommendations.push({ at: now, replicas: current })
  const expected = replicas(audit, params, hpa.pods, hpa.measurements, current, now)
  if (params.hpaBehavior && expected !== current) {
    const direction = expected > current ? 'Up' : 'Down'
    const retention = Math.max(0, ...policiesOf(params, direction).map(({ period }) => period))
    const list = audit.changes[direction]
    const stale = list.filter(({ at }) => now - at > retention).at(-1)
    list.splice(stale ? list.indexOf(stale) : list.length, stale ? 1 : 0, { at: now, by: expected - current })
  }
  if (expected !== desired) audit.mismatches += 1
}

function replicas(
  audit: HpaAudit,
  params: ScalingParams,
  pods: readonly Pod[],
  measurements: readonly Measurement[],
  current: number,
  now: Millis,
): number {
  const { min, max } = instanceLimits(params)
  if (current === 0) return 0
  if (current < min || current > max) return current < min ? min : max
  const targets = metricTargets(params)
  const proposals = measurements.map((measured, i) => {
    const metricTarget = targets[i]
    return metricTarget
      ? proposeReplicas(params, metricTarget, params.hpaOnCpu && i === 0, pods, measured, current, now)
      : NaN
  })
  const validProposals = proposals.filter((replicas) => !Number.isNaN(replicas))
  const maximum = validProposals.reduce((a, b) => (b > a ? b : a), -1)
  if (maximum < 0 || (validProposals.length < proposals.length && maximum < current)) return current
  return applyLimits(audit, params, stabilize(audit, params, maximum, current, now), current, now)
}

/** A metric target: a whole percentage of the resource request, or milli-units per pod. */
interface MetricTarget {
  readonly percent: boolean
  readonly target: number
  readonly request: number
}

/** Targets in the order of the metrics. */
function metricTargets(params: ScalingParams): readonly MetricTarget[] {
  const { hpaCpu, hpaCpuBy, hpaCpuValue, hpaMemory, hpaMemoryBy, hpaMemoryValue, podCpu, podMemory } = params
  const metricTarget = (percent: boolean, share: number, value: number, request: number): MetricTarget => ({
    percent,
    target: percent ? Math.round(share * 100) : Math.round(value * 1000),
    request: Math.round(request * 1000),
  })
  return [
    ...(params.hpaOnCpu ? [metricTarget(hpaCpuBy === 'utilization', hpaCpu, hpaCpuValue, podCpu)] : []),
    ...(params.hpaOnMemory ? [metricTarget(hpaMemoryBy === 'utilization', hpaMemory, hpaMemoryValue, podMemory)] : []),
    ...(params.hpaOnRequests ? [metricTarget(false, 0, params.hpaRequests, 0)] : []),
  ]
}

const inBand = (params: ScalingParams, ratio: number): boolean => {
  const { hpaBehavior, hpaToleranceDown: down, hpaToleranceUp: up } = params
  const common = Math.max(up, down)
  return ratio >= 1 - (hpaBehavior ? down : common) && ratio <= 1 + (hpaBehavior ? up : common)
}

/** Replica count proposed by one metric, or NaN if the metric is unavailable. */
function proposeReplicas(
  params: ScalingParams,
  metricTarget: MetricTarget,
  isCpu: boolean,
  pods: readonly Pod[],
  measured: Measurement,
  current: number,
  now: Millis,
): number {
  if (measured.kind !== 'perPod') return NaN
  const ready: number[] = []
  let unready = 0
  let missing = 0
  for (const [i, pod] of pods.entries()) {
    const sample = measured.samples[i]
    if (pod.deleted) continue
    if (pod.phase === 'pending') unready += 1
    else if (!sample) missing += 1
    else if (isCpu && isInitializing(params, pod, sample, now)) unready += 1
    else ready.push(sample.value)
  }
  const ratio = ratioOf(ready, metricTarget)
  if (Number.isNaN(ratio)) return NaN
  if (missing === 0 && (unready === 0 || ratio <= 1))
    return inBand(params, ratio) ? current : Math.ceil(ratio * ready.length)
  const full = metricTarget.percent
    ? Math.trunc((metricTarget.request * Math.max(100, metricTarget.target)) / 100)
    : metricTarget.target
  const filler = ratio > 1 ? 0 : full
  const filled = ratio === 1 ? [...ready] : [...ready, ...Array<number>(missing).fill(filler)]
  if (ratio > 1) filled.push(...Array<number>(unready).fill(0))
  const adjustedRatio = ratioOf(filled, metricTarget)
  if (inBand(params, adjustedRatio) || (ratio < 1 && adjustedRatio > 1) || (ratio > 1 && adjustedRatio < 1))
    return current
  const wanted = Math.ceil(adjustedRatio * filled.length)
  return (adjustedRatio < 1 && wanted > current) || (adjustedRatio > 1 && wanted < current) ? current : wanted
}

/** Usage ratio, with mean usage truncated to an integer first. All pods have the same resource request. */
function ratioOf(values: readonly number[], { percent, request, target }: MetricTarget): number {
  const total = sum(values)
  if (values.length === 0) return NaN
  return Math.trunc(percent ? (total * 100) / (values.length * request) : total / values.length) / target
}

function isInitializing(params: ScalingParams, pod: Pod, sample: PodSample, now: Millis): boolean {
  if (pod.started === undefined) return true
  if (now < pod.started + params.cpuInitialization) return !pod.ready || sample.at - sample.window < pod.readyChanged
  return !pod.ready && pod.readyChanged < pod.started + params.readinessDelay
}

/** Stabilizes using both windows if `behavior` is set, or the highest recent recommendation otherwise. */
function stabilize(audit: HpaAudit, params: ScalingParams, recommended: number, current: number, now: Millis): number {
  const { hpaBehavior, hpaDownWindow: downs, hpaUpWindow: ups } = params
  const within = (window: Millis, inclusive: boolean): readonly number[] => [
    recommended,
    ...audit.recommendations
      .filter(({ at }) => (inclusive ? now - at <= window : now - at < window))
      .map((a) => a.replicas),
  ]
  const highest = Math.max(...within(downs, !hpaBehavior))
  const lowest = hpaBehavior ? Math.min(...within(ups, false)) : highest
  drop(audit.recommendations, now - (hpaBehavior ? Math.max(ups, downs) : downs))
  audit.recommendations.push({ at: now, replicas: recommended })
  if (!hpaBehavior) return highest
  return current < lowest ? lowest : current > highest ? highest : current
}

/** Lists the enabled scaling policies of one direction. */
export const policiesOf = (params: ScalingParams, direction: 'Up' | 'Down') =>
  [
    { type: 'Percent', value: params[`hpa${direction}Percent`], period: params[`hpa${direction}Period`] },
    { type: 'Pods', value: params[`hpa${direction}Pods`], period: params[`hpa${direction}PodsPeriod`] },
  ].filter(({ value }) => value > 0)

/** Applies the scaling policies and replica limits. */
function applyLimits(audit: HpaAudit, params: ScalingParams, wanted: number, current: number, now: Millis): number {
  const { min, max } = instanceLimits(params)
  if (!params.hpaBehavior) return Math.max(min, Math.min(wanted, max, Math.max(4, 2 * current)))
  if (wanted === current) return current
  const up = wanted > current
  const direction = up ? 'Up' : 'Down'
  const policies = policiesOf(params, direction)
  const select = params[`hpa${direction}Select`]
  if (select === 'disabled' || policies.length === 0) return current
  const changes = [...audit.changes.Up, ...audit.changes.Down]
  const reach = policies.map(({ type, value, period }) => {
    const start = changes.reduce((count, { at, by }) => (now - at < period ? count - by : count), current)
    if (type === 'Pods') return up ? start + value : start - value
    return up ? Math.ceil(start * (1 + value / 100)) : Math.trunc(start * (1 - value / 100))
  })
  const farthest = (select === 'max') === up ? Math.max(...reach) : Math.min(...reach)
  return up ? Math.min(wanted, max, Math.max(farthest, current)) : Math.max(wanted, min, Math.min(farthest, current))
}

/** Removes entries older than `before`. */
function drop(list: { at: Millis }[], before: Millis): void {
  list.splice(0, list.length, ...list.filter(({ at }) => at >= before))
}
