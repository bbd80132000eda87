import type { Millis } from '../../../base/units.ts'
import type { HasDesignSlot } from '../../../design/driver.ts'
import type { Check, CheckConfig } from '../../../engines/health/check.ts'
import type { CachedResult } from '../../../engines/health/check-run.ts'
import type { Container, ProbeKind } from '../../../engines/health/container.ts'
import type { OutlierDetector } from '../../../engines/health/outlier.ts'
import type { Rotation } from '../../../engines/health/rotation.ts'
import type { ActivityLog } from '../../../kits/activity-log.ts'
import type { ArrowSources } from '../../../kits/arrow-sources.ts'
import type { Latencies } from '../../../kits/latencies.ts'
import type { Tracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { HealthParams } from '../params/index.ts'
import type { HealthConfig } from './config.ts'
import type { HealthEvent, RandomStreamName } from './events.ts'
import type { Failure } from './failure.ts'
import type { LongRequests } from './long-requests.ts'
import type { CheckResultLog } from './results.ts'
import type { StatusHistory } from './strips.ts'
import { BALANCER_CHECK, CHECK_AND_PROBE_COUNT, CHECK_COUNT, LIVENESS_PROBE, STARTUP_PROBE } from './topology.ts'

export type HealthContext = SimContext<HealthParams, HealthEvent, RandomStreamName>

/** Sentinel timestamp for something that has not happened. */
export const NEVER: Millis = -1

/** Replica fault codes. A restart clears any fault. */
export const NOT_FAULTY = 0
/** The process responds to neither requests nor probes. */
export const HUNG = 1
/** Out of memory: the process check and all requests fail. */
export const LEAKING = 2
/** Gray failure: checks pass but requests fail. */
export const GRAY_FAILURE = 3

/** One run of a probe. */
export interface ProbeRun {
  readonly sentAt: Millis
  readonly outcome: 'pending' | 'passed' | 'failed' | 'timedOut'
  /** True if it passed although a non-critical check failed. */
  readonly isDegraded?: boolean
}

/** How many runs of each probe the picture can show. */
export const PROBE_RUNS_KEPT = 6

/** What a request needs from the service's dependencies, such as the cache and the external API. */
export interface RequestNeeds {
  readonly cached: boolean
  readonly needsApi: boolean
  /** Whether every dependency that the request needs was available when it was sent. */
  readonly possible: boolean
}

/** A request that waits for a hung process. */
export interface StalledRequest extends RequestNeeds {
  readonly request: number
  /** Identifies the container run that received it. No later run can respond to it. */
  readonly generation: number
  readonly overdueAt: Millis
  readonly deadline: Millis
}

/** The work that is waiting for a hung process, and that continues if the process resumes without a restart. */
export interface Stall {
  /** For each kind of probe, its latest run that found the process hung, with that run's ID in the event log. */
  probes: Record<number, { readonly run: number; readonly subject: number }>
  /** For each health check, the result that it had cached before the hang. */
  results: Record<number, CachedResult>
  /** By sequence number: the requests whose callers are still waiting. */
  readonly requests: Record<number, StalledRequest>
  /** When each request that was waiting during the hang finishes and frees its thread, earliest first. */
  backlogEnds: readonly Millis[]
}

/** One instance of a service, with its container and health checks. */
export interface Replica {
  readonly host: number
  readonly container: Container
  /** The process check, followed by one check per dependency. */
  readonly checks: readonly Check[]
  /** The states to which the latest recorded transitions of the container and of each check led. */
  readonly reached: { container: string; readonly checks: string[] }
  /** The load balancer's active check of this replica. */
  readonly balancer: Check
  /** The latest finished runs by probe source, oldest first. Frequent checks soon displace them from the shared log. */
  readonly probeRuns: Record<number, readonly ProbeRun[]>
  /** By source: what would make the run in flight fail. Undefined if no fault affects it. */
  readonly pendingFailures: (Failure | undefined)[]
  /** By source: why it last failed. Undefined if no fault affected that run. */
  readonly failures: (Failure | undefined)[]
  /** Why its process was last killed or exited. */
  restartCause: Failure | undefined
  /** Whether its latest kill came from the liveness probe, and not from the startup probe. */
  wasKilledByLiveness: boolean
  /** Why it last failed a request. */
  requestFailure: Failure | undefined
  /** The grace period of its latest termination. */
  grace: { readonly from: Millis; readonly until: Millis }
  /** When the process finishes starting. */
  bootedAt: Millis
  /** NOT_FAULTY, HUNG, LEAKING or GRAY_FAILURE. */
  fault: number
  faultSince: Millis
  faultEvent: number
  readonly stall: Stall
  /** True while the replica is faulty or crashed but still in rotation. */
  undetected: boolean
  /** When a request or probe last found it at its concurrency limit, or NaN if none has. */
  overloadedAt: Millis
  /** Number of requests in flight. */
  inFlight: number
}

/** Traffic event kinds for the System view's animation. */
export const REQUEST_SENT = 0
export const REQUEST_SUCCEEDED = 1
export const REQUEST_FAILED = 2
/** The host of a request that found no pod in rotation. */
export const NO_HOST = -1

/** Returns the code of a host's traffic event in the activity log. */
export const trafficCode = (host: number, kind: number): number => 3 * (host + 1) + kind

/** Cumulative counters for the run. */
export interface HealthTotals {
  requests: number
  served: number
  /** Failed requests by cause: a dependency, an empty rotation (`refused`) or the replica. */
  dependency: number
  refused: number
  replica: number
  /** Requests that failed although their required dependencies were available. */
  needless: number
  /** Requests that found no pod in rotation, although a healthy one could have served them. */
  needlessRefusals: number
  answers: number
  /** Number of lost probes. */
  lost: number
  restarts: number
  /** Containers killed by probes. `falseRestarts` counts the healthy ones among them. */
  kills: number
  falseRestarts: number
  /** Containers killed by probes before startup completed. */
  killsDuringStartup: number
  /** Removals from rotation. `falseRemovals` counts those of healthy replicas. */
  removals: number
  falseRemovals: number
  panics: number
}

/** Counters maintained independently of the engines and checked by the invariants. */
export interface InvariantCounters {
  /** Responses that differ from the independently computed status. */
  wrongResponses: number
  /** Process-only liveness responses that disagree with the process check. */
  livenessViolations: number
  /** Number of executions in progress for each check or probe, indexed by `sourceIndex`. */
  readonly runsInFlight: Int32Array
  maxRunsInFlight: number
  /** Runs that were in flight for longer than their timeout. */
  overdue: number
  /** Requests routed to a replica out of rotation, outside panic mode. */
  misrouted: number
  requestsInFlight: number
}

/** Event numbers and times used to link later events to their causes. */
export interface HealthCauses {
  /** Per dependency: the event that made it slow or took it down. */
  readonly dependency: Float64Array
  /** The event that ended the latest run, indexed by `sourceIndex`. */
  readonly lastResult: Float64Array
  /** Per service and dependency: the event that disconnected them. */
  readonly cut: Float64Array
  /** When a timeout setting last changed. Runs started earlier may exceed the new value. */
  timeoutsAt: Millis
  probeLoss: number
}

/** Complete simulation state of the lab. */
export interface HealthWorld extends HasDesignSlot {
  rules: HealthConfig
  readonly sources: Readonly<Record<'check' | 'container', ArrowSources>>
  readonly replicas: readonly Replica[]
  /** The load balancer's routing pool for each service. */
  readonly rotations: readonly Rotation[]
  readonly outliers: readonly OutlierDetector[]
  /** Next tick time, indexed by `sourceIndex`. Ticks at any other time are stale. */
  readonly planned: Float64Array
  /** Set to 1 if unreachable, indexed by `service * 4 + dependency`. */
  readonly cuts: Uint8Array
  /** Per dependency: when its queued work will be finished. */
  readonly freeAt: Float64Array
  /** Recent latency samples for each check. */
  readonly checkLatencies: readonly Latencies[]
  /** Recent requests and responses, animated in the System view. */
  readonly passing: ActivityLog
  readonly tracking: Tracking
  readonly longRequests: LongRequests
  readonly detections: Latencies
  maxDetectionTime: Millis
  /** The sum of the times at which hangs ended, less those at which hangs began. See `measureHungTime`. */
  hangBalance: Millis
  readonly results: CheckResultLog
  readonly strips: StatusHistory
  readonly totals: HealthTotals
  /** When a request last failed, or NaN if none has. */
  failedAt: Millis
  /** The host of that request, or NO_HOST if it was rejected. */
  failedHost: number
  readonly audit: InvariantCounters
  readonly causes: HealthCauses
  /** Last allocated response id. */
  subjects: number
  requests: number
  loadGeneration: number
  sweepGeneration: number
  watchGeneration: number
}

/** Returns the index of a host's check or probe in arrays that cover all hosts. */
export const sourceIndex = (host: number, source: number): number => host * CHECK_AND_PROBE_COUNT + source

const kinds: readonly ProbeKind[] = ['startup', 'liveness', 'readiness']

/** Maps a source number to its kubelet probe kind. */
export const getProbeKind = (source: number): ProbeKind => kinds[source - STARTUP_PROBE] as ProbeKind

/** Returns a replica's check or probe state for a source number. */
export function getCheckState(replica: Replica, source: number): Check {
  if (source < CHECK_COUNT) return replica.checks[source] as Check
  return source === BALANCER_CHECK ? replica.balancer : replica.container.workers[getProbeKind(source)].check
}

/** Returns the configuration of a check or probe, or undefined if the probe is disabled. */
export function getCheckConfig(rules: HealthConfig, source: number): CheckConfig | undefined {
  if (source < CHECK_COUNT) return rules.checks[source]
  return source === BALANCER_CHECK ? rules.balancer : rules.container.probes[getProbeKind(source)]
}

/** Whether a process runs and has finished starting. */
export const hasBooted = ({ container, bootedAt }: Replica, now: Millis): boolean =>
  container.state !== 'waiting' && now >= bootedAt

/** Probe sources, in the order in which simultaneous ticks fire. */
export const probeSources: readonly number[] = [STARTUP_PROBE, LIVENESS_PROBE, LIVENESS_PROBE + 1, BALANCER_CHECK]
