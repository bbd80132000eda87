import type { Millis } from '../../base/units.ts'
import type { CodelEdge } from '../backpressure/codel-machine.ts'
import type { FqEdge, HtbEdge } from './machines.ts'
import type { PacketEdge } from './packet-flow.ts'

/** User-facing explanations of why the scheduler selected a packet. */
export const schedulingReasons = {
  fifo: 'it was the oldest',
  priority: 'no higher-priority packet was queued',
  roundRobin: 'it was its queue’s turn',
  drr: 'it fitted into its queue’s deficit',
  wfq: 'it had the earliest virtual finish time',
  guaranteed: 'its class was within its guarantee',
  borrowed: 'its class borrowed from the parent',
  new: 'new flows are served first',
  old: 'its queue had some of its quantum left',
  code: 'your code selected it',
  modem: 'it was the oldest in the modem’s queue',
} as const

/** Integer fields used to classify packets. `mark` is the traffic type claimed by the sender. */
export interface PacketHeader {
  readonly mark: number
  readonly household: number
  readonly connection: number
}

export interface Packet extends PacketHeader {
  /** Increases in arrival order. */
  readonly id: number
  readonly sequence: number
  readonly bytes: number
  readonly arrived: Millis
  /** Bytes charged by the scheduler and shaper, including the configured overhead. */
  cost: number
  /** Enqueue time. `ahead` is the queue length at that time. */
  queued: Millis
  ahead: number
  rule: keyof typeof schedulingReasons
}

export const createPacket = (id: number, header: PacketHeader, bytes: number, now: Millis, sequence = 0): Packet => ({
  id,
  mark: header.mark,
  household: header.household,
  connection: header.connection,
  sequence,
  bytes,
  arrived: now,
  cost: bytes,
  queued: now,
  ahead: 0,
  rule: 'fifo',
})

/** Why a packet was dropped. */
export type DropReason = Extract<PacketEdge, 'overLimit' | 'full' | 'late' | 'modemFull' | 'lost'>

/** An edge of any router diagram. Names are unique across the diagrams. */
export type RouterEdge = PacketEdge | HtbEdge | FqEdge | CodelEdge

/** Current time and event callbacks for one router operation. */
export interface RouterContext {
  readonly now: Millis
  /** Running drop count, which lets a parent queue detect drops in its children. */
  drops: number
  onEdge(edge: RouterEdge, a: number, b: number, c: number): void
  onDrop(packet: Packet, reason: DropReason): void
}

/** Creates a context with no-op callbacks. */
export const createSilentContext = (now: Millis): RouterContext => ({
  now,
  drops: 0,
  onEdge: () => undefined,
  onDrop: () => undefined,
})

/** Reports that a packet took an edge of the packet flowchart. */
export function recordPacketEdge(packet: Packet, edge: PacketEdge, context: RouterContext): void {
  context.onEdge(edge, packet.id, packet.bytes, context.now - packet.arrived)
}

export function drop(packet: Packet, reason: DropReason, context: RouterContext): void {
  recordPacketEdge(packet, reason, context)
  context.drops += 1
  context.onDrop(packet, reason)
}
