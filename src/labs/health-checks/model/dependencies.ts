import type { Millis } from '../../../base/units.ts'
import type { HealthParams } from '../params/index.ts'
import type { Failure } from './failure.ts'
import { dependencies, getServiceIndex } from './topology.ts'
import type { HealthContext, HealthWorld } from './world.ts'

export const CONNECTION_REFUSED_LATENCY: Millis = 2

/** A call fails if it would queue for longer than this (HikariCP's `connectionTimeout`). */
export const MAX_QUEUE_WAIT: Millis = 30_000

/**
 * Reusable result of `callDependency`: the latency (Infinity if there is no response), whether the call succeeded, and
 * what failed or delayed it.
 */
export const dependencyResponse = { after: 0, good: true, failure: undefined as Failure | undefined }

/** Whether a service is cut off from a dependency. */
export const isPartitioned = (world: HealthWorld, service: number, dependency: number): boolean =>
  world.cuts[service * dependencies.length + dependency] === 1

/** Returns a dependency's state as seen by a service. An unreachable dependency counts as down. */
export function dependencyState(world: HealthWorld, params: HealthParams, service: number, dependency: number) {
  const name = dependencies[dependency]
  return name === undefined || isPartitioned(world, service, dependency) ? 'down' : params[name]
}

/** Whether a dependency is up, or slow but still within the request timeout. */
export function isDependencyUsable(
  world: HealthWorld,
  params: HealthParams,
  service: number,
  dependency: number,
): boolean {
  const state = dependencyState(world, params, service, dependency)
  return state === 'up' || (state === 'slow' && params.slowLatency < params.patience)
}

/**
 * Simulates a call that occupies a dependency for `cost`, and writes the result to `dependencyResponse`. The response
 * time is the larger of the latency and the time to clear the queue.
 */
export function callDependency(
  world: HealthWorld,
  ctx: HealthContext,
  host: number,
  dependency: number,
  cost: Millis,
): void {
  const { now, params, random } = ctx
  const state = dependencyState(world, params, getServiceIndex(host), dependency)
  const scatter = 0.5 + random.queries.uniform()
  dependencyResponse.good = state !== 'down'
  if (state === 'down') {
    dependencyResponse.after = params.downKind === 'silent' ? Infinity : CONNECTION_REFUSED_LATENCY
    const reason = params[dependencies[dependency]!] === 'down' ? 'down' : 'unreachable'
    dependencyResponse.failure = { reason, host, dependency }
    return
  }
  const free = world.freeAt[dependency] as number
  if (free - now > MAX_QUEUE_WAIT) {
    dependencyResponse.after = MAX_QUEUE_WAIT
    dependencyResponse.good = false
    dependencyResponse.failure = { reason: 'busy', host, dependency }
    return
  }
  const done = (free > now ? free : now) + cost
  world.freeAt[dependency] = done
  const latency = state === 'slow' ? params.slowLatency : params.latency * scatter
  const queueTime = done - now
  dependencyResponse.after = queueTime > latency ? queueTime : latency
  const reason = queueTime > latency ? 'busy' : state === 'slow' ? 'slow' : undefined
  dependencyResponse.failure = reason && { reason, host, dependency }
}
