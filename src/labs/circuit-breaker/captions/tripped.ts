import {
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  type Millis,
  pluralize,
} from '../../../base/units.ts'
import { type Caption, defineCaption } from '../../../contract/caption.ts'
import type { Numbers, Occurrence, RunState } from '../../../contract/run-state.ts'
import { type BreakerConfig, minCallsToTrip, requiredProbeCount } from '../../../engines/circuit-breaker/policy.ts'
import { hasFreePermit } from '../../../engines/circuit-breaker/probing.ts'
import { openUntil } from '../../../engines/circuit-breaker/statistics.ts'
import { nextTimerAt } from '../../../engines/circuit-breaker/timer.ts'
import { overdueAge } from '../../../kits/overdue.ts'
import { HELD_BY_CALLER } from '../../../kits/requests/calls.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { FAILED, recentResultSlots, SLOW } from '../model/history.ts'
import type { BreakerWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { explainEarlyDecision } from './messages.ts'

type BreakerRunState = RunState<typeof params, BreakerWorld>

const { flow, machine } = partRegistry.parts

export const openings: readonly number[] = [machine.opens, machine.opensSlow, machine.reopens, machine.givesUp]

/** The rule that opened the breaker, with the values of its transition. `badProbes` failed or were slow. */
type Opening = Numbers<'failures' | 'slow' | 'seen' | 'limit' | 'stayed' | 'badProbes'> &
  Readonly<{
    rule: BreakerConfig['trip'] | 'slow' | 'failedProbes' | 'slowProbes' | 'ignoredProbe' | 'timeout'
    isByRate: boolean
    /** True if more calls failed than the threshold, because the breaker waited for its minimum number of calls. */
    hasWaited: boolean
  }>

type Open = Readonly<{ waitLeft: Millis; fallback: boolean; isTimed: boolean; earlyDecision: string | undefined }>

type Probing = Numbers<'probesDone' | 'probesNeeded' | 'probesOut'> &
  Readonly<{ hasPermit: boolean; decidesAt: Millis | undefined; thenOpens: boolean }>

function describeCause({ badProbes, failures, isByRate, limit, rule, seen, slow, stayed }: Opening): string {
  switch (rule) {
    case 'total':
      return `${formatNumber(failures)} of ${formatCount(seen, 'calls')} failed since it last closed`
    case 'consecutive':
      return `${formatCount(failures, 'calls')} failed in a row`
    case 'slow':
      return `${formatNumber(slow)} of the last ${formatCount(seen, 'calls')} ${pluralize(slow, 'was', 'were')} slow`
    case 'timeout':
      return `Half-open timed out after ${formatDuration(stayed)}`
    case 'ignoredProbe':
      return 'A probe ended with an ignored error'
    case 'failedProbes':
    case 'slowProbes': {
      const result = rule === 'failedProbes' ? 'failed' : `${isByRate && badProbes > 1 ? 'were' : 'was'} slow`
      return isByRate
        ? `${formatNumber(badProbes)} of ${formatCount(seen, 'probes')} ${result}, ` +
            `reaching the threshold of ${formatNumber(limit)}`
        : `A probe ${result}`
    }
    default:
      return `${formatNumber(failures)} of the last ${formatCount(seen, 'calls')} failed`
  }
}

function describeWait({ earlyDecision, fallback, isTimed, waitLeft }: Open): string {
  if (earlyDecision) return `${earlyDecision}.`
  if (waitLeft <= 0 && !isTimed) return 'The recovery timeout has expired, so the next call is a probe.'
  // Whole seconds keep the caption readable during playback.
  const left = formatDuration(Math.max(1, Math.ceil(waitLeft / 1000)) * 1000)
  return `${fallback ? 'Calls get the fallback at once' : 'Calls fail fast'}, and a probe is allowed within ${left}.`
}

function describeProbing({
  decidesAt,
  hasPermit,
  isByRate,
  probesDone,
  probesNeeded,
  probesOut,
  thenOpens,
}: Probing & Opening): string {
  const progress = isByRate
    ? `${formatCount(probesNeeded, 'results')} ${pluralize(probesDone, 'is', 'are')} in`
    : `${formatCount(probesNeeded, 'probes')} ${pluralize(probesDone, 'has', 'have')} succeeded`
  const idle = hasPermit ? 'waiting for the next call' : 'no permit is left'
  const waits =
    probesOut > 0 ? `${formatNumber(probesOut)} in flight${hasPermit ? '' : ', all other calls are rejected'}` : idle
  const limit =
    decidesAt === undefined
      ? ''
      : ` If still undecided, it ${thenOpens ? 'reopens' : 'closes'} at ${formatEventTime(decidesAt)}.`
  return `The half-open breaker is **probing**: ${formatNumber(probesDone)} of ${progress}, ${waits}.${limit}`
}

/** Half-open can be over in milliseconds, so it shares a kind with Open, and tells the cause of the opening as past. */
const tripped = defineCaption(
  'tripped',
  ({ isProbing }) => (isProbing ? 'caution' : 'failed'),
  (figures: Opening & ((Open & { readonly isProbing: false }) | (Probing & { readonly isProbing: true }))) => {
    const { hasWaited, limit, rule, seen } = figures
    const verb = ['timeout', 'ignoredProbe', 'failedProbes', 'slowProbes'].includes(rule) ? 'reopened' : 'opened'
    const cause = describeCause(figures)
    if (figures.isProbing)
      return `Earlier, ${cause.charAt(0).toLowerCase()}${cause.slice(1)}. ${describeProbing(figures)}`
    const excess = hasWaited
      ? ` Its threshold of ${formatNumber(limit)} applies only after ${formatCount(seen, 'calls')}.`
      : ''
    return `${cause}, so the breaker **${verb}**.${excess} ${describeWait(figures)}`
  },
)

const probeHangs = defineCaption(
  'probeHangs',
  'failed',
  ({ probeAge, callTimeout, isUp }: Numbers<'probeAge' | 'callTimeout'> & { readonly isUp: boolean }) =>
    `A probe has **hung** for ${formatDuration(Math.floor(probeAge / 1000) * 1000)} and holds its permit, ` +
    'so the half-open breaker ' +
    `rejects every call${isUp ? ' although the backend is up' : ''}. The call timeout is ${formatDuration(callTimeout)}.`,
)

function readOpening(
  { breaker, config, history }: BreakerWorld,
  { event, part, values }: Occurrence<'failures' | 'slow' | 'seen' | 'limit' | 'stayed'>,
): Opening {
  const common = { ...values, badProbes: 0, isByRate: config.halfOpenPolicy === 'rate', hasWaited: false }
  if (part === machine.opens)
    return {
      ...common,
      rule: config.trip,
      hasWaited: config.trip === 'count' && values.failures > values.limit && values.seen === minCallsToTrip(config),
    }
  if (part !== machine.reopens) return { ...common, rule: part === machine.opensSlow ? 'slow' : 'timeout' }
  const probes = recentResultSlots(history, values.seen + breaker.probesEnded, true)
    .filter((slot) => history.event[slot]! <= event)
    .slice(0, values.seen)
  const count = (flag: number): number => probes.filter((slot) => (history.flags[slot]! & flag) !== 0).length
  const failed = count(FAILED)
  const slow = count(SLOW)
  if (failed + slow === 0) return { ...common, rule: 'ignoredProbe' }
  return failed >= values.limit || slow === 0
    ? { ...common, rule: 'failedProbes', badProbes: failed }
    : { ...common, rule: 'slowProbes', badProbes: slow }
}

/** Returns how long the oldest probe of this half-open period has been in flight. */
function measureProbeAge({ audit, requests: { calls } }: BreakerWorld, now: Millis): Millis {
  const isOut = (row: number): boolean =>
    calls.probe[row] === 1 && calls.term[row] === audit.term && (calls.held[row]! & HELD_BY_CALLER) !== 0
  return calls.sentAt.reduce((age, sentAt, row) => (isOut(row) ? Math.max(age, now - sentAt) : age), 0)
}

/** Says why the breaker opened, and when it probes or what its probes have found. */
export function trippedCaption({ latest, now, params: values, world }: BreakerRunState): Caption {
  const { audit, breaker, config } = world
  const event = latest(...openings)!
  const opening = readOpening(world, event)
  if (audit.state === 'open') {
    const earlyDecision = event.part === machine.reopens ? explainEarlyDecision(config) : undefined
    const wait = {
      waitLeft: openUntil(breaker, config) - now,
      fallback: values.fallback,
      isTimed: config.recovery === 'timer',
    }
    return tripped({ ...opening, ...wait, earlyDecision, isProbing: false }, event)
  }
  const hasPermit = hasFreePermit(breaker, config)
  const probeAge = hasPermit ? 0 : measureProbeAge(world, now)
  if (probeAge > overdueAge(values.serviceTime))
    return probeHangs(
      { probeAge, callTimeout: values.callTimeout, isUp: values.backend === 'up' },
      latest(machine.probe, flow.firstProbe, flow.permitted),
    )
  const probing = {
    probesDone: breaker.probesEnded - (opening.isByRate ? 0 : breaker.probesFailed),
    probesNeeded: opening.isByRate ? requiredProbeCount(config) : config.probesToClose,
    // Without a lock, racing threads send more probes than the breaker has counted.
    probesOut: audit.probesInFlight,
    decidesAt: config.halfOpenLongest > 0 ? nextTimerAt(breaker, config) : undefined,
  }
  return tripped(
    { ...opening, ...probing, hasPermit, thenOpens: config.halfOpenThen === 'open', isProbing: true },
    event,
  )
}
