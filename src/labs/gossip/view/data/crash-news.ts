import type { Millis } from '../../../../base/units.ts'
import { ALIVE, stateOf, UNKNOWN } from '../../../../engines/gossip/member.ts'
import { viewOf } from '../../../../engines/gossip/swim.ts'
import { DEPARTED } from '../../../../kits/replicas/nodes.ts'
import { hasMembershipIncident } from '../../diagrams/index.ts'
import { type GossipWorld, NEVER } from '../../model/world.ts'
import type { GossipParams } from '../../params/index.ts'

/** How long the picture stays on a crash after every node has learned of it. */
const AFTERMATH: Millis = 6000

/** Returns the crashed node whose news the picture follows. A rumor that the user starts afterwards takes over. */
export function findCrashInNews(world: GossipWorld, params: GossipParams, now: Millis): number | undefined {
  const { began, replicas, stats, tracked } = world
  if (!hasMembershipIncident(world, params, now)) return undefined
  let member: number | undefined
  let crashedAt = NEVER
  for (let node = 0; node < replicas.nodes.used; node += 1) {
    const downAt = stats.downAt[node] ?? NEVER
    if (downAt > crashedAt && replicas.nodes.state[node] !== DEPARTED) [member, crashedAt] = [node, downAt]
  }
  const usersRumorAt = params.rumorRate === 0 ? began : (tracked.stops[0]?.at ?? NEVER)
  if (member === undefined || usersRumorAt > crashedAt) return undefined
  return stats.unknown.includes(member) || now < crashedAt + stats.maxFullDetection + AFTERMATH ? member : undefined
}

/** Returns a member's state in a node's membership list, or as the user's class last reported it. */
export function readBelief(world: GossipWorld, node: number, member: number): number {
  const { designed, designSlot, heartbeats, stats, swim } = world
  if (member === node) return ALIVE
  if (designSlot?.code && node === stats.observer) return designed?.[member]?.answer ?? ALIVE
  const view = swim ? viewOf(swim, node, member) : heartbeats?.views[node * heartbeats.members + member]
  return view === undefined || view === UNKNOWN ? ALIVE : stateOf(view)
}
