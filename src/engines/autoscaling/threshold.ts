import { createProposal, type MetricReading, type ScalingProposal } from './reading.ts'

/** Two CPU thresholds with a dead band between them. */
export interface ThresholdConfig {
  /** Scale up when CPU utilization is strictly above this ratio. */
  readonly upper: number
  /** Scale down when CPU utilization is strictly below this ratio. */
  readonly lower: number
  /** Number of instances added per scaling action. */
  readonly up: number
  /** Number of instances removed per scaling action. */
  readonly down: number
}

/** Proposes a step up or down. CPU exactly at a threshold, or a missing metric (NaN), causes no change. */
export function thresholdProposal(config: ThresholdConfig, { cpu }: MetricReading, current: number): ScalingProposal {
  if (cpu > config.upper) return createProposal(current, current + config.up, 'above', cpu, config.upper)
  if (cpu < config.lower) return createProposal(current, current - config.down, 'below', cpu, config.lower)
  return createProposal(current, current, Number.isNaN(cpu) ? 'noMetric' : 'between', cpu, config.upper)
}
