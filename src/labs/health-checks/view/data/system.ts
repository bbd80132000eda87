import type { Millis } from '../../../../base/units.ts'
import type { ContainerState } from '../../../../engines/health/container-machine.ts'
import type { CheckScope } from '../../../../engines/health/endpoint.ts'
import { recentActivity } from '../../../../kits/activity-log.ts'
import { findRecentResults, PASSED } from '../../model/results.ts'
import { isAvailable } from '../../model/rotation.ts'
import {
  BALANCER_CHECK,
  dependencies,
  getServiceIndex,
  hostName,
  LIVENESS_PROBE,
  READINESS_PROBE,
  serviceNames,
} from '../../model/topology.ts'
import {
  GRAY_FAILURE,
  getCheckConfig,
  getCheckState,
  type HealthWorld,
  HUNG,
  hasBooted,
  LEAKING,
  REQUEST_FAILED,
  REQUEST_SENT,
  type Replica,
  sourceIndex,
} from '../../model/world.ts'
import type { HealthParams } from '../../params/index.ts'

/** What is true of a pod's process, whatever its probes say. */
export type PodCondition = 'healthy' | 'hung' | 'leaking' | 'gray' | 'full' | 'booting' | 'down'

/** One pod in the System view. */
export interface Pod {
  readonly host: number
  readonly name: string
  readonly condition: PodCondition
  readonly state: ContainerState
  /** Whether the pod receives traffic. */
  readonly serves: boolean
  readonly restarts: number
  /** The consecutive failures of each of the frame's `probes`, or undefined before its first result. */
  readonly probeFailures: readonly (number | undefined)[]
  /** Whether each of the latest runs of those probes passed, oldest first. */
  readonly probeResults: readonly (readonly boolean[])[]
}

/** Data for one frame of the System view. */
export interface HealthSystemFrame {
  readonly now: Millis
  /** User requests per second. */
  readonly rate: number
  /** Ordered by service. */
  readonly pods: readonly Pod[]
  /** The names of the probes that are turned on, and the kinds of those that also check dependencies. */
  readonly probes: readonly string[]
  readonly probesOfDependencies: readonly string[]
  /** The fraction of probes that the network loses. */
  readonly probeLoss: number
  /** The services that are in panic mode. */
  readonly panics: readonly string[]
  readonly restarts: number
  readonly failed: number
  /** States of the database, API, cache and queue, in that order. */
  readonly dependencies: readonly HealthParams['db'][]
  readonly passages: readonly { readonly at: Millis; readonly nth: number; readonly tone?: 'fine' | 'failed' }[]
}

const RESULTS_SHOWN = 4
/** Threads free up many times a second, so the instantaneous status would flicker. */
const FULL_SHOWN_FOR: Millis = 1000

interface ProbeRow {
  readonly name: string
  readonly kind: string
  readonly source: number
  readonly scope: CheckScope | 'none'
}

function listProbes({ rules }: HealthWorld, { liveReads, readyReads, rotationBy }: HealthParams): readonly ProbeRow[] {
  const routing: ProbeRow =
    rotationBy === 'active'
      ? { name: 'Active check', kind: 'the load balancer', source: BALANCER_CHECK, scope: rules.endpoints.ready }
      : { name: 'Readiness probe', kind: 'readiness', source: READINESS_PROBE, scope: readyReads }
  const liveness: ProbeRow = { name: 'Liveness probe', kind: 'liveness', source: LIVENESS_PROBE, scope: liveReads }
  return [routing, liveness].filter(({ scope }) => scope !== 'none')
}

const faults: Readonly<Record<number, PodCondition>> = { [HUNG]: 'hung', [LEAKING]: 'leaking', [GRAY_FAILURE]: 'gray' }

function conditionOf(replica: Replica, { sharedThreads }: HealthParams, now: Millis): PodCondition {
  if (replica.container.state === 'waiting') return 'down'
  const running = sharedThreads && now - replica.overloadedAt < FULL_SHOWN_FOR ? 'full' : 'healthy'
  return faults[replica.fault] ?? (hasBooted(replica, now) ? running : 'booting')
}

function countFailures({ results, rules }: HealthWorld, replica: Replica, source: number): number | undefined {
  // A kill resets the liveness probe, but its failures are the reason for the kill.
  if (source === LIVENESS_PROBE && replica.container.state === 'stopping') {
    const [latest = -1] = findRecentResults(results, sourceIndex(replica.host, source), 1)
    const isCause = (results.at[latest] ?? -1) >= replica.container.startedAt && results.outcome[latest] !== PASSED
    return isCause ? getCheckConfig(rules, source)?.fall : undefined
  }
  const { consecutive, last } = getCheckState(replica, source)
  if (last === 'none') return undefined
  return last === 'pass' ? 0 : consecutive || undefined
}

/** Builds a view frame from the simulation state. */
export function readSystemFrame(world: HealthWorld, params: HealthParams, now: Millis): HealthSystemFrame {
  const { passing, replicas, results, rotations, totals } = world
  const probes = listProbes(world, params)
  return {
    now,
    rate: params.arrivalRate,
    pods: replicas
      .toSorted((a, b) => getServiceIndex(a.host) - getServiceIndex(b.host))
      .map((replica) => ({
        host: replica.host,
        name: hostName(replica.host),
        condition: conditionOf(replica, params, now),
        state: replica.container.state,
        serves: rotations[getServiceIndex(replica.host)]?.panic === true || isAvailable(world, replica.host),
        restarts: replica.container.restarts,
        probeFailures: probes.map(({ source }) => countFailures(world, replica, source)),
        probeResults: probes.map(({ source }) =>
          findRecentResults(results, sourceIndex(replica.host, source), RESULTS_SHOWN)
            .map((at) => results.outcome[at] === PASSED)
            .reverse(),
        ),
      })),
    probes: probes.map(({ name }) => name),
    probesOfDependencies: probes.filter(({ scope }) => scope !== 'own').map(({ kind }) => kind),
    probeLoss: probes.length > 0 ? params.probeLoss : 0,
    panics: serviceNames.filter((_, service) => rotations[service]?.panic),
    restarts: totals.restarts,
    failed: totals.dependency + totals.refused + totals.replica,
    dependencies: dependencies.map((name) => params[name]),
    passages: recentActivity(passing, now).map(([what, nth, at]) =>
      what === REQUEST_SENT ? { at, nth } : { at, nth, tone: what === REQUEST_FAILED ? 'failed' : 'fine' },
    ),
  }
}
