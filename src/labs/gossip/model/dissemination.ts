import { SUSPECT } from '../../../engines/gossip/member.ts'
import {
  createRumor,
  isInfective,
  receiveRumor,
  recordTransmission,
  SUSCEPTIBLE,
  shouldContactPeers,
  stopSpreading,
} from '../../../engines/gossip/rumor.ts'
import { randomTarget } from '../../../engines/gossip/target.ts'
import { randomIndexExcept } from '../../../engines/rng.ts'
import { sendDatagram, sendReliable } from '../../../kits/network.ts'
import { isRunning, sendMessage } from '../../../kits/replicas/nodes.ts'
import { setPayload } from '../../../kits/tracing.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { GossipEventOfType, RumorMessage } from './events.ts'
import { countFault, findDropReason } from './faults.ts'
import { MAX_CIRCLE_NODES } from './geometry.ts'
import { messageCodes } from './message-kinds.ts'
import { resetPrediction } from './prediction.ts'
import { beginRounds } from './rounds.ts'
import { checkTrackedRumor, endTracking, trackHop } from './tracking.ts'
import {
  createRoundStats,
  DUPLICATE_DELIVERY,
  FIRST_DELIVERY,
  type GossipContext,
  type GossipWorld,
  LOST_MESSAGE,
  NEVER,
  PULL_REQUEST,
} from './world.ts'

const { rumor: parts } = partRegistry.parts

/** Starts a new rumor at a running node, replacing the previous rumor. */
export function beginRumor(world: GossipWorld, ctx: GossipContext, node: number): void {
  endTracking(world, 'was replaced before it reached every node', 'caution', ctx)
  world.isOvertaking = world.complete === NEVER && world.rumor.infective > 0
  world.lastMissed = world.number > 0 && world.complete === NEVER ? world.replicas.up - world.rumor.informed : 0
  if (world.lastMissed > 0) world.incompleteRumors += 1
  world.missedNodes += world.lastMissed
  world.previousStop = world.isOvertaking ? undefined : world.lastStop
  world.lastStop = undefined
  world.previousLostBy = world.lostBy
  world.lostBy = {}
  world.informedBy = {}
  world.totalsBefore = { ...world.totals }
  world.number += 1
  world.rumor = createRumor(world.replicas.capacity)
  world.source = node
  world.began = ctx.now
  world.complete = NEVER
  world.messages = 0
  world.inFlight = 0
  world.forgotten = 0
  world.learnt = 0
  receiveRumor(world.rumor, node, ctx.now)
  world.round = createRoundStats(0, ctx.now)
  resetPrediction(world.prediction, world.replicas.up)
  if (!ctx.params.forwards) world.prediction.valid = false
  ctx.recordPart(parts.begins, node, world.number)
  checkRumorConvergence(world, ctx)
  beginRounds(world, ctx)
}

/** Records the time and round at which every running node first has the rumor. */
export function checkRumorConvergence(world: GossipWorld, ctx: GossipContext): void {
  const { up } = world.replicas
  if (world.number === 0 || world.complete !== NEVER || world.rumor.informed < up || up === 0) return
  world.complete = ctx.now
  world.rounds = world.round.number
  checkTrackedRumor(world, ctx)
}

/** Runs one node's round: pushes to or pulls from `fanout` peers. */
export function contactPeers(world: GossipWorld, ctx: GossipContext, node: number): void {
  const { config, replicas, rumor } = world
  if (!ctx.params.forwards) {
    broadcast(world, ctx, node)
    return
  }
  if (!isRunning(replicas, node) || replicas.nodes.used < 2 || !shouldContactPeers(rumor, config, node)) return
  world.round.callers += 1
  for (let time = 0; time < config.fanout; time += 1) {
    const partner = partnerOf(world, ctx, node)
    if (partner < 0) return
    if (config.way !== 'pull' && isInfective(rumor, node)) sendRumor(world, ctx, node, partner)
    else if (config.way !== 'push') sendPull(world, ctx, node, partner)
  }
}

