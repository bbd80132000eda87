import type { Millis } from '../../../base/units.ts'
import { type CodeValue, type Returns, returning, returns } from '../../../contract/design/code-slot.ts'
import { Project } from '../../../design/code/project.ts'
import { REFUSED, TIMEOUT } from '../../../kits/faults.ts'
import { serviceName } from '../../../kits/requests/worst-case.ts'
import type { CallDecisions } from '../model/callers.ts'
import type { ChainContext, ChainWorld } from '../model/world.ts'
import type { ChainParams } from '../params/index.ts'

/** Attempts multiply along the chain, so a class that never gives up would exhaust the simulation. */
export const MAX_ATTEMPTS = 10

/** Runs a user's `CallPolicy`, with one instance per service. */
export const project = new Project<ChainWorld, ChainParams>({
  className: 'CallPolicy',
  config({ depth, hopTime, ownWork, serviceTime }, _, service) {
    const hops = depth - 1 - service
    return { normalTime: serviceTime + hopTime + hops * (ownWork + 2 * hopTime), hops }
  },
})

const backoff = returns.optional(
  returning<Millis>('a backoff of 0 ms or more,', (value) => returns.number.accepts(value) && value >= 0),
)

/** Calls a method in the service that handles `row`, with that call first and the time last. */
function ask<T extends CodeValue>(
  world: ChainWorld,
  row: number,
  ctx: ChainContext,
  method: string,
  expected: Returns<T>,
  ...args: readonly CodeValue[]
): T | undefined {
  const { deadline, service, tries } = world.requests.calls
  const call = {
    service: serviceName(service[row]!, ctx.params.depth),
    timeLeft: deadline[row]! - ctx.now,
    attempt: tries[row],
  }
  return project.call(world, ctx, method, [call, ...args, ctx.now], expected, service[row])
}

/** Asks whether a free worker starts a call or rejects it. */
export const decideStart = (world: ChainWorld, row: number, ctx: ChainContext): boolean =>
  ask(world, row, ctx, 'shouldStart', returns.boolean) ?? true

/** The class's decisions about downstream calls. */
export const codeDecisions: CallDecisions<ChainWorld, ChainContext> = {
  timeout: (world, caller, ctx) => ask(world, caller, ctx, 'timeout', returns.number) ?? 0,
  onFailure(world, caller, outcome, ctx) {
    const reason = outcome === TIMEOUT ? 'timeout' : outcome === REFUSED ? 'rejected' : 'error'
    const pause = ask(world, caller, ctx, 'onFailure', backoff, reason)
    return world.requests.calls.tries[caller]! < MAX_ATTEMPTS ? pause : undefined
  },
  onSuccess: (world, caller, latency, ctx) => ask(world, caller, ctx, 'onSuccess', returns.anything, latency),
}
