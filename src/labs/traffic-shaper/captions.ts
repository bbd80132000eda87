import { sum } from '../../base/math.ts'
import { formatCount, formatDuration, formatNumber, formatQuantity, type Millis } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { type Bucket, tokensOf } from '../../engines/scheduling/bucket.ts'
import { queuedPackets } from '../../engines/scheduling/router.ts'
import { MAX_WINDOW } from '../../engines/window-sender.ts'
import { rateOf } from '../../kits/flows/counter.ts'
import { percentile } from '../../kits/latencies.ts'
import type { ShaperEvent } from './model/index.ts'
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
  trafficNames,
} from './model/world.ts'
import { type params, type ShaperParams, trafficTypes } from './params.ts'
import { getVideoLag, getVideoShortfall, modemDelay, routerDelay, throughputByType, totalThroughput } from './probes.ts'

/** Throughput this far above the root rate is a burst rather than a measurement effect. */
const BURST_MARGIN = 1.1

/** A modem backlog longer than this is reported. */
const MAX_MODEM_DELAY: Millis = 50

/** The token buckets of the HTB root or the shaper. */
function listRootBuckets({ router }: ShaperWorld): readonly Bucket[] {
  const root = router.queue.htb?.classes.at(-1)
  return root ? [root.rate, root.ceil] : router.shaper ? [router.shaper] : []
}

/** Explains why packets wait in the modem instead of the router. */
function explainModemBacklog(world: ShaperWorld, values: ShaperParams): string {
  const isHtb = values.scheduler === 'htb'
  if (isHtb && totalGuaranteedRate(values) > rootRate(values))
    return `The guarantees add up to ${formatNumber(totalGuaranteedRate(values))} Mbit/s.`
  // If the shaped rate fits the link, including the modem's overhead, only a burst can build a backlog.
  const expansion = (FULL_PACKET_BYTES + MODEM_OVERHEAD) / (FULL_PACKET_BYTES + values.overhead)
  const fitsLink = values.shapedTo > 0 && rootRate(values) * MBIT * expansion < linkSpeed(values)
  const burst = Math.min(...listRootBuckets(world).map(({ capacity }) => capacity))
  if (!fitsLink || burst / linkSpeed(values) <= MAX_MODEM_DELAY) return 'The router’s scheduler cannot reorder them.'
  return (
    `The ${isHtb ? 'root' : 'shaper'} burst of ${formatQuantity(burst, 'bytes')} lets the router exceed its ` +
    `${formatQuantity(rootRate(values), 'Mbit/s')} limit and fill the modem’s queue.`
  )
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
export function caption(run: RunState<typeof params, ShaperWorld>): Caption {
  const { tone, text } = describeLink(run)
  const { calls, mislabelled, uploads } = run.params
  const field = run.world.code ? undefined : getClassifierField(run.params)
  if (tone !== 'fine' && mislabelled !== 'none' && field === 'mark')
    return { tone, text: `Mislabelled traffic counts as voice. ${text}` }
  const isProtected = tone === 'fine' && field !== undefined && calls > 0 && uploads > 0
  return { tone, text: isProtected ? `The uploads queue separately from the calls. ${text}` : text }
}

/** Describes the most serious current problem, or the throughput if there is none. */
function describeLink({ now, params: values, world }: RunState<typeof params, ShaperWorld>): Caption {
  const { state, wait: waited } = world.calls
  const say = (text: string, tone: Caption['tone'] = state === 'good' ? 'caution' : 'failed') => ({ tone, text })
  // Packets that wait for a per-type rate limit are not ahead of the voice packets.
  const fifo = values.scheduler === 'fifo' ? queuedPackets(world.router) : []
  const routerBacklog = sum(fifo.map(({ bytes }) => bytes)) / drainSpeed(values)
  const modemBacklog = modemDelay(world, values)
  const calls = Number.isNaN(waited) ? 'did not arrive' : `waited up to ${formatDuration(waited)}`
  const capacity = drainSpeed(values)
  const starved = throughputByType(world, values, now, capacity).findIndex(
    ({ fair, gets }) => now >= 1000 && fair > 1 && gets < fair / 20,
  )
  const delivered = `Throughput is **${formatQuantity(totalThroughput(world, values, now), 'Mbit/s')}**`
  if (hasBurstLeft(world, now) && totalThroughput(world, values, now) > BURST_MARGIN * rootRate(values)) {
    const rate = formatQuantity(rootRate(values), 'Mbit/s')
    return say(`${delivered}, above the ${rate} limit, until the bucket’s burst is spent.`, 'caution')
  }
  if (modemBacklog > MAX_MODEM_DELAY)
    return say(`The modem holds **${formatDuration(modemBacklog)}** of packets. ${explainModemBacklog(world, values)}`)
  if (values.calls > 0 && routerBacklog > 100 && waited > 50) {
    return say(`The queue holds **${formatDuration(routerBacklog)}** of packets. Every voice packet waits behind them.`)
  }
  if (trafficTypes.some((type) => values[`${type}Limit`] !== 'none') && values.calls === 0) {
    return say(`${delivered}. The rate limit has dropped ${formatCount(world.packets.overLimit, 'packets')}.`)
  }
  if (isWindowLimited(world, values))
    return say(`${delivered}. Each upload fills its **3 MB socket buffer** in one round trip, so the link is not full.`)
  if (starved >= 0)
    return say(`The “${trafficNames[starved]}” class is **starved**: it gets far less than its fair share of the link.`)
  if (state === 'suffering' && waited < 50 && rateOf(world.flows.dropped, CALLS, 1000, now) > 0)
    return say(`Voice calls were **degraded** by packet loss in the last second. The other packets ${calls}.`)
  if (state === 'suffering') return say(`Voice calls were **degraded** in the last second: packets ${calls}.`)
  if (getVideoShortfall(world, now) > 0)
    return say('The video gets **less bandwidth than it needs**, so its packets are delayed or dropped.')
  const lag = getVideoLag(world, now)
  if (lag > 0) return say(`The **video is delayed**: its packets waited up to ${formatDuration(lag)} for their turn.`)
  const page = percentile(world.pageTimes, 1, now, 10_000, 1)
  if (values.evenPages && page > 0)
    return say(`The last page took **${formatDuration(page)}**. Voice packets ${calls}.`, 'fine')
  const shaped = capacity < linkSpeed(values) ? ` The shaper allows ${formatNumber(rootRate(values))} Mbit/s.` : ''
  return say(Number.isNaN(waited) ? `${delivered}.${shaped}` : `${delivered}. Voice packets ${calls}.`, 'fine')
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
