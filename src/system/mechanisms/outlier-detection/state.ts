import type { Millis } from '../../../base/units.ts'
import type { OutlierConfig, OutlierDetector } from '../../../engines/health/outlier.ts'
import type { OutlierDetectionSpec } from '../../format/types.ts'

export interface OutlierPlan extends OutlierConfig {
  readonly panicThreshold: number
}

export const planOutliers = (spec: OutlierDetectionSpec): OutlierPlan => ({
  errorsInRow: spec.consecutiveErrors,
  interval: spec.interval,
  baseEjection: spec.baseEjectionTime,
  maxEjectionTime: Math.max(spec.baseEjectionTime, spec.maxEjectionTime),
  maxEjectionRatio: spec.maxEjectionPercent,
  alwaysOne: spec.alwaysEjectOneHost,
  panicThreshold: spec.panicThreshold,
})

/** The outlier detection state of one calling process. It is created when the process first sees an error. */
export interface Outliers {
  /** Indexed by the called service's slots. */
  readonly detector: OutlierDetector
  /** The slots that the load balancer may select. It is recomputed when the called service's `routeChanges` changes. */
  selectable: number[]
  routeChanges: number
  isInPanic: boolean
  /** When the next sweep is due, or NaN if there is nothing to sweep. */
  sweepAt: Millis
  /** Number of the event in which a replica was last ejected. */
  ejectedBy: number
}

export interface SweepEvent {
  readonly type: 'outlierSweep'
  readonly edge: number
  /** The slot of the calling replica. */
  readonly slot: number
}
