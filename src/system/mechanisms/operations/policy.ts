import type { SystemContext } from '../../model/context.ts'
import type { OperationPlan } from '../../model/operation-plan.ts'
import type { EdgePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'

// Decides which calls a request makes when its operation has patterns, probabilities, repeats, stages or a route. Each
// call's probability is sampled from its own `arrivals` random stream. The route entry is sampled from the stream of
// the route's first entry.

/** Returns the position of the route entry that a request takes, or −1 if every weight is 0. */
function chooseRoute({ calls, edges, listed, totalWeight }: OperationPlan, ctx: SystemContext): number {
  let left = ctx.edgeRandom[edges[listed]!]!.arrivals.uniform() * totalWeight
  let chosen = -1
  for (let position = listed; position < calls.length && left >= 0; position += 1) {
    const weight = calls[position]!.weight!
    if (weight > 0) chosen = position
    left -= weight
  }
  return chosen
}

/**
 * Returns the edge that a request tries after the route entry `failed`, if its failover group has one left. The order
 * starts at the entry that the request chose, and ends with the backups.
 */
export function findFailover(
  world: SystemWorld,
  row: number,
  failed: EdgePlan,
  { plan }: SystemContext,
): EdgePlan | undefined {
  const { calls, edges } = plan.operations[failed.fromOperation]!
  const chosen = world.requests.calls.repeatedCall[row]!
  const order = calls
    .map((_, offset) => (chosen + offset) % calls.length)
    .filter((position) => calls[position]!.failover === calls[failed.position]!.failover)
    .sort((a, b) => Number(calls[a]!.weight === 0) - Number(calls[b]!.weight === 0))
  const next = order[order.indexOf(failed.position) + 1]
  return next === undefined ? undefined : plan.edges[edges[next]!]
}

/** Draws one of the operation's call patterns for a request, and returns that pattern's service time multiplier. */
export function drawPattern(
  world: SystemWorld,
  row: number,
  { service, spec }: OperationPlan,
  ctx: SystemContext,
): number {
  const shares = spec.patterns!
  let left = ctx.serviceRandom[service]!.work.uniform()
  let chosen = 0
  for (let index = 0; index < shares.length && left >= 0; index += 1) {
    if (shares[index]! > 0) chosen = index
    left -= shares[index]!
  }
  world.requests.calls.pattern[row] = chosen
  return spec.patternTimes?.[chosen] ?? 1
}

const beginsStage = ({ calls, order }: OperationPlan, step: number): boolean =>
  calls[order[step]!]!.batch !== undefined ||
  (calls[order[step]!]!.stage ?? 1) !== (calls[order[step - 1]!]!.stage ?? 1)

/**
 * Returns the edges on which a request calls next, all at once, and notes its progress. An empty list means that the
 * request is complete, or has failed.
 */
export function drawNextCalls(world: SystemWorld, row: number, operation: OperationPlan, ctx: SystemContext): number[] {
  const { calls } = world.requests
  const { edges, listed, order, parallel } = operation
  if (calls.failedBy[row]! > 0) return []
  if (calls.repeatsLeft[row]! > 0) {
    const position = calls.repeatedCall[row]!
    const atOnce = Math.min(calls.repeatsLeft[row]!, operation.calls[position]!.batch ?? 1)
    calls.repeatsLeft[row]! -= atOnce
    return atOnce === 1 ? [edges[position]!] : new Array<number>(atOnce).fill(edges[position]!)
  }
  const next: number[] = []
  // The route is one step, after all of the listed calls have ended.
  const steps = Math.min(edges.length, listed + 1)
  for (let step = calls.callsStarted[row]!; step < steps; step += 1) {
    if (next.length > 0 && (!parallel || step === listed || beginsStage(operation, step))) break
    calls.callsStarted[row] = step + 1
    const position = step < listed ? order[step]! : chooseRoute(operation, ctx)
    if (position < 0) {
      calls.failedBy[row] = ctx.number
      break
    }
    const edge = edges[position]!
    const { batch, counts, probability, repeat } = operation.calls[position]!
    if (probability < 1 && !ctx.edgeRandom[edge]!.arrivals.bernoulli(probability)) continue
    const total = counts ? repeat * counts.byPattern[calls.pattern[row]!]! : repeat
    const atOnce = Math.min(total, batch ?? (parallel ? total : 1))
    for (let count = 0; count < atOnce; count += 1) next.push(edge)
    calls.repeatsLeft[row] = total - atOnce
    calls.repeatedCall[row] = position
  }
  return next
}
