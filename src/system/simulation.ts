import type { ParamValues } from '../contract/param.ts'
import { createDispatcher } from '../kits/events.ts'
import { CallKit } from '../kits/requests/call-kit.ts'
import type { CallEvent } from '../kits/requests/hooks.ts'
import type { Model } from '../sim/model.ts'
import { updateDiagnosis } from './analysis/diagnosis/index.ts'
import { runBreakerTimer } from './mechanisms/breaker/policy.ts'
import { edgeMechanismsOf, serviceMechanismsOf } from './mechanisms/index.ts'
import { sweepOutliers } from './mechanisms/outlier-detection/policy.ts'
import { runPoolTimer } from './mechanisms/pool/borrow.ts'
import { queueHandlers, reconfigureQueues } from './mechanisms/queue/handlers.ts'
import { startProducers } from './mechanisms/queue/publish.ts'
import { reconfigureLimiter } from './mechanisms/rate-limit/policy.ts'
import { enforceWaitLimit, shedQueued } from './mechanisms/shedding/policy.ts'
import { endPoolWait, retryCall } from './model/calls.ts'
import { listStreams, type Simulator, SystemContext, type SystemKit } from './model/context.ts'
import { controlOf, runControlStep } from './model/control.ts'
import { reconcileDeployment } from './model/controllers/deployment.ts'
import { startControllers } from './model/controllers/index.ts'
import { finishCpuWork, rescheduleCpu } from './model/cpu.ts'
import type { AttemptEvent, SystemEvent } from './model/events.ts'
import { faultHandlers } from './model/faults.ts'
import { endFollowing } from './model/followers.ts'
import { MEASURE_INTERVAL, measure } from './model/measure.ts'
import { resizeMeters } from './model/meters.ts'
import type { Plan } from './model/plan.ts'
import { completeRow, networkDelayOf } from './model/row-handlers.ts'
import { admitRequest, enqueueRequest, finishProcessing, leaveService, startProcessing } from './model/service.ts'
import type { System } from './model/system.ts'
import { handleArrival, handleWake, startTraffic } from './model/traffic.ts'
import { createWorld, type SystemWorld } from './model/world.ts'

function createEvent(world: SystemWorld, type: CallEvent['type'], row: number, ctx: SystemContext): AttemptEvent {
  const { calls } = world.requests
  return {
    type,
    call: calls.number[row]!,
    row,
    generation: calls.generation[row]!,
    attempt: calls.attempt[row]!,
    outcome: calls.outcome[row]!,
    request: calls.request[row]!,
    service: ctx.plan.bySlot[calls.service[row]!]!.index,
    edge: calls.edge[row]!,
  }
}

const kit: SystemKit = new CallKit<SystemWorld, SystemContext>({
  createEvent,
  networkDelay: (ctx, _, world, row) => networkDelayOf(world, row, ctx),
  workers: (slot, { plan }) => plan.bySlot[slot]!.workers,
  queueCapacity: (slot, { plan }) => plan.bySlot[slot]!.queue,
  admit: admitRequest,
  onQueue: enqueueRequest,
  shedQueued,
  startWork: startProcessing,
  onWorkDone: finishProcessing,
  onLeave: leaveService,
  onComplete: completeRow,
})

const { worked, timeout, ...otherCallHandlers } = kit.callHandlers

