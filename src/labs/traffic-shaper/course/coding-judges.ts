import { sum } from '../../../base/math.ts'
import { formatCount, formatDuration, formatNumber, formatQuantity, type Millis } from '../../../base/units.ts'
import type { Judge } from '../../../contract/check.ts'
import type { Packet } from '../../../engines/scheduling/packet.ts'
import { total } from '../../../kits/flows/counter.ts'
import {
  CALLS,
  connections,
  drainSpeed,
  FULL_PACKET_BYTES,
  getTrafficType,
  type ShaperWorld,
  totalDropped,
} from '../model/world.ts'
import type { params } from '../params.ts'

export type ShaperJudge = Judge<typeof params, ShaperWorld>

export const keepsOrder: ShaperJudge = ({ world }) =>
  world.packets.reordered > 0
    ? 'A packet overtook an earlier one of its own flow. Send each flow’s packets in order.'
    : undefined

/** No selected packet waits longer than `limit`, whether it is still queued or has just been sent. */
export function waitsAtMost(
  limit: Millis,
  noun = 'Packet',
  selects: (packet: Packet) => boolean = () => true,
): ShaperJudge {
  let longest = 0
  return ({ calls, world, now }) => {
    const sent = world.transmissions.at(-1)
    const isLate = (packet: Packet): boolean => now - packet.arrived > limit && selects(packet)
    const late = sent?.from === now && isLate(sent.packet) ? sent.packet : world.router.queue.packets.find(isLate)
    if (!late) return undefined
    longest = Math.max(longest, now - late.arrived)
    return () => {
      const others = calls.filter(({ time, result }) => {
        const id = (result as { readonly send?: number } | undefined)?.send
        return time >= late.arrived && time <= now && id !== undefined && id !== late.id
      })
      return (
        `${noun} ${late.id} (flow ${late.connection}) has been queued for more than ${formatDuration(limit)}. ` +
        'While it waited, your code sent ' +
        `${others.length > 0 ? `${formatCount(others.length, 'packets')} ahead of it` : 'nothing'}. ` +
        `The longest such wait in this run was ${formatDuration(Math.ceil(longest))}.`
      )
    }
  }
}

export function protectsCalls(): ShaperJudge {
  const delaysNoCall = waitsAtMost(40, 'The call’s packet', (packet) => getTrafficType(packet) === CALLS)
  return (run) =>
    run.world.flows.dropped.totals[CALLS]! > 0 ? 'Your code dropped a packet of the call.' : delaysNoCall(run)
}

/** A bucket may go into debt by one packet. */
export function keepsRate(): ShaperJudge {
  let worst = 0
  return ({ world: { router }, params: { shaperBurst } }) => {
    worst = Math.max(worst, router.audit.excess)
    if (worst <= shaperBurst + FULL_PACKET_BYTES + 1) return undefined
    return () =>
      `Your code sent up to ${formatNumber(Math.round(worst))} bytes more than the rate allows, ` +
      `but burst is ${formatNumber(shaperBurst)}.`
  }
}

/** From `from` to the end, at least 90% of the rate is used. */
export function usesRate(from: Millis): ShaperJudge {
  let before = 0
  return ({ world, params: values, now, isEnd }) => {
    if (now <= from) before = total(world.linkBytes)
    if (!isEnd) return undefined
    const used = (total(world.linkBytes) - before) / (drainSpeed(values) * (now - from))
    return used < 0.9
      ? `Your code used ${formatQuantity(used, 'share')} of the rate, and dropped ` +
          `${formatCount(totalDropped(world), 'packets')}. It must use at least 90%.`
      : undefined
  }
}

export const dropsNothing: ShaperJudge = ({ world }) =>
  totalDropped(world) > 0
    ? `Your code dropped ${formatCount(totalDropped(world), 'packets')}, although they fit in the burst.`
    : undefined

/** The senders that take all the bandwidth they can get, in the checks. */
const busySenders: Readonly<Record<string, string>> = {
  uploads: 'an upload',
  liar: 'an upload that is marked as voice',
  camera: 'the camera',
  film: 'the video',
  page: 'the web page',
}

/** The least percentage of an equal share for any busy flow. */
export const MIN_SHARE = 20

/** From `from` to the end, each busy flow gets its percentage of an equal share. Calls take what they need. */
export function sharesFairly(from: Millis, uploadShare = 60): ShaperJudge {
  const bytes: Record<number, number> = {}
  let lastId = 0
  return ({ world, now, isEnd }) => {
    const packet = world.transmissions.at(-1)?.packet
    if (packet && packet.id !== lastId && now >= from)
      bytes[packet.connection] = (bytes[packet.connection] ?? 0) + packet.bytes
    lastId = packet?.id ?? 0
    if (!isEnd) return undefined
    const { rate } = world.flows.sources
    const flows = connections
      .filter(({ connection, kind }) => kind in busySenders && (world.transfers[connection] || rate[connection]))
      .map(({ connection, kind }) => ({
        connection,
        name: busySenders[kind],
        sent: bytes[connection] ?? 0,
        share: kind === 'uploads' ? uploadShare : MIN_SHARE,
      }))
    const equal = Math.round(sum(flows.map(({ sent }) => sent)) / flows.length)
    const starved = flows.find(({ sent, share }) => 100 * sent < share * equal)
    return (
      starved &&
      `From ${formatDuration(from)} on, ${starved.name} (flow ${starved.connection}) sent ` +
        `${formatNumber(starved.sent)} bytes. An equal share is ${formatNumber(equal)}, ` +
        `and it must get ${starved.share}% of that.`
    )
  }
}
