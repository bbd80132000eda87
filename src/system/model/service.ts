import type { Millis } from '../../base/units.ts'
import { CONNECTION_ERROR, OK, type Outcome, REFUSED, SERVER_ERROR } from '../../kits/faults.ts'
import { HOLDING_WORKER, type Phase, PROCESSING, QUEUED } from '../../kits/requests/calls.ts'
import { ADMITTED, OPEN_ENDED } from '../../kits/requests/hooks.ts'
import { drawServiceTime } from '../../kits/service-time.ts'
import { checkMemory } from '../mechanisms/memory/policy.ts'
import { drawPattern } from '../mechanisms/operations/policy.ts'
import { countExit } from '../mechanisms/operations/state.ts'
import { requestPoll } from '../mechanisms/queue/publish.ts'
import { limiterAllows, operationAllows } from '../mechanisms/rate-limit/policy.ts'
import { armWaitLimit } from '../mechanisms/shedding/policy.ts'
import { findWarming } from '../mechanisms/warmup/policy.ts'
import { continueRequest } from './calls.ts'
import type { SystemContext } from './context.ts'
import { probeCpuTime, startCpuWork, stopCpuWork } from './cpu.ts'
import { addToMeter } from './meters.ts'
import { injectedErrorsIn, slowdownIn } from './partial-faults.ts'
import type { ServicePlan } from './plan.ts'
import { abandonCalls } from './release.ts'
import { DELIVERY, PROBE } from './rows.ts'
import { makesCalls } from './topology.ts'
import type { SystemWorld } from './world.ts'

// The receiving side of an edge: rate limit, queue, local processing, calls and response.

const serviceOf = ({ requests }: SystemWorld, row: number, { plan }: SystemContext): ServicePlan =>
  plan.bySlot[requests.calls.service[row]!]!

/** Checks that the replica is up and that the rate limit allows the request. */
export function admitRequest(world: SystemWorld, row: number, ctx: SystemContext): Outcome | typeof ADMITTED {
  const { calls } = world.requests
  const service = serviceOf(world, row, ctx)
  const state = world.services[service.index]!
  const parts = service.parts.request
  calls.queued[row] = 0
  if (calls.kind[row] === PROBE) {
    state.probing += 1
    calls.admittedAt[row] = ctx.now
    return ADMITTED
  }
  const operation = calls.operation[row]!
  const own = world.operations[operation]
  state.total.requests += 1
  if (own) own.requests += 1
  if (!state.pool.replicas[calls.service[row]! - service.firstSlot]!.isListening) {
    state.total.failed += 1
    if (own) own.failed += 1
    ctx.recordStep(parts.down, row, calls.request[row]!)
    return CONNECTION_ERROR
  }
  // Rate limits do not apply to message deliveries, because workers pull messages from the queue.
  if (
    calls.kind[row] !== DELIVERY &&
    ((own && !operationAllows(own, ctx.plan.operations[operation]!, ctx.now)) ||
      !limiterAllows(state, service, ctx.now))
  ) {
    if (own) own.failed += 1
    state.total.failed += 1
    state.limited += 1
    ctx.recordStep(parts.limited, row, calls.request[row]!)
    return REFUSED
  }
  calls.admittedAt[row] = ctx.now
  return ADMITTED
}

export function enqueueRequest(world: SystemWorld, row: number, ctx: SystemContext): void {
  const { calls, services } = world.requests
  const service = serviceOf(world, row, ctx)
  world.services[service.index]!.queued += 1
  calls.queued[row] = 1
  ctx.recordStep(service.parts.request.queues, row, calls.request[row]!, services.waiting[calls.service[row]!])
  const slot = calls.service[row]! - service.firstSlot
  if (service.hasMemoryLimit) checkMemory(world, service, slot, 0, ctx)
  armWaitLimit(world, service, slot, ctx)
}

/** Gives a request to a worker and returns its processing time, which is not known yet if it shares a core. */
export function startProcessing(world: SystemWorld, row: number, ctx: SystemContext): Millis {
  const { calls, services } = world.requests
  const index = calls.service[row]!
  const service = ctx.plan.bySlot[index]!
  const state = world.services[service.index]!
  const parts = service.parts.request
  const { now } = ctx
  if (calls.queued[row] === 1) {
    state.queued -= 1
    ctx.because(calls.sentBy[row]!)
    ctx.recordStep(parts.dequeues, row, calls.request[row]!, now - calls.admittedAt[row]!)
  } else ctx.recordStep(parts.starts, row, calls.request[row]!)
  if (services.busy[index]! >= service.workers) world.violations.workers += 1
  if (service.hasMemoryLimit && calls.queued[row] === 0) checkMemory(world, service, index - service.firstSlot, 1, ctx)
  state.processing += 1
  addToMeter(world.workerMeter, index, 1, now)
  const slowdown = slowdownIn(state, index - service.firstSlot)
  if (slowdown === state.slowdown) ctx.because(state.slowedBy)
  const operation = ctx.plan.operations[calls.operation[row]!]!
  const own = world.operations[operation.index]
  const isProbe = calls.kind[row] === PROBE
  let time = isProbe
    ? probeCpuTime(service, operation)
    : drawServiceTime(operation.timing, ctx.serviceRandom[service.index]!.work) * slowdown
  if (operation.hasPatterns && !isProbe) time *= drawPattern(world, row, operation, ctx)
  const warming = isProbe ? undefined : findWarming(world, service, index - service.firstSlot, now)
  if (warming) {
    time *= service.warmup!.slowdown
    ctx.because(warming.listeningBy)
  }
  if (own) {
    own.busy += 1
    time *= own.slowdown
    ctx.because(own.slowedBy)
  }
  if (service.cores === 0) {
    calls.cpuWeight[row] = operation.cpuWeight
    addToMeter(world.cpuMeter, index, operation.cpuWeight, now)
    return time
  }
  const cpuTime = isProbe ? time : time * operation.cpuRatio
  if (cpuTime === 0) return time
  startCpuWork(world, row, cpuTime, time - cpuTime, ctx)
  return OPEN_ENDED
}

