import { removeRow } from '../../base/table.ts'
import type { Millis } from '../../base/units.ts'
import { CONNECTION_ERROR, OK, type Outcome, TIMEOUT } from '../../kits/faults.ts'
import { releaseReplica } from '../mechanisms/balancer/policy.ts'
import { reportToBreaker } from '../mechanisms/breaker/policy.ts'
import { wakeFollowers } from '../mechanisms/cache/coalesce.ts'
import { finishRefresh } from '../mechanisms/cache/policy.ts'
import { disconnect, leavePoolQueue, releasePermit } from '../mechanisms/pool/borrow.ts'
import { abortTransaction, beginTransaction, endTransactions } from '../mechanisms/transaction/policy.ts'
import { clientOf } from './clients.ts'
import type { SystemContext } from './context.ts'
import type { WaitEvent } from './events.ts'
import type { EdgePlan } from './plan.ts'
import { ALONE, FOLLOWER, LEADER } from './rows.ts'
import { unsuspendCall } from './suspension.ts'
import type { ClientState, SystemWorld } from './world.ts'

// Releases the resources of attempts and calls, whether they succeed, fail or are abandoned.

/** Releases an attempt's connection, updates the load balancer's in-flight count and returns the attempt's duration. */
export function releaseAttempt(
  world: SystemWorld,
  row: number,
  edge: EdgePlan,
  client: ClientState,
  outcome: Outcome,
  ctx: SystemContext,
): Millis {
  const { calls } = world.requests
  const state = world.edges[edge.index]!
  const took = ctx.now - calls.sentAt[row]!
  state.inFlight -= 1
  if (calls.isBalanced[row] === 1)
    releaseReplica(client, edge, calls.service[row]! - ctx.plan.services[edge.to]!.firstSlot, took, ctx.now)
  const hasResponse = outcome !== TIMEOUT && outcome !== CONNECTION_ERROR
  if (calls.sharesConnection[row] === 1) {
    state.sharing -= 1
    if (!hasResponse) abortTransaction(world, calls.caller[row]!, edge, ctx)
  } else if (edge.countsConnections) {
    const isKept = edge.transaction === 'begin' && outcome === OK && beginTransaction(world, row, edge, ctx)
    if (!isKept) disconnect(world, row, edge, hasResponse, ctx)
  }
  return took
}

/**
 * Frees a call's row and everything that it holds between attempts. Every call ends here, exactly once. If the call is
 * the leader of coalesced cache misses, its followers receive an event of type `news`.
 */
export function releaseCall(
  world: SystemWorld,
  call: number,
  edge: EdgePlan,
  news: WaitEvent['type'],
  ctx: SystemContext,
): void {
  if (edge.cache) {
    const { cacheKey, refreshes, role } = world.logicalCalls
    if (refreshes[call] === 1) finishRefresh(world.edges[edge.index]!, edge, cacheKey[call]!, ctx)
    if (role[call] === LEADER) wakeFollowers(world, call, edge, news, ctx)
    refreshes[call] = 0
    role[call] = ALONE
  }
  removeRow(world.logicalCalls, call)
}

/**
 * Releases the calls of a request that crashed or was cancelled. They get no response. A call in backoff is released
 * when its timer fires. Any request that leaves its replica also ends its transactions here.
 */
export function abandonCalls(world: SystemWorld, caller: number, ctx: SystemContext): void {
  const { calls } = world.requests
  while (calls.newestSuspended[caller]! > 0) abandonSuspended(world, calls.newestSuspended[caller]! - 1, ctx)
  for (let row = calls.newest[caller]!; row >= 0; row = calls.older[row]!) {
    const edge = ctx.plan.edges[calls.edge[row]!]!
    const call = calls.call[row]!
    world.edges[edge.index]!.abandoned += 1
    const client = clientOf(world, edge, caller, ctx)
    const took = releaseAttempt(world, row, edge, client, CONNECTION_ERROR, ctx)
    reportToBreaker(client, edge, world.logicalCalls.breakerGeneration[call]!, 'ignored', took, ctx)
    releaseCall(world, call, edge, 'leaderLost', ctx)
  }
  endTransactions(world, caller, ctx)
}

function abandonSuspended(world: SystemWorld, call: number, ctx: SystemContext): void {
  const { logicalCalls } = world
  const edge = ctx.plan.edges[logicalCalls.edge[call]!]!
  const took = unsuspendCall(world, call, ctx.now)
  if (logicalCalls.role[call] === FOLLOWER) world.edges[edge.index]!.following -= 1
  else {
    if (logicalCalls.hasPermit[call] === 1) releasePermit(world, call, edge, ctx)
    else leavePoolQueue(world, call, edge.pool!)
    const client = clientOf(world, edge, logicalCalls.caller[call]!, ctx)
    reportToBreaker(client, edge, logicalCalls.breakerGeneration[call]!, 'ignored', took, ctx)
  }
  releaseCall(world, call, edge, 'leaderLost', ctx)
}
