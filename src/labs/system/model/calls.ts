import type { Millis } from '../../../base/units.ts'
import { recordRequest } from '../../../engines/retry-budget.ts'
import { CONNECTION_ERROR, OK, type Outcome, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import { MAX_CALLS } from '../../../kits/requests/call-kit.ts'
import { FINISHED, HELD_BY_CALLER } from '../../../kits/requests/calls.ts'
import { isLoadAware, pickReplica, releaseReplica } from '../policies/balancer.ts'
import { breakerAllows, reportToBreaker } from '../policies/breaker.ts'
import { finishRefresh, HIT, readCache, storeResponse } from '../policies/cache.ts'
import { inheritedDeadline } from '../policies/deadline.ts'
import { NO_RETRY, planRetry } from '../policies/retry.ts'
import { clientOf } from './clients.ts'
import type { SystemContext } from './context.ts'
import type { RetryEvent } from './events.ts'
import type { EdgePlan } from './plan.ts'
import { CLIENTS } from './topology.ts'
import type { ClientState, SystemWorld } from './world.ts'

// The caller's side of an edge. Policies apply in this order: cache, retry, circuit breaker, timeout, load balancer.
// `caller` is the row of the request that makes the call, and `row` is the row of one attempt.

/** Creates the row of an attempt or of a client request. */
export function createRow(
  world: SystemWorld,
  caller: number,
  request: number,
  edge: number,
  attempt: number,
  ctx: SystemContext,
): number {
  const row = ctx.kit.call(world, caller, attempt, ctx)
  const { calls } = world.requests
  calls.request[row] = request
  calls.edge[row] = edge
  calls.deadline[row] = Infinity
  calls.hasDeadline[row] = 0
  calls.runQueueIndex[row] = -1
  calls.stalled[row] = 0
  calls.admittedAt[row] = -1
  calls.callsStarted[row] = 0
  calls.callsPending[row] = 0
  calls.failedBy[row] = 0
  return row
}

/**
 * Starts a request's next call, or all of them if they are parallel. Once no call is left or pending, the request gets
 * its response. A call can end synchronously, which enters this function again.
 */
export function continueRequest(world: SystemWorld, caller: number, ctx: SystemContext): void {
  const { calls } = world.requests
  const { edges, parallel } = ctx.plan.bySlot[calls.service[caller]!]!
  const first = calls.callsStarted[caller]!
  const failedBy = calls.failedBy[caller]!
  if (first === edges.length || failedBy > 0) {
    ctx.because(failedBy)
    ctx.kit.respond(world, caller, failedBy > 0 ? SERVER_ERROR : OK, ctx)
    return
  }
  const end = parallel ? edges.length : first + 1
  calls.callsStarted[caller] = end
  calls.callsPending[caller] = end - first
  for (let next = first; next < end; next += 1) startCall(world, caller, ctx.plan.edges[edges[next]!]!, ctx)
}

/** Starts a call on behalf of a request. */
export function startCall(world: SystemWorld, caller: number, edge: EdgePlan, ctx: SystemContext): void {
  const state = world.edges[edge.index]!
  const request = world.requests.calls.request[caller]!
  const cacheKey = edge.cache ? readCache(state, edge, ctx) : 0
  if (cacheKey === HIT) {
    ctx.recordStep(edge.parts.call.hit, caller, request)
    returnToCaller(world, caller, edge, OK, ctx)
    return
  }
  ctx.recordStep(edge.parts.call.begins, caller, request)
  recordRequest(clientOf(world, edge, caller, ctx).budget, edge.budget, ctx.now)
  startAttempt(world, caller, edge, 1, cacheKey, ctx)
}

function startAttempt(
  world: SystemWorld,
  caller: number,
  edge: EdgePlan,
  attempt: number,
  cacheKey: number,
  ctx: SystemContext,
): void {
  const { calls } = world.requests
  const state = world.edges[edge.index]!
  const parts = edge.parts.call
  const request = calls.request[caller]!
  const { now } = ctx
  const client = clientOf(world, edge, caller, ctx)
  const limit = inheritedDeadline(world, edge, caller)
  const { endpoints } = world.services[edge.to]!.pool
  if (limit <= now) {
    state.rejected += 1
    ctx.recordStep(parts.expired, caller, request, now - limit)
    endCall(world, caller, edge, cacheKey, TIMEOUT, ctx)
  } else if (calls.used >= MAX_CALLS) {
    state.rejected += 1
    world.overLimit += 1
    ctx.recordStep(parts.overLimit, caller, request)
    endCall(world, caller, edge, cacheKey, REFUSED, ctx)
  } else if (!breakerAllows(client, edge, ctx)) {
    state.rejected += 1
    ctx.because(client.openedBy)
    ctx.recordStep(parts.open, caller, request)
    endCall(world, caller, edge, cacheKey, REFUSED, ctx)
  } else if (endpoints.length === 0) {
    state.rejected += 1
    ctx.because(world.services[edge.to]!.lostReplicaBy)
    ctx.recordStep(parts.noReplica, caller, request, attempt)
    reportToBreaker(client, edge, client.breaker?.generation ?? 0, 'failure', 0, ctx)
    retryOrFail(world, caller, edge, attempt, cacheKey, CONNECTION_ERROR, ctx)
  } else {
    const row = createRow(world, caller, request, edge.index, attempt, ctx)
    calls.cacheKey[row] = cacheKey
    calls.breakerGeneration[row] = client.breaker?.generation ?? 0
    calls.service[row] = ctx.plan.services[edge.to]!.firstSlot + pickReplica(client, edge, endpoints, ctx)
    calls.isBalanced[row] = isLoadAware(edge) ? 1 : 0
    calls.deadline[row] = Math.min(now + edge.timeout, limit)
    calls.hasDeadline[row] = edge.passesDeadline ? 1 : 0
    state.total.requests += 1
    state.inFlight += 1
    if (attempt > 1) state.retries += 1
    ctx.recordStep(parts.sent, row, request, attempt)
    transmit(world, row, edge, ctx)
  }
}

/** Sends an attempt to its replica, or holds it back while the link is cut. */
function transmit(world: SystemWorld, row: number, edge: EdgePlan, ctx: SystemContext): void {
  const { calls } = world.requests
  const deadline = calls.deadline[row]!
  const isCut = world.edges[edge.index]!.cutBy > 0
  calls.stalled[row] = isCut ? 1 : 0
  if (isCut || ctx.now + edge.latency > deadline) ctx.kit.scheduleTimeout(world, row, ctx)
  if (!isCut) ctx.kit.send(world, row, calls.service[row]!, deadline, ctx)
}

/** Delivers the attempts that still wait for a restored link, oldest first, as TCP retransmission would. */
export function resumeStalled(world: SystemWorld, edge: EdgePlan, ctx: SystemContext): void {
  const { calls } = world.requests
  const isStalled = (row: number): boolean =>
    calls.stalled[row] === 1 && calls.edge[row] === edge.index && (calls.held[row]! & HELD_BY_CALLER) !== 0
  const rows = [...calls.held.keys()].filter(isStalled).sort((a, b) => calls.number[a]! - calls.number[b]!)
  for (const row of rows) {
    if (!isStalled(row)) continue
    const sentAt = calls.sentAt[row]!
    const generation = calls.generation[row]
    transmit(world, row, edge, ctx)
    // The caller measures latency from its first transmission.
    if (calls.generation[row] === generation) calls.sentAt[row] = sentAt
  }
}

/** Releases what an attempt holds in the load balancer, and returns its duration. */
function releaseAttempt(
  world: SystemWorld,
  row: number,
  edge: EdgePlan,
  client: ClientState,
  ctx: SystemContext,
): Millis {
  const { calls } = world.requests
  const state = world.edges[edge.index]!
  const took = ctx.now - calls.sentAt[row]!
  state.inFlight -= 1
  if (calls.isBalanced[row] === 1)
    releaseReplica(client, edge, calls.service[row]! - ctx.plan.services[edge.to]!.firstSlot, took, ctx.now)
  return took
}

/** Handles an attempt's response or timeout. */
export function completeAttempt(world: SystemWorld, row: number, outcome: Outcome, ctx: SystemContext): void {
  const { calls } = world.requests
  const edge = ctx.plan.edges[calls.edge[row]!]!
  const state = world.edges[edge.index]!
  const parts = edge.parts.call
  const caller = calls.caller[row]!
  const request = calls.request[row]!
  const attempt = calls.attempt[row]!
  const cacheKey = calls.cacheKey[row]!
  const client = clientOf(world, edge, caller, ctx)
  const took = releaseAttempt(world, row, edge, client, ctx)
  if (outcome === OK) {
    state.total.succeeded += 1
    state.total.latency += took
    if (ctx.now > calls.deadline[row]!) world.violations.deadlines += 1
    ctx.recordStep(parts.succeeds, row, request, attempt, took)
    reportToBreaker(client, edge, calls.breakerGeneration[row]!, 'success', took, ctx)
    storeResponse(state, edge, cacheKey, took, ctx)
    endCall(world, caller, edge, cacheKey, OK, ctx)
    return
  }
  state.total.failed += 1
  if (outcome === TIMEOUT) {
    state.timeouts += 1
    ctx.because(calls.stalled[row] === 1 ? state.cutBy : world.services[edge.to]!.slowedBy)
    if (edge.cancelOnTimeout) ctx.kit.cancel(world, row, ctx)
  }
  ctx.recordStep(outcome === TIMEOUT ? parts.timesOut : parts.fails, row, request, attempt, took)
  // Only the rate limit rejects a request before it is admitted.
  const isClientError = !edge.failsOnRateLimit && outcome === REFUSED && calls.admittedAt[row]! < 0
  reportToBreaker(client, edge, calls.breakerGeneration[row]!, isClientError ? 'ignored' : 'failure', took, ctx)
  if (isClientError) {
    ctx.recordStep(parts.rateLimited, caller, request, attempt)
    endCall(world, caller, edge, cacheKey, outcome, ctx)
  } else retryOrFail(world, caller, edge, attempt, cacheKey, outcome, ctx)
}

/** Releases the attempts in flight of a request that crashed or was cancelled. They get no response. */
export function abandonAttempts(world: SystemWorld, caller: number, ctx: SystemContext): void {
  const { calls } = world.requests
  for (let row = calls.newest[caller]!; row >= 0; row = calls.older[row]!) {
    const edge = ctx.plan.edges[calls.edge[row]!]!
    const state = world.edges[edge.index]!
    state.abandoned += 1
    const client = clientOf(world, edge, caller, ctx)
    const took = releaseAttempt(world, row, edge, client, ctx)
    reportToBreaker(client, edge, calls.breakerGeneration[row]!, 'ignored', took, ctx)
    finishRefresh(state, edge, calls.cacheKey[row]!, ctx)
  }
}

function retryOrFail(
  world: SystemWorld,
  caller: number,
  edge: EdgePlan,
  attempt: number,
  cacheKey: number,
  outcome: Outcome,
  ctx: SystemContext,
): void {
  const { calls } = world.requests
  const state = world.edges[edge.index]!
  const request = calls.request[caller]!
  const delay = planRetry(
    clientOf(world, edge, caller, ctx),
    edge,
    caller,
    request,
    attempt,
    inheritedDeadline(world, edge, caller),
    ctx,
  )
  if (delay === NO_RETRY) {
    endCall(world, caller, edge, cacheKey, outcome, ctx)
    return
  }
  if (attempt + 1 > edge.attempts) world.violations.attempts += 1
  state.backingOff += 1
  ctx.at(ctx.now + delay, {
    type: 'retry',
    row: caller,
    generation: calls.generation[caller]!,
    attempt: attempt + 1,
    cacheKey,
    request,
    service: edge.to,
    edge: edge.index,
  })
}

/** Starts the next attempt after a backoff, unless the calling request has crashed or was cancelled. */
export function retryCall(world: SystemWorld, event: RetryEvent, ctx: SystemContext): void {
  const { calls } = world.requests
  const { attempt, cacheKey, row: caller } = event
  const edge = ctx.plan.edges[event.edge]!
  const state = world.edges[edge.index]!
  state.backingOff -= 1
  if (calls.generation[caller] !== event.generation || calls.phase[caller] === FINISHED) {
    finishRefresh(state, edge, cacheKey, ctx)
    return
  }
  ctx.recordStep(edge.parts.call.retries, caller, event.request, attempt)
  startAttempt(world, caller, edge, attempt, cacheKey, ctx)
}

function endCall(
  world: SystemWorld,
  caller: number,
  edge: EdgePlan,
  cacheKey: number,
  outcome: Outcome,
  ctx: SystemContext,
): void {
  finishRefresh(world.edges[edge.index]!, edge, cacheKey, ctx)
  returnToCaller(world, caller, edge, outcome, ctx)
}

function returnToCaller(
  world: SystemWorld,
  caller: number,
  edge: EdgePlan,
  outcome: Outcome,
  ctx: SystemContext,
): void {
  const { calls } = world.requests
  if (edge.from === CLIENTS) {
    ctx.kit.end(world, caller, outcome, ctx)
    return
  }
  if (outcome !== OK && !edge.optional && calls.failedBy[caller] === 0) calls.failedBy[caller] = ctx.number
  calls.callsPending[caller]! -= 1
  if (calls.callsPending[caller] === 0) continueRequest(world, caller, ctx)
}
