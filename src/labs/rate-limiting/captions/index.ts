import {
  capitalize,
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatQuantity,
  type Millis,
} from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { gaugeMax, nominalLimit } from '../model/bounds.ts'
import { flowchartLimiter } from '../model/buckets.ts'
import { isWholeSeconds, type LimiterConfigs } from '../model/config.ts'
import type { LimiterEvent } from '../model/events.ts'
import { historySlot, oldestHistoryIndex } from '../model/history.ts'
import { FIRST_NAIVE_LIMITER, type LimiterLane, lanes, limiterIndex } from '../model/lanes.ts'
import { limiterLevel } from '../model/levels.ts'
import { listTierLimits } from '../model/tier-limits.ts'
import type { LimiterWorld } from '../model/world.ts'
import { isLocalCounting } from '../params/distributed.ts'
import type { LimiterParams, params } from '../params/index.ts'
import { showsOnlySelected } from '../params/limits.ts'
import { expectedRejectionRate } from '../theory/expected.ts'
import { nextWindowBoundary } from '../view/curve.ts'
import { describeSource, visibleLimiters } from '../view/data.ts'
import { getQuotaStatus } from '../view/quota-status.ts'
import { backendCapacity, isUnlimited } from '../view/traffic.ts'
import { describeSelected } from './selected-limiter.ts'

type LimiterRunState = RunState<typeof params, LimiterWorld>

/** How long the caption reports a manual burst, and the minimum for a limit violation. */
const CAPTION_DURATION: Millis = 6000

/** How long a violation displaces the explanation of the only limiter that is shown. */
const BRIEF_DURATION: Millis = 3000

/** How long the caption reports a manually set token balance. */
const SET_TOKENS_CAPTION_DURATION: Millis = 15_000

const calls = (count: number): string => formatQuantity(count, 'calls')

/** Returns a limiter's name for use in a sentence, such as "the naive token bucket". */
function nameInSentence(lane: number): string {
  if (lane === limiterIndex.gates) return 'the multi-tier limiter'
  if (lane === limiterIndex.gcra) return 'GCRA'
  const { label } = lanes[lane] as LimiterLane
  const small = label.charAt(0).toLowerCase() + label.slice(1)
  const name = small === 'distributed' ? 'distributed window' : small
  return lane < FIRST_NAIVE_LIMITER ? `the ${name}` : `the naive ${name}`
}

/** Describes the most significant recent event. */
export function caption(state: LimiterRunState): Caption {
  const recentEvent =
    describeOutage(state) ??
    describeBackendLoad(state) ??
    example(state) ??
    describeViolation(state) ??
    failing(state) ??
    tooLarge(state) ??
    describeGcraBacklog(state) ??
    waiting(state)
  if (showsOnlySelected(state.params)) return recentEvent ?? describeFairness(state) ?? describeSelected(state)
  return recentEvent ?? burst(state) ?? describeFairness(state) ?? loss(state) ?? summary(state)
}

function describeOutage({ params: settings }: LimiterRunState): Caption | undefined {
  if (settings.server === 'up' || isLocalCounting(settings.order)) return undefined
  if (!(settings.showDistributed || settings.focus === 'distributed')) return undefined
  return settings.unreachable === 'open'
    ? { tone: 'failed', text: 'The shared server is **down**. Gateways fail open and allow every call.' }
    : { tone: 'caution', text: 'The shared server is **down**. Gateways fail closed and reject every call.' }
}

/** Reports a backend that is overloaded, or that no effective limit protects. */
function describeBackendLoad({ world: { stats }, params: settings, now }: LimiterRunState): Caption | undefined {
  const lane = limiterIndex[settings.focus]
  const isOverloaded = stats.peak[lane]! > backendCapacity(settings) && now - stats.peakAt[lane]! < settings.window
  if (!isOverloaded)
    return isUnlimited(settings)
      ? { tone: 'idle', text: 'There is **no limit**, so every call reaches the backend.' }
      : undefined
  const cause = isUnlimited(settings) ? 'there is no limit' : `${nameInSentence(lane)} allows too many`
  return {
    tone: 'failed',
    text: `The backend is **overloaded**: it received more calls than it can handle, because ${cause}.`,
  }
}

