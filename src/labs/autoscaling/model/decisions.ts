import type { Millis } from '../../../base/units.ts'
import {
  type AutoscalerInput,
  type AutoscalerResult,
  evaluateAutoscaler,
} from '../../../engines/autoscaling/autoscaler.ts'
import { countActive, countByPhase } from '../../../engines/autoscaling/fleet.ts'
import { toPods } from '../../../engines/autoscaling/fleet-pods.ts'
import { aggregateReadings } from '../../../engines/autoscaling/history.ts'
import type { HpaEvaluation, HpaReason } from '../../../engines/autoscaling/hpa/hpa.ts'
import type { MetricSpec } from '../../../engines/autoscaling/hpa/spec.ts'
import type { MetricReading, ProposalReason } from '../../../engines/autoscaling/reading.ts'
import type { ScalingDecision, ScalingOutcome } from '../../../engines/autoscaling/scaler.ts'
import { evaluateDesign, notifyDesignReady } from '../design/driver.ts'
import type { ScalingParams } from '../params/index.ts'
import { instanceLimits, podRequests } from './config.ts'
import { type DecisionRecord, logDecision } from './decision-log.ts'
import { rescale } from './fleet.ts'
import { checkHpa } from './hpa-audit.ts'
import { fromHpaUnits, type MetricKind, metricKindOf } from './metric-units.ts'
import { collectMetrics, hpaMeasurements } from './metrics.ts'
import { processTraffic } from './service.ts'
import { recordDecisionPath, recordTransitions } from './transitions.ts'
import { copyAppliedSettings, type ScalingContext, type ScalingWorld } from './world.ts'

const unknown: MetricReading = { cpu: NaN, memory: NaN, rps: NaN }
/** Actions within this time of a surge or crash are attributed to it. */
const CAUSE_WINDOW: Millis = 60_000

/** Evaluates the scaling policy, logs the decision and applies it. */
export function runEvaluation(world: ScalingWorld, ctx: ScalingContext): void {
  processTraffic(world, ctx)
  if (world.timers.sample.due === ctx.now) collectMetrics(world, ctx)
  const { now, params } = ctx
  world.observed = observedMetrics(world, params, now)
  const current = world.fleet.desired
  const observation = observe(world, params, current, now)
  const result = world.designSlot
    ? evaluateDesign(world, ctx, observation)
    : evaluateAutoscaler(world.autoscaler, world.config, observation, now)
  if (result.kind === 'hpa') {
    checkHpa(world.hpaAudit, params, observation, result.desired, now)
    world.lastHpaEvaluation = { ...result.evaluation, specs: hpaMetrics(world) }
  }
  const record = toDecisionRecord(world, result, ctx)
  world.evaluatedWith = copyAppliedSettings(params)
  auditCooldown(world, record, params)
  if (!world.designSlot) recordDecisionPath(world, record, ctx)
  if (record.outcome === 'applied') recordCauses(world, ctx)
  if (result.desired !== current) recordAction(world, record, ctx)
  if (!world.designSlot) recordTransitions(world, ctx)
  logDecision(world.decisionLog, record)
  if (result.desired !== current) rescale(world, ctx, result.desired)
  else notifyDesignReady(world, ctx)
  const { min, max } = instanceLimits(params)
  if (result.desired >= min && result.desired <= max) world.audit.manualOverride = false
}

/** The HPA's metric specs, or none if another policy is active. */
const hpaMetrics = ({ config }: ScalingWorld): readonly MetricSpec[] =>
  config.rule.kind === 'hpa' ? config.rule.rule.metrics : []

/** The metrics that the policy observes, after lag, aggregation and injected faults. */
export function observedMetrics({ history }: ScalingWorld, params: ScalingParams, now: Millis): MetricReading {
  const { metricFault, metricLag, metricWindow, smoothing } = params
  return metricFault === 'gone' ? unknown : aggregateReadings(history, smoothing, metricWindow, metricLag, now)
}

function observe(world: ScalingWorld, params: ScalingParams, current: number, now: Millis): AutoscalerInput {
  const { config, fleet } = world
  const { pending, starting, warming } = countByPhase(fleet)
  const hpa =
    config.rule.kind === 'hpa'
      ? {
          existing: countActive(fleet),
          pods: toPods(fleet, podRequests(params)),
          measurements: hpaMeasurements(world, params, config.rule.rule.metrics, now),
        }
      : { existing: current, pods: [], measurements: [] }
  return { reading: world.observed, current, warming: pending + starting + warming, hpa }
}

