import {
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatQuantity,
  formatTimestamp,
  type Millis,
  pluralize,
} from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { type BreakerConfig, minCallsToTrip, requiredProbeCount } from '../../../engines/circuit-breaker/policy.ts'
import { hasFreePermit } from '../../../engines/circuit-breaker/probing.ts'
import { measureTripProgress, openUntil, type TripProgress } from '../../../engines/circuit-breaker/statistics.ts'
import { nextTimerAt } from '../../../engines/circuit-breaker/timer.ts'
import { addFailureNotice, isRecentFailure } from '../../../kits/failure-notice.ts'
import { CLIENT_ERROR, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { BreakerEvent } from '../model/events.ts'
import { FAILED, recentResultSlots, SLOW } from '../model/history.ts'
import { type BreakerWorld, NEVER } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { countWastedWork, measureTraffic } from '../view/traffic.ts'
import { explainEarlyDecision } from './messages.ts'

type BreakerRunState = RunState<typeof params, BreakerWorld>

const { flow, machine } = partRegistry.parts

/** How long the caption reports a close or reset. */
const CAPTION_DURATION: Millis = 5000

const calls = (count: number): string => formatQuantity(count, 'calls')
const formatOptional = (value: number | undefined): string => formatNumber(value ?? NaN)
const at = (state: BreakerRunState, part: Part): string => formatEventTime(state.last(part))

/** Describes the breaker's current state and the measurements that caused it. */
export function caption(state: BreakerRunState): Caption {
  const { audit, milestones } = state.world
  const refused = calls(audit.rejected - milestones.rejectedBefore)
  const instead = state.params.fallback ? ', using the fallback' : ''
  switch (audit.state) {
    case 'closed':
      return overflowing(state) ?? warnOfFailures(justClosed(state) ?? closed(state), state)
    case 'open': {
      const hasReopened =
        latest(state, [machine.opens, machine.opensSlow, machine.reopens, machine.givesUp]) === machine.reopens
      const early = hasReopened && explainEarlyDecision(state.world.config)
      if (early) return { tone: 'failed', text: `${opened(state)}. ${early}.` }
      return {
        tone: 'failed',
        text: `${opened(state)}. ${probesNext(state)}`,
      }
    }
    case 'halfOpen':
      return halfOpen(state)
    case 'forcedOpen': {
      const since = at(state, machine.forces)
      return {
        tone: 'failed',
        text: `The breaker was **forced open** at ${since} and has rejected ${refused} since${instead}.`,
      }
    }
    case 'disabled':
      return unprotected(state)
  }
}

/** Describes the backend while the breaker is disabled. */
function unprotected({ now, params, world }: BreakerRunState): Caption {
  const start = 'There is **no breaker**'
  const { failed, retried, timedOut } = measureTraffic(world, now)
  const { expired, wasted } = countWastedWork(world)
  if (params.backend === 'down')
    return { tone: 'failed', text: `${start}, so calls still go to a backend that is down.` }
  if (expired > 0 && wasted > 0) {
    const cause = retried > 0 ? ' Their retries refill the queue.' : ''
    const text = `${start}. Calls wait so long in the backend’s queue that callers time out before the work is done.`
    return { tone: 'failed', text: text + cause }
  }
  if (params.backend === 'slow')
    return { tone: 'caution', text: `${start}, so the slow backend still receives every call.` }
  if (failed + timedOut > 0)
    return { tone: 'caution', text: `${start}. Every call goes to the backend, and some fail.` }
  return { tone: 'idle', text: `${start}, so every call goes straight to the backend.` }
}

/** Explains rejections that come from the queue of the critical section, and not from the breaker's state. */
function overflowing({ last, now, params }: BreakerRunState): Caption | undefined {
  if (!isRecentFailure(now - last(partRegistry.parts.threads.overflows))) return undefined
  const awaited = params.lock ? 'its lock' : 'a thread'
  return {
    tone: 'caution',
    text: `The breaker is **closed**, but calls are rejected because the queue for ${awaited} is overflowing.`,
  }
}

/** Adds the failures that a closed breaker tolerates or does not count. */
function warnOfFailures(summary: Caption, { last, now, world }: BreakerRunState): Caption {
  const sinceLoss = now - last(partRegistry.parts.threads.loses)
  const withLoss = addFailureNotice(summary, sinceLoss, 'An update was just lost.')
  const isCounted = measureTripProgress(world.breaker, world.config, now).failures > 0
  const notice = isCounted ? 'A call failed a moment ago.' : 'A recent failure is not in its current count.'
  return addFailureNotice(withLoss, now - world.failedAt, notice)
}

/** Returns the most recently taken of the given transitions. */
function latest(state: BreakerRunState, parts: readonly Part[]): Part | undefined {
  let found: Part | undefined
  for (const part of parts) {
    if (state.count(part) > 0 && (found === undefined || state.last(part) > state.last(found))) found = part
  }
  return found
}

function justClosed(state: BreakerRunState): Caption | undefined {
  const { world, now } = state
  const cause = latest(state, [machine.closes, machine.presumes, machine.resets])
  if (cause === undefined || now - state.last(cause) > CAPTION_DURATION || world.history.consecutiveFailures > 1)
    return undefined
  const time = at(state, cause)
  if (cause === machine.resets) {
    return { tone: 'fine', text: `The breaker was **reset** at ${time}, which cleared its counts.` }
  }
  const numbers = state.numbers(cause)
  if (cause === machine.presumes) {
    const stayed = formatDuration(numbers['stayed'] ?? NaN)
    return {
      tone: 'caution',
      text: `Half-open timed out after ${stayed}: the breaker **closed** at ${time}.`,
    }
  }
  const verdict = `${formatOptional(numbers['successes'])} of ${formatCount(numbers['seen'] ?? NaN, 'probes')} succeeded`
  const text = `${verdict}, so the breaker **closed** and allows calls again.`
  return { tone: 'fine', text: world.milestones.recovery === NEVER ? text : `${text} ${recovered(world)}` }
}

const recovered = ({ milestones }: BreakerWorld): string =>
  `The backend had been back for ${formatDuration(Math.round(milestones.recovery / 10) * 10)}.`

function closed(state: BreakerRunState): Caption {
  const { world, now } = state
  const seen = measureTripProgress(world.breaker, world.config, now)
  const warning = slowCalls(world.config, seen) ?? failures(world, seen)
  if (warning !== undefined) return { tone: 'caution', text: `${warning}.` }
  const { succeeded } = world.requests.served
  const { failed } = world.totals
  const sentence = 'The breaker is **closed** and allows every call'
  if (seen.calls === 0 && succeeded + failed > 0)
    return { tone: 'fine', text: `${sentence}. No result currently counts toward the threshold.` }
  const reason = seen.failures > 0 ? ', since failures are below its threshold' : ''
  return { tone: 'fine', text: `${sentence}${reason}.` }
}

const describeSample = (some: number, among: number): string =>
  among === 1 ? 'The only recorded call' : `${formatNumber(some)} of the last ${formatNumber(among)} calls`

/** Describes progress toward tripping once failures are consecutive or reach a third of the threshold. */
function failures({ config, history }: BreakerWorld, seen: TripProgress): string | undefined {
  const { calls: among, failures: bad, limit, missing } = seen
  if (bad === 0 || (bad * 3 < limit && history.consecutiveFailures < 2)) return undefined
  if (config.trip === 'consecutive')
    return `${calls(bad)} in a row **failed**: ${describeThreshold(config, limit, false)}`
  const found = `${describeSample(bad, among)} **failed**`
  if (missing > 0)
    return `${found}: ${describeMissingCalls(missing, config.trip === 'rate' ? 'the rate' : 'the count')}`
  const at = config.trip === 'rate' ? formatQuantity(config.failureRateToOpen, 'share') : limit
  return `${found}${shareOf(config, bad, among)}: ${describeThreshold(config, at, bad >= limit)}`
}

/** Describes progress toward tripping on slow calls, if they are closer to their threshold than failures. */
function slowCalls(config: BreakerConfig, seen: TripProgress): string | undefined {
  const { slow, slowCalls: among, slowLimit, slowMissing } = seen
  if (slow === 0 || slow * 3 < slowLimit || slow / slowLimit <= seen.failures / seen.limit) return undefined
  const found = `${describeSample(slow, among)} ${pluralize(slow, 'was', 'were')} **slow**`
  if (slowMissing > 0) return `${found}: ${describeMissingCalls(slowMissing, 'the rate')}`
  const at = formatQuantity(config.slowRateToOpen, 'share')
  return `${found}, ${formatQuantity(slow / among, 'share')}: ${describeThreshold(config, at, slow >= slowLimit)}`
}

const shareOf = (config: BreakerConfig, part: number, whole: number): string =>
  config.trip === 'rate' && whole > 0 ? `, ${formatQuantity(part / whole, 'share')}` : ''

/** Explains that the minimum number of calls has not been reached. */
const describeMissingCalls = (missing: number, what: string): string =>
  `${formatNumber(missing)} more ${missing === 1 ? 'call is' : 'calls are'} needed before ${what} is evaluated`

/** States the threshold or, if it is already reached, which result triggers the next check. */
function describeThreshold(config: BreakerConfig, limit: number | string, reached: boolean): string {
  if (reached) return `the threshold is checked on the next ${config.evaluatedOn === 'failure' ? 'failure' : 'result'}`
  const share = typeof limit === 'string'
  return (
    `the breaker opens ${share && config.operator === 'above' ? 'above' : 'at'} ` +
    `${share ? limit : formatNumber(limit)}`
  )
}

/** Returns the start of the caption: why the breaker opened. */
function opened(state: BreakerRunState): string {
  const part = latest(state, [machine.opens, machine.opensSlow, machine.reopens, machine.givesUp])
  if (part === undefined) return 'The breaker is **open**'
  const numbers = state.numbers(part)
  const { seen = NaN, slow = NaN } = numbers
  const effect = 'so the breaker **opened**'
  switch (part) {
    case machine.opens:
      return `${failedCalls(state, numbers['failures'] ?? NaN, seen)}, ${effect}${explainExcess(state, numbers)}`
    case machine.opensSlow:
      return `${formatOptional(slow)} of the last ${calls(seen)} ${pluralize(slow, 'was', 'were')} slow, ${effect}`
    case machine.reopens:
      return `${badProbes(state, numbers['seen'] ?? 0, numbers['limit'] ?? 0)}, so the breaker **reopened**`
    default:
      return `Half-open timed out after ${formatDuration(numbers['stayed'] ?? NaN)}, so the breaker **reopened**`
  }
}

/** Explains why more calls failed than the threshold, if the breaker had to wait for its minimum number of calls. */
function explainExcess({ world: { config } }: BreakerRunState, numbers: Readonly<Record<string, number>>): string {
  const { failures = NaN, limit = NaN, seen = NaN } = numbers
  const hasWaited = config.trip === 'count' && failures > limit && seen === minCallsToTrip(config)
  return hasWaited ? `. Its threshold of ${formatNumber(limit)} applies only after ${calls(seen)}` : ''
}

function failedCalls({ world }: BreakerRunState, failures: number, seen: number): string {
  switch (world.config.trip) {
    case 'total':
      return `${formatNumber(failures)} of ${calls(seen)} failed since it last closed`
    case 'consecutive':
      return `${calls(failures)} failed in a row`
    default:
      return `${formatNumber(failures)} of the last ${calls(seen)} failed`
  }
}

/** Describes the probe results that reopened the breaker. */
function badProbes({ world }: BreakerRunState, seen: number, limit: number): string {
  const { config, history } = world
  const ended = recentResultSlots(history, seen, true).map((index) => history.flags[index] as number)
  const failed = ended.filter((flags) => (flags & FAILED) !== 0).length
  const slow = ended.filter((flags) => (flags & SLOW) !== 0).length
  if (failed + slow === 0) return 'A probe ended with an ignored error'
  const rule = failed >= limit ? 'failed' : 'slow'
  if (config.halfOpenPolicy !== 'rate') return rule === 'failed' ? 'A probe failed' : 'A probe was slow'
  const bad = rule === 'failed' ? failed : slow
  const found = `${formatNumber(bad)} of ${formatCount(seen, 'probes')}`
  return (
    `${found} ${rule === 'failed' ? 'failed' : `${pluralize(bad, 'was', 'were')} slow`}, reaching the threshold ` +
    `of ${formatNumber(limit)}`
  )
}

/** Describes when the open breaker will next probe the backend. */
function probesNext({ now, params, world: { breaker, config } }: BreakerRunState): string {
  const end = openUntil(breaker, config)
  if (now >= end && config.recovery !== 'timer') return 'The recovery timeout has expired, so the next call is a probe.'
  const effect = params.fallback ? 'Calls get the fallback at once' : 'Calls fail fast'
  // Whole seconds keep the caption readable during playback.
  const left = Math.max(1, Math.ceil((end - now) / 1000)) * 1000
  return `${effect}, and a probe is allowed within ${formatDuration(left)}.`
}

/** Describes the probe results so far and what the half-open breaker is waiting for. */
function halfOpen(state: BreakerRunState): Caption {
  const { breaker, config } = state.world
  const waited = formatDuration(Math.round(state.numbers(machine.halfOpens)['waited'] ?? NaN))
  const { probesEnded: ended, probesFailed: failed } = breaker
  // Without a lock, racing threads send more probes than the breaker has counted.
  const flying = state.world.audit.probesInFlight
  const good = ended - failed
  const progress =
    config.halfOpenPolicy === 'rate'
      ? `${formatNumber(ended)} of ${formatCount(requiredProbeCount(config), 'results')} ${pluralize(ended, 'is', 'are')} in`
      : `${formatNumber(good)} of ${formatCount(config.probesToClose, 'probes')} ${pluralize(good, 'has', 'have')} succeeded`
  const free = hasFreePermit(breaker, config)
  const waits =
    flying > 0 ? `${formatNumber(flying)} in flight` : free ? 'waiting for the next call' : 'no permit is left'
  const others = free || flying === 0 ? '' : ', all other calls are rejected'
  const gives = `${config.halfOpenThen === 'open' ? 'reopens' : 'closes'} at ${formatEventTime(nextTimerAt(breaker, config))}`
  const limit = config.halfOpenLongest > 0 ? ` If still undecided, it ${gives}.` : ''
  const text = `After ${waited} the breaker is **probing** the backend: ${progress}, ${waits}${others}.${limit}`
  return { tone: 'caution', text }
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

const openings: readonly number[] = [machine.opens, machine.opensSlow, machine.reopens, machine.givesUp]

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

/** Log phrases by call outcome. */
const answers: Readonly<Record<number, string>> = {
  [TIMEOUT]: 'was processed, but its response was lost',
  [SERVER_ERROR]: 'returned 5xx',
  [CLIENT_ERROR]: 'returned 4xx',
}

/** Returns a one-line description of an event for the log. */
export function describeEvent(event: BreakerEvent): string | undefined {
  switch (event.type) {
    case 'arrive':
      return `Call ${event.call} was sent`
    case 'worked':
      return `Call ${event.call} ${answers[event.outcome] ?? 'succeeded'}`
    case 'answer':
      return `Call ${event.call} ${event.outcome === REFUSED ? 'found a full queue' : 'failed to connect'}`
    case 'timeout':
      return `Call ${event.call} timed out`
    case 'again':
      return `Call ${event.call} was retried (attempt ${event.attempt})`
    case 'timer':
      return 'The breaker’s timer fired'
    case 'leave':
      return `The thread for call ${event.call} left the critical section`
    case 'burst':
      return `A burst of ${formatCount(event.calls, 'calls')} arrived`
    case 'single':
    case 'tracked':
      return 'One call was sent manually'
    default:
      return undefined
  }
}