/** Reports the limiter that recently exceeded its limit by the largest factor. */
function describeViolation({ world, params: settings, now }: LimiterRunState): Caption | undefined {
  const { peak: max, peakAt } = world.stats
  const displayTime = showsOnlySelected(settings) ? BRIEF_DURATION : Math.max(CAPTION_DURATION, 2 * settings.window)
  let worst = -1
  let factor = 1
  for (const lane of listComparedLimiters(settings)) {
    const times = (max[lane] as number) / nominalLimit(settings, lane)
    if (times <= factor || now - (peakAt[lane] as number) > displayTime) continue
    worst = lane
    factor = times
  }
  if (worst < 0) return undefined
  const span = `the ${formatDuration(settings.window)} from ${formatEventTime((peakAt[worst] as number) - settings.window)}`
  const units = `**${formatNumber(max[worst] as number)}**`
  const howMany = settings.cost === 1 ? `${units} calls` : `a total cost of ${units}`
  const through = `${capitalize(nameInSentence(worst))} allowed ${howMany} in ${span}`
  const limit = `exceeding its limit of ${formatNumber(nominalLimit(settings, worst))}`
  return { tone: 'failed', text: `${through}, ${limit}: ${reason(world, settings, worst)}.` }
}

function reason(world: LimiterWorld, settings: LimiterParams, lane: number): string {
  if (lane === limiterIndex.fixedWindow) {
    const rules = world.rules.at(-1)
    const turn = rules ? nextWindowBoundary((world.stats.peakAt[lane] as number) - settings.window, rules) : 0
    return `the counter reset at ${formatEventTime(turn)}`
  }
  if (lane === limiterIndex.slidingCounter) return 'it assumes that the previous window’s calls were evenly spread'
  if (lane === limiterIndex.distributed || lane === limiterIndex.referenceShared) return shared(settings, lane)
  if (lane === limiterIndex.gates) return 'a window reset twice because the clock was set back'
  return 'this naive implementation has a deliberate bug'
}

function shared(settings: LimiterParams, lane: number): string {
  const isNaive = lane === limiterIndex.referenceShared
  if (!isNaive && isLocalCounting(settings.order))
    return `each of ${formatNumber(settings.gateways)} gateways counts independently`
  if (settings.skew !== 0 && (isNaive || settings.clock === 'gateway')) {
    return `a gateway’s clock is off by ${formatDuration(Math.abs(settings.skew))}, so entries expire early`
  }
  if (!isNaive && settings.order === 'readThenAdd') return 'gateways read the count before others had updated it'
  if (isNaive || settings.member === 'reading') return 'calls with the same timestamp share one entry'
  if (settings.clock === 'gateway') return 'gateway timestamps reach the server with varying delays'
  return 'the server was down or the settings changed'
}

/** The naive distributed limiter throws on every call when its TTL is not a whole number of seconds. */
function failing({ world, params: settings }: LimiterRunState): Caption | undefined {
  if (settings.code === 'correct' || !settings.showDistributed || isWholeSeconds(settings.window)) return undefined
  const times = formatCount(world.stats.refused[limiterIndex.referenceShared] as number, 'times')
  const expiry = `A TTL of ${formatDuration(settings.window + 1000)} is not a whole number of seconds`
  return {
    tone: 'failed',
    text: `${expiry}: the server rejects it after adding the entry, so the naive code **failed** ${times}.`,
  }
}

