import type { Millis } from '../../../base/units.ts'
import { applicable, fileText, formatComments, formatSeconds, kubernetesName } from '../../../formats/export.ts'
import { destinationRuleLines, envoyClusterFields } from '../cluster.ts'
import { formatDecimal } from '../format.ts'
import { formatEnvoyMatch, formatIstioMatch, type Match } from '../match.ts'
import { type Backoff, type RetryPolicy, retriedStatuses, totalBackoff } from './policy.ts'

/**
 * Envoy's `5xx` condition also retries timeouts, so narrower policies must list status codes instead. A 429 from
 * another Envoy is retried only with `envoy-ratelimited` (`RetryStateImpl::wouldRetryFromHeaders`).
 * gRPC reports its errors with HTTP status 200, so they need conditions of their own.
 */
function conditionsOf({ retriesRateLimited, retryOn }: RetryPolicy): Record<'on' | 'codes', readonly string[]> {
  const all = Object.values(retryOn).every(Boolean)
  return {
    on: applicable(
      all && '5xx',
      retryOn.timeouts && 'reset',
      retryOn.connect && 'connect-failure',
      retryOn.rejections && 'unavailable',
      retryOn.errors && 'internal',
      all && 'cancelled,deadline-exceeded',
      retriesRateLimited && 'resource-exhausted',
      retriesRateLimited && 'envoy-ratelimited',
    ),
    codes: applicable(...(all ? [] : retriedStatuses(retryOn)), retriesRateLimited && '429'),
  }
}

/** Envoy requires a positive base interval. */
const baseInterval = ({ base }: Backoff): Millis => Math.max(1, base)

/** Istio cannot set `max_interval`, so Envoy's default of ten times the base applies. */
export const istioBackoff = (backoff: Backoff): Backoff => ({
  base: baseInterval(backoff),
  max: 10 * baseInterval(backoff),
  low: 0,
  high: 1,
})

const jitterNote = ({ backoff, retries }: RetryPolicy): string | undefined =>
  retries > 0 && backoff.base > 1 && backoff.low > 0
    ? 'Envoy waits for a random 0% to 100% of each backoff, so it retries sooner than the simulation on average.'
    : undefined

export const ANY_METHOD_WARNING =
  'Warning: every method is retried, including POST. Use this only for idempotent requests.'

/** A request whose connection failed was never sent, so it is safe to retry. */
const methodNote = ({ retries, retryOn: { errors, rejections, timeouts } }: RetryPolicy): string | undefined =>
  retries > 0 && (errors || rejections || timeouts) ? ANY_METHOD_WARNING : undefined

const hasAttemptTimeout = ({ perAttempt, timeout }: RetryPolicy): boolean => perAttempt && timeout < Infinity

function retryLimit({ budget }: RetryPolicy): string {
  if (budget === 'none') return 'max_retries: 1000 # no budget; without this line at most 3 run at once'
  if (budget === 'minimal') return 'max_retries: 3'
  return `retry_budget:\n        budget_percent: { value: ${formatDecimal(100 * budget)} }\n        min_retry_concurrency: 3`
}

/** Envoy takes the first route that matches, so the exceptions to a path precede it. */
function exemptEnvoyRoutes({ except = [], match }: RetryPolicy, cluster: string): readonly string[] {
  const endpoints = match?.endpoint ? except.flatMap(({ endpoint }) => endpoint ?? []) : []
  return endpoints.flatMap((endpoint) => [
    '# Keep this more specific route first. It has the default timeout of 15 s, so use your own if you have one.',
    `match: ${formatEnvoyMatch(endpoint)}`,
    `route: { cluster: ${cluster} }`,
    '---',
  ])
}

