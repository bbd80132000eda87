import { formatDuration, type Millis } from '../../../base/units.ts'
import { exponentialDelay } from '../../../engines/backoff.ts'
import { applicable } from '../../../formats/export.ts'
import { describeSubstitute } from '../../../kits/exporters/balancer.ts'
import { retryExporters } from '../../../kits/exporters/retry/index.ts'
import { istioBackoff } from '../../../kits/exporters/retry/mesh.ts'
import {
  type Backoff,
  describeAttempts,
  describeFit,
  type RetryPolicy,
  totalBackoff,
} from '../../../kits/exporters/retry/policy.ts'
import { bindExporters, exportName, type SystemExporter } from '../../export/bind.ts'
import { replicasOf } from '../../export/load.ts'
import { clusterLimitations, clusterScopeOf, routeLimitations, routeScopeOf } from '../../export/scope.ts'
import { countRounds, isRateLimited, mostRepeats } from '../../format/operations.ts'
import type { CallSpec, ClientSpec } from '../../format/types.ts'
import { assumesDeadline } from '../../format/warnings/inbound.ts'
import type { Plan } from '../../model/plan.ts'
import type { System } from '../../model/system.ts'
import { type Edge, edgeSpec } from '../../model/topology.ts'

type Client = ClientSpec & Partial<CallSpec>

/** The shortest backoff of each kind of jitter, as a ratio of the longest. */
const shortestDelays = { none: 1, equal: 0.5, full: 0 } as const

export const isMesh = (format: string): boolean => format === 'envoy' || format === 'istio'

export const attemptTimeout = ({ timeout }: ClientSpec): Millis => Math.ceil(timeout) || Infinity

/** Whether a 429 counts as a failure, or undefined if the called service never sends one. */
export const failsOnRateLimit = ({ operations, spec }: Plan, edge: Edge): boolean | undefined =>
  isRateLimited(operations[edge.operation]!.spec) ? edgeSpec(spec, edge).rateLimitResponse === 'failure' : undefined

const retriesOf = ({ retry }: ClientSpec): number => (retry?.attempts ?? 1) - 1

function backoffOf({ retry }: ClientSpec): Backoff {
  const max = Math.ceil(retry?.maxBackoff ?? 0)
  const base = Math.min(max, Math.ceil(retry?.backoff ?? 0))
  return { base, max: base && max, low: shortestDelays[retry?.jitter ?? 'none'], high: 1 }
}

/** The duration of a call whose attempts all time out, after the longest backoffs. */
const worstDuration = (client: ClientSpec): Millis =>
  (retriesOf(client) + 1) * attemptTimeout(client) + totalBackoff(backoffOf(client), retriesOf(client))

/** Compares the call's worst case, and that of the request that makes it, with the shortest timeout of its callers. */
function summarise(plan: Plan, edge: Edge): readonly string[] {
  const client: Client = edgeSpec(plan.spec, edge)
  const caller = plan.spec.services[edge.from]
  const name = caller ? exportName(caller.name) : 'The client'
  const worst = worstDuration(client)
  if (worst === Infinity) return [`${name} has no timeout on this call, so it can wait indefinitely.`]
  const call = `${name} takes up to ${formatDuration(worst)} (${describeAttempts(retriesOf(client) + 1, attemptTimeout(client))})`
  const allowed = Math.min(
    ...plan.edges.filter(({ operation }) => operation === edge.fromOperation).map(({ timeout }) => timeout),
  )
  if (!caller || allowed === Infinity || worst >= allowed) return [`${call}${describeFit(false, allowed)}`]
  const { calls, listed, parallel, stages, timing } = plan.operations[edge.fromOperation]!
  const durations = calls.map((each) => worstDuration(each) * countRounds(each, parallel, mostRepeats(each)))
  const beforeRoute = stages.reduce((sum, stage) => sum + Math.max(...stage.map((position) => durations[position]!)), 0)
  const total = timing.serviceTime + beforeRoute + Math.max(0, ...durations.slice(listed))
  if (total < allowed) return [`${call}${describeFit(true, allowed)}`]
  const request = total < Infinity ? `takes up to ${formatDuration(total)}` : 'has no time limit'
  return [`${call}.`, `With its service time and all of its calls, a request ${request}${describeFit(false, allowed)}`]
}

function policyOf(plan: Plan, edge: Edge): RetryPolicy {
  const client = edgeSpec(plan.spec, edge)
  return {
    summary: summarise(plan, edge),
    timeout: attemptTimeout(client),
    perAttempt: true,
    totalTimeout: worstDuration(client),
    retries: retriesOf(client),
    retryOn: { connect: true, errors: true, rejections: true, timeouts: true },
    retriesRateLimited: failsOnRateLimit(plan, edge),
    backoff: backoffOf(client),
    cancels: client.cancelOnTimeout,
    hosts: replicasOf(plan.spec.services[edge.to]!),
    balancer: client.balancer,
    ...clusterScopeOf(plan, edge),
    ...routeScopeOf(plan, edge),
  }
}

