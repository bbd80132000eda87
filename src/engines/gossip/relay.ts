import { copyInto } from './message-pool.ts'

const INITIAL_CAPACITY = 32

/** Pool of indirect probes that may need a nack. Each slot is held until its timer fires. */
export interface Relays {
  helper: Uint16Array
  origin: Uint16Array
  probe: Int32Array
  acked: Uint8Array
  free: Int32Array
  freeCount: number
}

export const createRelays = (): Relays => ({
  helper: new Uint16Array(INITIAL_CAPACITY),
  origin: new Uint16Array(INITIAL_CAPACITY),
  probe: new Int32Array(INITIAL_CAPACITY),
  acked: new Uint8Array(INITIAL_CAPACITY),
  free: Int32Array.from({ length: INITIAL_CAPACITY }, (_, i) => INITIAL_CAPACITY - 1 - i),
  freeCount: INITIAL_CAPACITY,
})

/** Registers an indirect probe by `helper` on behalf of `origin`, and returns its slot. */
export function openRelay(relays: Relays, helper: number, origin: number, probe: number): number {
  if (relays.freeCount === 0) grow(relays)
  relays.freeCount -= 1
  const slot = relays.free[relays.freeCount] as number
  relays.helper[slot] = helper
  relays.origin[slot] = origin
  relays.probe[slot] = probe
  relays.acked[slot] = 0
  return slot
}

/** Records the target's ack, unless the slot has since been reused. */
export function recordRelayAck(relays: Relays, slot: number, helper: number, origin: number, probe: number): void {
  const same = relays.helper[slot] === helper && relays.origin[slot] === origin && relays.probe[slot] === probe
  if (same) relays.acked[slot] = 1
}

/** Frees the slot. Returns true if no ack arrived. */
export function closeRelay(relays: Relays, slot: number): boolean {
  relays.free[relays.freeCount] = slot
  relays.freeCount += 1
  return relays.acked[slot] === 0
}

function grow(relays: Relays): void {
  const old = relays.helper.length
  const length = old * 2
  relays.helper = copyInto(relays.helper, new Uint16Array(length))
  relays.origin = copyInto(relays.origin, new Uint16Array(length))
  relays.probe = copyInto(relays.probe, new Int32Array(length))
  relays.acked = copyInto(relays.acked, new Uint8Array(length))
  relays.free = new Int32Array(length)
  for (let slot = length - 1; slot >= old; slot -= 1) {
    relays.free[relays.freeCount] = slot
    relays.freeCount += 1
  }
}
