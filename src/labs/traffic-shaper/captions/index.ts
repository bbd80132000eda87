import { sum } from '../../../base/math.ts'
import { formatCount, formatDuration, formatNumber, formatQuantity, type Millis } from '../../../base/units.ts'
import { type CaptionOf, type CaptionTone, defineCaption, inPast, joinCaptions } from '../../../contract/caption.ts'
import { findRecent, type Numbers, type RunState } from '../../../contract/run-state.ts'
import { DEGRADED_DELAY, GOOD_MOS } from '../../../engines/call-quality.ts'
import { type Bucket, tokensOf } from '../../../engines/scheduling/bucket.ts'
import { queuedPackets } from '../../../engines/scheduling/router.ts'
import { MAX_WINDOW } from '../../../engines/window-sender.ts'
import { rateOf } from '../../../kits/flows/counter.ts'
import { percentile } from '../../../kits/latencies.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { findStarvedClass } from '../diagrams/starvation.ts'
import type { ShaperEvent } from '../model/index.ts'
import {
  CALLS,
  drainSpeed,
  FULL_PACKET_BYTES,
  getClassifierField,
  linkSpeed,
  MBIT,
  MODEM_OVERHEAD,
  rootRate,
  type ShaperWorld,
  totalGuaranteedRate,
  VIDEO,
} from '../model/world.ts'
import { type params, type ShaperParams, trafficTypes } from '../params.ts'
import { getVideoLag, getVideoShortfall, modemDelay, routerDelay, totalThroughput } from '../probes.ts'

export type ShaperRunState = RunState<typeof params, ShaperWorld>

const { calls: quality, packet } = partRegistry.parts

/** Throughput this far above the root rate is a burst rather than a measurement effect. */
const BURST_MARGIN = 1.1

/** Throughput is counted in whole packets, so a full link can read this share above or below its limit. */
const MEASUREMENT_ERROR = 0.02

/** A modem backlog longer than this is reported. */
const MAX_MODEM_DELAY: Millis = 50
/** Random loss degrades the calls on and off, so they count as recovered only after this long. */
const RECOVERY_WINDOW: Millis = 1000

type Calls = { readonly areCallsGood: boolean }

const judgeByCalls = ({ areCallsGood }: Calls): CaptionTone => (areCallsGood ? 'caution' : 'failed')
const describeThroughput = ({ served }: Numbers<'served'>): string =>
  `Throughput is **${formatQuantity(served, 'Mbit/s')}**`
const describeWait = ({ callP99 }: Numbers<'callP99'>): string =>
  Number.isNaN(callP99) ? 'did not arrive' : `waited up to ${formatDuration(callP99)}`

export const bursting = defineCaption(
  'bursting',
  'caution',
  (data: Numbers<'served' | 'shapedRate'>) =>
    `${describeThroughput(data)}, above the ${formatQuantity(data.shapedRate, 'Mbit/s')} limit, ` +
    'until the bucket’s burst is spent.',
)

/** `guaranteed` is set if HTB's guarantees exceed its root rate, and `burst` if a burst explains the backlog. */
type ModemCause = Numbers<'shapedRate'> & Partial<Numbers<'guaranteed' | 'burst'>> & { readonly isHtb: boolean }

export const modemBacklog = defineCaption(
  'modemBacklog',
  judgeByCalls,
  (data: Calls & ModemCause & Numbers<'inModem'>) => {
    const { burst, guaranteed, inModem, isHtb, shapedRate } = data
    const holds = `The modem holds **${formatDuration(inModem)}** of packets.`
    if (guaranteed !== undefined) return `${holds} The guarantees add up to ${formatNumber(guaranteed)} Mbit/s.`
    if (burst === undefined) return `${holds} The router’s scheduler cannot reorder them.`
    return (
      `${holds} The ${isHtb ? 'root' : 'shaper'} burst of ${formatQuantity(burst, 'bytes')} lets the router exceed its ` +
      `${formatQuantity(shapedRate, 'Mbit/s')} limit and fill the modem’s queue.`
    )
  },
)

export const sharedQueue = defineCaption(
  'sharedQueue',
  judgeByCalls,
  ({ backlog }: Calls & Numbers<'backlog'>) =>
    `The queue holds **${formatDuration(backlog)}** of packets. Every voice packet waits behind them.`,
)

export const rateLimited = defineCaption(
  'rateLimited',
  judgeByCalls,
  (data: Calls & Numbers<'served' | 'overLimit'>) =>
    `${describeThroughput(data)}. The rate limit has dropped ${formatCount(data.overLimit, 'packets')}.`,
)

export const windowLimited = defineCaption(
  'windowLimited',
  judgeByCalls,
  (data: Calls & Numbers<'served'>) =>
    `${describeThroughput(data)}. Each upload fills its **3 MB socket buffer** in one round trip, so the link is not full.`,
)

