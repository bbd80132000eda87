import type { Millis } from '../../../base/units.ts'
import type { View } from '../../../contract/lab.ts'
import { isLeader, NO_NODE, type RaftNode } from '../../../engines/raft/node.ts'
import { describeTimingDifference } from '../../../engines/raft/profiles.ts'
import { nodesNeeded } from '../../../engines/raft/quorums.ts'
import { quorumAckTime } from '../../../engines/raft/raft.ts'
import { splitBrainResolvers } from '../../../engines/resolvers.ts'
import { recentActivity } from '../../../kits/activity-log.ts'
import { monotonicTime } from '../../../kits/clocks.ts'
import { canConnect } from '../../../kits/network.ts'
import { messagesBetween } from '../../../kits/tracing.ts'
import { outcomes } from '../model/message-kinds.ts'
import { remainingStall } from '../model/stalls.ts'
import type { ClusterWorld } from '../model/world.ts'
import { type ClusterParams, PARTITION_SIDE_COUNT, type params } from '../params.ts'
import { mergeEntries, readEntries, readLostSpans } from './log-spans.ts'

/** How many of the latest log entries are drawn one by one, and how many as bars. */
const ENTRIES = 30
const BAR_ENTRIES = 400
const RESPONSES = 10
/** How long a message stays available to the picture, which draws it for longer than it took. */
const RECENT: Millis = 3000

/** The fraction that is left of a leader's read lease or of another node's election timer, if it has one. */
function readTimeLeft(world: ClusterWorld, params: ClusterParams, now: Millis, node: RaftNode): number | undefined {
  if (node.role === 'down' || (isLeader(node) && params.reads !== 'lease')) return undefined
  const [since, duration] = isLeader(node)
    ? [quorumAckTime(node), params.leaseShare * params.electionTimeout]
    : [params.periodicChecks ? node.lastCheckAt : node.timerResetAt, node.randomizedElectionTimeout]
  return Math.max(0, 1 - (monotonicTime(world.replicas.clocks, node.id, now) - since) / duration)
}

function sideOf(world: ClusterWorld, params: ClusterParams, now: Millis, side: number) {
  const members = world.nodes.filter(({ id }) => world.replicas.network.side[id] === side)
  const running = members.filter(({ role }) => role !== 'down').map(({ id }) => id)
  const responding = running.filter((id) => remainingStall(world, id, now) === 0).length
  const leaders = members.filter(isLeader)
  const quorum = nodesNeeded(params, leaders.length > 0)
  // Lost messages and cut links can isolate a leader on a side that has enough nodes.
  const isIsolated =
    quorum > params.nodes / 2 && leaders.length > 0 && leaders.every(({ role }) => role === 'leader.unheard')
  const moves = recentActivity(world.passing, now).filter(([what]) => what % PARTITION_SIDE_COUNT === side)
  return {
    side,
    members: members.map(({ id }) => id),
    running,
    /** How many of the running nodes are not stalled. */
    responding,
    quorum,
    /** Which quorum this side needs, if the two differ. */
    quorumKind:
      params.copiesNeeded === params.votesNeeded ? undefined : quorum === params.copiesNeeded ? 'write' : 'election',
    canCommit: responding >= quorum && !isIsolated,
    /** The latest outcomes, newest first. */
    responses: moves
      .slice(0, RESPONSES)
      .map(([what, nth]) => ({ nth, outcome: outcomes[Math.floor(what / PARTITION_SIDE_COUNT)]! })),
  }
}

/** Collects the data for the Network, Logs and Resolvers views. */
export function readClusterView(world: ClusterWorld, params: ClusterParams, now: Millis) {
  const { clocks, messages, network } = world.replicas
  // Side 0, where all nodes start, is drawn in the middle.
  const sides = [1, 0, 2].map((side) => sideOf(world, params, now, side))
  const groups = sides.flatMap(({ running }) => (running.length > 0 ? [running] : [])).sort((a, b) => a[0]! - b[0]!)
  // Every resolver also downs the nodes that are only indirectly connected (`DownIndirectlyConnected`).
  const direct = (group: readonly number[]) =>
    group.filter((a) => group.every((b) => canConnect(network, a, b) && canConnect(network, b, a)))
  const whole = direct(groups[0] ?? []).length === params.nodes
  const firstShown = Math.max(BAR_ENTRIES, ...world.nodes.map(({ log }) => log.last)) - BAR_ENTRIES
  const nodes = world.nodes.map((node) => {
    const { id, leader, log, role, term, votedFor } = node
    const cutTo = world.nodes.map((other) => other.id).filter((to) => network.links.includes(id * network.nodes + to))
    const entries = readEntries(world, node, log.last - ENTRIES)
    return {
      id,
      leader,
      role,
      term,
      /** The other node that received this one's vote in its current term, if any. */
      vote: votedFor === NO_NODE || votedFor === id ? undefined : votedFor,
      cutTo,
      entries,
      spans: mergeEntries(readEntries(world, node, firstShown)),
      timeLeft: readTimeLeft(world, params, now, node),
      votes: node.votes.filter((vote) => vote === 1).length,
      last: log.last,
      side: network.side[id]!,
      stalled: remainingStall(world, id, now) > 0,
      isSaturated: world.stalls[id]!.isSaturated,
      clock: clocks.rate[id]!,
    }
  })
  const survivors = Object.entries(splitBrainResolvers).map(([name, { survivors, rule }]) => ({
    name,
    rule,
    nodes: (whole ? groups : survivors(groups, params.nodes, params.votesNeeded)).flatMap(direct),
  }))
  return {
    now,
    sides,
    nodes,
    survivors,
    firstShown,
    lost: world.ledger.population.lost,
    lostSpans: readLostSpans(world, firstShown),
    profileDifference: describeTimingDifference(params.profile, params),
    messages: messagesBetween(messages, now - RECENT, now),
  }
}

export type ClusterViewData = ReturnType<typeof readClusterView>
export type NodeViewData = ClusterViewData['nodes'][number]
export type SideViewData = ClusterViewData['sides'][number]

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, ClusterWorld>[] = [
  { key: 'network', tab: 'Network', read: readClusterView, first: true },
  { key: 'logs', tab: 'Replicated logs', read: readClusterView },
  { key: 'resolvers', tab: 'Conflict resolution', read: readClusterView },
]
