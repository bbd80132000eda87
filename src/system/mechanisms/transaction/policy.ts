import { callerSlot } from '../../model/clients.ts'
import type { SystemContext } from '../../model/context.ts'
import type { EdgePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { connectionOf, isAlive, returnConnection } from '../pool/borrow.ts'
import type { Transaction } from './state.ts'

// A transaction takes over the connection and the permit of the attempt that begins it. `caller` is the row of its
// request, which has at most one transaction per called service.

export const findTransaction = (world: SystemWorld, caller: number, { to }: EdgePlan): Transaction | undefined =>
  world.requests.calls.hasTransactions[caller] === 1 ? selectByServer(world.transactions[caller]!, to) : undefined

/** A separate function, because the closure would cost an allocation in every attempt. */
const selectByServer = (transactions: readonly Transaction[], to: number): Transaction | undefined =>
  transactions.find(({ server }) => server === to)

/** Keeps the connection of the successful attempt in `row`. Returns false if its request already has a transaction. */
export function beginTransaction(world: SystemWorld, row: number, edge: EdgePlan, ctx: SystemContext): boolean {
  const { calls } = world.requests
  const caller = calls.caller[row]!
  if (findTransaction(world, caller, edge)) return false
  const transaction = { ...connectionOf(world, row, edge, ctx), edge: edge.index, isHeld: true }
  world.transactions[caller] = [...(world.transactions[caller] ?? []), transaction]
  calls.hasTransactions[caller] = 1
  world.logicalCalls.hasPermit[calls.call[row]!] = 0
  world.edges[edge.index]!.held += 1
  return true
}

function release(
  world: SystemWorld,
  caller: number,
  transaction: Transaction,
  isReusable: boolean,
  ctx: SystemContext,
): void {
  if (!transaction.isHeld) return
  const edge = ctx.plan.edges[transaction.edge]!
  transaction.isHeld = false
  world.edges[edge.index]!.held -= 1
  returnConnection(world, edge, callerSlot(world, edge, caller), transaction, isReusable, ctx)
}

/** Whether a transaction has lost its connection. It cannot continue on another one. */
export const isAborted = (world: SystemWorld, transaction: Transaction): boolean =>
  !transaction.isHeld || !isAlive(world, transaction)

/** Closes the connection of the transaction, if any, in which an attempt got no response. */
export function abortTransaction(world: SystemWorld, caller: number, edge: EdgePlan, ctx: SystemContext): void {
  const transaction = findTransaction(world, caller, edge)
  if (transaction) release(world, caller, transaction, false, ctx)
}

/** Ends a request's transaction with the service of `edge`, if it has one. */
export function commitTransaction(world: SystemWorld, caller: number, edge: EdgePlan, ctx: SystemContext): void {
  const transaction = findTransaction(world, caller, edge)
  if (!transaction) return
  release(world, caller, transaction, true, ctx)
  world.transactions[caller] = world.transactions[caller]!.filter((other) => other !== transaction)
}

/** Ends the remaining transactions of a request that leaves its replica. A rollback takes no time. */
export function endTransactions(world: SystemWorld, caller: number, ctx: SystemContext): void {
  const { hasTransactions } = world.requests.calls
  if (hasTransactions[caller] === 0) return
  for (const transaction of world.transactions[caller]!) release(world, caller, transaction, true, ctx)
  world.transactions[caller] = []
  hasTransactions[caller] = 0
}