/** Explains why GCRA still rejects after a rate increase: its theoretical arrival time was computed at the old rate. */
function describeGcraBacklog({ world, params: settings, now }: LimiterRunState): Caption | undefined {
  if (!(settings.showGcra || settings.focus === 'gcra')) return undefined
  const { config } = world.configs.single.find(
    ({ lane }) => lane === limiterIndex.gcra,
  ) as LimiterConfigs['single'][number]
  if (limiterLevel(world, config, limiterIndex.gcra, world.key, now) <= settings.capacity + 0.001) return undefined
  const until = formatEventTime(now + getQuotaStatus(world, settings, limiterIndex.gcra, now).wait)
  return {
    tone: 'caution',
    text:
      `GCRA keeps its **theoretical arrival time** when settings change, so it rejects calls until ${until}, ` +
      'as real implementations do. Buckets keep their level instead.',
  }
}

/** Reports a call cost that exceeds a limiter's capacity. */
function tooLarge({ params: settings }: LimiterRunState): Caption | undefined {
  const max = (lane: number): number => gaugeMax(settings, lane) + (lane === limiterIndex.leakyQueue ? 1 : 0)
  const lane = visibleLimiters(settings).find((item) => item < FIRST_NAIVE_LIMITER && settings.cost > max(item))
  if (lane === undefined) return undefined
  const capacity = formatNumber(max(lane))
  const status = `A call costs ${formatNumber(settings.cost)}, but ${nameInSentence(lane)} allows at most ${capacity}`
  return { tone: 'failed', text: `${status}, so the call is **never** allowed.` }
}

/** Reports calls that are waiting for tokens. */
function waiting({ world, params: settings }: LimiterRunState): Caption | undefined {
  if (world.waiting === 0 || !(settings.showTokenBucket || settings.focus === 'tokenBucket')) return undefined
  const who =
    world.waiting === 1 ? '1 call **waits** for its tokens' : `${calls(world.waiting)} **wait** for their tokens`
  const max = `calls that would wait longer than ${formatDuration(settings.longestWait)} are rejected immediately`
  return { tone: 'caution', text: `${who}; ${max}.` }
}

/** Reports a manually set token balance and the next call's effect on it. */
function example(state: LimiterRunState): Caption | undefined {
  const { at, tokens } = state.world.manualTokens
  if (at < 0 || state.now - at > SET_TOKENS_CAPTION_DURATION) return undefined
  const held = `The bucket held ${formatQuantity(tokens, 'tokens')} at ${formatEventTime(at)}`
  const { reads, takes } = partRegistry.parts.bucket
  if (!(state.last(takes) > at)) return { tone: 'idle', text: `${held}. **No call** has arrived since.` }
  const { elapsed = NaN } = state.numbers(reads)
  const { left = NaN } = state.numbers(takes)
  const since = elapsed === state.last(takes) - at
  if (!since) return undefined
  const found = formatNumber(left + state.params.cost)
  return {
    tone: 'fine',
    text: `${held}. After ${formatDuration(elapsed)} a call found ${found} and left **${formatNumber(left)}**.`,
  }
}

/** Reports how much of the last manual burst each visible limiter allowed. */
function burst({ world, params: settings, now }: LimiterRunState): Caption | undefined {
  const { at, calls: sent, before } = world.burst
  if (at < world.stats.since || sent < 2 || now - at > CAPTION_DURATION) return undefined
  const admitted = (lane: number): number =>
    Math.min(sent, (world.stats.admitted[lane] as number) - (before[lane] as number))
  const shown = listCaptionLimiters(settings)
  const parts = shown.map((lane) => `${nameInSentence(lane)} allowed ${formatNumber(admitted(lane))}`)
  return {
    tone: 'caution',
    text: `Of the **burst** of ${calls(sent)} at ${formatEventTime(at)}, ${listed(parts)}.`,
  }
}

