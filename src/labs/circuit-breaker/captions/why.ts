import { formatCount, formatDuration, formatNumber, formatQuantity, formatTimestamp } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { openUntil } from '../../../engines/circuit-breaker/statistics.ts'
import { CLIENT_ERROR, CONNECTION_ERROR, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { BreakerEvent } from '../model/events.ts'
import { FAILED, recentResultSlots, SLOW } from '../model/history.ts'
import type { BreakerWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { openings } from './tripped.ts'

type BreakerRunState = RunState<typeof params, BreakerWorld>
type BreakerInquiry = Inquiry<typeof params, BreakerWorld, BreakerEvent>

const { flow, machine, threads } = partRegistry.parts

/** Says what delays calls at the backend, as the start of a sentence. */
function describeDelay({ params: values, world }: BreakerInquiry): string | undefined {
  if (values.backend === 'down') return 'The backend was down'
  if (values.backend === 'slow') return `The backend was ${formatNumber(values.slowFactor)} times slower than usual`
  const queued = world.requests.services.waiting[0]!
  if (queued > 0)
    return (
      `Calls arrived faster than the backend’s ${formatCount(values.workers, 'workers')} ` +
      `could serve them and its queue grew to ${formatNumber(queued)}`
    )
  return values.lostAnswers > 0
    ? `The network lost ${formatQuantity(values.lostAnswers, 'share')} of the responses`
    : undefined
}

/** Says why the latest failed call failed. */
function explainFailure(inquiry: BreakerInquiry): string {
  const { findEarlier, findEvent, params: values } = inquiry
  const findEnding = (call: number | undefined) =>
    findEvent(
      (event) =>
        (event.type === 'answer' || event.type === 'timeout' || event.type === 'worked') && event.call === call,
    )?.event
  const outcomeOf = (call: number | undefined): number | undefined => {
    const ending = findEnding(call)
    return ending?.type === 'timeout' ? TIMEOUT : ending && 'outcome' in ending ? ending.outcome : undefined
  }
  const ended = [flow.fails, flow.probeFails, flow.probeWeighs, flow.lateBad, flow.uncounted, flow.probeUncounted]
  const failure = findEarlier(ended, ({ time }) => time <= inquiry.world.failedAt)
  switch (outcomeOf(failure?.values['call'])) {
    case CONNECTION_ERROR:
      return values.backend === 'down'
        ? 'The backend was down, so it refused connections.'
        : 'Calls failed to connect to the backend.'
    case REFUSED:
      return `${describeDelay(inquiry) ?? 'The backend’s queue was full'}, so it rejected further calls.`
    case SERVER_ERROR:
      return 'The backend responded with 5xx errors.'
    case CLIENT_ERROR:
      return 'The backend responded with 4xx errors.'
    case TIMEOUT:
      return (
        `${describeDelay(inquiry) ?? 'Responses did not arrive in time'}, ` +
        `so calls timed out after ${formatDuration(values.callTimeout)}.`
      )
    default:
      return `${describeDelay(inquiry) ?? 'Calls to the backend failed'}.`
  }
}

const explainSlowness = (inquiry: BreakerInquiry): string =>
  `${describeDelay(inquiry) ?? 'The backend responded slowly'}, ` +
  `so calls exceeded the slow call limit of ${formatDuration(inquiry.world.config.slowAfter)}.`

/** Tells what made calls fail, and how the breaker's thresholds turned that into its state. */
export function account(inquiry: BreakerInquiry): string | undefined {
  const { caption, now, occurrence, params: values, world } = inquiry
  const { failures = 0, limit = 0, seen = 0, slow = 0, stayed = 0 } = occurrence?.values ?? {}
  const { backend, bad, isProbing, isSlow, lacking, tripCount } = caption?.figures ?? {}
  const wait = `${formatDuration(world.breaker.wait)}${isProbing ? '. That time has passed, so it now lets probes through' : ''}`
  if (hasKind(caption, 'probeHangs'))
    return (
      `${describeDelay(inquiry) ?? 'The backend did not respond'} when the breaker sent its probe, so no response has come. ` +
      (`The probe keeps its permit until the call timeout of ${formatDuration(values.callTimeout)}, ` +
        'and the breaker cannot close without its result.')
    )
  if (hasKind(caption, 'unprotected'))
    return (
      `${backend === 'up' ? '' : `${explainFailure(inquiry)} `}The breaker is disabled, ` +
      'so it ignores results and sends every call.'
    )
  if (hasKind(caption, 'tolerating')) {
    const cause = isSlow ? explainSlowness(inquiry) : explainFailure(inquiry)
    if (bad === 0) return `${cause} Those failures are not in the breaker’s count, so it stays closed.`
    const rest = lacking
      ? `it needs ${formatCount(Number(lacking), 'more results')} before it may open`
      : `it opens at ${tripCount}`
    return `${cause} The breaker counts ${formatCount(Number(bad), isSlow ? 'slow calls' : 'failures')}, and ${rest}.`
  }
  switch (occurrence?.part) {
    case machine.opens:
      return (
        `${explainFailure(inquiry)} With ${formatCount(failures, 'failures')} in ${formatCount(seen, 'calls')}, ` +
        `the breaker reached its threshold of ${formatNumber(limit)} and opened for ${wait}.`
      )
    case machine.opensSlow:
      return (
        `${explainSlowness(inquiry)} With ${formatCount(slow, 'slow calls')} out of ${formatNumber(seen)}, ` +
        `the breaker reached its threshold of ${formatNumber(limit)} and opened for ${wait}.`
      )
    case machine.reopens:
      return (
        `${world.failedAt >= now - values.callTimeout ? explainFailure(inquiry) : explainSlowness(inquiry)} ` +
        `The same happened to ${formatCount(failures, 'probes')} after the recovery timeout, ` +
        `so the breaker reopened for ${wait}.`
      )
    case machine.closes:
      return (
        'The open breaker kept calls away from the backend, and then let probes through. ' +
        'Enough of them succeeded, so it closed.'
      )
    case machine.givesUp:
      return `Too few probes finished within ${formatDuration(stayed)}, so the breaker reopened for ${wait}.`
    case threads.overflows:
      return (
        `Each call spends ${formatDuration(values.sectionTime)} in the critical section, ` +
        'so calls arrive faster than they can pass it, and its queue is full.'
      )
    case undefined:
      return 'No call has finished yet, so the breaker has nothing to count.'
    default:
      return undefined
  }
}

/** Maximum number of badges in the Why panel. */
const MAX = 20

/** Returns a call's badge tone. A call that is both failed and slow is shown according to the rule that tripped. */
function toneOf(flags: number, bySlow: boolean): DecisionEvidence['items'][number]['tone'] {
  const failed = (flags & FAILED) !== 0
  const slow = (flags & SLOW) !== 0
  if (failed && !(bySlow && slow)) return 'failed'
  return slow ? 'caution' : 'fine'
}

function badges(world: BreakerWorld, max: number, probes: boolean, bySlow = false): DecisionEvidence['items'] {
  const { history } = world
  const slots = recentResultSlots(history, max < MAX ? max : MAX, probes)
  return slots.reverse().map((index) => ({
    label: String(history.call[index]),
    tone: toneOf(history.flags[index] as number, bySlow),
    event: history.event[index] as number,
  }))
}

/** Returns the call results that a transition was based on. */
export function evidence(part: number, state: BreakerRunState): DecisionEvidence | undefined {
  const { config } = state.world
  switch (part) {
    case machine.opens:
    case machine.opensSlow: {
      const max = config.usesWindow && config.window === 'calls' ? config.windowCalls : MAX
      const items = badges(state.world, max, false, part === machine.opensSlow)
      return { title: `The last ${items.length} completed calls when the threshold was checked.`, items }
    }
    case machine.reopens:
    case machine.closes: {
      const seen = state.numbers(part)['seen'] ?? 0
      return { title: 'The probe results behind this transition.', items: badges(state.world, seen, true) }
    }
    case machine.counts:
    case machine.tolerates:
    case machine.succeeds:
      return { title: 'The most recently completed calls.', items: badges(state.world, 8, false) }
    default:
      return undefined
  }
}

/** Lists what has happened since a transition, for the Why panel. */
export function followUpStats(part: number, state: BreakerRunState): readonly (readonly [string, string])[] {
  const { world, now } = state
  const { audit, breaker, config, milestones, requests } = world
  if (openings.includes(part) && audit.state === 'open') {
    const check = openUntil(breaker, config)
    const again = openings.find((other) => state.count(other) > 0 && state.last(other) > state.last(part))
    return [
      ...(again === undefined ? [] : [['Reopened at', formatTimestamp(breaker.since)] as const]),
      [
        again === undefined ? 'Calls rejected' : 'Calls rejected since reopening',
        formatNumber(audit.rejected - milestones.rejectedBefore),
      ],
      ['Recovery timeout expires at', formatTimestamp(check)],
    ]
  }
  if (part === machine.closes && audit.state === 'closed') {
    return [
      ['Closed for', formatDuration(Math.round(now - breaker.since))],
      ['Total successful calls', formatNumber(requests.served.succeeded)],
    ]
  }
  return part === flow.fails ? [['Current consecutive failures', formatNumber(world.history.consecutiveFailures)]] : []
}