/** Exports an Envoy route and its cluster. */
export function exportEnvoyRetry(policy: RetryPolicy, name = 'next'): string {
  const { backoff, match, retries, summary, timeout, totalTimeout } = policy
  const { on, codes } = conditionsOf(policy)
  return fileText([
    ...formatComments('#', [...summary, methodNote(policy), jitterNote(policy)]),
    ...exemptEnvoyRoutes(policy, name),
    match?.endpoint && `match: ${formatEnvoyMatch(match.endpoint)}`,
    'route:',
    `  cluster: ${name}`,
    totalTimeout < Infinity
      ? `  timeout: ${formatSeconds(totalTimeout)} # all attempts together`
      : '  timeout: 0s # no timeout; the default is 15 s',
    ...(retries > 0
      ? [
          '  retry_policy:',
          `    retry_on: ${applicable(...on, codes.length > 0 && 'retriable-status-codes').join(',')}`,
          codes.length > 0 ? `    retriable_status_codes: [${codes.join(', ')}]` : undefined,
          `    num_retries: ${retries}`,
          hasAttemptTimeout(policy) ? `    per_try_timeout: ${formatSeconds(timeout)}` : undefined,
          '    retry_back_off:',
          `      base_interval: ${formatSeconds(baseInterval(backoff))}`,
          `      max_interval: ${formatSeconds(Math.max(baseInterval(backoff), backoff.max))}`,
        ]
      : []),
    '---',
    '# the cluster',
    `name: ${name}`,
    ...envoyClusterFields(policy),
    'circuit_breakers:',
    '  thresholds:',
    `    - ${retryLimit(policy)}`,
  ])
}

/** Extends a timeout that covers every attempt, if Istio's backoff can be longer than the simulated one. */
function istioRouteTimeout({ backoff, perAttempt, retries, timeout, totalTimeout }: RetryPolicy): Millis {
  const attempts = (retries + 1) * timeout
  if (!perAttempt || backoff.base === 0 || totalTimeout < attempts + totalBackoff(backoff, retries)) return totalTimeout
  return Math.max(totalTimeout, attempts + totalBackoff(istioBackoff(backoff), retries))
}

const OTHER_REQUESTS = '    # Other requests keep the defaults of the mesh.'

/** Exports an Istio VirtualService, and a DestinationRule for the settings of its connections. */
export function exportIstioRetry(policy: RetryPolicy, name = 'next'): string {
  const { backoff, balancer, except = [], match, retries, summary, timeout } = policy
  const { on, codes } = conditionsOf(policy)
  const route = (matches: readonly Match[]): readonly string[] => [
    ...(matches[0]
      ? ['    - match:', ...matches.map((own) => `        - ${formatIstioMatch(own)}`), '      route:']
      : ['    - route:']),
    `        - destination: { host: ${name} }`,
  ]
  const needsRule = timeout < Infinity || balancer !== undefined || policy.budget !== 'none'
  return fileText([
    ...formatComments('#', [
      ...summary,
      retries > 0 ? 'Without retryOn, Istio retries neither a 500 nor a per-try timeout.' : undefined,
      methodNote(policy),
      jitterNote(policy),
      (match ?? except[0]) && 'A host has one VirtualService. Merge the routes of its other calls into this one.',
      except[0] && 'The first matching route applies, so a call’s own route must precede one with the defaults.',
      match?.caller && 'sourceLabels must be labels of the calling pods.',
    ]),
    'apiVersion: networking.istio.io/v1',
    'kind: VirtualService',
    'metadata:',
    `  name: ${kubernetesName(name)}`,
    'spec:',
    `  hosts: [${name}]`,
    '  http:',
    ...(except[0] ? [OTHER_REQUESTS, ...route(except)] : []),
    ...route(match ? [match] : []),
    timeout < Infinity ? `      timeout: ${formatSeconds(istioRouteTimeout(policy))}` : undefined,
    '      retries:',
    `        attempts: ${retries}`,
    ...(retries > 0
      ? [
          hasAttemptTimeout(policy) ? `        perTryTimeout: ${formatSeconds(timeout)}` : undefined,
          `        retryOn: ${[...on, ...codes].join(',')}`,
          `        backoff: ${formatSeconds(baseInterval(backoff))}`,
        ]
      : []),
    ...(match ? [OTHER_REQUESTS, ...route([])] : []),
    ...(needsRule ? ['---', ...destinationRuleLines(policy, name)] : []),
  ])
}
