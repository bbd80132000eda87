import { formatCount, formatDuration, formatNumber, formatPercent, formatQuantity } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { GOOD_MOS, RECOVERED_DELAY } from '../../../engines/call-quality.ts'
import { rateOf } from '../../../kits/flows/counter.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ShaperEvent } from '../model/index.ts'
import {
  CALLS,
  drainSpeed,
  getClassifierField,
  linkSpeed,
  MBIT,
  rootRate,
  type ShaperWorld,
  trafficNames,
  VIDEO,
} from '../model/world.ts'
import { params } from '../params.ts'
import { drainTime, modemDelay, throughputByType } from '../probes.ts'

type ShaperInquiry = Inquiry<typeof params, ShaperWorld, ShaperEvent>

const { calls: quality, packet } = partRegistry.parts

const formatSpeed = (bytesPerMillisecond: number): string => formatQuantity(bytesPerMillisecond / MBIT, 'Mbit/s')

/** Says who competes for the link. */
function describeDemand({ now, params: values, world }: ShaperInquiry): string {
  const capacity = formatSpeed(drainSpeed(values))
  const uploads = values.uploads + values.uploadsB
  const greedy = [
    uploads > 0 && formatCount(uploads, 'uploads'),
    values.mislabelled === 'uploads' && 'two uploads marked as voice',
  ]
  if (greedy.some(Boolean))
    return (
      `The router can send ${capacity}, and TCP keeps raising the rate of ` +
      `${greedy.filter(Boolean).join(' and ')} until packets are dropped.`
    )
  const offered = trafficNames.reduce((sum, _, type) => sum + rateOf(world.flows.offered, type, 1000, now), 0)
  return `The senders offer ${formatSpeed(offered)}, and the router can send ${capacity}.`
}

/** Says where packets wait, and which share a queue with the calls. */
function describeQueueing({ caption, params: values, world }: ShaperInquiry): string {
  if (hasKind(caption, 'modemBacklog') || (!caption && world.modem.size > 0))
    return (
      `The router hands packets on faster than the ${formatSpeed(linkSpeed(values))} link carries them, so ` +
      `${formatDuration(modemDelay(world, values))} of them wait in the modem, where voice has no priority.`
    )
  const field = getClassifierField(values)
  const backlog = formatDuration(Math.round(drainTime(world, values)))
  if (field === undefined) return `FIFO keeps all traffic in one queue, which takes ${backlog} to drain.`
  const scheduler = `“${params.scheduler.options[values.scheduler].label}”`
  if (field === 'mark' && values.mislabelled !== 'none')
    return `${scheduler} trusts the marks, so the mislabelled packets share the voice queue and its place in the schedule.`
  const queues = { mark: 'traffic type', household: 'household', connection: 'connection' }[field]
  if (values.scheduler === 'priority')
    return `${scheduler} sends from a ${queues}’s queue only while all higher ones are empty.`
  const sharing = values.scheduler === 'htb' ? 'by guarantees and ceilings' : 'by turns, whatever each one needs'
  return `${scheduler} keeps a queue for each ${queues}, and shares the link ${sharing}.`
}

function describeCalls({ caption, now, world: { calls, flows } }: ShaperInquiry): string {
  if (Number.isNaN(calls.quality)) return ''
  const score = (caption?.figures?.['quality'] as number | undefined) ?? calls.quality
  const isLate = calls.state !== 'good' && score >= GOOD_MOS && calls.wait > RECOVERED_DELAY
  const dropped = rateOf(flows.dropped, CALLS, 1000, now)
  const lost = dropped / (dropped + rateOf(flows.delivered, CALLS, 1000, now))
  const waited = Number.isNaN(calls.wait) ? 'were not sent' : `waited up to ${formatDuration(calls.wait)}`
  return (
    `In the last second, voice packets ${waited}${lost > 0 ? ` and ${formatPercent(lost)} were lost` : ''}. ` +
    (isLate
      ? `Calls count as degraded until that wait is back within ${formatDuration(RECOVERED_DELAY)}.`
      : `Call quality is ${formatNumber(score)}, and a good call needs ${GOOD_MOS}.`)
  )
}

function describeShare({ now, params: values, world }: ShaperInquiry, type: number): string {
  const { fair, gets } = throughputByType(world, values, now, drainSpeed(values))[type]!
  const wanted =
    type === VIDEO
      ? `sends ${formatSpeed(rateOf(world.flows.offered, type, 1000, now))}`
      : `has a fair share of ${formatQuantity(fair, 'Mbit/s')}`
  return `The “${trafficNames[type]}” class ${wanted}, and ${formatQuantity(gets, 'Mbit/s')} arrive.`
}

/** Tells how the senders, the scheduler and the network led to delay or loss. */
export function account(inquiry: ShaperInquiry): string | undefined {
  const { caption, occurrence, params: values } = inquiry
  if (!caption && occurrence?.part !== quality.suffers) return undefined
  if (hasKind(caption, 'bursting'))
    return (
      'The bucket filled with tokens while the link was idle. Packets spend them at link speed, ' +
      `and then get only the refill rate of ${formatQuantity(rootRate(values), 'Mbit/s')}.`
    )
  if (hasKind(caption, 'windowLimited'))
    return (
      'A sender may have only one socket buffer of data unacknowledged, ' +
      `and an acknowledgement takes ${formatDuration(values.roundTrip)}.`
    )
  if (hasKind(caption, 'rateLimited'))
    return (
      `${describeDemand(inquiry)} A packet needs tokens from its type’s bucket. Without them, ` +
      'a policer drops it and a shaper queues it.'
    )
  const starved = trafficNames.indexOf(caption?.figures?.['starvedClass'] as string)
  const victim = hasKind(caption, 'video') ? VIDEO : starved
  const result = victim >= 0 ? describeShare(inquiry, victim) : describeCalls(inquiry)
  const lossy =
    `The network loses ${formatQuantity(values.lostOnWay, 'share')} of packets after the router, ` +
    'which no scheduler can prevent.'
  if (occurrence?.part === packet.lost) return `${lossy} ${result}`
  return [victim >= 0 && values.lostOnWay > 0 ? lossy : '', describeDemand(inquiry), describeQueueing(inquiry), result]
    .filter(Boolean)
    .join(' ')
}