/** Compares the rejection rate of user 1 with that of the other users. */
function describeFairness({ world, params: settings }: LimiterRunState): Caption | undefined {
  const { totals } = world
  if (settings.users === 1 || totals.calls === totals.first || totals.first === 0) return undefined
  const lane = limiterIndex[settings.focus]
  const refusedFirst = totals.refusedFirst[lane] as number
  const refusedOthers = (totals.refused[lane] as number) - refusedFirst
  const others = totals.calls - totals.first
  const limiter = capitalize(nameInSentence(lane))
  if (refusedOthers > 0) {
    const lost = Math.min(1, refusedOthers / others)
    const whose = refusedFirst > 0 ? 'calls from user 1, and also ' : ''
    return {
      tone: lost > 0.001 ? 'failed' : 'caution',
      text: `${limiter} has rejected ${whose}**${formatQuantity(lost, 'share')}** of other users’ calls.`,
    }
  }
  // The metrics also count what the previously charted limiters rejected.
  const rest =
    totals.droppedOthers > 0 ? 'Other users lost calls under an earlier limiter.' : 'The other users are unaffected.'
  return refusedFirst > 0
    ? { tone: 'caution', text: `${limiter} has rejected calls from **user 1 only**. ${rest}` }
    : { tone: 'fine', text: `${limiter} has **allowed every call** from every user.` }
}

/** Compares the charted limiter's rejection rate under Poisson traffic with theory. */
function loss({ world, params: settings }: LimiterRunState): Caption | undefined {
  const { arrived, refused, since } = world.stats
  const lane = limiterIndex[settings.focus]
  const expected = expectedRejectionRate(settings)
  if (Number.isNaN(expected) || arrived === 0) return undefined
  // The formula does not apply to one user's share of the calls.
  if (settings.users > 1 && arrived < world.totals.calls) return undefined
  const period = since > 0 ? ` since ${formatEventTime(since)}` : ''
  const out = refused[lane] as number
  const share = `${nameInSentence(lane)} rejected **${formatQuantity(out / arrived, 'share')}**`
  return {
    tone: out > 0 ? 'caution' : 'fine',
    text:
      `Of ${calls(arrived)} arriving at random${period}, ${share}. Theory predicts a long-run rate of ` +
      `${formatQuantity(expected, 'share')}.`,
  }
}

function summary({ world, params: settings }: LimiterRunState): Caption {
  const { admitted, arrived, since } = world.stats
  const shown = listCaptionLimiters(settings)
  if (arrived === 0) {
    const text =
      since > 0
        ? `**No call** has arrived since ${formatEventTime(since)}.`
        : '**No call** has arrived yet, so every limiter has its full quota.'
    return { tone: 'idle', text }
  }
  const parts = shown.map((lane) => `${nameInSentence(lane)} allowed ${formatNumber(admitted[lane] as number)}`)
  const refusing = [...shown, limiterIndex[settings.focus]].some((lane) => (world.stats.refused[lane] as number) > 0)
  const soFar = arrived < world.totals.calls ? `${describeSource(settings)} so far` : 'so far'
  return {
    tone: refusing ? 'caution' : 'fine',
    text: `Of **${calls(arrived)}** ${since > 0 ? `since ${formatEventTime(since)}` : soFar}, ${listed(parts)}.`,
  }
}

const MAX_LISTED = 4

/** The limiters that are compared, or only the one in the picture if it is not among them. */
function listComparedLimiters(settings: LimiterParams): readonly number[] {
  const visible = visibleLimiters(settings)
  const focus = limiterIndex[settings.focus]
  return visible.includes(focus) || settings.code !== 'correct' ? visible : [focus]
}

/** The first limiters that are compared, or only the one in the picture if that list would omit it. */
function listCaptionLimiters(settings: LimiterParams): readonly number[] {
  const compared = listComparedLimiters(settings)
  const focus = limiterIndex[settings.focus]
  return compared.indexOf(focus) >= MAX_LISTED ? [focus] : compared.slice(0, MAX_LISTED)
}