/** Direct mail (Demers et al. 1987, section 1.2): the source sends the rumor to every other node once. */
function broadcast(world: GossipWorld, ctx: GossipContext, node: number): void {
  if (!isInfective(world.rumor, node)) return
  if (node === world.source) {
    world.round.callers += 1
    for (let peer = 0; peer < world.replicas.nodes.used; peer += 1) if (peer !== node) sendRumor(world, ctx, node, peer)
  }
  stopSpreading(world.rumor, node)
  recordStop(world, ctx, node)
}

/** Picks a random peer, limited to alive and suspect members under SWIM. Returns −1 if there is none. */
function partnerOf({ replicas, swim }: GossipWorld, { random }: GossipContext, node: number): number {
  return swim
    ? randomTarget(swim, node, SUSPECT, random.partners)
    : randomIndexExcept(replicas.nodes.used, node, random.partners)
}

/**
 * Sends a rumor message and returns the number of copies that will arrive. `kind` selects its display style.
 * Anti-entropy uses TCP.
 */
function dispatch(world: GossipWorld, ctx: GossipContext, event: RumorMessage, kind: number): number {
  const { replicas } = world
  const { from, node: to, type } = event
  const way = type === 'offer' || type === 'return' ? sendReliable : sendDatagram
  world.messages += 1
  const drawnAs = isRunning(replicas, to) ? kind : LOST_MESSAGE
  const copies = sendMessage(replicas, ctx, event, from, to, drawnAs, ctx.random.network, way)
  setPayload(replicas.messages, copies, messageCodes[type], event.rumor)
  if (copies === 0) countFault(world.lostBy, findDropReason(replicas, from, to))
  return copies
}

function sendPull(world: GossipWorld, ctx: GossipContext, node: number, partner: number): void {
  world.totals.pulls += 1
  dispatch(world, ctx, { type: 'ask', node: partner, from: node, rumor: world.number }, PULL_REQUEST)
}

function sendRumor(world: GossipWorld, ctx: GossipContext, node: number, partner: number): void {
  const { config, rumor, totals } = world
  totals.transmissions += 1
  const kind = rumor.state[partner] === SUSCEPTIBLE ? FIRST_DELIVERY : DUPLICATE_DELIVERY
  const copies = dispatch(world, ctx, { type: 'tell', node: partner, from: node, rumor: world.number }, kind)
  world.inFlight += copies
  if (copies === 0) recordLoss(world, ctx, node, partner)
  if (config.response === 'blind') applyStopRule(world, ctx, node, false)
}

export function recordLoss({ round, totals }: GossipWorld, ctx: GossipContext, node: number, partner: number): void {
  totals.lost += 1
  round.lost += 1
  ctx.recordPart(parts.lost, node, partner, round.number)
}

/** Applies the stop rule to the sender after a transmission. */
function applyStopRule(world: GossipWorld, ctx: GossipContext, node: number, useful: boolean): void {
  const { config, rumor } = world
  if (config.interest === 'kept' || !isInfective(rumor, node)) return
  recordTransmission(rumor, config, node, useful, ctx.random.interest)
  if (!isInfective(rumor, node)) recordStop(world, ctx, node)
}

function recordStop(world: GossipWorld, ctx: GossipContext, node: number): void {
  const { round, rumor } = world
  const vain = rumor.count[node] as number
  ctx.recordPart(parts.tires, node, vain, round.number)
  if (rumor.infective === 0)
    world.lastStop = {
      part: parts.tires,
      event: ctx.number,
      time: ctx.now,
      values: { node, vain, round: round.number },
      recorded: [node, vain, round.number],
    }
}

/** Delivers the rumor and sends feedback if the stop rule needs it. */
export function handleRumor(world: GossipWorld, event: GossipEventOfType<'tell'>, ctx: GossipContext): void {
  const { config } = world
  const { node, from } = event
  if (event.rumor !== world.number) return
  world.inFlight -= 1
  if (!isRunning(world.replicas, node)) {
    countFault(world.lostBy, 'down')
    recordLoss(world, ctx, from, node)
    return
  }
  const isNew = learn(world, ctx, node, from)
  if (!isNew) {
    world.totals.known += 1
    world.round.known += 1
    ctx.recordPart(parts.knew, from, node, world.round.number)
  }
  if (config.interest === 'kept' || config.response === 'blind') return
  world.totals.replies += 1
  dispatch(world, ctx, { type: 'reply', node: from, from: node, rumor: world.number, news: isNew }, DUPLICATE_DELIVERY)
}