export const starved = defineCaption(
  'starved',
  judgeByCalls,
  ({ starvedClass }: Calls & { readonly starvedClass: string }) =>
    `The “${starvedClass}” class is **starved**: it gets far less than its fair share of the link.`,
)

export const degraded = inPast(
  defineCaption(
    'degraded',
    judgeByCalls,
    (data: Calls & Numbers<'callP99' | 'quality'> & { readonly isByLoss: boolean }) =>
      `Voice calls were **degraded**${data.isByLoss ? ' by packet loss' : `: voice packets ${describeWait(data)}`}.`,
  ),
)

export const video = defineCaption('video', 'caution', (data: Numbers<'filmP99'> & { readonly isShort: boolean }) =>
  data.isShort
    ? 'The video gets **less bandwidth than it needs**, so its packets are delayed or dropped.'
    : `The **video is delayed**: its packets waited up to ${formatDuration(data.filmP99)} for their turn.`,
)

export const pageLoaded = defineCaption(
  'pageLoaded',
  'fine',
  (data: Numbers<'pageTime' | 'callP99'>) =>
    `The last page took **${formatDuration(data.pageTime)}**. Voice packets ${describeWait(data)}.`,
)

type Flow = Numbers<'served' | 'callP99' | 'shapedRate'> &
  Readonly<Record<'isShaped' | 'isAtLimit' | 'isUnmeasured', boolean>>

function describeFlow(data: Flow): string {
  const { callP99, isAtLimit, isShaped, isUnmeasured, served, shapedRate } = data
  if (isUnmeasured) return 'The calls have started.'
  const limit = `${formatNumber(shapedRate)} Mbit/s`
  const voice = Number.isNaN(callP99) ? '' : ` Voice packets ${describeWait(data)}.`
  if (isAtLimit && !voice) return `Throughput is **at the shaper’s limit of ${limit}**.`
  return isAtLimit || (isShaped && served < shapedRate)
    ? `Throughput is **${formatNumber(isAtLimit ? shapedRate : served)} of ${limit}**.${voice}`
    : `${describeThroughput(data)}.${voice}`
}

export const flowing = inPast(defineCaption('flowing', 'fine', describeFlow), ({ isUnmeasured }) => isUnmeasured)

export const lossy = defineCaption('lossy', 'caution', () => 'The network is losing packets.')
const mislabelling = inPast(defineCaption('mislabelled', 'idle', () => 'Mislabelled traffic was queued as voice.'))
const separated = defineCaption('separated', 'idle', () => 'Uploads queue separately.')

export type ShaperStatus = CaptionOf<
  | typeof bursting
  | typeof degraded
  | typeof flowing
  | typeof lossy
  | typeof modemBacklog
  | typeof pageLoaded
  | typeof rateLimited
  | typeof sharedQueue
  | typeof starved
  | typeof video
  | typeof windowLimited
>

/** The token buckets of the HTB root or the shaper. */
function listRootBuckets({ router }: ShaperWorld): readonly Bucket[] {
  const root = router.queue.htb?.classes.at(-1)
  if (root) return [root.rate, root.ceil]
  return router.shaper ? [router.shaper] : []
}

/** Finds why packets wait in the modem instead of the router. */
function findModemCause(world: ShaperWorld, values: ShaperParams): ModemCause {
  const cause = { isHtb: values.scheduler === 'htb', shapedRate: rootRate(values) }
  if (cause.isHtb && totalGuaranteedRate(values) > rootRate(values))
    return { ...cause, guaranteed: totalGuaranteedRate(values) }
  // If the shaped rate fits the link, including the modem's overhead, only a burst can build a backlog.
  const expansion = (FULL_PACKET_BYTES + MODEM_OVERHEAD) / (FULL_PACKET_BYTES + values.overhead)
  const fitsLink = values.shapedTo > 0 && rootRate(values) * MBIT * expansion < linkSpeed(values)
  const burst = Math.min(...listRootBuckets(world).map(({ capacity }) => capacity))
  return fitsLink && burst / linkSpeed(values) > MAX_MODEM_DELAY ? { ...cause, burst } : cause
}

/** Whether the shaper or the HTB root can still pass more than a few packets at link speed. */
function hasBurstLeft(world: ShaperWorld, now: Millis): boolean {
  const buckets = listRootBuckets(world)
  return buckets.length > 0 && buckets.every((bucket) => tokensOf(bucket, now) > 10 * FULL_PACKET_BYTES)
}

/** Whether every upload has reached the maximum congestion window while capacity remains. */
function isWindowLimited(world: ShaperWorld, values: ShaperParams): boolean {
  const uploads = world.transfers.filter((transfer) => transfer?.remaining === Infinity)
  const isAtMaximum = uploads.length > 0 && uploads.every((transfer) => transfer?.window === MAX_WINDOW)
  const maxRate = (uploads.length * MAX_WINDOW * FULL_PACKET_BYTES) / values.roundTrip
  return isAtMaximum && maxRate < drainSpeed(values) && routerDelay(world, values) < values.roundTrip / 10
}

