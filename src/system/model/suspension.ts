import type { Millis } from '../../base/units.ts'
import type { SystemContext } from './context.ts'
import type { WaitEvent } from './events.ts'
import type { SystemWorld } from './world.ts'

// A call is suspended while it waits for a pooled connection or for the leader of a coalesced cache miss. Each request
// keeps a linked list of its suspended calls, so that a crash or cancellation can release them immediately.

/** Suspends a call, and records the step `part`. */
export function suspendCall(world: SystemWorld, call: number, part: number, ctx: SystemContext): void {
  const { logicalCalls } = world
  const { calls } = world.requests
  const caller = logicalCalls.caller[call]!
  logicalCalls.suspendedAt[call] = ctx.now
  logicalCalls.isSuspended[call] = 1
  logicalCalls.olderSuspended[call] = calls.newestSuspended[caller]!
  calls.newestSuspended[caller] = call + 1
  world.edges[logicalCalls.edge[call]!]!.suspended += 1
  ctx.recordStep(part, caller, calls.request[caller]!, logicalCalls.attempt[call])
}

/** Ends a call's suspension, and returns how long it lasted. */
export function unsuspendCall(world: SystemWorld, call: number, now: Millis): Millis {
  const { caller, edge, isSuspended, olderSuspended, suspendedAt } = world.logicalCalls
  const { newestSuspended } = world.requests.calls
  let newer = newestSuspended[caller[call]!]! - 1
  if (newer === call) newestSuspended[caller[call]!] = olderSuspended[call]!
  else {
    while (olderSuspended[newer] !== call + 1) newer = olderSuspended[newer]! - 1
    olderSuspended[newer] = olderSuspended[call]!
  }
  isSuspended[call] = 0
  world.edges[edge[call]!]!.suspended -= 1
  return now - suspendedAt[call]!
}

/** Schedules an event that ends the current suspension of a call. */
export function scheduleWaitEnd(
  { logicalCalls, requests }: SystemWorld,
  call: number,
  type: WaitEvent['type'],
  due: Millis,
  ctx: SystemContext,
): void {
  const edge = logicalCalls.edge[call]!
  ctx.at(due, {
    type,
    call,
    generation: logicalCalls.generation[call]!,
    attempt: logicalCalls.attempt[call]!,
    request: requests.calls.request[logicalCalls.caller[call]!]!,
    service: ctx.plan.edges[edge]!.to,
    edge,
  })
}

/** Whether the call is still in the suspension that the event was scheduled for. */
export const isStillSuspended = ({ logicalCalls }: SystemWorld, { attempt, call, generation }: WaitEvent): boolean =>
  logicalCalls.generation[call] === generation &&
  logicalCalls.isSuspended[call] === 1 &&
  logicalCalls.attempt[call] === attempt
