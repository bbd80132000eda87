import { formatDuration, formatNumber, formatPercent, formatQuantity, pluralize } from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { countByPhase } from '../../../engines/autoscaling/fleet.ts'
import { isRecentFailure } from '../../../kits/failure-notice.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { DECISION_LOG_CAPACITY, type DecisionRecord, decisionAt, lastDecision } from '../model/decision-log.ts'
import type { ScalingEvent } from '../model/events.ts'
import { offeredLoad } from '../model/service.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { canScale, findRecentAction, isFlapping } from '../view/data/system.ts'
import {
  describeCause,
  describeCorrection,
  describeLimit,
  describeSteadyState,
  explainBlockedScaling,
  formatDecisionBadge,
} from './decisions.ts'

type ScalingRunState = RunState<typeof params, ScalingWorld>

/** Crashes per hour from which the caption stops reporting each one. */
const FREQUENT_CRASHES = 60

const instances = (count: number): string => formatQuantity(count, 'instances')

/** Describes the autoscaler, after any crash whose replacement is still starting. */
export function caption(runState: ScalingRunState): Caption {
  const { fleet, marks } = runState.world
  const pattern = crashPattern(runState)
  if (pattern) return pattern
  const { text, tone } = describeScaling(runState)
  const isReplacing = fleet.instances.some(({ phase, since }) => phase === 'starting' && since === marks.crashAt)
  return isReplacing
    ? { tone: tone === 'failed' ? tone : 'caution', text: `A crash has reduced capacity. ${text}` }
    : { tone, text }
}

/**
 * Describes frequent crashes as a pattern, because each is over before it can be read. It gives way to faults that
 * the replacements will not end.
 */
function crashPattern({ now, params: settings, world }: ScalingRunState): Caption | undefined {
  const { fleet, marks, traffic } = world
  if (settings.crashRate < FREQUENT_CRASHES || marks.crashAt < 0 || settings.metricFault !== 'fresh') return undefined
  if (offeredLoad(world, settings, now) > fleet.desired * settings.capacity) return undefined
  const { ready, warming } = countByPhase(fleet)
  const { waiting } = traffic.queue
  return {
    tone: waiting > traffic.capacity * 500 ? 'failed' : 'caution',
    text:
      '**Instances keep crashing**, and each replacement takes time to start. ' +
      `${instances(ready + warming)} ${pluralize(ready + warming, 'is', 'are')} serving, and ` +
      `${formatQuantity(waiting, 'requests')} ${pluralize(waiting, 'is', 'are')} queued.`,
  }
}

/** Describes the most important current condition or recent scaling action. */
function describeScaling(runState: ScalingRunState): Caption {
  return (
    metricFaultCaption(runState) ??
    flapping(runState) ??
    action(runState) ??
    overload(runState) ??
    manualScaling(runState) ??
    fixedCount(runState) ??
    waiting(runState) ??
    failureCaption(runState) ??
    summary(runState)
  )
}

function metricFaultCaption({ world, params: settings }: ScalingRunState): Caption | undefined {
  if (settings.metricFault === 'fresh') return undefined
  if (settings.metricFault === 'frozen' && Number.isNaN(world.observed.cpu))
    return { tone: 'failed', text: 'Metrics are **frozen**, and the autoscaler has no CPU reading to act on.' }
  const stays = `${instances(world.fleet.desired)} ${pluralize(world.fleet.desired, 'remains', 'remain')}`
  return settings.metricFault === 'gone'
    ? { tone: 'failed', text: `Metrics are **unavailable**, so ${stays} regardless of load.` }
    : {
        tone: 'failed',
        text: `Metrics are **frozen**: the autoscaler acts on a stale reading of ${formatPercent(world.observed.cpu)} CPU.`,
      }
}

