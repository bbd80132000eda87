import type { Millis } from '../../base/units.ts'
import { TAIL_FACTOR } from '../../kits/overdue.ts'
import { callsPerRequest, countRounds, mostRepeats, usualRepeats } from '../format/operations.ts'
import type { OperationPlan } from './operation-plan.ts'
import type { EdgePlan, Plan, ServicePlan } from './plan.ts'

// The latency of a request in a healthy system, estimated from the settings. Caches are assumed to miss.

export interface ExpectedLatency {
  /** The mean without queueing. */
  readonly usual: Millis
  /** An upper bound on the mean latency with normal queueing, at up to about 90% utilisation. */
  readonly slow: Millis
  /** An upper bound on the latency of a single request, at up to about 90% utilisation. */
  readonly longest: Millis
  /** Further time that a request can spend on timeouts and backoffs, and still succeed. */
  readonly retrying: Millis
}

/**
 * Coefficients of the `slow` and `longest` bounds. `service` multiplies the service time, and `queue` multiplies the
 * time between two completions on a saturated replica.
 */
export const SLOW = { service: 5, queue: 15 }
const OVERDUE = { service: TAIL_FACTOR, queue: 60 }

function ownLatency({ cores, workers }: ServicePlan, { spec, timing }: OperationPlan): ExpectedLatency {
  const { serviceDistribution, serviceTime, serviceVariation } = timing
  const usual = serviceTime / Math.min(1, cores || 1)
  const interval = usual / Math.min(workers, cores > 0 ? Math.max(1, cores) : workers)
  const hasTail = serviceDistribution === 'lognormal' || serviceDistribution === 'pareto'
  const spread = hasTail ? Math.max(1, serviceVariation) : 1
  const tail = serviceDistribution === 'constant' ? 2 : OVERDUE.service * (hasTail ? 2 * spread * spread : 1)
  const slowest = usual * Math.max(1, ...(spec.patternTimes ?? []))
  return {
    usual,
    slow: spread * (SLOW.service * slowest + SLOW.queue * interval),
    longest: tail * slowest + OVERDUE.queue * spread * interval,
    retrying: 0,
  }
}

/** The sum of the delays between all attempts of a call, without jitter. */
export function totalBackoff({ attempts, backoff }: EdgePlan): Millis {
  let total = 0
  for (let retry = 1, delay = backoff.backoffBase; retry < attempts; retry += 1, delay *= 2)
    total += Math.min(delay, backoff.backoffLongest)
  return total
}

const combine = (a: ExpectedLatency, b: ExpectedLatency, join: (a: Millis, b: Millis) => Millis): ExpectedLatency => ({
  usual: join(a.usual, b.usual),
  slow: join(a.slow, b.slow),
  longest: join(a.longest, b.longest),
  retrying: join(a.retrying, b.retrying),
})

const sum = (a: Millis, b: Millis): Millis => a + b
const NONE: ExpectedLatency = { usual: 0, slow: 0, longest: 0, retrying: 0 }

/** Adds up an operation's calls. The limits allow for a request that makes every call and takes the slowest route. */
function combineCalls(
  { calls, listed, parallel, stages }: OperationPlan,
  each: readonly ExpectedLatency[],
): ExpectedLatency {
  const made = each.map(({ longest, retrying, slow, usual }, position): ExpectedLatency => {
    const call = calls[position]!
    const share = callsPerRequest(call, calls) / usualRepeats(call)
    const times = share === 0 ? 0 : countRounds(call, parallel, mostRepeats(call))
    const rounds = share * countRounds(call, parallel, usualRepeats(call))
    return { usual: rounds * usual, slow: times * slow, longest: times * longest, retrying: times * retrying }
  })
  const entries = made.slice(listed)
  const route = {
    ...entries.reduce((all, entry) => combine(all, entry, Math.max), NONE),
    usual: entries.reduce((total, { usual }) => total + usual, 0),
  }
  const before = stages
    .map((stage) => stage.reduce((all, position) => combine(all, made[position]!, Math.max), NONE))
    .reduce((all, stage) => combine(all, stage, sum), NONE)
  return combine(before, route, sum)
}

interface Latencies {
  readonly edges: readonly ExpectedLatency[]
  readonly ofOperation: (index: number) => ExpectedLatency
}

function computeLatencies({ edges, operations, services }: Plan): Latencies {
  const known: ExpectedLatency[] = []
  function ofOperation(index: number): ExpectedLatency {
    const operation = operations[index]!
    known[index] ??= combine(
      ownLatency(services[operation.service]!, operation),
      combineCalls(
        operation,
        operation.edges.map((edge) => ofEdge(edges[edge]!)),
      ),
      sum,
    )
    return known[index]
  }
  function ofEdge(edge: EdgePlan): ExpectedLatency {
    const trip = 2 * edge.latency
    const timeouts = edge.timeout < Infinity ? edge.timeout * (edge.optional ? edge.attempts : edge.attempts - 1) : 0
    const backoff = edge.attempts > 1 ? edge.backoff.backoffBase * operations[edge.operation]!.errorRate : 0
    const own = {
      usual: trip + backoff,
      slow: 2 * trip + SLOW.service * backoff,
      longest: edge.attempts * trip,
      retrying: timeouts + totalBackoff(edge),
    }
    const lookup = edge.lookups === undefined ? NONE : ofEdge(edges[edge.lookups]!)
    return combine(combine(own, ofOperation(edge.operation), sum), lookup, sum)
  }
  return { edges: edges.map(ofEdge), ofOperation }
}

const latencies = new WeakMap<Plan, Latencies>()

function latenciesOf(plan: Plan): Latencies {
  let found = latencies.get(plan)
  if (!found) {
    found = computeLatencies(plan)
    latencies.set(plan, found)
  }
  return found
}

/** Returns the expected latency of each edge. Traffic sources come first. */
export const expectedLatencies = (plan: Plan): readonly ExpectedLatency[] => latenciesOf(plan).edges

/** Returns the expected latency of an operation, including its calls. */
export const operationLatency = (plan: Plan, operation: number): ExpectedLatency =>
  latenciesOf(plan).ofOperation(operation)
