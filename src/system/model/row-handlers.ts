import type { Millis } from '../../base/units.ts'
import type { Outcome } from '../../kits/faults.ts'
import { completeDelivery } from '../mechanisms/queue/deliver.ts'
import { completeAttempt } from './calls.ts'
import type { SystemContext } from './context.ts'
import { completeProbe } from './control.ts'
import { ATTEMPT, CLIENT_REQUEST, DELIVERY } from './rows.ts'
import { completeRequest } from './traffic.ts'
import type { SystemWorld } from './world.ts'

// What the request kit does differently for each kind of row. Branches, unlike a table of functions, can be inlined.

/** Returns the one-way delay between a row's sender and its replica. Only attempts cross the network. */
export const networkDelayOf = ({ requests: { calls } }: SystemWorld, row: number, { plan }: SystemContext): Millis =>
  calls.kind[row] === ATTEMPT ? plan.edges[calls.edge[row]!]!.latency : 0

/** Gives a row's sender the response, or tells it of the timeout. */
export function completeRow(world: SystemWorld, row: number, outcome: Outcome, ctx: SystemContext): void {
  const kind = world.requests.calls.kind[row]
  if (kind === ATTEMPT) completeAttempt(world, row, outcome, ctx)
  else if (kind === CLIENT_REQUEST) completeRequest(world, row, outcome, ctx)
  else if (kind === DELIVERY) completeDelivery(world, row, outcome, ctx)
  else completeProbe(world, row, outcome, ctx)
}
