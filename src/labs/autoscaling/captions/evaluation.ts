import type { Millis } from '../../../base/units.ts'
import { hasSharedCooldown, instanceLimits } from '../model/config.ts'
import type { DecisionRecord } from '../model/decision-log.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { ScalingParams } from '../params/index.ts'

/** Returns the figures of an evaluation: its log entry, and the cooldown, alarms and limits that qualify it now. */
export function readEvaluation(world: ScalingWorld, params: ScalingParams, record: DecisionRecord, now: Millis) {
  const { autoscaler, lastHpaEvaluation, marks } = world
  const { disableScaleIn, hpaDownWindow, hpaUpWindow, policy } = params
  const { cooldown, since, state } = autoscaler.scaler
  const { high, low } = policy === 'steps' ? autoscaler.alarms : autoscaler.tracking.alarms
  const { chosen, metrics, specs } = lastHpaEvaluation
  const failed = specs.filter((_, index) => metrics[index]?.reason === 'failed')
  const { missing = 0, ratio = 1, reason, unready = 0 } = metrics[chosen] ?? {}
  const isAdjusted = reason === 'filledWithinTolerance' || reason === 'filledTurns' || reason === 'countTurns'
  const { min, max } = instanceLimits(params)
  return {
    ...record,
    disableScaleIn,
    hpaDownWindow,
    hpaUpWindow,
    policy,
    min,
    max,
    state,
    unready,
    cooldownLeft: state === 'cooldown.waiting' ? since + cooldown - now : undefined,
    hasCooldown:
      hasSharedCooldown(params) &&
      record.outcome === 'applied' &&
      (marks.to > marks.from ? params.cooldownUp : params.cooldownDown) > 0,
    actedFrom: marks.from,
    actedTo: marks.to,
    breaches: Math.max(high, low),
    breachesNeeded: policy === 'steps' ? params.alarmPeriods : high > 0 ? params.periodsHigh : params.periodsLow,
    failedMetrics: failed
      .map((spec) => (spec.kind !== 'resource' ? 'requests' : spec.name === 'cpu' ? 'CPU' : spec.name))
      .join(' and '),
    hasOtherMetrics: failed.length < specs.length,
    unmeasured: missing,
    /** What the HPA assumed of unready and unmeasured pods, if that cancelled a change. */
    assumed: isAdjusted ? (ratio > 1 ? ('idle' as const) : ('fully used' as const)) : undefined,
  }
}

export type Evaluation = Readonly<ReturnType<typeof readEvaluation>>
