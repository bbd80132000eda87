import type { Millis } from '../../../base/units.ts'
import type { View } from '../../../contract/lab.ts'
import { commandAt, termAt } from '../../../engines/raft/log.ts'
import { isLeader, pendingReplicaCount, type RaftNode } from '../../../engines/raft/node.ts'
import { describeTimingDifference } from '../../../engines/raft/profiles.ts'
import { nodesNeeded } from '../../../engines/raft/quorums.ts'
import { splitBrainResolvers } from '../../../engines/resolvers.ts'
import { recentActivity } from '../../../kits/activity-log.ts'
import { canConnect } from '../../../kits/network.ts'
import { LOST, messagesBetween } from '../../../kits/tracing.ts'
import { OUTCOME_HISTORY_SECONDS } from '../model/clients.ts'
import { commandState } from '../model/ledger.ts'
import { remainingStall } from '../model/stalls.ts'
import { type ClusterWorld, findLeaders, type OutcomeCounts } from '../model/world.ts'
import { type ClusterParams, PARTITION_SIDE_COUNT, type params } from '../params.ts'

const ENTRIES = 30
/** Tones for the traffic kinds recorded in `model/clients.ts`: requested, committed and rejected. */
const tones = [undefined, 'fine', 'refused'] as const

/** Returns a node's latest log entries. A committed entry is at risk if the newest leader lacks it. */
function entriesOf(world: ClusterWorld, { commitIndex, log, term }: RaftNode) {
  const newest = findLeaders(world).find((leader) => leader.term >= term)?.log ?? log
  const first = Math.max(log.base, log.last - ENTRIES) + 1
  return Array.from({ length: log.last - first + 1 }, (_, offset) => {
    const index = first + offset
    const decision = commandAt(log, index)
    const confirmed = index <= commitIndex && commandState(world.ledger, decision) !== 'fenced'
    const differs = index > newest.base && commandAt(newest, index) !== decision
    return { index, term: termAt(log, index), state: confirmed ? (differs ? 'risk' : 'confirmed') : 'open' }
  })
}

function sideOf(world: ClusterWorld, params: ClusterParams, now: Millis, side: number) {
  const members = world.nodes.filter(({ id }) => world.replicas.network.side[id] === side)
  const running = members.filter(({ role }) => role !== 'down').map(({ id }) => id)
  const recent = world.recent.filter(({ second }) => second > now / 1000 - OUTCOME_HISTORY_SECONDS)
  const sum = (outcome: keyof OutcomeCounts) => recent.reduce((total, { sides }) => total + sides[side]![outcome], 0)
  const quorum = nodesNeeded(params, members.some(isLeader))
  const moves = recentActivity(world.passing, now).filter(([what]) => what % PARTITION_SIDE_COUNT === side)
  return {
    side,
    /** Node IDs, with leaders first. */
    members: members.toSorted((a, b) => Number(isLeader(b)) - Number(isLeader(a))).map(({ id }) => id),
    running,
    quorum,
    canCommit: running.length >= quorum,
    recent: {
      committed: sum('decided'),
      read: sum('fresh'),
      stale: sum('stale'),
      failed: sum('refused') + sum('unanswered'),
    },
    passages: moves.map(([what, nth, at]) => ({ at, nth, tone: tones[Math.floor(what / PARTITION_SIDE_COUNT)] })),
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
  const nodes = world.nodes.map((node) => {
    const { commitIndex, id, leader, log, role, term } = node
    const cutTo = world.nodes.map((other) => other.id).filter((to) => network.links.includes(id * network.nodes + to))
    const entries = entriesOf(world, node)
    return {
      id,
      leader,
      role,
      term,
      cutTo,
      entries,
      commit: commitIndex,
      copies: pendingReplicaCount(node),
      last: log.last,
      side: network.side[id]!,
      stalled: remainingStall(world, id, now) > 0,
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
    profileDifference: describeTimingDifference(params.profile, params),
    messages: messagesBetween(messages, 0, now).filter(({ fate }) => fate !== LOST),
  }
}

export type ClusterViewData = ReturnType<typeof readClusterView>
export type NodeViewData = ClusterViewData['nodes'][number]
export type SideViewData = ClusterViewData['sides'][number]

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, ClusterWorld>[] = [
  { key: 'network', tab: 'Network', read: readClusterView, first: true },
  { key: 'logs', tab: 'Logs', read: readClusterView },
  { key: 'resolvers', tab: 'Resolvers', read: readClusterView },
]
