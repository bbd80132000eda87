import type { Millis } from '../../../base/units.ts'
import { ALIVE, DEAD, incarnationOf, memberStates, SUSPECT, stateOf, UNKNOWN } from '../../../engines/gossip/member.ts'
import { getHeartbeatEdges, getSwimEdges, type MemberEdge } from '../../../engines/gossip/member-machine.ts'
import { recordSource } from '../../../kits/arrow-sources.ts'
import { isRunning } from '../../../kits/replicas/nodes.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { recordDetection, updateStateCounts } from './detection-stats.ts'
import { appendHistory, MEMBER_UNKNOWN, TRACKED_OBSERVER_COUNT } from './history.ts'
import type { GossipContext, GossipWorld } from './world.ts'

const { members: parts } = partRegistry.parts

/** A change to one member's entry in one observer's membership list. */
export interface MembershipChange {
  observer: number
  member: number
  before: number
  after: number
  accuser: number
  /** For a suspicion, the number of independent confirmations. `left` is the time remaining to refute it. */
  confirmations: number
  left: number
  /** Time since the last heartbeat. `limit` holds the timeout or, for phi accrual, the phi value. */
  silent: Millis
  limit: number
}

/** Records a membership change in the statistics, detection timeline and state diagram. */
export function recordMembershipChange(world: GossipWorld, ctx: GossipContext, change: MembershipChange): void {
  const { stats } = world
  const { observer, member, before, after } = change
  const state = after === UNKNOWN ? MEMBER_UNKNOWN : stateOf(after)
  if (after !== UNKNOWN) recordDetection(stats, member, before, after, isRunning(world.replicas, member), ctx.now)
  if (isTrackedObserver(world, observer)) {
    if (stats.focus < 0 && (state === SUSPECT || state === DEAD)) stats.focus = member
    appendHistory(stats.history, ctx.now, ctx.number, observer, member, state)
  }
  if (observer !== stats.observer) return
  updateStateCounts(stats, before, after)
  if (state === ALIVE && before !== UNKNOWN && stateOf(before) !== ALIVE) stats.revivedAt = ctx.now
  if (state === ALIVE && isRunning(world.replicas, member)) stats.faults[member] = 0
  if (world.designSlot) return
  if (world.heartbeats) recordHeartbeatEdges(world, ctx, change)
  else recordSwimEdges(world, ctx, change)
}

/** Records where each of a change's transitions began, and returns them. */
function recordSources({ sources }: GossipWorld, before: number, edges: readonly MemberEdge[]): readonly MemberEdge[] {
  const { members } = partRegistry.diagrams
  let from: string = before === UNKNOWN ? 'unknown' : memberStates[stateOf(before)]!
  for (const edge of edges) {
    recordSource(sources.members, members, edge, from)
    from = members.edges[edge].to
  }
  return edges
}

/** Whether the detection timeline records this observer's changes. */
export function isTrackedObserver({ replicas, stats }: GossipWorld, observer: number): boolean {
  const offset = observer - stats.observer
  return (offset < 0 ? offset + replicas.nodes.used : offset) < TRACKED_OBSERVER_COUNT
}

/** Records the state diagram transitions for the selected observer. */
function recordSwimEdges(
  world: GossipWorld,
  ctx: GossipContext,
  { accuser, after, before, confirmations, left, member, observer }: MembershipChange,
): void {
  for (const edge of recordSources(world, before, getSwimEdges(before, after, accuser === observer))) {
    if (edge === 'accuses') ctx.recordPart(parts.accuses, member, observer, confirmations, left)
    else ctx.recordPart(parts[edge], member, observer, incarnationOf(after), accuser)
  }
}

function recordHeartbeatEdges(world: GossipWorld, ctx: GossipContext, change: MembershipChange): void {
  const { accuser, after, before, limit, member, observer, silent } = change
  const own = accuser === observer
  for (const edge of recordSources(world, before, getHeartbeatEdges(before, after, own, world.detector === 'phi'))) {
    if (own) ctx.recordPart(parts[edge], member, observer, silent, limit)
    else ctx.recordPart(parts[edge], member, observer, incarnationOf(after), accuser)
  }
}
