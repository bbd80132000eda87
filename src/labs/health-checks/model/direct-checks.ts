import type { Millis } from '../../../base/units.ts'
import type { Check } from '../../../engines/health/check.ts'
import { type Endpoint, selectChecks } from '../../../engines/health/endpoint.ts'
import { executeCheck } from './checks.ts'
import { dependencyResponse } from './dependencies.ts'
import type { Failure } from './failure.ts'
import { toEndpointService } from './responses.ts'
import { CHECK_COUNT } from './topology.ts'
import type { HealthContext, HealthWorld, Replica } from './world.ts'

/** The result of the checks that one probe runs itself. */
export interface DirectChecks {
  /** How long the endpoint waits for its dependencies. */
  readonly duration: Millis
  /** The replica's checks, with the new results in place of the cached ones. */
  readonly checks: readonly Check[]
  /** By source, as in `Replica`, with the new reasons in place of the cached ones. */
  readonly failures: readonly (Failure | undefined)[]
  /** What delayed the slowest check. */
  readonly delay: Failure | undefined
}

/**
 * Queries every dependency in an endpoint's scope. Each check fails at its own timeout. Sequential checks add up their
 * durations, but all take their place in the dependencies' queues when the probe arrives.
 */
export function runDirectChecks(
  world: HealthWorld,
  ctx: HealthContext,
  host: number,
  endpoint: Endpoint,
): DirectChecks {
  const { now, params } = ctx
  const replica = world.replicas[host] as Replica
  const checks = [...replica.checks]
  const service = toEndpointService(replica, world.rules, now)
  const failures = [...replica.failures]
  let duration = 0
  let longest = 0
  let delay: Failure | undefined
  for (const { check, config, remote } of selectChecks(endpoint, service, world.rules.endpoints)) {
    if (!remote) continue
    const source = check.id - host * CHECK_COUNT
    executeCheck(world, ctx, host, source, params.checkCost)
    const { after, good, failure } = dependencyResponse
    const waited = Math.min(after, config.timeout)
    duration = params.checkMode === 'sequential' ? duration + waited : Math.max(duration, waited)
    checks[source] = { ...check, verdict: good && after < config.timeout ? 'pass' : 'fail', finished: now }
    failures[source] = failure
    if (waited > longest) [longest, delay] = [waited, failure]
    const fault = world.causes.dependency[source - 1] as number
    if (fault > 0) ctx.because(fault)
  }
  return { duration, checks, failures, delay }
}
