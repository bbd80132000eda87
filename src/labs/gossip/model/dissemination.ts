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
import { isRunning, sendMessage, UNTRACED } from '../../../kits/replicas/nodes.ts'
import { setPayload } from '../../../kits/tracing.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { countMissedNodes, findSpread, keepSpreading } from './concurrent-rumors.ts'
import type { GossipEventOfType, RumorMessage } from './events.ts'
import { countFault, type DeliveryFault, findDropReason } from './faults.ts'
import { MAX_CIRCLE_NODES } from './geometry.ts'
import { messageCodes } from './message-kinds.ts'
import { recordOutcome } from './outcomes.ts'
import { resetPrediction } from './prediction.ts'
import { beginRounds, recordDelivery } from './rounds.ts'
import { checkTrackedRumor, endTracking, trackHop } from './tracking.ts'
import {
  createRoundStats,
  createTotals,
  DUPLICATE_DELIVERY,
  FIRST_DELIVERY,
  type GossipContext,
  type GossipWorld,
  LOST_MESSAGE,
  NEVER,
  PULL_REQUEST,
  type RumorSpread,
  type RumorTotals,
} from './world.ts'

const { rumor: parts } = partRegistry.parts

/** Starts a new current rumor at a running node. */
export function beginRumor(world: GossipWorld, ctx: GossipContext, node: number): void {
  const goesOn = keepSpreading(world, ctx)
  if (!goesOn) recordOutcome(world, world, ctx.now)
  const end = goesOn ? 'is still spreading, but no longer drawn' : 'was replaced before it reached every node'
  endTracking(world, end, 'caution', ctx)
  world.isOvertaking = !goesOn && world.complete === NEVER && world.rumor.infective > 0
  world.lastMissed = goesOn ? 0 : countMissedNodes(world, world)
  if (world.isOvertaking) world.overtakenNodes += world.lastMissed
  world.previousStop = world.isOvertaking ? undefined : world.lastStop
  world.lastStop = undefined
  world.previousLostBy = world.lostBy
  world.lostBy = {}
  world.informedBy = {}
  world.ownTotals = createTotals()
  world.hasOutcome = false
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
  world.pastRounds = []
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
  recordOutcome(world, world, ctx.now)
  world.rounds = world.round.number
  checkTrackedRumor(world, ctx)
}

function count(world: GossipWorld, spread: RumorSpread, total: keyof RumorTotals): void {
  world.totals[total] += 1
  spread.ownTotals[total] += 1
}

function countMessage(world: GossipWorld, spread: RumorSpread, { now }: GossipContext, total: keyof RumorTotals): void {
  count(world, spread, total)
  const rate = world.messageRate
  const second = Math.floor(now / 1000)
  rate.count = second === rate.second ? rate.count + 1 : 1
  rate.second = second
  rate.peak = Math.max(rate.peak, rate.count)
}

/** Runs one node's round for every rumor. */
export function takeTurn(world: GossipWorld, ctx: GossipContext, node: number): void {
  contactPeers(world, world, ctx, node)
  for (const spread of world.concurrent) contactPeers(world, spread, ctx, node)
}

/** Pushes a rumor to, or pulls it from, `fanout` peers. */
function contactPeers(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number): void {
  const { config, replicas } = world
  const { rumor } = spread
  if (!ctx.params.forwards) {
    broadcast(world, spread, ctx, node)
    return
  }
  if (!isRunning(replicas, node) || replicas.nodes.used < 2 || !shouldContactPeers(rumor, config, node)) return
  if (spread === world) world.round.callers += 1
  for (let time = 0; time < config.fanout; time += 1) {
    const partner = partnerOf(world, ctx, node)
    if (partner < 0) return
    if (config.way !== 'pull' && isInfective(rumor, node)) sendRumor(world, spread, ctx, node, partner)
    else if (config.way !== 'push') sendPull(world, spread, ctx, node, partner)
  }
}

