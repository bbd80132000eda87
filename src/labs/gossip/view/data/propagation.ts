import type { Millis } from '../../../../base/units.ts'
import { ALIVE, DEAD, SUSPECT, stateOf } from '../../../../engines/gossip/member.ts'
import { REMOVED, SUSCEPTIBLE } from '../../../../engines/gossip/rumor.ts'
import { viewOf } from '../../../../engines/gossip/swim.ts'
import { DEPARTED, RUNNING } from '../../../../kits/replicas/nodes.ts'
import { messagesBetween } from '../../../../kits/tracing.ts'
import { MAX_CIRCLE_NODES } from '../../model/geometry.ts'
import { type GossipWorld, MEMBERSHIP_MESSAGE, NEVER } from '../../model/world.ts'
import type { GossipParams } from '../../params/index.ts'

/**
 * Display statuses, indexed by the low three bits of a node's flags. A node is `missed` if no node still spreads the
 * rumor that it lacks.
 */
export const nodeStatuses = ['ignorant', 'knows', 'fresh', 'silent', 'down', 'away', 'missed'] as const
export type NodeStatus = (typeof nodeStatuses)[number]
const [UNINFORMED, KNOWS, FRESH, SILENT, FALLEN, GONE, MISSED] = [0, 1, 2, 3, 4, 5, 6] as const
export const STATUS_MASK = 7
/** Flag bits stored above the display status. */
export const SLOW_FLAG = 8
export const SUSPECTED_FLAG = 16
export const DECLARED_DEAD_FLAG = 32
export const PARTITIONED_FLAG = 64

/** Maximum number of messages drawn per frame. */
const MAX_SHOWN = 1200
/** How long a delivered message stays available to the ring, which draws it for longer than it took. */
const LINGER_TIME: Millis = 2000
const MAX_RECENT = 300

/** Builds a view frame from the simulation state. */
export function readPropagationFrame(world: GossipWorld, { cutShare }: GossipParams, now: Millis) {
  const { partitioned, nodes, up } = world.replicas
  const flags = new Uint8Array(nodes.used)
  const counts = nodeStatuses.map(() => 0)
  const { comparisons, known, lost, news } = world.ownTotals
  let slow = 0
  let suspected = 0
  let condemned = 0
  for (let node = 0; node < nodes.used; node += 1) {
    const mark = flagsOf(world, node)
    flags[node] = mark
    counts[mark & STATUS_MASK] = (counts[mark & STATUS_MASK] as number) + 1
    if ((mark & SLOW_FLAG) !== 0) slow += 1
    if ((mark & SUSPECTED_FLAG) !== 0) suspected += 1
    if ((mark & DECLARED_DEAD_FLAG) !== 0) condemned += 1
  }
  return {
    /** Per node: display status and flag bits. */
    flags,
    /** Number of nodes in each display status. */
    counts,
    slow,
    suspected,
    condemned,
    /** How often any node has declared a running node dead. */
    falseDeaths: world.stats.falseDeaths,
    /** The node whose membership list is displayed. */
    observer: world.stats.observer,
    now,
    source: world.source,
    rumor: world.number,
    round: world.round.number,
    /** The rounds that the rumor took to reach every node, or 0 if it has not. */
    convergedIn: world.complete === NEVER ? 0 : world.rounds,
    up,
    /** The messages of the current rumor, by outcome. */
    deliveries: { news, known, lost },
    /** The anti-entropy messages since the current rumor began. */
    comparisons,
    cutShare: partitioned ? cutShare : 0,
    /** The number of earlier rumors that missed a node. */
    incompleteRumors: world.incompleteRumors,
    recent: listMessages(world, now),
    tree: Object.entries(world.informedBy).map(([to, from]) => [from, Number(to)] as const),
  }
}

export type PropagationFrame = ReturnType<typeof readPropagationFrame>

function flagsOf(world: GossipWorld, node: number): number {
  const { partitioned, network, nodes } = world.replicas
  let mark: number = statusOf(world, node)
  if ((network.slowness[node] as number) > 0 || (nodes.extraLatency[node] as number) > 0) mark |= SLOW_FLAG
  if (partitioned && network.side[node] !== 0) mark |= PARTITIONED_FLAG
  const observed = observedState(world, node)
  return observed === SUSPECT ? mark | SUSPECTED_FLAG : observed === DEAD ? mark | DECLARED_DEAD_FLAG : mark
}

/** Returns a node's state in the observer's membership list, or as the user's class last reported it. */
function observedState({ designed, designSlot, heartbeats, swim, stats }: GossipWorld, node: number): number {
  if (node === stats.observer) return ALIVE
  if (designSlot?.code) return designed?.[node]?.answer ?? ALIVE
  if (swim) return stateOf(viewOf(swim, stats.observer, node))
  return heartbeats ? stateOf(heartbeats.views[stats.observer * heartbeats.members + node] as number) : ALIVE
}

function statusOf({ inFlight, number, replicas, rumor, round }: GossipWorld, node: number): number {
  const state = replicas.nodes.state[node]
  if (state !== RUNNING) return state === DEPARTED ? GONE : FALLEN
  if (number === 0) return KNOWS
  if (rumor.state[node] === SUSCEPTIBLE) return rumor.infective === 0 && inFlight === 0 ? MISSED : UNINFORMED
  if (rumor.state[node] === REMOVED) return SILENT
  return round.number > 0 && (rumor.receivedAt[node] as number) >= round.at ? FRESH : KNOWS
}

/** Returns a large cluster's current round, or a small one's latest messages, which leave out probes once there is a rumor. */
function listMessages({ began, number, replicas: { messages, nodes }, round }: GossipWorld, now: Millis) {
  if (nodes.used > MAX_CIRCLE_NODES)
    return messagesBetween(messages, round.at, now, MAX_SHOWN).filter(({ sentAt }) => sentAt >= round.at)
  return messagesBetween(messages, now - LINGER_TIME, now, MAX_RECENT).filter(
    ({ kind, sentAt }) => number === 0 || (kind !== MEMBERSHIP_MESSAGE && sentAt >= began),
  )
}
