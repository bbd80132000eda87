import { resetRumorState, SUSCEPTIBLE } from '../../../engines/gossip/rumor.ts'
import { recordSource } from '../../../kits/arrow-sources.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { ReplicaKit } from '../../../kits/replicas/kit.ts'
import { isRunning, pickNode } from '../../../kits/replicas/nodes.ts'
import type { Model } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { rumorStates } from '../diagrams/rumor-machine.ts'
import type { GossipParams } from '../params/index.ts'
import { areIndependent, beginConcurrentRumor, isOnItsWay, settleConcurrentRumors } from './concurrent-rumors.ts'
import {
  beginRumor,
  checkRumorConvergence,
  handleAntiEntropy,
  handleFeedback,
  handlePull,
  handleRumor,
  rescheduleNextRumor,
  runAntiEntropy,
  scheduleNextRumor,
  takeTurn,
} from './dissemination.ts'
import { type GossipEvent, type GossipEventOfType, type RandomStreamName, streams } from './events.ts'
import { nodeAngle } from './geometry.ts'
import { checkHeartbeatTimeout, handleAnnouncement, handleHeartbeat, sendHeartbeats } from './heartbeats.ts'
import { ACTUAL_STATE_DOWN, appendHistory } from './history.ts'
import { interceptMessage } from './interception.ts'
import {
  createSwimCluster,
  handleSwimMessage,
  handleSwimTimer,
  leaveGracefully,
  reconfigureSwim,
  selectObserver,
  startFailureDetection,
  startMember,
  stopMember,
} from './membership.ts'
import { recordOutcome } from './outcomes.ts'
import { advanceRound, beginRounds, scheduleAntiEntropy, startNodeRounds } from './rounds.ts'
import { checkTrackedRumor, trackRumor } from './tracking.ts'
import { createWorld, type GossipContext, type GossipWorld, toRumorConfig } from './world.ts'

const { rumor: parts } = partRegistry.parts

/** How long a node continues to run after announcing its leave (Serf's propagation delay). */
const LEAVE_PROPAGATION_DELAY = 1000

const kit = new ReplicaKit<GossipWorld, GossipContext>({
  onStop(world, node, ctx) {
    const { rumor, stats } = world
    stats.focus = node
    recordSource(world.sources.rumor, partRegistry.diagrams.rumor, 'falls', rumorStates[rumor.state[node]!]!)
    if (rumor.state[node] !== SUSCEPTIBLE) world.forgotten += 1
    for (const spread of [world, ...world.concurrent]) resetRumorState(spread.rumor, node)
    ctx.recordPart(parts.falls, node, rumor.informed)
    appendHistory(stats.history, ctx.now, ctx.number, node, node, ACTUAL_STATE_DOWN)
    stopMember(world, node, ctx)
    if (stats.observer === node) selectObserver(world, ctx)
    checkRumorConvergence(world, ctx)
  },
  onStart(world, node, joined, ctx) {
    const { replicas } = world
    const contact = pickNode(replicas, -1, ctx.random.acts, (other) => other !== node && isRunning(replicas, other))
    ctx.recordPart(parts.returns, node)
    if (!joined && (world.detector === 'off' || world.stats.undetected.includes(node))) world.stats.neverDetected += 1
    startMember(world, node, contact < 0 ? node : contact, ctx)
    selectObserver(world, ctx)
    if (joined && ctx.params.clocks === 'own') startNodeRounds(world, ctx, node)
  },
  // Without failure detection there is no leave message to propagate, so the node stops immediately.
  onLeave(world, node, ctx) {
    leaveGracefully(world, node, ctx)
    return world.detector === 'off' ? 0 : LEAVE_PROPAGATION_DELAY
  },
  onSlow({ stats }, node) {
    stats.focus = node
  },
  // Partitions by angle so that each side is contiguous in the view.
  sideOf: ({ replicas }, node, _, { params }) => (nodeAngle(node, replicas.nodes.used) < params.cutShare ? 1 : 0),
  onNetworkChange({ stats }, { now }) {
    stats.lastActivityAt = now
  },
})

