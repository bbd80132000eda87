import type { Millis } from '../../../base/units.ts'
import { crashInstance, isServing } from '../../../engines/autoscaling/fleet.ts'
import { evaluateHpa } from '../../../engines/autoscaling/hpa/hpa.ts'
import { defaultControllerFlags, defaultHpaBehavior } from '../../../engines/autoscaling/hpa/spec.ts'
import { createJudge } from '../../../engines/canary-analysis/judge.ts'
import { advancePods, type PodsConfig, syncPods } from '../../../engines/rollout/pods.ts'
import { applyCommand, type RolloutCommand, reconcile } from '../../../engines/rollout/rollout.ts'
import type { ReplicaSet } from '../../../engines/rollout/state.ts'
import { timeUntilExit, timeUntilSigterm } from '../../../engines/rollout/termination.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { meanRate } from '../../../kits/load.ts'
import type { Model } from '../../../sim/model.ts'
import { isCodeInControl, reconcileByCode } from '../design/code.ts'
import { restorePlannedSteps, runUserCanaryJudge } from '../design/driver.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { maxAutoscaledReplicas } from '../params/environment.ts'
import { isKilledWhileStarting, type ReleaseParams } from '../params/index.ts'
import { adoptPromotedVersion, isReleaseDue } from './pipeline.ts'
import { sendOne } from './tracking.ts'
import { runAnalysisCheck, serveRequests, traceCheck } from './traffic.ts'
import {
  type AnalysisCheckRecord,
  createWorld,
  getReplicaSet,
  getRolloutStatus,
  isHealthyRelease,
  type ReleaseContext,
  type ReleaseEvent,
  type ReleaseWorld,
  streams,
  TICK_INTERVAL,
  updateRolloutConfig,
  type Version,
} from './world.ts'

const versions = [1, 2] as const
const flow = partRegistry.parts.reconcile
/** The autoscaler's target utilisation. */
const TARGET_LOAD = 0.6
/** Time that a process needs to finish its requests and exit after SIGTERM. */
const SHUTDOWN_TIME: Millis = 3000

const podsConfig = (params: ReleaseParams, version: Version): PodsConfig => ({
  startUp: params.startUp,
  startUpSpread: params.startUpSpread,
  warmUp: params.minReady,
  termination: timeUntilExit(params, SHUTDOWN_TIME),
  clusterCapacity: Infinity,
  neverReady: version === 2 && (params.neverReady || isKilledWhileStarting(params)),
  crashAfter: version === 2 ? params.crashAfter : 0,
})

/** Keeps routing to pods that were ready until now. Times count from the last tick, as requests are served per tick. */
function addStaleEndpoints(
  world: ReleaseWorld,
  version: Version,
  count: number,
  servesFor: Millis,
  { now, params }: ReleaseContext,
): void {
  if (count <= 0 || params.endpointLag === 0) return
  const from = now - (now % TICK_INTERVAL)
  const added = { count, servesUntil: from + servesFor, routedUntil: from + params.endpointLag }
  world.staleEndpoints[version] = [...world.staleEndpoints[version], added]
}

function removeStaleEndpoints({ staleEndpoints }: ReleaseWorld, now: Millis): void {
  for (const version of versions)
    staleEndpoints[version] = staleEndpoints[version].filter(({ routedUntil }) => routedUntil > now)
}

function updatePods(world: ReleaseWorld, ctx: ReleaseContext): void {
  const { now, params, random } = ctx
  for (const version of versions) {
    const config = podsConfig(params, version)
    const pods = world.pods[version]
    const { restarts } = pods
    advancePods(pods, config, now, random.pods)
    addStaleEndpoints(world, version, pods.restarts - restarts, 0, ctx)
    const serving = params.endpointLag > 0 ? pods.fleet.instances.filter(isServing).length : 0
    syncPods(pods, config, getReplicaSet(world, version), now, random.pods)
    addStaleEndpoints(world, version, serving - pods.ready, timeUntilSigterm(params), ctx)
  }
}