const dispatch = createDispatcher<SystemWorld, SystemEvent, SystemContext>({
  worked,
  arrive: (world, { edge, generation }, ctx) => handleArrival(world, edge, generation, ctx),
  timeout,
  retry: retryCall,
  ...otherCallHandlers,
  ...faultHandlers,
  permit: endPoolWait,
  poolTimeout: endPoolWait,
  sharedSuccess: endFollowing,
  sharedFailure: endFollowing,
  leaderLost: endFollowing,
  poolTimer: (world, { pool, slot }, ctx) => runPoolTimer(world, ctx.plan.pools[pool]!, slot, ctx),
  ...queueHandlers,
  wake: (world, { edge }, ctx) => handleWake(world, edge, ctx),
  cpu: (world, { service, slot }, ctx) => finishCpuWork(world, ctx.plan.services[service]!, slot, ctx),
  waitLimit: (world, { service, slot }, ctx) => enforceWaitLimit(world, ctx.plan.services[service]!, slot, ctx),
  breakerTimer: (world, { edge, slot }, ctx) => runBreakerTimer(world.edges[edge]!, slot, ctx.plan.edges[edge]!, ctx),
  outlierSweep: sweepOutliers,
  control: (world, { service, step }, ctx) => runControlStep(world, service, step, ctx),
  measure(world, _, ctx) {
    measure(world, ctx)
    if (!ctx.simulator.isMeasuredOnly) updateDiagnosis(world, ctx.plan, ctx.now)
  },
})

function start(ctx: SystemContext): SystemWorld {
  const { now, plan } = ctx
  const world = createWorld(plan, now)
  for (const edge of plan.edges)
    for (const mechanism of edgeMechanismsOf(plan.spec, edge)) mechanism.start?.(world, edge, ctx)
  for (const service of plan.services) {
    startControllers(controlOf(world, service, ctx))
    for (const mechanism of serviceMechanismsOf(plan.spec, service)) mechanism.start?.(world, service, ctx)
  }
  for (const source of plan.spec.traffic.keys()) startTraffic(world, source, ctx)
  for (const queue of plan.queues) startProducers(world, queue, ctx)
  ctx.at(now + MEASURE_INTERVAL, { type: 'measure' })
  return world
}

/**
 * Applies changed parameters. All state is updated before any queued request is started, because that request's calls
 * can reach any service.
 */
function reconfigure(world: SystemWorld, before: Plan, ctx: SystemContext): void {
  const { now, plan } = ctx
  for (const [index, edge] of plan.edges.entries())
    for (const mechanism of edgeMechanismsOf(plan.spec, edge))
      mechanism.reconfigure?.(world, before.edges[index]!, edge, ctx)
  for (const [index, state] of world.operations.entries())
    if (state) reconfigureLimiter(state, before.operations[index]!, plan.operations[index]!, now)
  for (const [index, service] of plan.services.entries()) {
    for (const mechanism of serviceMechanismsOf(plan.spec, service))
      mechanism.reconfigure?.(world, before.services[index]!, service, ctx)
    resizeMeters(world, before.services[index]!, service, now)
    if (service.cores !== before.services[index]!.cores) rescheduleCpu(world, service, ctx)
  }
  for (const service of plan.services) {
    const { replicas } = service.spec
    if (replicas !== before.services[service.index]!.spec.replicas)
      world.services[service.index]!.workload.desired = replicas
    reconcileDeployment(controlOf(world, service, ctx))
  }
  for (const slot of plan.bySlot.keys()) kit.serve(world, slot, ctx)
  reconfigureQueues(world, before, ctx)
  for (const [source, spec] of plan.spec.traffic.entries()) {
    const old = before.spec.traffic[source]!
    if ('clients' in spec || 'clients' in old || spec.rate !== old.rate || spec.arrivals !== old.arrivals)
      startTraffic(world, source, ctx)
  }
}

/** Creates the discrete-event model of a system. */
export function createModel({ planOf, topology }: System): Model<ParamValues, SystemWorld, SystemEvent> {
  function contextOf(simulator: Simulator): SystemContext {
    const known = simulator.derived as SystemContext | undefined
    if (known?.params === simulator.params) return known.update()
    const ctx = new SystemContext(simulator, planOf(simulator.params), kit)
    simulator.derived = ctx
    return ctx.update()
  }

  return {
    streams: listStreams(topology),
    start: (simulator) => start(contextOf(simulator)),
    handle: (world, event, simulator) => dispatch(world, event, contextOf(simulator)),
    changed: (world, before, simulator) => reconfigure(world, planOf(before), contextOf(simulator)),
  }
}
