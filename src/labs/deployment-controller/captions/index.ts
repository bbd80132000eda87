import { formatCount, formatDuration, formatNumber, formatQuantity, pluralize } from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { getRolloutSteps } from '../../../engines/rollout/rollout.ts'
import { countStaleEndpoints, errorWindow } from '../../../engines/rollout/termination.ts'
import { partRegistry } from '../diagrams/parts.ts'
import {
  getOverloadRatio,
  getTrafficShare,
  type ReleaseEvent,
  type ReleaseWorld,
  trueErrorRate,
} from '../model/world.ts'
import type { params } from '../params/index.ts'
import { describeCheck } from '../view/data.ts'
import { explainRollback } from './causes.ts'

/** The error rate from which a stable version no longer counts as healthy. Lower rates are background errors. */
const UNHEALTHY_ERROR_RATE = 0.05

/** Summarises the release, and warns if the stable version is failing requests. */
export function caption(state: RunState<typeof params, ReleaseWorld>): Caption {
  const { now, params: set, world } = state
  const { calls, rollout, seconds } = world
  const summary = describeStaleEndpoints(state) ?? explainHarm(describeRelease(state), state)
  const isFaulty = calls.failed > 0 && trueErrorRate(world, set, rollout.stable.version, now) >= UNHEALTHY_ERROR_RATE
  const isAffectingUsers = calls.hurt > (seconds.at(-4)?.hurt ?? 0)
  if (summary.tone !== 'fine' || !(isFaulty || isAffectingUsers)) return summary
  const failed = `${formatNumber(calls.failed + calls.refused)} of ${formatCount(calls.offered, 'requests')}`
  return { tone: 'caution', text: `${summary.text} ${failed} failed so far.` }
}

const isOverloaded = ({ now, params: set, world }: RunState<typeof params, ReleaseWorld>): boolean =>
  ([1, 2] as const).some((version) => getOverloadRatio(world, set, version, now) > 0)

/** Names the failures that a rollback cannot end. */
function explainHarm(summary: Caption, run: RunState<typeof params, ReleaseWorld>): Caption {
  const { params: set, world } = run
  if (isOverloaded(run)) return { tone: 'failed', text: `${summary.text} The pods are overloaded and reject requests.` }
  if ((world.inheritedErrors ?? 0) > set.oldErrors)
    return {
      tone: 'failed',
      text: `${summary.text} A faulty release got through, so errors last until a healthy one follows.`,
    }
  return summary
}

function describeAffected({ params: set, world: { calls } }: RunState<typeof params, ReleaseWorld>): string {
  // The count covers all releases so far.
  if (set.releaseGap > 0) return 'Another release will follow.'
  return calls.hurt > 0 ? `The release affected ${formatCount(calls.hurt, 'users')}.` : 'No user was affected.'
}

/** Whether version 2 is at least as good as version 1 in every respect. */
const isHealthyRelease = ({ now, params: set, world }: RunState<typeof params, ReleaseWorld>): boolean =>
  trueErrorRate(world, set, 2, now) <= set.oldErrors && !set.neverReady && set.crashAfter === 0 && set.slowdown === 1

/** Explains the 502s while the load balancer sends requests to pods that have stopped. */
function describeStaleEndpoints({
  now,
  params: set,
  world,
}: RunState<typeof params, ReleaseWorld>): Caption | undefined {
  const routed = ([1, 2] as const).filter((version) => getTrafficShare(world, version) > 0)
  const { dead } = countStaleEndpoints(
    routed.flatMap((version) => world.staleEndpoints[version]),
    now,
  )
  if (dead === 0 || world.calls.badGateway === 0) return undefined
  const cause =
    errorWindow(set) > 0 && set.grace < set.preStop
      ? `The grace period ends the preStop hook after ${formatDuration(set.grace)}.`
      : `Removing an endpoint takes ${formatDuration(set.endpointLag)}.`
  return {
    tone: 'failed',
    text:
      `The load balancer still routes to **${pluralize(dead, 'a stopped pod', 'stopped pods')}**. ${cause} ` +
      `${formatCount(world.calls.badGateway, 'requests')} got a 502 so far.`,
  }
}

