import {
  capitalize,
  formatApart,
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
} from '../../../base/units.ts'
import type { Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import { explainDecision } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { flowchartLimiter } from '../model/buckets.ts'
import type { LimiterEvent } from '../model/events.ts'
import { historySlot, oldestHistoryIndex } from '../model/history.ts'
import { limiterIndex } from '../model/lanes.ts'
import { listTierLimits } from '../model/tier-limits.ts'
import type { LimiterWorld } from '../model/world.ts'
import type { LimiterParams, params } from '../params/index.ts'
import { explainExcess, type Violation } from './index.ts'
import { type LimiterRunState, listDecisions, nameInSentence } from './limiters.ts'

type LimiterInquiry = Inquiry<typeof params, LimiterWorld, LimiterEvent>

/** States the selected limiter's limit, as the end of a sentence. */
function describeLimit({ capacity, focus, limit, refill, window }: LimiterParams): string {
  const name = nameInSentence(focus)
  const rate = formatQuantity(refill, '/s')
  if (focus === 'tokenBucket') return `${name} holds up to ${formatCount(capacity, 'tokens')} and refills at ${rate}`
  if (focus === 'leakyQueue') return `${name} holds up to ${formatCount(capacity, 'calls')} and releases ${rate}`
  if (focus === 'leakyMeter' || focus === 'gcra')
    return `${name} allows ${rate}, with bursts of up to ${formatNumber(capacity)}`
  if (focus === 'hybrid' || focus === 'gates') return `${name} needs quota in each of its limits`
  return `${name} allows ${formatNumber(limit)} per ${formatDuration(window)}`
}

/** Sets the calls of the last window against the limit. */
function describeDemand({ now, params: settings, world: { history } }: LimiterInquiry): string {
  let calls = 0
  let index = history.total - 1
  for (; index >= oldestHistoryIndex(history) && history.time[historySlot(index)]! > now - settings.window; index -= 1)
    if (history.call[historySlot(index)] !== 0) calls += 1
  const isTruncated = index >= 0 && index < oldestHistoryIndex(history)
  const source = settings.users > 1 ? ' for the watched user’s key' : ''
  return (
    `${isTruncated ? 'At least ' : ''}${formatCount(calls, 'calls')} arrived${source} ` +
    `within ${formatDuration(settings.window)}, and ${describeLimit(settings)}.`
  )
}

/** Tells how the load met the limit, and what decided the call. */
export function account(inquiry: LimiterInquiry): string | undefined {
  const { caption, occurrence, params: settings } = inquiry
  const { peak = 0, largest = 0 } = caption?.figures ?? {}
  switch (caption?.kind) {
    case 'outage':
      return (
        'The gateways cannot read the shared count while its server is down. They are set to fail ' +
        `${settings.unreachable}, so they ${settings.unreachable === 'open' ? 'allow' : 'reject'} every call.`
      )
    case 'overloaded':
      return (
        `${describeDemand(inquiry)} It let ${formatNumber(Number(peak))} through within one window, ` +
        `and the backend can handle ${formatNumber(settings.backendLimit)}.`
      )
    case 'violation': {
      const figures = caption.figures as Violation
      return (
        `${capitalize(nameInSentence(figures.limiter))} checked each call against its limit ` +
        `of ${formatNumber(figures.nominal)}, but ${explainExcess(figures)}. ` +
        `It therefore allowed ${formatNumber(figures.peak)} within ${formatDuration(figures.window)}.`
      )
    }
    case 'queueing':
      return (
        `Earlier calls arrived faster than the ${formatQuantity(settings.refill, '/s')} ` +
        'that the queue releases, so each new call waits behind them.'
      )
    case 'tooLarge':
      return (
        `The limiter never has room for more than ${formatNumber(Number(largest))}, ` +
        `so waiting cannot make a cost of ${formatNumber(settings.cost)} fit.`
      )
    case 'badTtl':
      return 'The naive code sets a TTL of the window plus 1 s, and the server accepts only whole seconds.'
    case 'gcraBacklog':
      return (
        'Earlier calls moved the theoretical arrival time ahead under the old limits. ' +
        'GCRA rejects calls until that time is within the new burst tolerance.'
      )
    case 'noCalls':
    case 'balanceSet':
      return 'A limiter decides only when a call arrives, and none has.'
  }
  if (!occurrence) return `${capitalize(describeLimit(settings))}.`
  const { allows, rejects } = listDecisions(settings)
  const { cost = 1, left = 0, longest = 0, request, tokens = 0, wait = 0 } = occurrence.values
  const isRejected = rejects.includes(occurrence.part)
  if (!isRejected && !allows.includes(occurrence.part)) return caption && describeDemand(inquiry)
  const held = `the bucket held ${formatApart(tokens, cost, 'tokens')}, and a call needs ${formatNumber(cost)}`
  const delay = `its tokens were ${formatApart(wait, longest, 'ms')} away, and the maximum wait is ${formatDuration(longest)}`
  const room = isRejected
    ? `there was no room for it${wait > 0 && wait < Infinity ? ` for another ${formatDuration(wait)}` : ''}`
    : `there was room for it and ${formatNumber(left)} more`
  const cause =
    settings.focus === 'gates'
      ? explainDecision(inquiry.world)
      : settings.focus !== 'tokenBucket'
        ? room
        : longest > 0
          ? delay
          : held
  const outcome = isRejected ? 'was rejected' : occurrence.part === bucketParts.waits ? 'had to wait' : 'was allowed'
  return `${describeDemand(inquiry)} Request ${formatNumber(request!)} ${outcome}: ${cause}.`
}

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
