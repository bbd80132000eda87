import type { Millis } from '../../base/units.ts'
import {
  type AggregateHealth,
  aggregateHealth,
  type CheckSummary,
  type HealthStatus,
  httpStatus,
  type UnknownCheckPolicy,
} from './aggregate.ts'
import { type Check, type CheckConfig, verdictAt } from './check.ts'

/** The health endpoints that a service exposes. */
export type Endpoint = 'basic' | 'detailed' | 'ready' | 'live' | 'startup'

export const endpointPath: Readonly<Record<Endpoint, string>> = {
  basic: '/health',
  detailed: '/health/detailed',
  ready: '/health/ready',
  live: '/health/live',
  startup: '/health/startup',
}

/** A health check registered with a service. */
export interface ServiceCheck {
  readonly name: string
  /** If true, a failure makes the service unhealthy. Otherwise it only degrades the service. */
  readonly critical: boolean
  /** True for a dependency check, false for a check of the process itself. */
  readonly remote: boolean
  /** Component type from the health+json draft. */
  readonly componentType: 'component' | 'datastore' | 'system'
  readonly check: Check
  readonly config: CheckConfig
}

/** The service state that health endpoints report on. */
export interface Service {
  readonly name: string
  readonly checks: readonly ServiceCheck[]
  /** True once startup is complete. */
  readonly started: boolean
  /** True during shutdown, while the service finishes in-flight requests. */
  readonly draining: boolean
}

/** Which checks an endpoint includes: process checks only, those plus critical dependencies, or all. */
export type CheckScope = 'own' | 'critical' | 'all'

export interface EndpointRules {
  /** With any scope other than `own`, a dependency outage can restart the service. */
  readonly live: CheckScope
  /** With any scope other than `own`, an outage of a shared dependency can remove every replica from rotation. */
  readonly ready: CheckScope
  /** How unknown checks are treated. Liveness always ignores them, so they never cause a restart. */
  readonly unknown: UnknownCheckPolicy
}

/** The result of evaluating a health endpoint. */
export interface EndpointResponse {
  readonly endpoint: Endpoint
  readonly status: HealthStatus
  /** HTTP status. */
  readonly http: number
  /** The checks included in the result. */
  readonly read: readonly ServiceCheck[]
  readonly counts: AggregateHealth
  /** Set if the lifecycle state makes the response unhealthy regardless of the checks. */
  readonly because?: 'starting' | 'draining'
}

const isInScope = (reads: CheckScope, { critical, remote }: ServiceCheck): boolean =>
  reads === 'all' || !remote || (reads === 'critical' && critical)

/** Returns the checks that an endpoint includes. The startup endpoint includes none. */
export function selectChecks(endpoint: Endpoint, service: Service, rules: EndpointRules): readonly ServiceCheck[] {
  if (endpoint === 'startup') return []
  if (endpoint === 'basic' || endpoint === 'detailed') return service.checks
  return service.checks.filter((check) => isInScope(rules[endpoint], check))
}

/**
 * Evaluates an endpoint from cached check results. Readiness also fails while the service is starting or draining, and
 * startup fails while it is starting. Liveness ignores both states.
 */
export function evaluateEndpoint(
  endpoint: Endpoint,
  service: Service,
  rules: EndpointRules,
  now: Millis,
): EndpointResponse {
  const read = selectChecks(endpoint, service, rules)
  const summaries: readonly CheckSummary[] = read.map(({ check, config, critical }) => ({
    critical,
    verdict: verdictAt(check, config, now),
  }))
  const counts = aggregateHealth(summaries, endpoint === 'live' ? 'passes' : rules.unknown)
  const because = reasonOf(endpoint, service)
  const status = because === undefined ? counts.status : 'unhealthy'
  const response = { endpoint, status, http: httpStatus[status], read, counts }
  return because === undefined ? response : { ...response, because }
}

function reasonOf(endpoint: Endpoint, { started, draining }: Service): 'starting' | 'draining' | undefined {
  if ((endpoint === 'ready' || endpoint === 'startup') && !started) return 'starting'
  return endpoint === 'ready' && draining ? 'draining' : undefined
}