/** Marks a node as informed. Returns false if it already was. */
function learn(world: GossipWorld, ctx: GossipContext, node: number, from: number): boolean {
  const { round, rumor, totals } = world
  if (!receiveRumor(rumor, node, ctx.now)) return false
  if (world.replicas.nodes.used <= MAX_CIRCLE_NODES) world.informedBy[node] = from
  totals.news += 1
  world.learnt += 1
  round.news += 1
  ctx.recordPart(parts.hears, node, from, round.number, rumor.informed)
  if (world.tracked.id === from) trackHop(world, node, ctx)
  checkRumorConvergence(world, ctx)
  if (!ctx.params.forwards) stopSpreading(rumor, node)
  return true
}

/** Responds to a pull request if the receiver is infective. */
export function handlePull(world: GossipWorld, event: GossipEventOfType<'ask'>, ctx: GossipContext): void {
  const { node, from } = event
  if (event.rumor === world.number && isRunning(world.replicas, node) && isInfective(world.rumor, node))
    sendRumor(world, ctx, node, from)
}

/** Handles the reply that reports whether a transmission was a duplicate. */
export function handleFeedback(world: GossipWorld, event: GossipEventOfType<'reply'>, ctx: GossipContext): void {
  if (event.rumor === world.number && isRunning(world.replicas, event.node))
    applyStopRule(world, ctx, event.node, event.news)
}

const isInformed = (world: GossipWorld, node: number): boolean => world.rumor.state[node] !== SUSCEPTIBLE

/** Starts an anti-entropy exchange between every running node and one random peer. */
export function runAntiEntropy(world: GossipWorld, event: GossipEventOfType<'compare'>, ctx: GossipContext): void {
  const { antiEntropy } = ctx.params
  if (event.generation !== world.compareGeneration || antiEntropy === 0) return
  ctx.after(antiEntropy, event)
  world.prediction.valid = false
  if (world.number === 0) return
  const { used } = world.replicas.nodes
  for (let node = 0; node < used && used > 1; node += 1) {
    if (!isRunning(world.replicas, node)) continue
    const partner = partnerOf(world, ctx, node)
    if (partner < 0) continue
    world.totals.comparisons += 1
    const kind = isInformed(world, node) && !isInformed(world, partner) ? FIRST_DELIVERY : PULL_REQUEST
    const offer = {
      type: 'offer',
      node: partner,
      from: node,
      rumor: world.number,
      knows: isInformed(world, node),
    } as const
    dispatch(world, ctx, offer, kind)
  }
}

/** Merges a peer's anti-entropy state, and sends the rumor back if the peer lacks it. */
export function handleAntiEntropy(world: GossipWorld, event: GossipEventOfType<'offer'>, ctx: GossipContext): void {
  const { node, from } = event
  if (event.rumor !== world.number || !isRunning(world.replicas, node)) return
  if (event.knows) learn(world, ctx, node, from)
  else if (event.type === 'offer' && isInformed(world, node)) {
    world.totals.comparisons += 1
    dispatch(world, ctx, { type: 'return', node: from, from: node, rumor: world.number, knows: true }, FIRST_DELIVERY)
  }
}

/** Schedules the next automatic rumor, invalidating any pending one. */
export function scheduleNextRumor(world: GossipWorld, ctx: GossipContext): void {
  world.rumorGeneration += 1
  const { rumorEvery, rumorRate, rumors } = ctx.params
  const interval = rumorRate > 0 ? 60_000 / rumorRate : rumorEvery
  if (rumors && interval > 0) ctx.after(interval, { type: 'next', generation: world.rumorGeneration })
}