/** Describes instances that are still pending, starting or terminating, if any. */
function describeInProgress(world: ScalingWorld): string | undefined {
  const { pending, starting, warming, terminating } = countByPhase(world.fleet)
  if (pending > 0) return `${formatNumber(pending)} pending because the cluster is full`
  if (starting > 0) return `${formatNumber(starting)} ${pluralize(starting, 'is', 'are')} still starting`
  if (warming > 0) return `${formatNumber(warming)} ${pluralize(warming, 'is', 'are')} still warming up`
  return terminating > 0
    ? `${formatNumber(terminating)} ${pluralize(terminating, 'is', 'are')} still terminating`
    : undefined
}

function action({ world, params: settings, now }: ScalingRunState): Caption | undefined {
  const { from, to } = world.marks
  const record = findRecentAction(world, now)
  if (!record) return undefined
  const { ready } = countByPhase(world.fleet)
  const after = describeInProgress(world) ?? `${instances(ready)} ${pluralize(ready, 'is', 'are')} ready`
  if (record.outcome === 'corrected')
    return { tone: 'caution', text: `${describeCorrection(settings, record)}; ${after}.` }
  const done = `${to > from ? '**scaled up**' : '**scaled down**'} from ${from} to ${to}`
  return {
    tone: 'caution',
    text: `The autoscaler ${done} ${describeCause(record)}${describeLimit(record)}. Now ${after}.`,
  }
}

function flapping({ world, now }: ScalingRunState): Caption | undefined {
  if (!isFlapping(world, now)) return undefined
  return { tone: 'failed', text: 'The autoscaler is **flapping**: it keeps adding instances and removing them again.' }
}

/** Describes a fleet whose limits leave the autoscaler nothing to decide. */
function fixedCount(runState: ScalingRunState): Caption | undefined {
  if (canScale(runState.params)) return undefined
  return failureCaption(runState) ?? { tone: 'idle', text: 'The instance count is **fixed**, whatever the load.' }
}

function overload(runState: ScalingRunState): Caption | undefined {
  const { fleet, traffic } = runState.world
  if (traffic.queue.waiting < traffic.capacity * 500) return undefined
  const serving = countByPhase(fleet).ready + countByPhase(fleet).warming
  const { waiting } = traffic.queue
  const waits = `${formatQuantity(waiting, 'requests')} **${pluralize(waiting, 'is queued', 'are queued')}**`
  const coming = describeInProgress(runState.world)
  if (serving === 0)
    return { tone: 'failed', text: `${waits}: no instance is serving, ${coming ?? 'and none is starting'}.` }
  if (!canScale(runState.params))
    return { tone: 'failed', text: `${waits} for ${instances(serving)}. The instance count is fixed.` }
  const { pending, starting } = countByPhase(fleet)
  const why = pending + starting > 0 ? coming : (blockingReason(runState)?.replaceAll('**', '') ?? coming)
  return {
    tone: 'failed',
    text: `${waits} for ${instances(serving)}.${why ? ` ${why}.` : ' No new instances are starting.'}`,
  }
}

/** Explains what blocked the last evaluation from scaling, if anything. */
function blockingReason({ world, params: settings, now }: ScalingRunState): string | undefined {
  const last = lastDecision(world.decisionLog)
  return last && explainBlockedScaling(world, settings, last, now)
}

/** Replaces the last evaluation's reasons, which concern a count that no longer applies. */
function manualScaling({ world: { decisionLog, fleet, marks } }: ScalingRunState): Caption | undefined {
  if (marks.manualIndex !== decisionLog.total) return undefined
  return { tone: 'caution', text: `The count was **set manually** to ${formatNumber(fleet.desired)}.` }
}

function waiting(runState: ScalingRunState): Caption | undefined {
  const why = blockingReason(runState)
  return why === undefined ? undefined : { tone: 'idle', text: `${why}.` }
}