const listed = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`

/** Maximum number of badges in the Why panel. */
const MAX = 20

const bucket: ReadonlySet<number> = new Set(Object.values(partRegistry.parts.bucket))

/** Returns the recent calls that may have drained the bucket, oldest first, with the limiter's decisions. */
export function evidence(
  part: number,
  { world, params: settings, now }: LimiterRunState,
): DecisionEvidence | undefined {
  if (partRegistry.names[part]?.startsWith('algorithm.')) return undefined
  const own = bucket.has(part)
  const lane = own ? flowchartLimiter(settings.code) : limiterIndex.gates
  // Tokens consumed before this span have already been refilled.
  const isCustom = !own && settings.tierLimits === 'custom'
  const span = isCustom
    ? Math.max(...listTierLimits(settings).map(({ burst, calls: quota, period }) => (burst * period) / quota))
    : (own ? settings.capacity / settings.refill : settings.userBurst / settings.userRate) * 1000 + settings.longestWait
  const { history } = world
  const items: DecisionEvidence['items'][number][] = []
  for (let index = history.total - 1; index >= oldestHistoryIndex(history) && items.length < MAX; index -= 1) {
    const at = historySlot(index)
    if ((history.time[at] as number) <= now - span) break
    if (history.call[at] === 0) continue
    const admitted = ((history.admitted[at] as number) & (1 << lane)) !== 0
    items.push({
      label: formatNumber(history.call[at] as number),
      tone: admitted ? 'fine' : 'failed',
      event: history.event[at] as number,
    })
  }
  if (items.length === 0) return undefined
  const limit = isCustom ? 'the slowest limit' : 'a bucket'
  const title = `Up to ${MAX} calls from the last ${formatQuantity(span, 'ms')}, the time that ${limit} takes to refill.`
  return { title, items: items.reverse() }
}

const { bucket: bucketParts, gates } = partRegistry.parts
const bucketRefusals: readonly number[] = [bucketParts.lacks, bucketParts.refuses, bucketParts.refusesAfter]
const gateRefusals: readonly number[] = [gates.denies, gates.userDenies, gates.addressDenies, gates.globalDenies]

/** Lists the current totals for a rejection edge in the Why panel. */
export function followUpStats(
  part: number,
  { world, params: settings }: LimiterRunState,
): readonly (readonly [string, string])[] {
  const { totals } = world
  const counted = (lane: number): readonly (readonly [string, string])[] => [
    ['Total rejected', formatNumber(totals.refused[lane] as number)],
    ['Total allowed', formatNumber(totals.admitted[lane] as number)],
  ]
  if (bucketRefusals.includes(part)) return counted(flowchartLimiter(settings.code))
  if (!gateRefusals.includes(part)) return []
  const { gateAddress, gateGlobal, gateUser } = totals.reasons
  const reasons = `${formatNumber(gateUser)}, ${formatNumber(gateAddress)}, ${formatNumber(gateGlobal)}`
  return [...counted(limiterIndex.gates), ['Rejected by user, IP, global limit', reasons]]
}

/** Returns a one-line description of an event for the log. */
export function describeEvent(event: LimiterEvent): string {
  switch (event.type) {
    case 'background':
      return 'A background call arrived'
    case 'pattern':
      return 'User 1 sent a call'
    case 'serve':
      return `Call ${event.call} reached the shared server`
    case 'second':
      return `The second round trip for call ${event.call} reached the shared server`
    case 'release':
      return `The leaky queue released call ${event.call}`
    case 'goOn':
      return `Call ${event.call} received its tokens and proceeded`
    case 'burst':
      return event.calls === 1
        ? `User ${event.user} sent a call`
        : `User ${event.user} sent ${formatNumber(event.calls)} calls at once`
    case 'tracked':
      return 'The selected user sent a call'
    case 'setTokens':
      return `The bucket was set to ${formatNumber(event.tokens)} tokens`
    case 'forget':
      return 'All limiters were reset'
    case 'setBack':
      return `The limiters’ clock was set back by ${formatQuantity(event.duration, 'ms')}`
  }
}