/** Describes the link, and how the scheduler treats traffic that competes with the calls. */
export function status(run: ShaperRunState): ShaperStatus {
  const link = describeQueues(run) ?? describeTraffic(run)
  const { calls, lostOnWay, mislabelled, uploads } = run.params
  const field = run.world.code ? undefined : getClassifierField(run.params)
  const isFine = link.tone === 'fine'
  const loss = isFine && lostOnWay > 0 && run.latest(packet.lost)
  if (loss) return joinCaptions(link, lossy({}, loss))
  const hasPreface = isFine
    ? field !== undefined && calls > 0 && uploads > 0
    : mislabelled !== 'none' && field === 'mark'
  // A prefixed caption has the tone `idle`, so the link's caption still gives the main kind.
  return hasPreface ? (joinCaptions((isFine ? separated : mislabelling)({}), link) as ShaperStatus) : link
}

/** Reports a burst, a backlog or a limit that holds for all traffic. */
function describeQueues({ latest, now, params: values, world }: ShaperRunState): ShaperStatus | undefined {
  const areCallsGood = world.calls.state === 'good'
  const served = totalThroughput(world, values, now)
  const sent = latest(packet.chosen)
  if (hasBurstLeft(world, now) && served > BURST_MARGIN * rootRate(values))
    return bursting({ served, shapedRate: rootRate(values) }, sent)
  const inModem = modemDelay(world, values)
  if (inModem > MAX_MODEM_DELAY)
    return modemBacklog(
      { areCallsGood, inModem, ...findModemCause(world, values) },
      latest(packet.toModem, packet.shapedToModem),
    )
  // Packets that wait for a per-type rate limit are not ahead of the voice packets.
  const fifo = values.scheduler === 'fifo' ? queuedPackets(world.router) : []
  const backlog = sum(fifo.map(({ bytes }) => bytes)) / drainSpeed(values)
  if (values.calls > 0 && backlog > 100 && world.calls.wait > 50) return sharedQueue({ areCallsGood, backlog }, sent)
  if (trafficTypes.some((type) => values[`${type}Limit`] !== 'none') && values.calls === 0)
    return rateLimited({ areCallsGood, served, overLimit: world.packets.overLimit }, latest(packet.overLimit) ?? sent)
  return isWindowLimited(world, values) ? windowLimited({ areCallsGood, served }, sent) : undefined
}

/** Reports the type of traffic that suffers most, or the throughput if none does. */
function describeTraffic(run: ShaperRunState): ShaperStatus {
  const { latest, now, params: values, world } = run
  const { state, wait: callP99 } = world.calls
  const areCallsGood = state === 'good'
  const sent = latest(packet.chosen)
  const capacity = drainSpeed(values)
  const starvedClass = findStarvedClass(world, values, now)
  if (starvedClass) return starved({ areCallsGood, starvedClass }, sent)
  // A delay within the limit barely lowers the score, so only loss can have pushed it below the minimum.
  const isDelayHarmless = world.calls.quality < GOOD_MOS ? callP99 <= DEGRADED_DELAY : callP99 < 50
  const isByLoss = isDelayHarmless && rateOf(world.flows.dropped, CALLS, areCallsGood ? 3000 : 1000, now) > 0
  if (!areCallsGood || (isByLoss && findRecent(run, RECOVERY_WINDOW, quality.recovers)))
    return degraded(
      { areCallsGood, callP99, quality: world.calls.quality, isByLoss },
      isByLoss ? latest(packet[world.voiceDrop]) : sent,
    )
  const isShort = getVideoShortfall(world, now) > 0
  const lag = getVideoLag(world, now)
  if (isShort || lag > 0) return video({ isShort, filmP99: percentile(world.waits[VIDEO]!, 0.99, now, 1000) }, sent)
  const pageTime = percentile(world.pageTimes, 1, now, 10_000, 1)
  if (values.evenPages && pageTime > 0) return pageLoaded({ pageTime, callP99 }, sent)
  const served = totalThroughput(world, values, now)
  const shapedRate = rootRate(values)
  const isShaped = capacity < linkSpeed(values)
  const isAtLimit = isShaped && Math.abs(served / shapedRate - 1) <= MEASUREMENT_ERROR
  const isUnmeasured = values.calls > 0 && Number.isNaN(callP99) && now < 1000
  return flowing({ served, callP99, shapedRate, isShaped, isAtLimit, isUnmeasured }, sent)
}

const eventDescriptions: Readonly<Record<ShaperEvent['type'], string>> = {
  begin: 'The senders started',
  send: 'A sender generated traffic',
  carry: 'The link finished transmitting a packet',
  ack: 'A packet was acknowledged',
  timer: 'A sender checked its timeout',
  wake: 'A token bucket refilled',
  judge: 'Call quality was measured',
  page: 'A page was opened',
  sendOne: 'One voice packet was sent by hand',
  burst: 'A burst arrived',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: ShaperEvent): string | undefined => eventDescriptions[type]
