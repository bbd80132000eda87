import { expireCooldown } from '../../../engines/autoscaling/scaler.ts'
import { defineTimer } from '../../../kits/control/timer.ts'
import { createDispatcher } from '../../../kits/events.ts'
import type { Model } from '../../../sim/model.ts'
import { usesThresholds } from '../params/conditions.ts'
import type { ScalingParams } from '../params/index.ts'
import { autoscalerConfig, instanceLimits } from './config.ts'
import { runEvaluation } from './decisions.ts'
import { type RandomStreamName, type ScalingEvent, streams } from './events.ts'
import { advanceFleet, crashInstances, finishAction, rescale } from './fleet.ts'
import { collectMetrics } from './metrics.ts'
import { processTraffic, updateCapacity } from './service.ts'
import { sendOne } from './tracking.ts'
import { TRAFFIC_TICK, updateUtilization } from './traffic.ts'
import { recordBacklog, recordTransitions } from './transitions.ts'
import { createWorld, NEVER, parseLoadTrace, type ScalingContext, type ScalingWorld } from './world.ts'

const HOUR = 3_600_000

function sample(world: ScalingWorld, ctx: ScalingContext): void {
  processTraffic(world, ctx)
  collectMetrics(world, ctx)
}

const samples = defineTimer('sample', ({ params }) => params.metricPeriod, sample)
const evaluations = defineTimer('evaluate', ({ params }) => params.evaluatePeriod, runEvaluation)
const crashes = defineTimer(
  'crash',

  ({ params, random }) => (params.crashRate > 0 ? random.crashes.exponential(HOUR / params.crashRate) : Infinity),
  (world: ScalingWorld, ctx: ScalingContext) => crashInstances(world, ctx, 1),
)

function start(ctx: ScalingContext): ScalingWorld {
  const world = createWorld(ctx.params, ctx.now)
  updateCapacity(world, ctx.params)
  ctx.after(TRAFFIC_TICK, { type: 'tick' })
  for (const each of [samples, evaluations, crashes]) each.start(world, ctx)
  return world
}

const handle = createDispatcher<ScalingWorld, ScalingEvent, ScalingContext>({
  tick(world, event, ctx) {
    processTraffic(world, ctx)
    updateUtilization(world.traffic)
    recordBacklog(world, ctx)
    ctx.after(TRAFFIC_TICK, event)
  },
  sample: samples.handle,
  evaluate: evaluations.handle,
  crash: crashes.handle,
  stage(world, _, ctx) {
    if (world.marks.stage === ctx.now) world.marks.stage = NEVER
    advanceFleet(world, ctx)
  },
  timer(world, _, ctx) {
    if (world.marks.timer === ctx.now) world.marks.timer = NEVER
    expireCooldown(world.autoscaler.scaler, ctx.now)
    recordTransitions(world, ctx)
  },
  surge(world, { factor, lasts }, ctx) {
    processTraffic(world, ctx)
    world.surge.factor = factor
    world.surge.until = ctx.now + lasts
    world.marks.surge = ctx.number
  },
  sendOne: (world, _, ctx) => sendOne(world, ctx),
  kill: (world, { position }, ctx) => crashInstances(world, ctx, 1, position),
  outage: (world, { share }, ctx) => crashInstances(world, ctx, Math.round(world.fleet.instances.length * share)),
  byHand(world, { instances }, ctx) {
    const { min, max } = instanceLimits(ctx.params)
    world.marks.manualIndex = world.decisionLog.total
    world.audit.manualOverride = instances < min || instances > max
    world.marks.loss = ctx.number
    world.marks.lossAt = ctx.now
    rescale(world, ctx, instances)
  },
})

function changed(world: ScalingWorld, before: ScalingParams, ctx: ScalingContext): void {
  const { fleet } = world
  const { params } = ctx
  processTraffic(world, ctx)
  world.config = autoscalerConfig(params)
  if (params.policy !== before.policy || usesThresholds(params) !== usesThresholds(before))
    world.marks.policyIndex = world.decisionLog.total
  if (params.trace !== before.trace) world.trace = parseLoadTrace(params)
  if (params.places !== before.places) advanceFleet(world, ctx)
  updateCapacity(world, params)
  finishAction(world, ctx)
  if (params.metricPeriod !== before.metricPeriod) samples.start(world, ctx)
  if (params.evaluatePeriod !== before.evaluatePeriod) evaluations.start(world, ctx)
  if (params.crashRate !== before.crashRate) crashes.start(world, ctx)
  const { min, max } = instanceLimits(params)
  if (!world.audit.manualOverride && (fleet.desired < min || fleet.desired > max)) runEvaluation(world, ctx)
}

export const model: Model<ScalingParams, ScalingWorld, ScalingEvent, RandomStreamName> = {
  streams,
  start,
  handle,
  changed,
  // Nothing is left to count: every setting change and fault first processes the traffic up to its instant.
  closeBatch() {},
}
