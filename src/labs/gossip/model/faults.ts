import { canConnect } from '../../../kits/network.ts'
import type { Replicas } from '../../../kits/replicas/nodes.ts'

/** Why a message did not arrive in time. The most decisive come first. */
const DELIVERY_FAULTS = ['down', 'intercepted', 'partition', 'slow', 'loss'] as const

export type DeliveryFault = (typeof DELIVERY_FAULTS)[number]

/** How many messages each fault has stopped. */
export type FaultCounts = Partial<Record<DeliveryFault, number>>

export function countFault(counts: FaultCounts, fault: DeliveryFault): void {
  counts[fault] = (counts[fault] ?? 0) + 1
}

/** Returns why the network dropped a message that was just sent. */
export const findDropReason = ({ network }: Replicas, from: number, to: number): DeliveryFault =>
  canConnect(network, from, to) ? 'loss' : 'partition'

/** Adds a fault to the bitmasks of a message's two ends. */
export function markFault(faults: Uint8Array, fault: DeliveryFault, from: number, to = from): void {
  const bit = 1 << DELIVERY_FAULTS.indexOf(fault)
  faults[from]! |= bit
  faults[to]! |= bit
}

export const listFaults = (bits: number): readonly DeliveryFault[] =>
  DELIVERY_FAULTS.filter((_, index) => (bits >> index) & 1)

/** Records what dropped or will delay a failure detector's message. `copies` is the number that will arrive. */
export function recordDelivery(
  { faults, slowReceivers }: { readonly faults: Uint8Array; readonly slowReceivers: Int32Array },
  replicas: Replicas,
  from: number,
  to: number,
  copies: number,
): void {
  if (copies === 0) markFault(faults, findDropReason(replicas, from, to), from, to)
  else if (replicas.network.slowness[to]! > 0 || replicas.nodes.extraLatency[to]! > 0) {
    markFault(faults, 'slow', from, to)
    slowReceivers[from] = to
    slowReceivers[to] = to
  }
}