function start(ctx: GossipContext): GossipWorld {
  const { now, params } = ctx
  const world = createWorld(params, now, params.watch === 'swim' ? createSwimCluster(ctx) : undefined)
  selectObserver(world, ctx)
  if (params.rumors) ctx.at(now, { type: 'rumor', node: 0 })
  scheduleNextRumor(world, ctx)
  scheduleAntiEntropy(world, ctx)
  startFailureDetection(world, ctx)
  return world
}

function round(world: GossipWorld, event: GossipEventOfType<'round'>, ctx: GossipContext): void {
  if (event.generation !== world.roundGeneration) return
  const { params } = ctx
  ctx.after(params.roundPeriod, event)
  advanceRound(world, ctx)
  if (!isOnItsWay(world, params)) recordOutcome(world, world, ctx.now)
  settleConcurrentRumors(world, ctx)
  checkTrackedRumor(world, ctx)
  if (params.clocks === 'own') return
  for (let node = 0; node < world.replicas.nodes.used; node += 1) takeTurn(world, ctx, node)
}

function turn(world: GossipWorld, event: GossipEventOfType<'turn'>, ctx: GossipContext): void {
  if (event.generation !== world.roundGeneration) return
  ctx.after(ctx.params.roundPeriod, event)
  takeTurn(world, ctx, event.node)
}

function startRumor(world: GossipWorld, named: number, ctx: GossipContext, begin = beginRumor): void {
  const { replicas } = world
  const node = pickNode(replicas, named, ctx.random.acts, (candidate) => isRunning(replicas, candidate))
  if (node >= 0) begin(world, ctx, node)
}

const interestNames = ['forwards', 'interest', 'response', 'k', 'counts'] as const

function changed(world: GossipWorld, before: GossipParams, ctx: GossipContext): void {
  const { params } = ctx
  const differs = (name: keyof GossipParams): boolean => params[name] !== before[name]
  world.config = toRumorConfig(params)
  if (interestNames.some(differs)) world.prediction.valid = false
  kit.changed(world, before, ctx)
  if (differs('roundPeriod') || differs('clocks')) beginRounds(world, ctx)
  if (differs('antiEntropy')) scheduleAntiEntropy(world, ctx)
  if (differs('rumorEvery') || differs('rumorRate')) rescheduleNextRumor(world, ctx)
  if (differs('observer')) selectObserver(world, ctx)
  reconfigureSwim(world, ctx)
}

export const model: Model<GossipParams, GossipWorld, GossipEvent, RandomStreamName> = {
  streams,
  start,
  handle: createDispatcher<GossipWorld, GossipEvent, GossipContext>({
    mail: handleSwimMessage,
    timer: handleSwimTimer,
    tell: handleRumor,
    turn,
    round,
    beat: sendHeartbeats,
    pulse: handleHeartbeat,
    check: checkHeartbeatTimeout,
    announcement: handleAnnouncement,
    ask: handlePull,
    reply: handleFeedback,
    compare: runAntiEntropy,
    offer: handleAntiEntropy,
    return: handleAntiEntropy,
    rumor: (world, { node }, ctx) => startRumor(world, node, ctx),
    next(world, event, ctx) {
      if (event.generation !== world.rumorGeneration) return
      scheduleNextRumor(world, ctx)
      // The page follows one rumor from its start to its end.
      const isBusy = areIndependent(ctx.params) && isOnItsWay(world, ctx.params)
      startRumor(world, -1, ctx, isBusy ? beginConcurrentRumor : beginRumor)
    },
    sendOne(world, _, ctx) {
      if (world.replicas.up === 0) return
      scheduleNextRumor(world, ctx)
      startRumor(world, -1, ctx)
      trackRumor(world, ctx)
    },
    intercept: interceptMessage,
    ...kit.handlers,
  }),
  changed,
}
