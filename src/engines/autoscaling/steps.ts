import type { Millis } from '../../base/units.ts'
import { createProposal, roundUpInstances, type ScalingProposal } from './reading.ts'

/** One step of an AWS step scaling policy. */
export interface StepAdjustment {
  /** Minimum breach size (distance beyond the alarm threshold) at which the step applies, inclusive. */
  readonly from: number
  /** Instances to add or remove, as a count or a fraction (0.1 = 10%). */
  readonly change: number
}

/** AWS step scaling: a high and a low alarm, each with adjustments that depend on the breach size. */
export interface StepConfig {
  /** Fires when metric ≥ threshold. Steps are sorted by `from`, starting at 0. */
  readonly high: { readonly threshold: number; readonly steps: readonly StepAdjustment[] }
  /** Fires when metric ≤ threshold. */
  readonly low: { readonly threshold: number; readonly steps: readonly StepAdjustment[] }
  /** Whether adjustments are instance counts or fractions of the warmed-up instances. */
  readonly adjusts: 'count' | 'share'
  /** Minimum number of instances changed by a fractional adjustment (`MinAdjustmentMagnitude`). */
  readonly minAdjustment: number
  /** Consecutive breaching evaluations required to fire the alarm. */
  readonly periodsHigh: number
  readonly periodsLow: number
}

/** Consecutive breach counts of the high and low alarms. */
export interface AlarmState {
  high: number
  low: number
}

export const createAlarms = (): AlarmState => ({ high: 0, low: 0 })

/** Adjustment of the highest step that the breach reaches, or 0 if it reaches none. */
function changeAt(steps: readonly StepAdjustment[], breach: number): number {
  let change = 0
  for (const step of steps) if (breach >= step.from) change = step.change
  return change
}

/** Tolerance for floating-point error when rounding instance counts. */
const ROUNDING = 1e-9

/** Converts an adjustment to instances. Fractions round down, but never below 1 or the minimum adjustment. */
function instances(config: StepConfig, change: number, warm: number): number {
  if (config.adjusts === 'count' || change === 0) return change
  const share = warm * change
  return Math.max(share < 1 ? 1 : Math.floor(share + ROUNDING), config.minAdjustment)
}

/** Updates the consecutive breach counts and returns whether the alarm fires. */
function updateAlarms(alarms: AlarmState, high: boolean, low: boolean, needed: number): boolean {
  alarms.high = high ? alarms.high + 1 : 0
  alarms.low = low ? alarms.low + 1 : 0
  return (high ? alarms.high : alarms.low) >= needed
}

/**
 * Proposes a step adjustment. Scale-out is computed from warmed-up instances only, so a repeated breach adds nothing
 * and a larger breach adds the difference. Scale-in is blocked while any instance is warming up.
 */
export function stepProposal(
  config: StepConfig,
  alarms: AlarmState,
  metric: number,
  current: number,
  warming: number,
): ScalingProposal {
  const { high, low } = config
  const above = metric >= high.threshold
  const below = !above && metric <= low.threshold
  const isFiring = updateAlarms(alarms, above, below, above ? config.periodsHigh : config.periodsLow)
  const hold = (reason: ScalingProposal['reason'], bound: number) =>
    createProposal(current, current, reason, metric, bound)
  if (Number.isNaN(metric)) return hold('noMetric', NaN)
  if (!above && !below) return hold('between', high.threshold)
  const bound = above ? high.threshold : low.threshold
  if (!isFiring) return hold('notYet', bound)
  const warm = Math.max(0, current - warming)
  if (above) {
    const target = warm + instances(config, changeAt(high.steps, metric - high.threshold), warm)
    if (target <= current) return hold(warming > 0 ? 'onTheWay' : 'between', bound)
    return createProposal(current, target, 'above', metric, bound)
  }
  if (warming > 0) return hold('noScaleIn', bound)
  const change = instances(config, changeAt(low.steps, low.threshold - metric), current)
  return createProposal(current, current - change, change > 0 ? 'below' : 'between', metric, bound)
}

/** AWS target tracking: two alarms around a target value, with a cooldown per direction. */
export interface TrackingConfig {
  /** Target value of the metric. */
  readonly target: number
  /** Low alarm threshold as a fraction of the target. */
  readonly lowShare: number
  /** Consecutive evaluations above the target required to scale out. `periodsLow` is the equivalent for scale-in. */
  readonly periodsHigh: number
  readonly periodsLow: number
  /** Scale-out cooldown, end exclusive. Capacity already added counts toward any further scale-out during it. */
  readonly cooldownOut: Millis
  /** Scale-in cooldown, end exclusive. It blocks further scale-in and is canceled by a scale-out. */
  readonly cooldownIn: Millis
  /** Prevents the policy from removing instances (DisableScaleIn). */
  readonly disableScaleIn: boolean
}

/** Alarm and cooldown state for target tracking. */
export interface TargetTrackingState {
  readonly alarms: AlarmState
  /** Times of the last scale-out and scale-in; −Infinity if there was none. */
  lastOut: Millis
  lastIn: Millis
  /** Instance count before the scale-out that started the current cooldown. */
  before: number
}

export const createTargetTrackingState = (): TargetTrackingState => ({
  alarms: createAlarms(),
  lastOut: -Infinity,
  lastIn: -Infinity,
  before: 0,
})

/**
 * Proposes ⌈instances × metric ÷ target⌉ once the metric has been strictly above the target, or strictly below the low
 * alarm, for enough evaluations. During a scale-out cooldown it uses the count from before that scale-out.
 */
export function trackingProposal(
  config: TrackingConfig,
  tracking: TargetTrackingState,
  metric: number,
  current: number,
  now: Millis,
): ScalingProposal {
  const { target } = config
  const lower = target * config.lowShare
  const above = metric > target
  const below = metric < lower
  const isFiring = updateAlarms(tracking.alarms, above, below, above ? config.periodsHigh : config.periodsLow)
  const bound = below ? lower : target
  const hold = (reason: ScalingProposal['reason']) => createProposal(current, current, reason, metric, bound)
  if (Number.isNaN(metric)) return hold('noMetric')
  if (!above && !below) return hold('between')
  if (!isFiring) return hold('notYet')
  const inScaleOutCooldown = now - tracking.lastOut < config.cooldownOut
  if (above) {
    const wanted = roundUpInstances(((inScaleOutCooldown ? tracking.before : current) * metric) / target)
    return wanted > current ? createProposal(current, wanted, 'above', metric, bound) : hold('onTheWay')
  }
  if (config.disableScaleIn || inScaleOutCooldown || now - tracking.lastIn < config.cooldownIn) return hold('noScaleIn')
  const wanted = roundUpInstances((current * metric) / target)
  return wanted < current ? createProposal(current, wanted, 'below', metric, bound) : hold('between')
}

/** Starts the target tracking cooldown after a scaling action. */
export function startTrackingCooldown(
  config: TrackingConfig,
  tracking: TargetTrackingState,
  from: number,
  to: number,
  now: Millis,
): void {
  if (to > from) {
    if (now - tracking.lastOut >= config.cooldownOut) tracking.before = from
    tracking.lastOut = now
    tracking.lastIn = -Infinity
  } else if (to < from) tracking.lastIn = now
}