/** Direct mail (Demers et al. 1987, section 1.2): the source sends the rumor to every other node once. */
function broadcast(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number): void {
  if (!isInfective(spread.rumor, node)) return
  if (node === spread.source) {
    if (spread === world) world.round.callers += 1
    for (let peer = 0; peer < world.replicas.nodes.used; peer += 1)
      if (peer !== node) sendRumor(world, spread, ctx, node, peer)
  }
  stopSpreading(spread.rumor, node)
  if (spread === world) recordStop(world, ctx, node)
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
  if (event.rumor !== world.number)
    return sendMessage(replicas, ctx, event, from, to, UNTRACED, ctx.random.network, way)
  world.messages += 1
  const drawnAs = isRunning(replicas, to) ? kind : LOST_MESSAGE
  const copies = sendMessage(replicas, ctx, event, from, to, drawnAs, ctx.random.network, way)
  setPayload(replicas.messages, copies, messageCodes[type], event.rumor)
  if (copies === 0) countFault(world.lostBy, findDropReason(replicas, from, to))
  return copies
}

function sendPull(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number, partner: number): void {
  countMessage(world, spread, ctx, 'pulls')
  dispatch(world, ctx, { type: 'ask', node: partner, from: node, rumor: spread.number }, PULL_REQUEST)
}

function sendRumor(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number, partner: number): void {
  countMessage(world, spread, ctx, 'transmissions')
  const kind = spread.rumor.state[partner] === SUSCEPTIBLE ? FIRST_DELIVERY : DUPLICATE_DELIVERY
  const copies = dispatch(world, ctx, { type: 'tell', node: partner, from: node, rumor: spread.number }, kind)
  spread.inFlight += copies
  if (copies === 0) recordLoss(world, spread, ctx, node, partner)
  if (world.config.response === 'blind') applyStopRule(world, spread, ctx, node, false)
}

function recordLoss(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number, partner: number): void {
  count(world, spread, 'lost')
  if (spread !== world) return
  world.round.lost += 1
  recordDelivery(world, node, partner, LOST_MESSAGE)
  ctx.recordPart(parts.lost, node, partner, world.round.number)
}

/** Accounts for a rumor message that was in flight but is not delivered. */
export function loseMessage(world: GossipWorld, event: RumorMessage, ctx: GossipContext, fault: DeliveryFault): void {
  const spread = findSpread(world, event.rumor)
  if (!spread) return
  spread.inFlight -= 1
  if (spread === world) countFault(world.lostBy, fault)
  recordLoss(world, spread, ctx, event.from, event.node)
}

/** Applies the stop rule to the sender after a transmission. */
function applyStopRule(
  world: GossipWorld,
  spread: RumorSpread,
  ctx: GossipContext,
  node: number,
  useful: boolean,
): void {
  const { config } = world
  const { rumor } = spread
  if (config.interest === 'kept' || !isInfective(rumor, node)) return
  recordTransmission(rumor, config, node, useful, ctx.random.interest)
  if (spread === world && !isInfective(rumor, node)) recordStop(world, ctx, node)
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
  const spread = findSpread(world, event.rumor)
  if (!spread) return
  if (!isRunning(world.replicas, node)) {
    loseMessage(world, event, ctx, 'down')
    return
  }
  spread.inFlight -= 1
  const isNew = learn(world, spread, ctx, node, from)
  if (!isNew) recordDuplicate(world, spread, ctx, node, from)
  if (config.interest === 'kept' || config.response === 'blind') return
  countMessage(world, spread, ctx, 'replies')
  dispatch(world, ctx, { type: 'reply', node: from, from: node, rumor: spread.number, news: isNew }, DUPLICATE_DELIVERY)
}

function recordDuplicate(
  world: GossipWorld,
  spread: RumorSpread,
  ctx: GossipContext,
  node: number,
  from: number,
): void {
  count(world, spread, 'known')
  if (spread !== world) return
  world.round.known += 1
  recordDelivery(world, from, node, DUPLICATE_DELIVERY)
  ctx.recordPart(parts.knew, from, node, world.round.number)
}