/** Runs the controller until a pass changes nothing. */
function control(world: ReleaseWorld, ctx: ReleaseContext): void {
  const { config, rollout, totals } = world
  const before = { passes: totals.passes, available: getRolloutStatus(rollout).available }
  updatePods(world, ctx)
  world.statusBefore = getRolloutStatus(rollout)
  for (let changed = true; changed;) {
    const { analysis } = rollout
    let check: AnalysisCheckRecord | undefined
    if (isCodeInControl(world)) reconcileByCode(world, ctx)
    else
      reconcile(rollout, config, ctx.now, () => {
        check = runAnalysisCheck(world, ctx)
        return world.designSlot ? runUserCanaryJudge(world, ctx, check) : check.outcome
      })
    if (check && !world.designSlot) traceCheck(world, check, ctx)
    recordEdges(world, rollout.analysis !== analysis, ctx)
    const scaled = [rollout.canary, rollout.stable].filter(
      (set) => set.desired !== world.pods[set.version].fleet.desired,
    )
    for (const set of scaled) traceScaling(world, set, ctx)
    if (scaled.length > 0) updatePods(world, ctx)
    changed = scaled.length > 0 || rollout.trail.count > 0
  }
  // A real controller is triggered by pod changes, so idle passes are not recorded.
  const woke = totals.passes > before.passes || world.statusBefore.available !== before.available
  if (woke) tracePass(world, [flow.full, flow.keeps, flow.rests], ctx)
  const { pods } = getRolloutStatus(rollout)
  totals.mostPods = Math.max(totals.mostPods, pods)
  totals.extraPods = Math.max(totals.extraPods, pods - config.replicas)
}

function tracePass({ totals }: ReleaseWorld, path: readonly number[], ctx: ReleaseContext, ...numbers: number[]): void {
  totals.passes += 1
  for (const part of [flow.counts, ...path]) ctx.recordPart(part, totals.passes, ...numbers)
}

function traceScaling(world: ReleaseWorld, { available, version, desired }: ReplicaSet, ctx: ReleaseContext): void {
  const before = world.pods[version].fleet.desired
  const retained = Math.max(desired, available)
  if (desired > before) tracePass(world, [flow.adds, flow.added], ctx, version, before, desired)
  if (retained < before) tracePass(world, [flow.full, flow.clears, flow.cleared], ctx, version, before, retained)
  if (desired < retained) tracePass(world, [flow.full, flow.removes, flow.removed], ctx, version, retained, desired)
}

/** Records the engine's transitions and the release, rollback and promotion times of version 2. */
function recordEdges(world: ReleaseWorld, newAnalysis: boolean, ctx: ReleaseContext): void {
  const { now } = ctx
  const { count, edges, numbers } = world.rollout.trail
  if (newAnalysis) Object.assign(world, { judge: createJudge(), readUntil: now, checks: [] })
  for (const [index, edge] of edges.slice(0, count).entries()) {
    const [version, number] = numbers.subarray(index * 4)
    const released = edge === 'releases' || edge === 'retries' || edge === 'startsOver'
    const aborted = partRegistry.diagrams.machine.edges[edge].to === 'rollingBack'
    if (edge === 'fails')
      for (const { isFailure, event } of world.checks) if (isFailure && event < ctx.number) ctx.because(event)
    // A user design rolls back through its own transition, so the built-in failure edge is not recorded.
    if (!world.designSlot || !edge.startsWith('fails'))
      ctx.recordPart(partRegistry.parts.machine[edge], version ?? 0, number ?? 0)
    if (aborted) world.failedChecks = world.checks.flatMap(({ isFailure, outcome }) => (isFailure ? outcome : []))
    if (edge === 'stalls' || edge === 'timesOut') world.missedDeadline = ctx.params.deadline
    if (released) restorePlannedSteps(world, ctx.params)
    if (version === 2 && released) beginRelease(world, ctx)
    if (version === 2 ? aborted : released) world.release.undone = now
    if (version === 2 && aborted && isHealthyRelease(world, ctx.params, now)) world.totals.needlessRollbacks += 1
    if (version === 2 && edge === 'completes') world.release.promoted = now
  }
}

