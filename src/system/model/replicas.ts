import { CONNECTION_ERROR } from '../../kits/faults.ts'
import { AWAITING_DOWNSTREAM, HELD_BY_SERVICE, HOLDING_WORKER, PROCESSING } from '../../kits/requests/calls.ts'
import { closeChannel } from '../mechanisms/balancer/connections.ts'
import { loseEntries } from '../mechanisms/cache/policy.ts'
import { closeConnections } from '../mechanisms/pool/idle.ts'
import { resetClients } from './clients.ts'
import type { SystemContext } from './context.ts'
import type { ServicePlan } from './plan.ts'
import type { SystemWorld } from './world.ts'

/** Whether a replica has queued or running requests. */
export function isBusy({ requests: { services } }: SystemWorld, { firstSlot }: ServicePlan, slot: number): boolean {
  return services.busy[firstSlot + slot]! + services.waiting[firstSlot + slot]! > 0
}

/** Resets the connections of a replica whose process has ended. The pool must already show that it is not serving. */
export function dropRequests(world: SystemWorld, service: ServicePlan, slot: number, ctx: SystemContext): void {
  const { calls, services } = world.requests
  const index = service.firstSlot + slot
  loseEntries(world, service.index, slot, ctx)
  closeConnections(world, service.index, slot, ctx)
  // Fail the queued requests first, so that the workers freed below cannot start them.
  while (services.waiting[index]! > 0) ctx.kit.respond(world, services.queues.first[index]!, CONNECTION_ERROR, ctx)
  for (let row = 0; row < calls.held.length; row += 1) {
    if (calls.service[row] !== index || (calls.held[row]! & HELD_BY_SERVICE) === 0) continue
    const phase = calls.phase[row]
    // A health probe on a separate port uses no worker, and waits in the phase `AWAITING_DOWNSTREAM`.
    if (phase === PROCESSING || phase === HOLDING_WORKER || phase === AWAITING_DOWNSTREAM)
      ctx.kit.respond(world, row, CONNECTION_ERROR, ctx)
  }
  for (const edge of service.edges) closeChannel(world, ctx.plan.edges[edge]!, slot)
  resetClients(world, service, slot)
}
