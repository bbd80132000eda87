import { OK, type Outcome, REFUSED } from '../../kits/faults.ts'
import { addToLogHistogram } from '../../kits/log-histogram.ts'
import { AWAITING_DOWNSTREAM, USER } from '../../kits/requests/calls.ts'
import type { ClosedLoopSpec } from '../format/types.ts'
import { addClients, think, wakeClient } from '../mechanisms/closed-loop/policy.ts'
import { startCall } from './calls.ts'
import type { SystemContext } from './context.ts'
import { createRow } from './create-row.ts'
import { countRequest } from './harm.ts'
import { lateAfter, MIN_OVERDUE_AGE } from './overdue.ts'
import { ADMISSION_LIMIT, CLIENT_REQUEST } from './rows.ts'
import { lastRequest, type SystemWorld } from './world.ts'

function scheduleArrival(world: SystemWorld, source: number, ctx: SystemContext): void {
  const spec = ctx.plan.spec.traffic[source]!
  if ('clients' in spec) {
    addClients(world, source, spec, ctx)
    return
  }
  const { arrivals, rate } = spec
  if (rate === 0) return
  const mean = 1000 / (rate * world.spike * world.edges[source]!.spike)
  const gap = arrivals === 'constant' ? mean : ctx.edgeRandom[source]!.arrivals.exponential(mean)
  ctx.at(ctx.now + gap, { type: 'arrive', edge: source, generation: world.edges[source]!.generation })
}

/** Starts a traffic source, or restarts it at its current rate or number of clients. */
export function startTraffic(world: SystemWorld, source: number, ctx: SystemContext): void {
  world.edges[source]!.generation += 1
  scheduleArrival(world, source, ctx)
}

export function handleArrival(world: SystemWorld, source: number, generation: number, ctx: SystemContext): void {
  if (generation !== world.edges[source]!.generation) return
  scheduleArrival(world, source, ctx)
  sendRequest(world, source, ctx)
}

export function handleWake(world: SystemWorld, source: number, ctx: SystemContext): void {
  const spec = ctx.plan.spec.traffic[source]!
  if ('clients' in spec && wakeClient(world, source, spec)) sendRequest(world, source, ctx)
}

/** Starts a client request. It has its own row, which lasts for all of its attempts. */
function sendRequest(world: SystemWorld, source: number, ctx: SystemContext): void {
  const { calls } = world.requests
  const edge = ctx.plan.edges[source]!
  world.clients.total.requests += 1
  const request = lastRequest(world)
  const row = createRow(world, CLIENT_REQUEST, USER, request, 1, ctx)
  calls.phase[row] = AWAITING_DOWNSTREAM
  calls.source[row] = source
  if (calls.used <= ADMISSION_LIMIT) {
    startCall(world, row, edge, ctx)
    return
  }
  world.overLimit += 1
  world.edges[source]!.rejected += 1
  ctx.recordStep(edge.parts.call.begins, row, request)
  ctx.recordStep(edge.parts.call.overLimit, row, request)
  ctx.kit.end(world, row, REFUSED, ctx)
}

/** Counts the final outcome of a client request. */
export function completeRequest(world: SystemWorld, row: number, outcome: Outcome, ctx: SystemContext): void {
  const { total } = world.clients
  const sentAt = world.requests.calls.sentAt[row]!
  const source = world.requests.calls.source[row]!
  const took = ctx.now - sentAt
  if (world.edges[source]!.population > 0)
    think(world, source, ctx.plan.spec.traffic[source] as ClosedLoopSpec, sentAt, ctx)
  countRequest(world, ctx.plan, source, outcome === OK, took)
  world.totalLatency += took
  const { health } = world
  addToLogHistogram(health.latencies, took)
  if (outcome === OK) {
    if (took > health.longestSuccess[source]!) health.longestSuccess[source] = took
    if (took > MIN_OVERDUE_AGE && took > lateAfter(ctx.plan, source)) health.late += 1
    health.lastSuccessAt = ctx.now
    total.succeeded += 1
    total.latency += took
  } else {
    total.failed += 1
    world.lastFailure = ctx.number
  }
}
