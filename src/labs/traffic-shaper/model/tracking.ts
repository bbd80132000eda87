import { formatDuration, type Millis } from '../../../base/units.ts'
import { modeOf } from '../../../engines/scheduling/htb.ts'
import type { RouterEdge } from '../../../engines/scheduling/packet.ts'
import type { PacketEdge } from '../../../engines/scheduling/packet-flow.ts'
import { recordStop } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ShaperParams } from '../params.ts'
import { getSchedulerClasses, type ShaperWorld } from './world.ts'

const { fq, packet } = partRegistry.parts

const stops: Readonly<Record<PacketEdge, readonly [object: string, text: string, outcome?: Tone]>> = {
  metered: ['router', 'reached its rate limit'],
  unmetered: ['router', 'reached its queue'],
  conforms: ['router', 'passed the rate limit'],
  chosen: ['scheduler', 'was selected by the scheduler'],
  shaped: ['shaper', 'requested tokens'],
  held: ['shaper', 'waited for tokens'],
  shapedToModem: ['modem', 'reached the modem'],
  toModem: ['modem', 'reached the modem'],
  shapedToLine: ['link', 'entered the link'],
  toLine: ['link', 'entered the link'],
  fromModem: ['link', 'entered the link'],
  overLimit: ['router', 'was dropped by the rate limit', 'refused'],
  full: ['router', 'was dropped by a full queue', 'failed'],
  late: ['router', 'was dropped by the scheduler', 'failed'],
  modemFull: ['modem', 'was dropped by the full modem', 'failed'],
  lost: ['link', 'was lost in the network', 'failed'],
}

const isPacketEdge = (edge: RouterEdge): edge is PacketEdge => edge in stops

/** Adds a stop if the tracked packet took this edge. The first value of a packet edge is the packet's ID. */
export function trackEdge({ packets, tracked }: ShaperWorld, edge: RouterEdge, id: number, now: Millis): void {
  if (edge === 'joins' && packets.sent === tracked.id && now === tracked.stops[0]!.at)
    recordStop(tracked, { at: now, object: 'router', parts: [fq.joins], text: 'started a new flow' })
  if (!isPacketEdge(edge) || id !== tracked.id) return
  const [object, text, outcome] = stops[edge]
  recordStop(tracked, { at: now, object, parts: [packet[edge]], text, outcome })
}

/** The mode of HTB's class for voice, if HTB is the scheduler. */
export function listVoiceClassModes({ router }: ShaperWorld, params: ShaperParams, now: Millis): readonly string[] {
  const leaf = router.queue.htb?.classes[getSchedulerClasses(params).indexOf('calls')]
  return leaf ? [modeOf(leaf, now)] : []
}

export function trackDelivery({ tracked }: ShaperWorld, arrived: Millis, now: Millis): void {
  recordStop(tracked, {
    at: now,
    object: 'link',
    parts: [],
    text: `was delivered after ${formatDuration(now - arrived)}`,
    outcome: 'fine',
  })
}
