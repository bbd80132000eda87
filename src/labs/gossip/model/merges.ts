import { incarnationOf, stateOf, UNKNOWN } from '../../../engines/gossip/member.ts'
import { PUSH_PULL } from '../../../engines/gossip/message-pool.ts'
import { ownBelief, type Swim, viewOf } from '../../../engines/gossip/swim.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { isTrackedObserver } from './changes.ts'
import { MAX_CIRCLE_NODES } from './geometry.ts'
import type { GossipContext, GossipWorld, MergedEntry } from './world.ts'

const { merge: parts } = partRegistry.parts

/** The diagram has room for this many members. */
export const MERGE_ROWS = 3

export const readEntry = (swim: Swim, node: number, member: number): number =>
  node === member ? ownBelief(swim, node) : viewOf(swim, node, member)

/** Returns a node's entry from before the changes in the outbox. */
function readEarlierEntry(swim: Swim, node: number, member: number): number {
  const { out } = swim
  for (let i = 0; i < out.changes; i += 1)
    if (out.observer[i] === node && out.member[i] === member) return out.before[i]!
  return readEntry(swim, node, member)
}

function readSentEntry(swim: Swim, slot: number, peer: number, member: number): number {
  const { messages } = swim
  if (messages.kind[slot] === PUSH_PULL) return readEarlierEntry(swim, peer, member)
  const start = slot * messages.stride
  for (let at = start; at < start + messages.count[slot]!; at += 1)
    if (messages.member[at] === member) return messages.belief[at]!
  return UNKNOWN
}

/**
 * Records the merge of the message that was just delivered, if it changed a table. In a large cluster, only the
 * detection timeline's observers count.
 */
export function recordMerge(world: GossipWorld, swim: Swim, slot: number, ctx: GossipContext): void {
  const { messages, out } = swim
  const { used } = world.replicas.nodes
  const isChange = (i: number): boolean =>
    out.before[i] !== out.after[i] && (used <= MAX_CIRCLE_NODES || isTrackedObserver(world, out.observer[i]!))
  let first = 0
  while (first < out.changes && !isChange(first)) first += 1
  if (first === out.changes) return
  const node = out.observer[first]!
  // A push/pull sync also changes its sender's table.
  const peer = node === messages.to[slot] ? messages.from[slot]! : messages.to[slot]!
  const members = new Set<number>()
  for (let i = first; i < out.changes && members.size < MERGE_ROWS; i += 1)
    if (out.observer[i] === node && isChange(i)) members.add(out.member[i]!)
  for (let member = 0; member < used && members.size < MERGE_ROWS; member += 1)
    if (readEntry(swim, node, member) !== UNKNOWN) members.add(member)
  const entries = [...members].map(
    (member): MergedEntry => ({
      member,
      local: readEarlierEntry(swim, node, member),
      remote: readSentEntry(swim, slot, peer, member),
      merged: readEntry(swim, node, member),
    }),
  )
  const number = (world.latestMerge?.number ?? 0) + 1
  world.latestMerge = { number, at: ctx.now, node, peer, entries }
  const { member, merged } = entries[0]!
  ctx.recordPart(parts.reads, number, node, peer)
  ctx.recordPart(parts.receives, number, node, peer)
  ctx.recordPart(parts.updates, number, member, stateOf(merged), incarnationOf(merged))
}
