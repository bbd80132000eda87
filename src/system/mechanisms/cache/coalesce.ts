import { callerSlot } from '../../model/clients.ts'
import type { SystemContext } from '../../model/context.ts'
import type { WaitEvent } from '../../model/events.ts'
import type { EdgePlan } from '../../model/plan.ts'
import { FOLLOWER, LEADER } from '../../model/rows.ts'
import { scheduleWaitEnd, suspendCall } from '../../model/suspension.ts'
import type { SystemWorld } from '../../model/world.ts'

// Go's singleflight: of one replica's calls for a key, the first is the leader and makes the call. The others wait for
// its result. `call` is a row of `logicalCalls`.

/** Makes a call the leader of its key and returns false, or suspends it behind the leader and returns true. */
export function joinLeader(world: SystemWorld, call: number, edge: EdgePlan, ctx: SystemContext): boolean {
  const { logicalCalls } = world
  const state = world.edges[edge.index]!
  const flight = callerSlot(world, edge, logicalCalls.caller[call]!) * edge.cache!.keys + logicalCalls.cacheKey[call]!
  const followers = state.flights[flight]
  logicalCalls.flight[call] = flight
  logicalCalls.role[call] = followers ? FOLLOWER : LEADER
  if (!followers) {
    state.flights[flight] = []
    return false
  }
  followers.push({ call, generation: logicalCalls.generation[call]! })
  state.following += 1
  suspendCall(world, call, edge.parts.call.joins, ctx)
  return true
}

/** Notifies a leader's waiting followers of its outcome. Each follower resumes in a separate event. */
export function wakeFollowers(
  world: SystemWorld,
  leader: number,
  edge: EdgePlan,
  type: WaitEvent['type'],
  ctx: SystemContext,
): void {
  const { logicalCalls } = world
  const { flights } = world.edges[edge.index]!
  const flight = logicalCalls.flight[leader]!
  for (const { call, generation } of flights[flight]!)
    if (logicalCalls.generation[call] === generation) scheduleWaitEnd(world, call, type, ctx.now, ctx)
  delete flights[flight]
}