/** Reports failures that a short queue or timeout hides from the overload caption. */
function failureCaption({ world: { traffic }, now }: ScalingRunState): Caption | undefined {
  if (!isRecentFailure(now - traffic.failedAt)) return undefined
  const counts = `${formatNumber(traffic.refused)} rejected and ${formatNumber(traffic.gaveUp)} timed out so far`
  return { tone: 'caution', text: `Requests are **failing**: ${counts}.` }
}

function summary({ world }: ScalingRunState): Caption {
  const { fleet, decisionLog } = world
  const last = lastDecision(decisionLog)
  const { ready, warming } = countByPhase(fleet)
  const serving = instances(ready + warming)
  if (!last)
    return {
      tone: 'fine',
      text: `${serving} **${pluralize(ready + warming, 'is serving', 'are serving')}**. No evaluation has run yet.`,
    }
  return { tone: 'fine', text: `The autoscaler keeps **${serving}**, with ${describeSteadyState(last)}.` }
}
type Badge = DecisionEvidence['items'][number]

/** Maximum number of evaluations listed as evidence. */
const MAX = 8

const { decision, hpa, machine } = partRegistry.parts

const acts: readonly number[] = [
  machine.exceeds,
  machine.underuses,
  decision.applies,
  decision.skips,
  decision.above,
  decision.below,
  decision.between,
  hpa.applies,
  hpa.stabilises,
  hpa.limits,
]

const toneOf = ({ current, desired, outcome }: DecisionRecord): Badge['tone'] => {
  if (outcome === 'skipped' || outcome === 'ignored') return 'idle'
  return desired === current ? 'fine' : 'caution'
}

/** Lists recent evaluations, oldest first, to explain a scaling decision. */
export function evidence(part: number, { world }: ScalingRunState): DecisionEvidence | undefined {
  const { decisionLog } = world
  if (!acts.includes(part) || decisionLog.total === 0) return undefined
  const first = Math.max(0, decisionLog.total - Math.min(MAX, DECISION_LOG_CAPACITY))
  const items = Array.from({ length: decisionLog.total - first }, (_, i): Badge => {
    const record = decisionAt(decisionLog, first + i)
    return { label: formatDecisionBadge(record), tone: toneOf(record), event: record.event }
  })
  return { title: 'Metrics used by recent evaluations.', items }
}

/** Summarizes the state of the fleet since the last scaling action. */
export function followUpStats(part: number, { world, now }: ScalingRunState): readonly (readonly [string, string])[] {
  if (part !== machine.exceeds && part !== machine.underuses && part !== decision.applies && part !== hpa.applies)
    return []
  const { fleet, decisionLog, marks } = world
  const { pending, starting, warming, ready } = countByPhase(fleet)
  return [
    [
      'Last action',
      `${marks.from} → ${marks.to}, ${formatDuration(Math.round((now - marks.actionAt) / 1000) * 1000)} ago`,
    ],
    ['Not ready yet', formatNumber(pending + starting + warming)],
    ['Ready', formatQuantity(ready, 'instances')],
    ['Total actions', formatNumber(decisionLog.actions)],
  ]
}

/** Describes an event for the log. */
export function describeEvent(event: ScalingEvent): string | undefined {
  switch (event.type) {
    case 'sample':
      return 'Metrics were collected'
    case 'evaluate':
      return 'The scaling policy was evaluated'
    case 'stage':
      return 'An instance entered its next lifecycle phase'
    case 'timer':
      return 'The cooldown timer fired'
    case 'crash':
      return 'An instance crashed'
    case 'surge':
      return `The load was multiplied by ${formatNumber(event.factor)} for ${formatDuration(event.lasts)}`
    case 'sendOne':
      return 'One request was sent manually'
    case 'kill':
      return '1 instance was lost'
    case 'outage':
      return `${formatQuantity(event.share, 'share')} of the instances were lost`
    case 'byHand':
      return `Manually scaled to ${formatQuantity(event.instances, 'instances')}`
    default:
      return undefined
  }
}