/** Builds the log entry. Fields are listed explicitly because object spread is many times slower. */
function toDecisionRecord(
  world: ScalingWorld,
  result: AutoscalerResult,
  { now, number }: ScalingContext,
): DecisionRecord {
  const { cpu, memory, rps } = world.observed
  const details = result.kind === 'hpa' ? ofHpa(result.evaluation, hpaMetrics(world)) : ofScaler(result.decision)
  const { current, wanted, desired, outcome, why, measure, measured, bound, left } = details
  return {
    event: number,
    at: now,
    cpu,
    memory,
    rps,
    current,
    wanted,
    desired,
    outcome,
    why,
    measure,
    measured,
    bound,
    left,
  }
}

type DecisionDetails = Omit<DecisionRecord, 'event' | 'at' | keyof MetricReading>

function ofScaler({ proposal, current, desired, outcome, cooldownLeft }: ScalingDecision): DecisionDetails {
  const { measured, bound, wanted, reason } = proposal
  const measure = Number.isNaN(measured) ? 'nothing' : (loads[reason] ?? 'cpu')
  return { current, wanted, desired, outcome, why: reason, measure, measured, bound, left: cooldownLeft }
}

/** Metric kind for the reasons that are not based on CPU. */
const loads: Readonly<Partial<Record<ProposalReason, MetricKind>>> = {
  forecast: 'foreseen',
  present: 'load',
  schedule: 'plan',
}

function ofHpa(evaluation: HpaEvaluation, specs: readonly MetricSpec[]): DecisionDetails {
  const { current, desired, recommended, metrics, chosen, reason } = evaluation
  const best = metrics[chosen]
  const spec = specs[chosen]
  const measure = spec ? metricKindOf(spec) : 'nothing'
  return {
    current,
    wanted: Number.isNaN(recommended) ? desired : recommended,
    desired,
    outcome: outcomeOf(reason, current, desired),
    why: reason,
    measure,
    measured: fromHpaUnits(measure, best?.measured ?? NaN),
    bound: fromHpaUnits(measure, best?.target ?? NaN),
    left: 0,
  }
}

function outcomeOf(reason: HpaReason, current: number, desired: number): ScalingOutcome {
  if (reason === 'AboveMax' || reason === 'BelowMin') return 'corrected'
  if (desired !== current) return 'applied'
  if (reason === 'ScaleUpStabilized' || reason === 'ScaleDownStabilized') return 'skipped'
  return reason === 'TooManyReplicas' || reason === 'TooFewReplicas' ? 'bounded' : 'held'
}

/** Checks an action against cooldown tracking that is independent of the engine. */
function auditCooldown(
  { audit: state, autoscaler }: ScalingWorld,
  { at, current, desired, outcome }: DecisionRecord,
  params: ScalingParams,
) {
  if (params.policy === 'hpa') {
    state.unfinished = false
    state.cooldown = 0
  }
  if (outcome !== 'applied') return
  const waiting = state.cooldown > 0 && at - state.cooldownFrom <= state.cooldown
  if (state.unfinished || waiting) state.cooldownViolations += 1
  state.unfinished = autoscaler.scaler.state === 'scalingUp' || autoscaler.scaler.state === 'scalingDown'
  state.cooldown = cooldownOf(params, desired > current)
}

const cooldownOf = ({ policy, cooldownUp, cooldownDown }: ScalingParams, up: boolean): Millis =>
  policy === 'hpa' || policy === 'steps' || policy === 'tracking' ? 0 : up ? cooldownUp : cooldownDown

/** Records a surge or crash within the last minute as a cause of this action. */
function recordCauses({ marks, surge }: ScalingWorld, ctx: ScalingContext): void {
  if (marks.surge > 0 && ctx.now < surge.until + CAUSE_WINDOW) ctx.because(marks.surge)
  if (marks.loss > 0 && ctx.now < marks.lossAt + CAUSE_WINDOW) ctx.because(marks.loss)
}

function recordAction(
  world: ScalingWorld,
  { current, desired }: DecisionRecord,
  { now, number, params }: ScalingContext,
) {
  const { decisionLog, marks } = world
  world.actedWith = copyAppliedSettings(params)
  marks.action = number
  marks.actionAt = now
  marks.from = current
  marks.to = desired
  marks.decisionIndex = decisionLog.total
}