function stopProcessing(world: SystemWorld, service: ServicePlan, row: number, now: Millis): void {
  const { calls } = world.requests
  world.services[service.index]!.processing -= 1
  if (service.cores === 0) addToMeter(world.cpuMeter, calls.service[row]!, -calls.cpuWeight[row]!, now)
}

/** Ends local processing: the request fails, makes its calls, or succeeds. */
export function finishProcessing(world: SystemWorld, row: number, ctx: SystemContext): void {
  const { calls } = world.requests
  const service = serviceOf(world, row, ctx)
  const state = world.services[service.index]!
  const operation = ctx.plan.operations[calls.operation[row]!]!
  const own = world.operations[operation.index]
  stopProcessing(world, service, row, ctx.now)
  state.calling += 1
  const slot = calls.service[row]! - service.firstSlot
  const injectedRate = injectedErrorsIn(state, slot)
  const defectRate = state.releasedBy === 0 ? 0 : state.workload.pods[slot]!.release.errorRate
  let successRate = (1 - operation.errorRate) * (1 - injectedRate) * (1 - defectRate)
  if (own) successRate *= 1 - own.injectedErrorRate
  const canFail = successRate < 1 && calls.kind[row] !== PROBE
  if (canFail && !ctx.serviceRandom[service.index]!.errors.bernoulli(successRate)) {
    if (injectedRate === state.injectedErrorRate) ctx.because(state.errorsBy)
    if (own) ctx.because(own.errorsBy)
    if (defectRate > 0) ctx.because(state.releasedBy)
    ctx.kit.respond(world, row, SERVER_ERROR, ctx)
    return
  }
  if (makesCalls(operation)) ctx.recordStep(service.parts.request.calls, row, calls.request[row]!)
  continueRequest(world, row, ctx)
}

/** Returns the transition that a request takes when it leaves its replica in `phase`. */
function exitPart({ parts }: ServicePlan, phase: Phase, outcome: Outcome, hasCalled: boolean): number {
  const { request } = parts
  if (phase === QUEUED) return outcome === REFUSED ? request.shed : request.abortedInQueue
  if (phase === PROCESSING) return request.abortedInProcessing
  if (phase !== HOLDING_WORKER) return request.full
  if (outcome === OK) return hasCalled ? request.completes : request.responds
  if (outcome === SERVER_ERROR) return hasCalled ? request.callFails : request.errs
  return request.abortedInCalls
}

/** Updates counts, meters and the diagram when an admitted request leaves its replica. */
export function leaveService(
  world: SystemWorld,
  row: number,
  phase: Phase,
  outcome: Outcome,
  ctx: SystemContext,
): void {
  const { calls } = world.requests
  const admittedAt = calls.admittedAt[row]!
  stopCpuWork(world, row, ctx)
  if (admittedAt < 0) {
    // A probe on a separate port is not admitted, but can have calls in flight.
    abandonCalls(world, row, ctx)
    return
  }
  const index = calls.service[row]!
  const service = ctx.plan.bySlot[index]!
  const state = world.services[service.index]!
  const { now } = ctx
  if (phase === QUEUED) {
    state.queued -= 1
    if (outcome === REFUSED && calls.kind[row] !== PROBE) state.shed += 1
  } else if (phase === PROCESSING || phase === HOLDING_WORKER) {
    if (phase === PROCESSING) stopProcessing(world, service, row, now)
    else state.calling -= 1
    addToMeter(world.workerMeter, index, -1, now)
    if (service.consumes.length > 0) requestPoll(world, service.index, ctx)
  } else if (calls.kind[row] !== PROBE) state.overflowed += 1
  if (calls.kind[row] === PROBE) state.probing -= 1
  else if (outcome === OK) {
    state.total.succeeded += 1
    state.total.latency += now - admittedAt
    state.wasted += calls.orphan[row]!
  } else {
    state.total.failed += 1
    ctx.because(phase === HOLDING_WORKER ? 0 : state.slowedBy)
  }
  const own = world.operations[calls.operation[row]!]
  if (own) countExit(own, outcome === OK, phase === PROCESSING || phase === HOLDING_WORKER, now - admittedAt)
  ctx.recordStep(
    exitPart(service, phase, outcome, calls.callsStarted[row]! > 0),
    row,
    calls.request[row]!,
    now - admittedAt,
  )
  abandonCalls(world, row, ctx)
}
