import { edgeMechanismsOf } from '../../mechanisms/index.ts'
import { linkName, operationName, serviceName } from '../../mechanisms/names.ts'
import { isRecent, type Observed } from '../../mechanisms/observed.ts'
import type { Cause } from '../../model/diagnosis-state.ts'
import { MEASURE_INTERVAL } from '../../model/measure.ts'
import type { EdgePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'
import { CLIENTS } from '../../model/topology.ts'
import { listWorstSteps } from '../diagnosis/worst-steps.ts'
import { describeLostConnections, describeUnready, explainLostReplicas, pickHighest } from './conditions.ts'

// Says how requests fail on their way to a diagnosed cause: by a timeout, a rejection or a lost connection.

export const OVER_LIMIT = 'The run has reached the simulation’s limit on waiting calls.'

export function explainUnsent(run: Observed, edge: EdgePlan): string {
  const { plan } = run
  const { call } = edge.parts
  return pickHighest(
    [run.last(call.overLimit) || -1, OVER_LIMIT],
    ...edgeMechanismsOf(plan.spec, edge).flatMap(({ rejection }) => (rejection ? [rejection(run, edge)] : [])),
    [
      run.last(call.noReplica),
      describeUnready(run, edge.to) ??
        `Service ${serviceName(plan, edge.to)} had no ready replica${explainLostReplicas(run, edge.to)}.`,
    ],
    [run.last(call.expired), `Deadlines expired before the call ${linkName(plan, edge)} could be sent.`],
  )
}

export function describeRateLimit({ now, plan, world }: Observed, service: number): string {
  const own = plan.services[service]!.operations.find(
    (operation) => (world.operations[operation]?.limitedAt ?? -Infinity) >= now - 2 * MEASURE_INTERVAL,
  )
  return `The rate limit of ${operationName(plan, own ?? service)} rejected requests.`
}

/**
 * Explains why a service rejected or dropped requests. Returns undefined if most failures were errors from its own
 * processing or from its dependencies.
 */
function describeRejections(run: Observed, service: number): string | undefined {
  const { plan, world } = run
  const name = serviceName(plan, service)
  const { operations, parts } = plan.services[service]!
  const used = operations.flatMap((operation) => plan.operations[operation]!.publishes)
  const full = plan.queues.find((queue) => used.includes(queue.index) && isRecent(run, queue.parts.rejects))
  if (full) return `Queue ${plainTitle(full)} was full, so ${name} could not publish.`
  const { limited, overflowed, shed } = world.health.services[service]!.recent
  const other = world.services[service]!.recent.failed - limited - overflowed - shed
  const hasErrors = isRecent(run, parts.request.errs) || isRecent(run, parts.request.callFails)
  return pickHighest(
    [other, hasErrors || other === 0 ? undefined : describeLostConnections(run, service)],
    [limited, describeRateLimit(run, service)],
    [overflowed, `The queue of ${name} was full and rejected requests.`],
    [shed, `Load shedding at ${name} rejected requests that had been queued too long.`],
  )
}

/** Says how most of a call's attempts failed in the last second, unless they only passed on errors. */
export function describeEdge(run: Observed, edge: EdgePlan): string | undefined {
  const { plan, world } = run
  const { rejected, timeouts } = world.health.edges[edge.index]!.recent
  const errors = world.edges[edge.index]!.recent.failed - timeouts
  if (rejected > Math.max(timeouts, errors)) return explainUnsent(run, edge)
  if (errors > timeouts) return describeRejections(run, edge.to)
  const sent =
    edge.from === CLIENTS ? `Requests to ${operationName(plan, edge.operation)}` : `Calls ${linkName(plan, edge)}`
  return timeouts > 0 ? `${sent} timed out.` : undefined
}

/** Names the first mechanism that fails requests on the path from the clients to a cause. */
export function describeFailures(run: Observed, { steps }: Cause): string | undefined {
  const next = new Map(listWorstSteps(run.world, run.plan, steps).map((step) => [step.from, step]))
  for (let step = next.get(CLIENTS); step?.edge !== undefined; step = next.get(step.to)) {
    const edge = run.plan.edges[step.edge]!
    const text = edge.optional ? undefined : describeEdge(run, edge)
    if (text || edge.optional) return text
    // Calls between services can form a cycle.
    next.delete(step.from)
  }
  return undefined
}
