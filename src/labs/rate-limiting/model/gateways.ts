import type { Millis } from '../../../base/units.ts'
import { createDecision } from '../../../engines/rate-limit/decision.ts'
import {
  applyFailurePolicy,
  type DistributedConfig,
  decideFromResponse,
  runFirstRoundTrip,
  runFollowUp,
  type SharedStore,
} from '../../../engines/rate-limit/distributed.ts'
import type { KeyedStore } from '../../../engines/rate-limit/keyed-store.ts'
import { tryAcquireForKey } from '../../../engines/rate-limit/per-key.ts'
import type { SlidingLog } from '../../../engines/rate-limit/sliding-log.ts'
import type { RoundTripEvent } from './events.ts'
import { historySlot, oldestHistoryIndex } from './history.ts'
import { LIMITER_COUNT, limiterIndex } from './lanes.ts'
import { distributedLevel } from './levels.ts'
import { recordDecision } from './outcomes.ts'
import { allocateInFlight, freeInFlight, type InFlightCall } from './round-trips.ts'
import type { LimiterContext, LimiterWorld } from './world.ts'

const decision = createDecision()

/** Draws the one-way latency between a gateway and the server. */
function drawLatency(ctx: LimiterContext): Millis {
  const { latency, jitter } = ctx.params
  return latency * (1 + jitter * (2 * ctx.random.network.uniform() - 1))
}

/** Reads a gateway's clock at its configured resolution. Only the last gateway is skewed. */
function readGatewayClock(world: LimiterWorld, ctx: LimiterContext, gateway: number): Millis {
  const { gateways, resolution, skew } = ctx.params
  const time = ctx.now + world.offset + (gateway === gateways - 1 ? skew : 0)
  return resolution > 0 ? Math.floor(time / resolution) * resolution : time
}

/** Routes a call to a random gateway, which runs both the correct and the naive distributed limiter. */
export function sendToGateway(
  world: LimiterWorld,
  ctx: LimiterContext,
  call: number,
  user: number,
  key: number,
  index: number,
): void {
  const gateway = ctx.random.gateways.below(ctx.params.gateways)
  const reading = readGatewayClock(world, ctx, gateway)
  const there = drawLatency(ctx)
  const rest = drawLatency(ctx) + drawLatency(ctx)
  const { alone } = world.configs
  if (alone) {
    // A local limit needs no round trip, so the decision is immediate.
    const store = world.limiters.alone[gateway] as KeyedStore<SlidingLog>
    tryAcquireForKey(alone, store, key, ctx.now + world.offset, ctx.params.cost, decision)
    recordDecision(world, ctx, limiterIndex.distributed, call, user, index, decision, ctx.params.cost)
  }
  for (const lane of alone
    ? [limiterIndex.referenceShared]
    : [limiterIndex.distributed, limiterIndex.referenceShared]) {
    const slot = allocateInFlight(world.trips)
    const pending = world.trips.calls[slot] as InFlightCall
    pending.call = call
    pending.user = user
    pending.key = key
    pending.lane = lane
    pending.index = index
    pending.reading = reading
    pending.followUpDelay = rest
    ctx.after(there, { type: 'serve', call, slot, generation: world.statsGeneration })
  }
}

const configOf = (world: LimiterWorld, lane: number): DistributedConfig =>
  lane === limiterIndex.distributed ? world.configs.shared : world.configs.referenceShared

const serverOf = (world: LimiterWorld, lane: number): SharedStore =>
  lane === limiterIndex.distributed ? world.limiters.shared : world.limiters.referenceShared

/** Handles the first round trip at the shared server and records the decision. */
export function handleFirstRoundTrip(world: LimiterWorld, event: RoundTripEvent, ctx: LimiterContext): void {
  const pending = world.trips.calls[event.slot] as InFlightCall
  const config = configOf(world, pending.lane)
  const { cost, server } = ctx.params
  pending.second = 'none'
  if (server === 'away') {
    applyFailurePolicy(config, decision)
    world.stats.hasFailedOpen ||= decision.allowed && pending.lane === limiterIndex.distributed
  } else {
    runFirstRoundTrip(config, serverOf(world, pending.lane), pending.key, pending.reading, ctx.now, cost, pending.trip)
    pending.second = decideFromResponse(config, pending.trip, decision)
    updateLevel(world, pending, ctx.now)
  }
  // Exclude the call from the statistics if they were reset while it was in flight.
  const index = event.generation === world.statsGeneration ? pending.index : -1
  recordDecision(world, ctx, pending.lane, pending.call, pending.user, index, decision, cost)
  if (pending.second === 'none') freeInFlight(world.trips, event.slot)
  else
    ctx.after(pending.followUpDelay, {
      type: 'second',
      call: pending.call,
      slot: event.slot,
      generation: event.generation,
    })
}

/** Handles the follow-up command, which is lost if the server is down. */
export function handleFollowUp(world: LimiterWorld, event: RoundTripEvent, ctx: LimiterContext): void {
  const pending = world.trips.calls[event.slot] as InFlightCall
  if (ctx.params.server === 'up') {
    const config = configOf(world, pending.lane)
    runFollowUp(config, serverOf(world, pending.lane), pending.key, ctx.now, pending.trip, pending.second)
    updateLevel(world, pending, ctx.now)
  }
  freeInFlight(world.trips, event.slot)
}

/** Stores the key's entry count in the history record of the call that changed it. */
function updateLevel(world: LimiterWorld, { index, key, lane }: InFlightCall, now: Millis): void {
  if (index < oldestHistoryIndex(world.history) || index < 0) return
  world.history.levels[historySlot(index) * LIMITER_COUNT + lane] = distributedLevel(
    world,
    lane === limiterIndex.referenceShared,
    key,
    now,
  )
}