function listExpressed({ backoff, retries, timeout }: RetryPolicy, format: string): readonly string[] {
  const ofRetries: Readonly<Record<string, readonly string[]>> = {
    envoy: ['retry.backoff', 'retry.maxBackoff'],
    istio: ['retry.backoff'],
    resilience4j: ['retry.backoff', 'retry.maxBackoff', 'retry.jitter'],
  }
  return applicable(
    'timeout',
    'retry.attempts',
    format !== 'resilience4j' && 'operation',
    isMesh(format) && 'retry.budget',
    format === 'resilience4j' ? timeout < Infinity && 'cancelOnTimeout' : 'balancer',
    retries > 0 && 'rateLimitResponse',
    ...((retries > 0 && ofRetries[format]) || []),
    // Envoy's jitter is always full.
    backoff.low === 0 && isMesh(format) && 'retry.jitter',
  )
}

/** Whether a format's delays before the retries follow the simulated ones. */
function keepsBackoff({ backoff, retries }: RetryPolicy, format: string): boolean {
  if (retries === 0 || backoff.base === 0) return true
  if (format === 'nginx') return false
  // resilience4j applies its maximum after the jitter, and the simulation before.
  if (format === 'resilience4j')
    return (
      backoff.low === 1 ||
      backoff.max === backoff.base ||
      exponentialDelay(backoff.base, retries - 1, Infinity) <= backoff.max
    )
  const exported = format === 'istio' ? istioBackoff(backoff) : backoff
  return backoff.low === 0 && totalBackoff(exported, retries) === totalBackoff(backoff, retries)
}

/** Lists where an exported proxy configuration differs from the simulation in load balancing and in its scope. */
export function routingLimitations(plan: Plan, edge: Edge, format: string): readonly string[] {
  const { spec } = plan
  const { balancePer, balancer }: Client = edgeSpec(spec, edge)
  const { autoscaler, replicas } = spec.services[edge.to]!
  return applicable(
    Math.max(replicas, autoscaler?.max ?? 0) > 1 &&
      describeSubstitute(balancer, format === 'nginx' ? 'nginx' : 'envoy'),
    format === 'nginx' && autoscaler && 'The list of servers is static and does not follow the autoscaler.',
    balancePer === 'connection' && 'This proxy balances each request, whereas the simulation balanced each connection.',
    ...clusterLimitations(plan, edge, format),
  )
}

function listLimitations(plan: Plan, edge: Edge, format: string): readonly string[] {
  const client: Client = edgeSpec(plan.spec, edge)
  const policy = policyOf(plan, edge)
  const hasBudget = policy.retries > 0 && client.retry?.budget !== undefined
  return applicable(
    client.timeout === 0 && format === 'nginx' && 'The simulated call has no timeout, which NGINX cannot express.',
    client.propagateDeadline && 'This file cannot express deadline propagation.',
    assumesDeadline(client) &&
      `${exportName(client.to)} uses its callers’ deadlines, ` +
        'so the real caller must send its timeout. This file does not do that.',
    !keepsBackoff(policy, format) && 'The delays before retries differ from the simulated backoff and jitter.',
    hasBudget &&
      (isMesh(format)
        ? 'Envoy’s retry budget limits concurrent retries, not retries per 10 s, so recovery from an outage will differ. ' +
          'Recent versions of Envoy can count over a period: see budget_interval.'
        : 'This file cannot express the simulated retry budget, so recovery from an outage will differ.'),
    ...(format === 'resilience4j'
      ? []
      : [...routeLimitations(plan, edge, format), ...routingLimitations(plan, edge, format)]),
  )
}

/** Exports an edge's timeout, retries and load balancer, if it declares any of them. */
export function createRetryExporters(system: System, edge: Edge): readonly SystemExporter[] {
  const { balancer, retry, timeout, to } = edgeSpec(system.spec, edge)
  if (timeout === 0 && !retry && balancer === 'round-robin') return []
  return bindExporters(system, Object.values(retryExporters), {
    owner: edge,
    service: to,
    path: `${edge.key}.retry`,
    title: `${edge.title} timeout and retry`,
    settingsOf: (plan) => policyOf(plan, edge),
    expresses: listExpressed,
    sizedBy: (format) => (format === 'nginx' ? [`${to}.replicas`] : []),
    limitations: (plan, format) => listLimitations(plan, edge, format),
  })
}