function beginRelease(world: ReleaseWorld, { now, params, random }: ReleaseContext): void {
  const good = { newErrors: params.oldErrors, leakAfter: 0, leakTo: 0.1 }
  const leaking = { ...good, leakAfter: 240_000 + random.faults.below(120_000) }
  world.surprise = [good, { ...good, newErrors: 0.07 }, leaking][random.faults.below(3)]
  world.release = { at: now, undone: NaN, promoted: NaN }
}

/** Runs an HPA on requests per pod. Metric values are in milli-units. */
function autoscale(world: ReleaseWorld, { now, params }: ReleaseContext): void {
  const target = { kind: 'averageValue', value: 1000 * TARGET_LOAD * params.capacity } as const
  const metrics = [{ kind: 'external', name: 'calls', target }] as const
  const spec = {
    min: params.replicas,
    max: maxAutoscaledReplicas(params.replicas),
    metrics,
    behavior: defaultHpaBehavior,
  }
  const measurements = [
    { kind: 'whole', value: 1000 * meanRate(params, now - defaultControllerFlags.syncPeriod, now) },
  ] as const
  const current = world.config.replicas
  const input = { current, existing: current, pods: [], measurements }
  updateRolloutConfig(world, params, evaluateHpa(world.hpa, spec, defaultControllerFlags, input, now).desired)
}

/** Kills ready pods at random. Their replica sets replace them, unless that is left to a learner's class. */
function kill(world: ReleaseWorld, count: number, among: readonly Version[], ctx: ReleaseContext): void {
  const { now, params, random } = ctx
  const alive = among.flatMap((version) =>
    world.pods[version].fleet.instances.filter(isServing).map(({ id }) => ({ id, version })),
  )
  const victims = Array.from({ length: count }, () => alive.splice(random.faults.below(alive.length), 1)).flat()
  for (const version of among) {
    const { fleet } = world.pods[version]
    const lost = victims.filter((victim) => victim.version === version)
    const isReplaced = !isCodeInControl(world)
    if (!isReplaced) {
      fleet.desired -= lost.length
      getReplicaSet(world, version).desired = fleet.desired
    }
    for (const { id } of lost) crashInstance(fleet, podsConfig(params, version), id, now, random.pods)
    addStaleEndpoints(world, version, lost.length, 0, ctx)
    const path = [flow.full, flow.keeps, flow.replaces, flow.replaced]
    if (isReplaced && lost.length > 0) tracePass(world, path, ctx, version, fleet.desired - lost.length, fleet.desired)
  }
}

function runCommand(world: ReleaseWorld, command: RolloutCommand, ctx: ReleaseContext): void {
  const { analysis } = world.rollout
  applyCommand(world.rollout, world.config, command, ctx.now)
  recordEdges(world, world.rollout.analysis !== analysis, ctx)
  control(world, ctx)
}

/** Simulates user traffic, two versions of a service and the rollout controller. */
export const model: Model<ReleaseParams, ReleaseWorld, ReleaseEvent, (typeof streams)[number]> = {
  streams,
  start(ctx) {
    ctx.after(TICK_INTERVAL, { type: 'tick' })
    return createWorld(ctx.params)
  },
  handle: createDispatcher<ReleaseWorld, ReleaseEvent, ReleaseContext>({
    tick(world, event, ctx) {
      serveRequests(world, ctx)
      removeStaleEndpoints(world, ctx.now)
      if (ctx.params.autoscaler && ctx.now % defaultControllerFlags.syncPeriod === 0) autoscale(world, ctx)
      control(world, ctx)
      if (ctx.params.releaseGap > 0) {
        adoptPromotedVersion(world, ctx)
        if (isReleaseDue(world, ctx)) runCommand(world, { verb: 'release', version: 2 }, ctx)
      }
      ctx.after(TICK_INTERVAL, event)
    },
    command: runCommand,
    sendOne: (world, _, ctx) => sendOne(world, ctx),
    kill(world, { pods, version }, ctx) {
      updatePods(world, ctx)
      kill(world, pods, version === 1 || version === 2 ? [version] : versions, ctx)
      control(world, ctx)
    },
  }),
  changed(world, _before, ctx) {
    const { params } = ctx
    updateRolloutConfig(world, params, params.autoscaler ? world.config.replicas : params.replicas)
    control(world, ctx)
  },
}