/** Marks a node as informed. Returns false if it already was. */
function learn(world: GossipWorld, spread: RumorSpread, ctx: GossipContext, node: number, from: number): boolean {
  if (!receiveRumor(spread.rumor, node, ctx.now)) return false
  count(world, spread, 'news')
  world.waited += ctx.now - spread.began
  if (spread === world) recordFirstDelivery(world, ctx, node, from)
  else if (spread.rumor.informed >= world.replicas.up) recordOutcome(world, spread, ctx.now)
  if (!ctx.params.forwards) stopSpreading(spread.rumor, node)
  return true
}

function recordFirstDelivery(world: GossipWorld, ctx: GossipContext, node: number, from: number): void {
  const { round, rumor } = world
  if (world.replicas.nodes.used <= MAX_CIRCLE_NODES) world.informedBy[node] = from
  world.learnt += 1
  round.news += 1
  recordDelivery(world, from, node, FIRST_DELIVERY)
  ctx.recordPart(parts.hears, node, from, round.number, rumor.informed)
  if (world.tracked.id === from) trackHop(world, node, ctx)
  checkRumorConvergence(world, ctx)
}

/** Responds to a pull request if the receiver is infective. */
export function handlePull(world: GossipWorld, event: GossipEventOfType<'ask'>, ctx: GossipContext): void {
  const { node, from } = event
  const spread = findSpread(world, event.rumor)
  if (spread && isRunning(world.replicas, node) && isInfective(spread.rumor, node))
    sendRumor(world, spread, ctx, node, from)
}

/** Handles the reply that reports whether a transmission was a duplicate. */
export function handleFeedback(world: GossipWorld, event: GossipEventOfType<'reply'>, ctx: GossipContext): void {
  const spread = findSpread(world, event.rumor)
  if (spread && isRunning(world.replicas, event.node)) applyStopRule(world, spread, ctx, event.node, event.news)
}

const isInformed = ({ rumor }: RumorSpread, node: number): boolean => rumor.state[node] !== SUSCEPTIBLE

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
    for (const spread of [world, ...world.concurrent]) {
      const knows = isInformed(spread, node)
      const kind = knows && !isInformed(spread, partner) ? FIRST_DELIVERY : PULL_REQUEST
      countMessage(world, spread, ctx, 'comparisons')
      dispatch(world, ctx, { type: 'offer', node: partner, from: node, rumor: spread.number, knows }, kind)
    }
  }
}

/** Merges a peer's anti-entropy state, and sends the rumor back if the peer lacks it. */
export function handleAntiEntropy(world: GossipWorld, event: GossipEventOfType<'offer'>, ctx: GossipContext): void {
  const { node, from } = event
  const spread = findSpread(world, event.rumor)
  if (!spread || !isRunning(world.replicas, node)) return
  if (event.knows) learn(world, spread, ctx, node, from)
  else if (event.type === 'offer' && isInformed(spread, node)) {
    countMessage(world, spread, ctx, 'comparisons')
    dispatch(world, ctx, { type: 'return', node: from, from: node, rumor: spread.number, knows: true }, FIRST_DELIVERY)
  }
}

/** Schedules the next automatic rumor after this share of its interval, invalidating any pending one. */
export function scheduleNextRumor(world: GossipWorld, ctx: GossipContext, share = 1): void {
  world.rumorGeneration += 1
  const { rumorEvery, rumorRate, rumors } = ctx.params
  const interval = rumorRate > 0 ? 60_000 / rumorRate : rumorEvery
  world.nextRumor = rumors && interval > 0 ? { at: ctx.now + share * interval, interval } : undefined
  if (world.nextRumor) ctx.after(share * interval, { type: 'next', generation: world.rumorGeneration })
}

/** Applies a new rate to the rest of the wait. Restarting the wait would let repeated changes suppress every rumor. */
export function rescheduleNextRumor(world: GossipWorld, ctx: GossipContext): void {
  const { nextRumor } = world
  scheduleNextRumor(world, ctx, nextRumor && Math.max(0, nextRumor.at - ctx.now) / nextRumor.interval)
}
