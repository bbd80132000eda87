import type { StepConfig, TrackingConfig } from '../../../src/engines/autoscaling/steps.ts'
import type { ThresholdConfig } from '../../../src/engines/autoscaling/threshold.ts'

/** Three scale-out steps from 70% and two scale-in steps from 30%. */
export const defaultStepConfig: StepConfig = {
  high: {
    threshold: 0.7,
    steps: [
      { from: 0, change: 1 },
      { from: 0.1, change: 2 },
      { from: 0.2, change: 4 },
    ],
  },
  low: {
    threshold: 0.3,
    steps: [
      { from: 0, change: 1 },
      { from: 0.15, change: 2 },
    ],
  },
  adjusts: 'count',
  minAdjustment: 1,
  periodsHigh: 1,
  periodsLow: 1,
}

/** AWS defaults (3 minutes above the target, 15 minutes below 90% of it, 300 s cooldowns) with a 50% target. */
export const defaultTrackingConfig: TrackingConfig = {
  target: 0.5,
  lowShare: 0.9,
  periodsHigh: 3,
  periodsLow: 15,
  cooldownOut: 300_000,
  cooldownIn: 300_000,
  disableScaleIn: false,
}

/** Scale up above 80% CPU and down below 30%, one instance at a time. */
export const defaultThresholdConfig: ThresholdConfig = { upper: 0.8, lower: 0.3, up: 1, down: 1 }