/** Explains why a canary without a router gets a share of the traffic that differs from its weight. */
function explainRounding(world: ReleaseWorld): string {
  const { config, rollout } = world
  const { canary, manualWeight, stable, state, step } = rollout
  if (config.strategy !== 'canary' || config.router || state === 'promoting') return ''
  const weight = Number.isNaN(manualWeight) ? (getRolloutSteps(config)[step]?.weight ?? 100) : manualWeight
  const isScaling = [canary, stable].some(({ available, desired }) => available !== desired)
  const percentage = Math.round(100 * getTrafficShare(world, canary.version))
  if (isScaling || weight === 100 || percentage === weight) return ''
  return ` Its weight is ${weight}%, but without a router traffic is split by whole pods.`
}

function describeRelease(run: RunState<typeof params, ReleaseWorld>): Caption {
  const { params: set, world } = run
  const { calls, checks, config, release, rollout } = world
  const { analysis, canary, stable, state } = rollout
  const version = `Version ${canary.version}`
  const hurt = describeAffected(run)
  const share = `${formatQuantity(getTrafficShare(world, canary.version), 'share')} of the traffic`
  const last = checks.at(-1)
  if (state === 'stable' && Number.isNaN(release.at)) return { tone: 'fine', text: '**Version 1** serves all traffic.' }
  if (state === 'stable' && set.releaseGap > 0)
    return { tone: 'fine', text: 'The release was **promoted**, and takes the old version’s place for the next one.' }
  if (state === 'stable' && calls.badGateway > 0)
    return {
      tone: 'caution',
      text:
        `Version ${stable.version} is **stable**. ` +
        `${formatCount(calls.badGateway, 'requests')} got a 502 from stopped pods. ${hurt}`,
    }
  if (state === 'stable')
    return {
      tone: calls.hurt > 0 ? 'caution' : 'fine',
      text: `Version ${stable.version} is **stable** and is no longer analysed. ${hurt}`,
    }
  if (state === 'degraded')
    return { tone: 'idle', text: `${version} was **rolled back** because ${explainRollback(run)}. ${hurt}` }
  if (state === 'rollingBack')
    return {
      tone: 'failed',
      text: `${version} is **aborted** and has ${share}, because ${explainRollback(run)}. ${hurt}`,
    }
  if (state === 'stuck')
    return {
      tone: 'suspect',
      text:
        `${version} is **stalled**, because no new pod became available for ${formatDuration(set.deadline)}. ` +
        `It will not be rolled back automatically. ${hurt}`,
    }
  if (state === 'paused')
    return {
      tone: 'idle',
      text:
        `${version} is **paused** with ${share}` +
        `${analysis.phase === 'inconclusive' ? ', because its analysis is inconclusive' : ''}.` +
        `${explainRounding(world)} Resume or abort the release.`,
    }
  // Under overload, checks fail faster than each can be read.
  if (last?.isFailure && state !== 'promoting' && !isOverloaded(run)) {
    const left = config.failureLimit + 1 - analysis.failed
    const next = left > 0 ? `After ${left} more it is rolled back.` : 'The failure limit is exceeded.'
    return { tone: 'failed', text: `${version} failed a check (**${describeCheck(last, set).label}**). ${next}` }
  }
  return {
    tone: isHealthyRelease(run) ? 'fine' : 'caution',
    text: `${version} has **${share}**, on ${formatCount(canary.available, 'ready pods')}.${explainRounding(world)}`,
  }
}

const eventDescriptions = {
  tick: undefined,
  sendOne: 'One request was sent manually',
  command: 'An operator issued a command',
  kill: 'Pods were killed',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: ReleaseEvent): string | undefined => eventDescriptions[type]

/** Lists the inputs behind a transition, for the Why panel. */
export function evidence(
  part: number,
  { params: set, world }: RunState<typeof params, ReleaseWorld>,
): DecisionEvidence | undefined {
  if (part !== partRegistry.parts.machine.fails && part !== partRegistry.parts.machine.failsLate) return undefined
  const items = world.checks.filter(({ isFailure }) => isFailure).map((check) => describeCheck(check, set))
  return { title: 'Failed checks in this release.', items }
}
