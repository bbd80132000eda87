import type { Millis } from '../../../base/units.ts'
import type { ClusterContext, ClusterEvent, ClusterWorld } from './world.ts'

// A Raft node persists its log before it continues. While that write is blocked, the node's timers do not fire and its
// messages wait, so a stalled leader sends no heartbeats.

/** A stalled node drops messages beyond this number, as if its receive buffer were full. */
const RECEIVE_BUFFER = 4096

/** The time until a node's disk responds again, or 0 if it is not stalled. */
export const remainingStall = ({ stalls }: ClusterWorld, node: number, now: Millis): Millis =>
  Math.max(0, stalls[node]!.until - now)

/** Blocks a node's disk. A stall that is already in progress is never shortened. */
export function stallDisk(world: ClusterWorld, node: number, duration: Millis, now: Millis, isSaturated = false): void {
  const stall = world.stalls[node]!
  if (stall.until <= now) {
    stall.buffered = 0
    stall.isSaturated = isSaturated
    stall.before = { writes: { ...world.writes }, reads: { ...world.reads } }
  }
  stall.until = Math.max(stall.until, now + duration)
}

/** Postpones an event until the node's stall ends. Returns false if the node can handle the event now. */
export function deferIfStalled(world: ClusterWorld, node: number, event: ClusterEvent, ctx: ClusterContext): boolean {
  const stall = world.stalls[node]!
  if (stall.until <= ctx.now) return false
  stall.buffered += 1
  if (event.type === 'timer' || stall.buffered <= RECEIVE_BUFFER) ctx.at(stall.until, event)
  return true
}

/** How far a disk can fall behind before its write buffer is full. */
const MAX_DISK_BACKLOG: Millis = 2500

/** Adds one write to a disk's backlog. A full buffer stalls the node until it is flushed. */
export function writeToDisk(world: ClusterWorld, node: number, { now, params }: ClusterContext): void {
  if (params.diskRate === 0) return
  const disk = world.stalls[node]!
  disk.flushedAt = Math.max(disk.flushedAt, now) + 1000 / params.diskRate
  if (disk.flushedAt - now <= MAX_DISK_BACKLOG) return
  world.faultAt = now
  stallDisk(world, node, disk.flushedAt - now, now, true)
}
