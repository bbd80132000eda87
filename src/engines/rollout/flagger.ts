import type { Millis } from '../../base/units.ts'
import type { CheckOutcome } from '../canary-analysis/judge.ts'
import { reconcileRollingUpdate } from './deployment.ts'
import { completePromotion, type Rollout, type RolloutConfig, tryTransition } from './state.ts'

// Flagger (pkg/controller/scheduler.go). Its canary is a whole second Deployment, and it acts once per interval.

/** Flagger raises shorter intervals to this value. */
export const FLAGGER_MIN_INTERVAL: Millis = 10_000

/** The weights in order. The last step may overshoot `maxWeight`: Flagger caps it at 100 only. */
export const flaggerWeights = ({ maxWeight, stepWeight, weights }: RolloutConfig): readonly number[] =>
  stepWeight === 0
    ? weights
    : Array.from({ length: Math.ceil(maxWeight / stepWeight) }, (_, i) => Math.min(100, (i + 1) * stepWeight))

/** Whether Flagger counts a check as failed. Missing data does. */
export const isFlaggerFailure = (outcome: CheckOutcome): boolean => outcome !== 'good' && outcome !== 'unclear'

/** When Flagger next acts. */
export const nextFlaggerTick = ({ analysis }: Rollout, { interval }: RolloutConfig): Millis =>
  analysis.lastCheckAt + Math.max(FLAGGER_MIN_INTERVAL, interval)

/** Runs one reconcile pass during a release. Pausing corresponds to `spec.suspend`, which also stops the checks. */
export function reconcileFlagger(
  rollout: Rollout,
  config: RolloutConfig,
  now: Millis,
  check: () => CheckOutcome,
): void {
  const { analysis, canary, progress, stable } = rollout
  const due = now >= nextFlaggerTick(rollout, config)
  if (due) analysis.lastCheckAt = now
  if (rollout.state === 'promoting') {
    updatePrimary(rollout, config, now, due)
    return
  }
  stable.desired = config.replicas
  canary.desired = config.replicas
  const ready = stable.available >= stable.desired && canary.available >= canary.desired
  if (ready) progress.at = now
  if (!due || rollout.state === 'paused') return
  if (ready) tick(rollout, config, now, check)
  else if (now - progress.at > config.deadline) tryTransition(rollout, 'timesOut', now, now - progress.at)
}

/** Failed checks are compared with the threshold before the metrics are read, so a rollback comes one interval late. */
function tick(rollout: Rollout, config: RolloutConfig, now: Millis, check: () => CheckOutcome): void {
  const { analysis } = rollout
  if (analysis.failed > config.failureLimit) {
    tryTransition(rollout, 'fails', now, analysis.failed)
    return
  }
  if (rollout.weight > 0) {
    analysis.count += 1
    if (isFlaggerFailure(check())) {
      analysis.failed += 1
      return
    }
  }
  const weights = flaggerWeights(config)
  const next = weights.findIndex((weight) => weight > rollout.weight)
  if (next < 0) {
    tryTransition(rollout, 'passes', now)
    return
  }
  rollout.step = next
  rollout.weight = weights[next]!
  tryTransition(rollout, 'steps', now)
  tryTransition(rollout, 'ready', now)
  tryTransition(rollout, 'weighs', now, rollout.weight / 100)
}

/** Number of new-version pods in the primary Deployment, excluding the canary Deployment's pods. */
const inPrimary = (pods: number, { replicas }: RolloutConfig): number => Math.max(0, pods - replicas)

/**
 * Promotes by a rolling update of the primary. The next tick routes traffic back to it, and the one after scales down
 * the canary.
 */
function updatePrimary(rollout: Rollout, config: RolloutConfig, now: Millis, due: boolean): void {
  const { canary, stable } = rollout
  const updated = { desired: inPrimary(canary.desired, config), available: inPrimary(canary.available, config) }
  const done = reconcileRollingUpdate(stable, updated, config)
  canary.desired = config.replicas + updated.desired
  if (!done || !due) return
  if (rollout.weight > 0) rollout.weight = 0
  else completePromotion(rollout, now)
}

/**
 * Fraction of traffic served by the new version: the canary's weight plus the updated part of the primary. Takes ready
 * pod counts.
 */
export function flaggerShare(
  { state, weight }: Rollout,
  config: RolloutConfig,
  stable: number,
  canary: number,
): number {
  const updated = state === 'promoting' ? inPrimary(canary, config) : 0
  return weight / 100 + (1 - weight / 100) * (updated && updated / (updated + stable))
}
