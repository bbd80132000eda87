import type { Millis } from '../../base/units.ts'
import { UNLIMITED } from '../format/limits.ts'
import { areClientsAccountedFor } from '../mechanisms/closed-loop/policy.ts'
import { areConnectionsAccountedFor } from '../mechanisms/pool/audit.ts'
import { measureQueue } from '../mechanisms/queue/health.ts'
import { requestPoll } from '../mechanisms/queue/publish.ts'
import type { SystemContext } from './context.ts'
import { isServing } from './controllers/pool.ts'
import { measureHarm } from './harm.ts'
import { rollIncreases } from './health.ts'
import { usage } from './meters.ts'
import type { ServicePlan } from './plan.ts'
import { updateStatus } from './status.ts'
import type { Measured, SystemWorld } from './world.ts'

/** The length of the `recent` window. Because it is one second, recent counts are also rates. */
export const MEASURE_INTERVAL: Millis = 1000

function rollCounts({ mark, recent, total }: Measured): void {
  recent.requests = total.requests - mark.requests
  recent.succeeded = total.succeeded - mark.succeeded
  recent.failed = total.failed - mark.failed
  recent.latency = total.latency - mark.latency
  mark.requests = total.requests
  mark.succeeded = total.succeeded
  mark.failed = total.failed
  mark.latency = total.latency
}

/** Whether the service has a CPU capacity that utilisation can be measured against. */
export const hasCpuCapacity = ({ cores, workers }: ServicePlan): boolean => cores > 0 || workers < UNLIMITED

function measureCpu(world: SystemWorld, service: ServicePlan, now: Millis): void {
  const state = world.services[service.index]!
  let used = 0
  let running = 0
  for (const replica of state.pool.replicas) {
    // Most slots are spares that have never had a replica.
    if (replica.phase === 'absent' && replica.generation === 0) continue
    used += usage(world, service, replica.slot, 'cpu', now)
    if (isServing(replica)) running += 1
  }
  const utilisation = (used - state.cpuMark) / (MEASURE_INTERVAL * running)
  // A replica that stopped during the interval has used CPU time but is no longer counted.
  state.cpu = running > 0 && hasCpuCapacity(service) ? Math.min(1, Math.max(0, utilisation)) : NaN
  state.cpuMark = used
}

/** Whether the service's own counts agree with each other and with the request kit's. */
function isAccountedFor({ requests, services }: SystemWorld, { firstSlot, index, slots }: ServicePlan): boolean {
  const { calling, probing, processing, queued, total } = services[index]!
  let busy = 0
  let waiting = 0
  for (let slot = firstSlot; slot < firstSlot + slots; slot += 1) {
    busy += requests.services.busy[slot]!
    waiting += requests.services.waiting[slot]!
  }
  const isConserved = total.requests + probing === total.succeeded + total.failed + busy + waiting
  return isConserved && busy === processing + calling && waiting === queued
}

/** Whether the busy and queued requests of a service's named operations add up to at most the service's totals. */
function areOperationsAccountedFor(world: SystemWorld, { index, operations }: ServicePlan): boolean {
  const { calling, processing, queued } = world.services[index]!
  let busy = 0
  let waiting = 0
  for (const operation of operations) {
    const own = world.operations[operation]
    if (!own) continue
    const ownWaiting = own.requests - own.succeeded - own.failed - own.busy
    if (own.busy < 0 || ownWaiting < 0) return false
    busy += own.busy
    waiting += ownWaiting
  }
  return busy <= calling + processing && waiting <= queued
}

/** Updates the recent counts, CPU utilisation and system status, and audits the counts. */
export function measure(world: SystemWorld, ctx: SystemContext): void {
  ctx.at(ctx.now + MEASURE_INTERVAL, { type: 'measure' })
  rollCounts(world.clients)
  if (!areClientsAccountedFor(world, ctx.plan.spec)) world.violations.accounting += 1
  for (const { index } of ctx.plan.edges) {
    const edge = world.edges[index]!
    rollCounts(edge)
    rollIncreases(world.health.edges[index]!, edge)
    const { failed, requests, succeeded } = edge.total
    if (requests !== succeeded + failed + edge.abandoned + edge.inFlight) world.violations.accounting += 1
  }
  for (const service of ctx.plan.services) {
    rollCounts(world.services[service.index]!)
    rollIncreases(world.health.services[service.index]!, world.services[service.index]!)
    measureCpu(world, service, ctx.now)
    if (!isAccountedFor(world, service) || !areOperationsAccountedFor(world, service)) world.violations.accounting += 1
  }
  if (!areConnectionsAccountedFor(world, ctx.plan)) world.violations.connections += 1
  for (const queue of ctx.plan.queues) {
    measureQueue(world, ctx.plan, queue, ctx.now)
    // Deliveries pause at the run's limit on calls. An idle consumer has no event that would resume them, so poll here.
    if (world.messaging.isPaused) requestPoll(world, queue.consumer, ctx)
  }
  world.messaging.isPaused = false
  measureHarm(world, ctx.plan, ctx.now)
  updateStatus(world, ctx)
}
