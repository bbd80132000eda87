import { createActivityLog, recordActivity } from '../../../../src/kits/activity-log.ts'
import { createDispatcher, type Handlers } from '../../../../src/kits/events.ts'
import type { Model, SimContext } from '../../../../src/sim/model.ts'
import { machine, partRegistry } from '../diagrams/parts.ts'
import type { BulkheadParams } from '../params.ts'
import { ADMITTED, type BulkheadEvent, type BulkheadWorld, REJECTED } from './world.ts'

type Context = SimContext<BulkheadParams, BulkheadEvent, 'arrivals'>

function updateState(world: BulkheadWorld, ctx: Context): void {
  const isFull = world.inFlight >= ctx.params.limit
  if (isFull === (world.state === 'full')) return
  const edge = isFull ? 'fills' : 'frees'
  world.state = machine.next(world.state, edge)
  ctx.recordPart(partRegistry.parts.machine[edge], world.inFlight)
}

function handleRequest(world: BulkheadWorld, ctx: Context): void {
  world.requests += 1
  recordActivity(world.activity, world.state === 'full' ? REJECTED : ADMITTED, ctx.now)
  if (world.state === 'full') {
    world.rejected += 1
    return
  }
  world.inFlight += 1
  world.peakInFlight = Math.max(world.peakInFlight, world.inFlight)
  ctx.after(ctx.params.serviceTime, { type: 'completion' })
  updateState(world, ctx)
}

const handlers: Handlers<BulkheadWorld, BulkheadEvent, Context> = {
  arrival(world, event, ctx) {
    handleRequest(world, ctx)
    ctx.after(ctx.random.arrivals.exponential(1000 / ctx.params.rate), event)
  },
  burst(world, { requests }, ctx) {
    for (let i = 0; i < requests; i += 1) handleRequest(world, ctx)
  },
  completion(world, _event, ctx) {
    world.inFlight -= 1
    world.succeeded += 1
    updateState(world, ctx)
  },
}

/** Poisson arrivals at a service with a concurrency limit and no queue. */
export const model: Model<BulkheadParams, BulkheadWorld, BulkheadEvent, 'arrivals'> = {
  streams: ['arrivals'],
  start(ctx) {
    ctx.at(0, { type: 'arrival' })
    return {
      state: 'available',
      requests: 0,
      inFlight: 0,
      peakInFlight: 0,
      succeeded: 0,
      rejected: 0,
      activity: createActivityLog(),
    }
  },
  handle: createDispatcher(handlers),
  changed: (world, _previous, ctx) => updateState(world, ctx),
}
