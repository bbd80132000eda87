import type { Millis } from '../../../base/units.ts'
import type { HasCode } from '../../../design/code/project.ts'
import type { HasDesignSlot } from '../../../design/driver.ts'
import { createHpa, type Hpa } from '../../../engines/autoscaling/hpa/hpa.ts'
import {
  type CheckResult,
  createJudge,
  type JudgeState,
  type ResponseStats,
} from '../../../engines/canary-analysis/judge.ts'
import type { Analysis } from '../../../engines/rollout/analysis.ts'
import { createPods, type Pods } from '../../../engines/rollout/pods.ts'
import { canaryShare, isRouted, type RolloutCommand } from '../../../engines/rollout/rollout.ts'
import { createRollout, type Rollout, type RolloutConfig } from '../../../engines/rollout/state.ts'
import { countStaleEndpoints, type StaleEndpoints } from '../../../engines/rollout/termination.ts'
import { meanRate } from '../../../kits/load.ts'
import { createTracking, type Tracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import { isKilledWhileStarting, type ReleaseParams, toRolloutConfig } from '../params/index.ts'

export const streams = ['load', 'answers', 'pods', 'faults', 'tracking'] as const
/** Interval at which requests are aggregated and the controller runs. */
export const TICK_INTERVAL: Millis = 1000

export type Version = 1 | 2

export type ReleaseEvent =
  | { readonly type: 'tick' }
  | { readonly type: 'sendOne' }
  | ({ readonly type: 'command' } & RolloutCommand)
  /** Version 0 selects both versions. */
  | { readonly type: 'kill'; readonly pods: number; readonly version: number }

export type ReleaseContext = SimContext<ReleaseParams, ReleaseEvent, (typeof streams)[number]>

/** One version's responses and pod counts in one second. `crashes` is cumulative. */
export type VersionStats = ResponseStats & Readonly<Record<'pods' | 'available' | 'crashes', number>>

/**
 * Statistics for the second ending at `at`, with version 2's traffic fraction and the cumulative number of affected
 * users.
 */
export type PerSecondStats = Readonly<Record<Version, VersionStats> & Record<'at' | 'share' | 'hurt', number>>

/** A recorded check. `isFailure` says whether it counts towards the failure limit. */
export type AnalysisCheckRecord = CheckResult &
  Readonly<Record<'number' | 'at' | 'event', number>> & { readonly isFailure: boolean }

/**
 * When a version last returned errors and at what true rate, and when its pods last rejected requests and with what
 * demand and capacity per second. Times are NaN until then.
 */
type RequestFailures = Record<'erredAt' | 'errorRate' | 'rejectedAt' | 'demand' | 'capacity', number>

const createFailures = (): RequestFailures => ({ erredAt: NaN, errorRate: 0, rejectedAt: NaN, demand: 0, capacity: 0 })

type Quality = Pick<ReleaseParams, 'newErrors' | 'leakAfter' | 'leakTo'>

export interface ReleaseWorld extends HasDesignSlot, HasCode {
  /** Built-in analysis that the user's design is compared with. */
  reference?: Analysis
  /** Step weights (in percent) up to the last one that the user's design chose. */
  widened?: readonly number[]
  /** Effective configuration, including the autoscaler's replica count. */
  readonly config: RolloutConfig
  readonly rollout: Rollout
  readonly pods: Record<Version, Pods>
  /** Pods that are no longer ready but still receive traffic, because of the endpoint removal lag. */
  readonly staleEndpoints: Record<Version, readonly StaleEndpoints[]>
  readonly hpa: Hpa
  /** Recent per-second statistics, oldest first. */
  readonly seconds: PerSecondStats[]
  /**
   * State of the current analysis: the judge, how far it has read, and all failed checks plus the most recent others.
   */
  judge: JudgeState
  readUntil: Millis
  checks: AnalysisCheckRecord[]
  /** The outcomes of the failed checks of the latest release that was rolled back. */
  failedChecks: readonly CheckResult['outcome'][]
  /** The progress deadline that a release last exceeded. */
  missedDeadline: Millis
  readonly failures: Record<Version, RequestFailures>
  /** When version 2 was last released, rolled back and promoted. NaN if that has not happened. */
  release: Record<'at' | 'undone' | 'promoted', Millis>
  /** Randomly drawn quality of version 2, used when the `surprise` parameter is on. */
  surprise: Quality | undefined
  /** How many promoted releases have taken version 1's place. */
  adopted: number
  /** The error rate that version 1 took over from a promoted release, if it differs from `oldErrors`. */
  inheritedErrors: number | undefined
  /** Requests that the user has sent by hand in the current second. */
  manualRequests: number
  readonly tracking: Tracking
  /** `refused` includes the `badGateway` requests, which were routed to a stopped pod. */
  readonly calls: Record<
    'offered' | 'good1' | 'good2' | 'failed' | 'refused' | 'badGateway' | 'hurt' | 'expectedHurt',
    number
  >
  readonly totals: Record<
    'passes' | 'good' | 'bad' | 'unclear' | 'mostPods' | 'extraPods' | 'needlessRollbacks',
    number
  >
  /** Status before the controller last ran. Invariants compare it with the current status. */
  statusBefore: ReturnType<typeof getRolloutStatus>
}

/** Summarises a rollout. Pod counts cover both versions and exclude terminating pods. */
export const getRolloutStatus = ({ canary, replicas, stable, state, weight }: Rollout) => ({
  pods: canary.desired + stable.desired,
  available: canary.available + stable.available,
  replicas,
  weight,
  state,
})

/** Creates the initial state, with all pods running version 1. */
export function createWorld(params: ReleaseParams): ReleaseWorld {
  const rollout = createRollout(params.replicas, 0)
  return {
    config: toRolloutConfig(params),
    rollout,
    pods: { 1: createPods(params.replicas, 0), 2: createPods(0, 0) },
    staleEndpoints: { 1: [], 2: [] },
    hpa: createHpa(),
    seconds: [],
    judge: createJudge(),
    readUntil: 0,
    checks: [],
    failedChecks: [],
    missedDeadline: params.deadline,
    failures: { 1: createFailures(), 2: createFailures() },
    adopted: 0,
    release: { at: NaN, undone: NaN, promoted: NaN },
    surprise: undefined,
    inheritedErrors: undefined,
    manualRequests: 0,
    tracking: createTracking(),
    calls: { offered: 0, good1: 0, good2: 0, failed: 0, refused: 0, badGateway: 0, hurt: 0, expectedHurt: 0 },
    totals: { passes: 0, good: 0, bad: 0, unclear: 0, mostPods: params.replicas, extraPods: 0, needlessRollbacks: 0 },
    statusBefore: getRolloutStatus(rollout),
  }
}

/**
 * Updates the effective configuration in place. Steps chosen by a user design are followed by the higher planned steps.
 */
export function updateRolloutConfig(
  { config, widened = [] }: ReleaseWorld,
  params: ReleaseParams,
  replicas = config.replicas,
): void {
  const planned = toRolloutConfig(params, replicas)
  const weights = [...widened, ...planned.weights.filter((weight) => weight > (widened.at(-1) ?? 0))]
  Object.assign(config, planned, { weights })
}

/** The replica set of a version. */
export const getReplicaSet = ({ rollout }: ReleaseWorld, version: Version) =>
  rollout.stable.version === version ? rollout.stable : rollout.canary

/** Number of a version's pods that the load balancer routes to. */
export const countEndpoints = ({ pods, staleEndpoints }: ReleaseWorld, version: Version): number =>
  staleEndpoints[version].reduce((sum, { count }) => sum + count, pods[version].ready)

/** Fraction of a version's requests that are routed to a stopped pod and get a 502. */
export function getBadGatewayRatio(world: ReleaseWorld, version: Version, now: Millis): number {
  const { dead } = countStaleEndpoints(world.staleEndpoints[version], now)
  return dead > 0 ? dead / countEndpoints(world, version) : 0
}

/** Fraction of traffic that a version receives. */
export function getTrafficShare(world: ReleaseWorld, version: Version): number {
  const { config, rollout } = world
  const share = canaryShare(
    rollout,
    config,
    countEndpoints(world, rollout.stable.version),
    countEndpoints(world, rollout.canary.version),
  )
  return version === rollout.canary.version ? share : 1 - share
}

/** The true error rate of a version at a time. The controller never sees it. */
export function trueErrorRate(world: ReleaseWorld, params: ReleaseParams, version: Version, now: Millis): number {
  if (version === 1) return world.inheritedErrors ?? params.oldErrors
  const { leakAfter, leakTo, newErrors } = (params.surprise && world.surprise) || params
  return leakAfter > 0 && now - world.release.at > leakAfter ? leakTo : newErrors
}

/** Whether version 2 is no worse than version 1, so that nothing calls for a rollback. */
export const isHealthyRelease = (world: ReleaseWorld, params: ReleaseParams, now: Millis): boolean =>
  trueErrorRate(world, params, 2, now) <= params.oldErrors &&
  params.slowdown <= 1 &&
  params.crashAfter === 0 &&
  !params.neverReady &&
  !isKilledWhileStarting(params)

/** Whether max surge and max unavailable limit the pods. */
export const hasRollingLimits = (set: ReleaseParams): boolean => !isRouted(set) && set.strategy !== 'recreate'

/** Fraction of a version's requests that exceed the capacity of its pods. */
export function getOverloadRatio(world: ReleaseWorld, params: ReleaseParams, version: Version, now: Millis): number {
  const rate = meanRate(params, now, now + TICK_INTERVAL) * getTrafficShare(world, version)
  return rate > 0 ? Math.max(0, 1 - (countEndpoints(world, version) * params.capacity) / rate) : 0
}
