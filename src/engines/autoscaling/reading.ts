/**
 * Metrics passed to a scaling rule. `cpu` and `memory` are average utilization across ready instances (1 = 100%; CPU
 * can burst above 1). `rps` is the total request rate.
 */
export interface MetricReading {
  readonly cpu: number
  readonly memory: number
  readonly rps: number
}

export type ScalingDirection = 'up' | 'down' | 'hold'

/** Scaling direction from `current` to `wanted` instances. */
export function directionOf(current: number, wanted: number): ScalingDirection {
  if (wanted > current) return 'up'
  return wanted < current ? 'down' : 'hold'
}

/** Reason for a scaling proposal. */
export type ProposalReason =
  /** A metric is above its upper threshold. */
  | 'above'
  /** A metric is below its lower threshold. */
  | 'below'
  /** The metric is between the thresholds. */
  | 'between'
  /** Matrix row: high CPU. */
  | 'busy'
  /** Matrix row: high CPU, memory and request rate. */
  | 'overloaded'
  /** Matrix row: idle CPU. */
  | 'idle'
  /** Matrix row: low CPU, memory and request rate. */
  | 'quiet'
  /** The forecast load determined the count. */
  | 'forecast'
  /** The current load exceeds the forecast and determined the count. */
  | 'present'
  /** The schedule determined the count. */
  | 'schedule'
  /** The policy counts recently launched instances, and so asks for no more. */
  | 'onTheWay'
  /** Scale-in is disabled, or blocked by a warm-up or cooldown. */
  | 'noScaleIn'
  /** The alarm needs more consecutive breaches. */
  | 'notYet'
  /** The metric is unavailable. */
  | 'noMetric'

/** The instance count recommended by a rule, before cooldown and limits are applied. */
export interface ScalingProposal {
  readonly wanted: number
  readonly direction: ScalingDirection
  readonly reason: ProposalReason
  /** The compared metric value, in the rule's unit; NaN if there was no comparison. */
  readonly measured: number
  /** The threshold it was compared with; NaN if there was no comparison. */
  readonly bound: number
}

/** Builds a proposal to scale from `current` to `wanted` instances. */
export const createProposal = (
  current: number,
  wanted: number,
  reason: ProposalReason,
  measured: number,
  bound: number,
): ScalingProposal => ({ wanted, direction: directionOf(current, wanted), reason, measured, bound })

/** Tolerance for floating-point error when rounding instance counts. */
const NEGLIGIBLE = 1e-9

/** Rounds a fractional instance count up, ignoring floating-point error. */
export const roundUpInstances = (need: number): number => Math.ceil(need - NEGLIGIBLE)
