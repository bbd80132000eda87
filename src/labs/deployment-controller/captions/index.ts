import { formatCount, formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import {
  type Caption,
  type CaptionOf,
  defineCaption,
  defineResponse,
  inPast,
  isCalm,
  joinCaptions,
  selectTone,
} from '../../../contract/caption.ts'
import { asStandIn, type Numbers, type PartOccurrence } from '../../../contract/run-state.ts'
import { meanTime } from '../../../engines/canary-analysis/judge.ts'
import { getRolloutSteps, isReleasing } from '../../../engines/rollout/rollout.ts'
import { countStaleEndpoints, errorWindow } from '../../../engines/rollout/termination.ts'
import { partRegistry } from '../diagrams/parts.ts'
import {
  countEndpoints,
  getOverloadRatio,
  getTrafficShare,
  isHealthyRelease,
  type ReleaseEvent,
  type ReleaseWorld,
  trueErrorRate,
  type Version,
} from '../model/world.ts'
import {
  describeRollbackCause,
  findRollback,
  type ReleaseState,
  type RollbackCause,
  readRollbackCause,
} from './causes.ts'

const { judge, machine, reconcile } = partRegistry.parts

/** The error rate from which a stable version no longer counts as healthy. Lower rates are background errors. */
const UNHEALTHY_ERROR_RATE = 0.05
/** How long a caption reports requests that a release made fail. Releases play at ten times real speed or more. */
const HARM_NOTICE_SECONDS = 15

/**
 * `hurt` counts affected requests over the whole run, including those from overload, so a pipeline's caption omits it.
 */
type Affected = Numbers<'hurt'> & { readonly isPipeline: boolean }
type Canary = Numbers<'canaryVersion' | 'canaryShare'> & Affected & { readonly isHealthy: boolean }
/** Set where a canary without a router gets a share of the traffic that differs from its weight. */
type Rounding = { readonly plannedWeight: number | undefined }

function describeReleaseImpact({ hurt, isPipeline }: Affected): string {
  if (isPipeline) return 'Another release will follow.'
  return hurt > 0 ? `Failures affected ${formatCount(hurt, 'users')}.` : 'No user was affected.'
}

const describeShare = ({ canaryShare }: Canary): string => `${formatQuantity(canaryShare, 'share')} of the traffic`
const describeRounding = ({ plannedWeight }: Rounding): string =>
  plannedWeight === undefined
    ? ''
    : ` Its weight is ${plannedWeight}%, but without a router traffic is split by whole pods.`

/** In a pipeline, the first release follows before this can be read. */
export const unreleased = inPast(
  defineCaption(
    'unreleased',
    'fine',
    ({ isPipeline }: Affected) => `**Version 1** ${isPipeline ? 'started with' : 'serves'} all traffic.`,
  ),
  ({ isPipeline }) => isPipeline,
)

export const promoted = inPast(
  defineCaption('promoted', 'fine', () => 'The release was **promoted**, and took the old version’s place.'),
)

export const stable = defineCaption(
  'stable',
  ({ hurt }) => (hurt > 0 ? 'caution' : 'fine'),
  (data: Affected & Numbers<'stableVersion' | 'badGateway'>) =>
    `Version ${data.stableVersion} is **stable**` +
    (data.badGateway > 0
      ? `. ${formatCount(data.badGateway, 'requests')} got a 502 from stopped pods.`
      : ' and is no longer analysed.') +
    ` ${describeReleaseImpact(data)}`,
)

/**
 * `isRepeat` means that a pipeline has released the version again. It then cycles through the phases too fast to read.
 */
type Rollback = Canary &
  RollbackCause & { readonly phase: 'aborting' | 'done' | 'retrying'; readonly isRepeat: boolean }

const rolledBack = inPast(
  defineResponse(
    'rolledBack',
    ({ isHealthy, phase }) =>
      selectTone({ failed: phase === 'aborting', caution: phase === 'retrying' && !isHealthy, idle: true }),
    (data: Rollback) => {
      const version = `Version ${data.canaryVersion}`
      const cause = describeRollbackCause(data)
      if (data.phase === 'aborting')
        return `${version} is **aborted** and has ${describeShare(data)}, because ${cause}. ${describeReleaseImpact(data)}`
      const verb = data.isHealthy ? 'was' : 'keeps being'
      if (data.isRepeat) return `${version} ${verb} **rolled back and released again**. Last time, ${cause}.`
      // A pipeline's next release follows soon, and its caption gives the detail.
      if (data.isPipeline && data.cause === 'checks')
        return `${version} was **rolled back** after ${formatCount(data.failedChecks, 'failed checks')}.`
      return `${version} was **rolled back** because ${cause}.${data.isPipeline ? '' : ` ${describeReleaseImpact(data)}`}`
    },
  ),
  ({ isRepeat, phase }) => phase === 'done' && !isRepeat,
)

const stalled = defineCaption(
  'stalled',
  'suspect',
  (data: Canary & Numbers<'deadline'>) =>
    `Version ${data.canaryVersion} is **stalled**, because no new pod became available for ` +
    `${formatDuration(data.deadline)}. ` +
    `That alone does not roll it back. ${describeReleaseImpact(data)}`,
)

const paused = defineCaption(
  'paused',
  ({ isHealthy }) => (isHealthy ? 'idle' : 'caution'),
  (data: Canary & Rounding & { readonly isInconclusive: boolean }) =>
    `Version ${data.canaryVersion} is **paused** with ${describeShare(data)}` +
    `${data.isInconclusive ? ', because its analysis is inconclusive' : ''}.${describeRounding(data)} Resume ` +
    'or abort the release.',
)

type Releasing = Canary &
  Rounding &
  Numbers<'canaryPods' | 'failuresLeft'> & {
    /** The outcome of the latest check, if it failed. */
    readonly failedCheck: string | undefined
  } & Partial<Numbers<'checkErrors' | 'checkRequests' | 'checkTime'>>

function describeFailedCheck({ checkErrors = 0, checkRequests = 0, checkTime = 0, failedCheck }: Releasing): string {
  if (failedCheck === 'bad') return `${formatNumber(checkErrors)} of ${formatNumber(checkRequests)} failed`
  return { slow: formatDuration(checkTime), error: 'query failed', few: 'too few' }[failedCheck!] ?? 'no data'
}

export const releasing = defineCaption(
  'releasing',
  ({ failedCheck, isHealthy }) => selectTone({ failed: !!failedCheck, caution: !isHealthy }),
  (data: Releasing) => {
    const { canaryVersion, failedCheck, failuresLeft } = data
    if (!failedCheck) return `Version ${canaryVersion} has **${describeShare(data)}**.${describeRounding(data)}`
    const next = failuresLeft > 0 ? `After ${failuresLeft} more it is rolled back.` : 'The failure limit is exceeded.'
    return `Version ${canaryVersion} failed a check ` + `(**${describeFailedCheck(data)}**). ${next}`
  },
)

export const staleEndpoints = defineCaption(
  'staleEndpoints',
  'failed',
  (data: Numbers<'badGateway' | 'endpointLag' | 'grace'> & Readonly<Record<'isOnePod' | 'isHookCut', boolean>>) =>
    `The load balancer still routes to **${data.isOnePod ? 'a stopped pod' : 'stopped pods'}**. ` +
    (data.isHookCut
      ? `The grace period ends the preStop hook after ${formatDuration(data.grace)}.`
      : `Removing an endpoint takes ${formatDuration(data.endpointLag)}.`) +
    ` ${formatCount(data.badGateway, 'requests')} got a 502 so far.`,
)

export const overloaded = defineCaption('overloaded', 'failed', ({ hasPods }: { readonly hasPods: boolean }) =>
  hasPods ? 'The pods are overloaded and reject requests.' : 'Requests fail, because no pod is ready for them.',
)

export const inherited = defineCaption(
  'inherited',
  'failed',
  () => 'A faulty release got through, so errors last until a healthy one follows.',
)

export const failedRequests = defineCaption(
  'failedRequests',
  'caution',
  ({ calls, unserved }: Numbers<'calls' | 'unserved'>) =>
    `${formatNumber(unserved)} of ${formatCount(calls, 'requests')} failed so far.`,
)

export type ReleaseStatus = CaptionOf<
  | typeof unreleased
  | typeof promoted
  | typeof stable
  | typeof rolledBack
  | typeof stalled
  | typeof paused
  | typeof releasing
  | typeof staleEndpoints
  | typeof overloaded
  | typeof inherited
  | typeof failedRequests
>

/** Requests record no parts, so the controller's latest decision stands in for harm to them. */
const findLatestDecision = ({ latest }: ReleaseState): PartOccurrence<never> | undefined =>
  latest(
    ...Object.values(machine),
    judge.good,
    judge.bad,
    judge.slow,
    judge.unclear,
    judge.few,
    judge.empty,
    judge.error,
  ) ?? latest(reconcile.adds, reconcile.replaces, reconcile.removes, reconcile.rests)

/** Summarises the release, and names the failures that a rollback cannot end. */
export function status(run: ReleaseState): ReleaseStatus {
  const stale = describeStaleEndpoints(run)
  if (stale) return stale
  const summary = describeRelease(run)
  return joinCaptions(summary, describeHarm(run, summary))
}

/** Reports that a healthy release follows a rollback. */
export const news = (run: ReleaseState, { kind }: Caption): Caption | undefined =>
  kind === releasing.kind && isRetrying(run) ? run.untilRead(describeRollback(run), run.world.release.at) : undefined

export const findOverloadedVersion = ({ now, params: set, world }: ReleaseState): Version | undefined =>
  ([1, 2] as const).find((version) => getOverloadRatio(world, set, version, now) > 0)

const hasJustHurt = ({ calls, seconds }: ReleaseWorld): boolean =>
  calls.hurt > (seconds.at(-1 - HARM_NOTICE_SECONDS)?.hurt ?? 0)

function describeHarm(run: ReleaseState, summary: Caption): ReleaseStatus | undefined {
  const { calls, inheritedErrors = 0, rollout, seconds } = run.world
  const event = (isCalm(summary) ? undefined : summary.event) ?? asStandIn(summary.event ?? findLatestDecision(run))
  const version = findOverloadedVersion(run)
  if (version) return overloaded({ hasPods: countEndpoints(run.world, version) > 0 }, event)
  if (inheritedErrors > run.params.oldErrors) return inherited({}, event)
  const isFaulty =
    calls.failed > 0 && trueErrorRate(run.world, run.params, rollout.stable.version, run.now) >= UNHEALTHY_ERROR_RATE
  const isAffectingUsers = summary.tone === 'fine' && hasJustHurt(run.world)
  // The errors of a version that has just been replaced do not count as the release's.
  const hasJustFailed =
    summary.tone === 'fine' &&
    run.params.oldErrors >= UNHEALTHY_ERROR_RATE &&
    seconds.slice(-HARM_NOTICE_SECONDS).some((second) => second[1].failed + second[2].failed > 0)
  return (isFaulty && summary.tone !== 'failed') || isAffectingUsers || hasJustFailed
    ? failedRequests({ calls: calls.offered, unserved: calls.failed + calls.refused }, event)
    : undefined
}

/** Explains the 502s while the load balancer sends requests to pods that have stopped. */
function describeStaleEndpoints(run: ReleaseState): ReleaseStatus | undefined {
  const { now, params: set, world } = run
  const { endpointLag, grace } = set
  const { badGateway } = world.calls
  const routed = ([1, 2] as const).filter((version) => getTrafficShare(world, version) > 0)
  const { dead } = countStaleEndpoints(
    routed.flatMap((version) => world.staleEndpoints[version]),
    now,
  )
  if (dead === 0 || badGateway === 0) return undefined
  const isHookCut = errorWindow(set) > 0 && grace < set.preStop
  const stop = run.latest(reconcile.removes, reconcile.replaces) ?? asStandIn(findLatestDecision(run))
  return staleEndpoints({ badGateway, endpointLag, grace, isHookCut, isOnePod: dead === 1 }, stop)
}

function findRoundedWeight(world: ReleaseWorld): number | undefined {
  const { config, rollout } = world
  const { canary, manualWeight, state, step } = rollout
  if (config.strategy !== 'canary' || config.router || state === 'promoting') return undefined
  const weight = Number.isNaN(manualWeight) ? (getRolloutSteps(config)[step]?.weight ?? 100) : manualWeight
  const isScaling = [canary, rollout.stable].some(({ available, desired }) => available !== desired)
  const percentage = Math.round(100 * getTrafficShare(world, canary.version))
  return isScaling || weight === 100 || percentage === weight ? undefined : weight
}

/** Whether a pipeline began the latest release after a rollback. */
const isRepeatedRelease = ({ last, params: set, world }: ReleaseState): boolean =>
  set.releaseGap > 0 && last(machine.retries) === world.release.at

const isRetrying = (run: ReleaseState): boolean =>
  isRepeatedRelease(run) && run.world.rollout.state.startsWith('progressing')

function readCanary({ now, params: set, world }: ReleaseState): Canary {
  const { version } = world.rollout.canary
  return {
    hurt: world.calls.hurt,
    isPipeline: set.releaseGap > 0,
    isHealthy: version === 1 || isHealthyRelease(world, set, now),
    canaryVersion: version,
    canaryShare: getTrafficShare(world, version),
  }
}

function describeRollback(run: ReleaseState): ReleaseStatus {
  const { state } = run.world.rollout
  const afterAbort = state === 'degraded' ? 'done' : 'retrying'
  const phase = state === 'rollingBack' ? 'aborting' : afterAbort
  return rolledBack(
    { ...readCanary(run), ...readRollbackCause(run), phase, isRepeat: isRepeatedRelease(run) },
    findRollback(run) ?? asStandIn(findLatestDecision(run)),
  )
}

function describeRelease(run: ReleaseState): ReleaseStatus {
  const { latest, params: set, world } = run
  const { calls, checks, config, release, rollout } = world
  const { analysis, canary, state } = rollout
  if (state === 'stable') {
    const affected = { hurt: calls.hurt, isPipeline: set.releaseGap > 0 }
    if (Number.isNaN(release.at)) return unreleased(affected)
    const event = latest(machine.completes)
    if (affected.isPipeline) return promoted({}, event)
    return stable({ ...affected, stableVersion: rollout.stable.version, badGateway: calls.badGateway }, event)
  }
  const data = readCanary(run)
  if (!isReleasing(rollout) || (isRetrying(run) && (analysis.failed > 0 || !data.isHealthy || hasJustHurt(world))))
    return describeRollback(run)
  if (state === 'stuck') return stalled({ ...data, deadline: world.missedDeadline }, latest(machine.stalls))
  const plannedWeight = findRoundedWeight(world)
  if (state === 'paused')
    return paused({ ...data, plannedWeight, isInconclusive: analysis.phase === 'inconclusive' }, latest(machine.pauses))
  const check = checks.at(-1)
  const failed = check?.isFailure && state !== 'promoting' ? check : undefined
  const progress = {
    plannedWeight,
    canaryPods: canary.available,
    failuresLeft: config.failureLimit + 1 - analysis.failed,
  }
  const measured = failed && {
    checkErrors: failed.canary.failed,
    checkRequests: failed.canary.total,
    checkTime: meanTime(failed.canary) || 0,
  }
  return releasing(
    { ...data, ...progress, ...measured, failedCheck: failed?.outcome },
    (failed && latest(judge[failed.outcome])) ?? findLatestDecision(run),
  )
}

const eventDescriptions = {
  tick: undefined,
  sendOne: 'One request was sent manually',
  command: 'An operator issued a command',
  kill: 'Pods were killed',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: ReleaseEvent): string | undefined => eventDescriptions[type]
