import { isInFlight } from '../../../engines/health/check.ts'
import { abortRun } from '../../../engines/health/check-run.ts'
import { reconfigureReadiness } from '../../../engines/health/kubelet.ts'
import { copyForSimulation } from '../../../sim/copy.ts'
import type { HealthParams } from '../params/index.ts'
import { scheduleTick, trackInFlight } from './checks.ts'
import { buildHealthConfig, type HealthConfig } from './config.ts'
import { applyContainerTransitions } from './containers.ts'
import { applyHungShare } from './hung-pods.ts'
import { startDashboardPolling } from './observation.ts'
import { scheduleRequest } from './requests.ts'
import { nextResponseId, startEjectionSweeps, updateServiceRotation } from './rotation.ts'
import { CHECK_AND_PROBE_COUNT, CHECK_COUNT, dependencies, SERVICE_COUNT } from './topology.ts'
import {
  getCheckConfig,
  getCheckState,
  type HealthContext,
  type HealthWorld,
  type Replica,
  sourceIndex,
} from './world.ts'

/** Rebuilds configurations, timers and routing after a parameter change. */
export function applyParamChanges(world: HealthWorld, before: HealthParams, ctx: HealthContext): void {
  const { params } = ctx
  const differs = (name: keyof HealthParams): boolean => params[name] !== before[name]
  const old = world.rules
  world.rules = copyForSimulation(buildHealthConfig(params))
  dependencies.forEach((name, dependency) => {
    if (differs(name) || (differs('slowLatency') && params[name] === 'slow'))
      world.causes.dependency[dependency] = params[name] === 'up' ? 0 : ctx.number
  })
  if (params.probeLoss > before.probeLoss) world.causes.probeLoss = ctx.number
  for (let source = 0; source < CHECK_AND_PROBE_COUNT; source += 1) retime(world, ctx, old, source)
  if (differs('readyReads') && (params.readyReads === 'none' || before.readyReads === 'none')) {
    for (const { container, host } of world.replicas) {
      reconfigureReadiness(container, world.rules.container)
      applyContainerTransitions(world, ctx, host, nextResponseId(world), -1)
    }
  }
  if (differs('outliers') || differs('outlierInterval')) startEjectionSweeps(world, ctx)
  if (differs('outliers') || differs('panicThreshold')) {
    for (let service = 0; service < SERVICE_COUNT; service += 1) updateServiceRotation(world, ctx, service, 0)
  }
  if (differs('hungShare')) for (const replica of world.replicas) applyHungShare(world, ctx, replica)
  if (differs('watchPeriod')) startDashboardPolling(world, ctx)
  if (differs('arrivalRate')) {
    world.loadGeneration += 1
    scheduleRequest(world, ctx)
  }
}

/** Rescales pending ticks to a new interval, and applies a new timeout to in-flight runs. */
function retime(world: HealthWorld, ctx: HealthContext, old: HealthConfig, source: number): void {
  const was = getCheckConfig(old, source)
  const is = getCheckConfig(world.rules, source)
  if (was?.interval === is?.interval && was?.timeout === is?.timeout) return
  const { now } = ctx
  if (was?.timeout !== is?.timeout) world.causes.timeoutsAt = now
  for (const replica of world.replicas) {
    const check = getCheckState(replica, source)
    if (is && was && world.planned[sourceIndex(replica.host, source)] !== Infinity && is.interval !== was.interval) {
      if (check.due < Infinity) check.due = now + Math.max(0, check.due - now) * (is.interval / was.interval)
      scheduleTick(world, ctx, replica.host, source)
    }
    if (is && !was) begin(world, ctx, replica, source)
    if (was && !is) end(world, ctx, replica, source)
    if (is && was && isInFlight(check) && is.timeout !== was.timeout) {
      const due = Math.max(now, check.startedAt + is.timeout)
      const { host } = replica
      if (source < CHECK_COUNT) ctx.at(due, { type: 'checkTimer', host, source, run: check.run })
      else ctx.at(due, { type: 'probeTimer', host, source, run: check.run, subject: world.subjects })
    }
  }
}

/** Starts a probe that has just been enabled. */
function begin(world: HealthWorld, ctx: HealthContext, replica: Replica, source: number): void {
  const check = getCheckState(replica, source)
  const interval = getCheckConfig(world.rules, source)?.interval ?? 0
  const share = ctx.params.firstRuns === 'spread' ? ctx.random.phases.uniform() : 0
  check.due = ctx.now + share * interval
  scheduleTick(world, ctx, replica.host, source)
}

/** Stops a probe that has been disabled, aborting its in-flight run. */
function end(world: HealthWorld, ctx: HealthContext, replica: Replica, source: number): void {
  const check = getCheckState(replica, source)
  if (isInFlight(check)) {
    abortRun(check, world.rules.balancer, check.run, ctx.now)
    trackInFlight(world, sourceIndex(replica.host, source), -1)
  }
  check.due = Infinity
  scheduleTick(world, ctx, replica.host, source)
}
