import type { Millis } from '../../../../base/units.ts'
import { ALIVE, DEAD, SUSPECT, stateOf } from '../../../../engines/gossip/member.ts'
import { REMOVED, SUSCEPTIBLE } from '../../../../engines/gossip/rumor.ts'
import { viewOf } from '../../../../engines/gossip/swim.ts'
import { DEPARTED, RUNNING } from '../../../../kits/replicas/nodes.ts'
import { LOST, messagesBetween, type TracedMessage } from '../../../../kits/tracing.ts'
import { MAX_CIRCLE_NODES } from '../../model/geometry.ts'
import { type GossipWorld, LOST_MESSAGE, MEMBERSHIP_MESSAGE, NEVER, type RumorTotals } from '../../model/world.ts'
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

/** Data for one frame of the Propagation view. */
export interface PropagationFrame {
  /** Per node: display status and flag bits. */
  readonly flags: Uint8Array
  /** Number of nodes in each display status. */
  readonly counts: readonly number[]
  readonly suspected: number
  readonly condemned: number
  /** How often any node has declared a running node dead. */
  readonly falseDeaths: number
  /** The node whose membership list is displayed. */
  readonly observer: number
  readonly slow: number
  readonly now: Millis
  readonly source: number
  readonly rumor: number
  readonly round: number
  /** The rounds that the rumor took to reach every node, or 0 if it has not. */
  readonly convergedIn: number
  readonly up: number
  /** The messages of the current rumor, by outcome. */
  readonly deliveries: { readonly news: number; readonly known: number; readonly lost: number }
  /** The anti-entropy messages since the current rumor began. */
  readonly comparisons: number
  /** The number of earlier rumors that missed a node. */
  readonly incompleteRumors: number
  /** A small cluster's messages. Membership messages are left out once there is a rumor. */
  readonly recent: readonly TracedMessage[]
  readonly tree: readonly (readonly [from: number, to: number])[]
  /** Sender and receiver of each message in a large cluster, interleaved. */
  readonly pairs: Int32Array
  readonly kinds: Uint8Array
  readonly sent: Float64Array
  readonly cutShare: number
}

/** Builds a view frame from the simulation state. */
export function readPropagationFrame(world: GossipWorld, { cutShare }: GossipParams, now: Millis): PropagationFrame {
  const { partitioned, nodes, up } = world.replicas
  const flags = new Uint8Array(nodes.used)
  const counts = nodeStatuses.map(() => 0)
  const count = (key: keyof RumorTotals): number => world.totals[key] - world.totalsBefore[key]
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
    flags,
    counts,
    slow,
    suspected,
    condemned,
    falseDeaths: world.stats.falseDeaths,
    observer: world.stats.observer,
    now,
    source: world.source,
    rumor: world.number,
    round: world.round.number,
    convergedIn: world.complete === NEVER ? 0 : world.rounds,
    up,
    deliveries: { news: count('news'), known: count('known'), lost: count('lost') },
    comparisons: count('comparisons'),
    cutShare: partitioned ? cutShare : 0,
    incompleteRumors: world.incompleteRumors,
    recent: messagesBetween(
      world.replicas.messages,
      now - LINGER_TIME,
      now,
      nodes.used <= MAX_CIRCLE_NODES ? MAX_RECENT : 0,
    ).filter(({ kind, sentAt }) => world.number === 0 || (kind !== MEMBERSHIP_MESSAGE && sentAt >= world.began)),
    tree: Object.entries(world.informedBy).map(([to, from]) => [from, Number(to)]),
    ...messages(world),
  }
}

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

type Messages = Pick<PropagationFrame, 'pairs' | 'kinds' | 'sent'>

/** Selects the messages of a large cluster's current round. */
function messages({ replicas, round }: GossipWorld): Messages {
  const { messages: recent, nodes } = replicas
  const limit = nodes.used <= MAX_CIRCLE_NODES ? 0 : MAX_SHOWN
  const capacity = recent.fate.length
  const first = Math.max(0, recent.total - capacity)
  const slots: number[] = []
  for (let i = recent.total - 1; i >= first && slots.length < limit; i -= 1) {
    const at = i % capacity
    if (recent.sentAt[at]! < round.at) break
    slots.push(at)
  }
  const pairs = new Int32Array(slots.length * 2)
  slots.forEach((at, i) => {
    pairs[2 * i] = recent.from[at] as number
    pairs[2 * i + 1] = recent.to[at] as number
  })
  return {
    pairs,
    kinds: Uint8Array.from(slots, (at) => (recent.fate[at] === LOST ? LOST_MESSAGE : (recent.kind[at] as number))),
    sent: Float64Array.from(slots, (at) => recent.sentAt[at] as number),
  }
}
