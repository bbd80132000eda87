import type { Millis } from '../../../base/units.ts'
import { type Check, verdictAt } from '../../../engines/health/check.ts'
import {
  type Endpoint,
  type EndpointResponse,
  evaluateEndpoint,
  type Service,
} from '../../../engines/health/endpoint.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { HealthConfig } from './config.ts'
import { CHECK_COUNT, checkLabels, hostName } from './topology.ts'
import { type HealthContext, type HealthWorld, hasBooted, type Replica, sourceIndex } from './world.ts'

const { flow } = partRegistry.parts

const readParts: readonly Part[] = [flow.readsProcess, flow.readsDb, flow.readsApi, flow.readsCache, flow.readsQueue]

const checkNames = checkLabels.map((label) => label.toLowerCase())

/** Adapts a replica to the `Service` interface that endpoints evaluate. */
export const toEndpointService = (replica: Replica, rules: HealthConfig, now: Millis): Service => ({
  name: hostName(replica.host),
  checks: replica.checks.map((check, source) => ({
    name: checkNames[source] ?? '',
    critical: rules.critical[source] === true,
    remote: source > 0,
    componentType: source === 0 ? 'system' : source === 2 ? 'component' : 'datastore',
    check,
    config: rules.checks[source] as HealthConfig['balancer'],
  })),
  started: hasBooted(replica, now),
  draining: replica.container.state === 'stopping',
})

/** Evaluates a replica's endpoint and records the path through the flowchart. `fresh` replaces the cached results. */
export function serveHealthEndpoint(
  world: HealthWorld,
  ctx: HealthContext,
  host: number,
  endpoint: Endpoint,
  subject: number,
  fresh?: readonly Check[],
): EndpointResponse {
  const { now } = ctx
  const stored = world.replicas[host] as Replica
  const replica = fresh ? { ...stored, checks: fresh } : stored
  const { rules } = world
  const response = evaluateEndpoint(endpoint, toEndpointService(replica, rules, now), rules.endpoints, now)
  for (const { check, config } of response.read) {
    const source = check.id - host * CHECK_COUNT
    const passes = verdictAt(check, config, now) === 'pass' ? 1 : 0
    const age = now - check.finished
    ctx.recordPart(readParts[source] as Part, subject, passes, age >= 0 ? age : 0)
    if (
      passes === 0 &&
      check === stored.checks[source] &&
      (world.causes.lastResult[sourceIndex(host, source)] as number) > 0
    )
      ctx.because(world.causes.lastResult[sourceIndex(host, source)] as number)
  }
  const { criticalFailing, othersFailing } = response.counts
  if (response.read.length > 0) ctx.recordPart(flow.asks, subject, host, criticalFailing, othersFailing)
  ctx.recordPart(
    response.status === 'unhealthy' ? flow.fails : response.status === 'degraded' ? flow.degrades : flow.passes,
    subject,
    host,
    criticalFailing,
    othersFailing,
  )
  world.totals.answers += 1
  audit(world, replica, response, now)
  return response
}

/** Recomputes the expected status independently of the engine, and counts mismatches for the invariants. */
function audit(
  { audit: account, rules }: HealthWorld,
  replica: Replica,
  response: EndpointResponse,
  now: Millis,
): void {
  const { checks } = replica
  const { endpoint } = response
  if (endpoint === 'live' && rules.endpoints.live === 'own') {
    const own = (checks[0] as Check).verdict === 'fail' ? 503 : 200
    if (response.http !== own) account.livenessViolations += 1
  }
  const lenient = endpoint === 'live' || rules.endpoints.unknown === 'passes'
  let worst = 0
  for (let source = 0; source < CHECK_COUNT; source += 1) {
    if (!isRead(endpoint, rules, source)) continue
    const bad = severity(checks[source] as Check, rules, source, lenient, now)
    if (bad > worst) worst = bad
  }
  if (
    endpoint !== 'live' &&
    (now < replica.bootedAt || (endpoint === 'ready' && replica.container.state === 'stopping'))
  )
    worst = 2
  if (response.status !== (['healthy', 'degraded', 'unhealthy'] as const)[worst]) account.wrongResponses += 1
  if (response.http !== (worst === 2 ? 503 : 200)) account.wrongResponses += 1
}

function isRead(endpoint: Endpoint, { critical, endpoints }: HealthConfig, source: number): boolean {
  if (endpoint === 'startup') return false
  if (source === 0 || endpoint === 'basic' || endpoint === 'detailed') return true
  const reads = endpoints[endpoint]
  return reads === 'all' || (reads === 'critical' && critical[source] === true)
}

/** Returns a check's effect on overall health: 0 healthy, 1 degraded or 2 unhealthy. */
function severity(
  check: Check,
  { checks, critical, endpoints }: HealthConfig,
  source: number,
  lenient: boolean,
  now: Millis,
) {
  const limit = checks[source]?.staleAfter ?? 0
  const known = check.verdict !== 'unknown' && !(limit > 0 && now - check.finished > limit)
  if (known) return check.verdict === 'pass' ? 0 : critical[source] ? 2 : 1
  if (lenient) return 0
  if (endpoints.unknown === 'degrades') return 1
  return critical[source] ? 2 : 1
}
