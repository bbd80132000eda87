import type { Millis } from '../../../base/units.ts'
import { CALLS } from '../model/world.ts'
import { TOLERABLE_DELAY } from '../probes.ts'
import type { PacketBlock } from './data.ts'

/**
 * Returns the traffic type of each filled cell of a queue, head first, where `places` cells hold `capacity` packets.
 * A voice packet is `late` if its wait so far and the packets ahead of it add up to more than a call tolerates.
 */
export function listPacketCells(
  packets: readonly PacketBlock[],
  capacity: number,
  places: number,
  now: Millis,
): readonly (number | 'late')[] {
  const length = Math.ceil((packets.length * places) / Math.max(places, capacity, packets.length))
  return Array.from({ length }, (_, cell) => {
    const { arrived, from, type } = packets[Math.floor((cell * packets.length) / length)]!
    return type === CALLS && now - arrived + from > TOLERABLE_DELAY ? 'late' : type
  })
}
