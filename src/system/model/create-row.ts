import type { SystemContext } from './context.ts'
import { NO_EDGE, type RowKind } from './rows.ts'
import type { SystemWorld } from './world.ts'

/** Creates a row in the request kit's table. */
export function createRow(
  world: SystemWorld,
  kind: RowKind,
  caller: number,
  request: number,
  attempt: number,
  ctx: SystemContext,
): number {
  const row = ctx.kit.call(world, caller, attempt, ctx)
  const { calls } = world.requests
  calls.request[row] = request
  calls.kind[row] = kind
  calls.edge[row] = NO_EDGE
  calls.deadline[row] = Infinity
  calls.hasDeadline[row] = 0
  calls.runQueueIndex[row] = -1
  calls.stalled[row] = 0
  calls.admittedAt[row] = -1
  calls.callsStarted[row] = 0
  calls.callsPending[row] = 0
  calls.repeatsLeft[row] = 0
  calls.failedBy[row] = 0
  return row
}
