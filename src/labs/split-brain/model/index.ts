import { isLeader, type RaftNode } from '../../../engines/raft/node.ts'
import { crash, nextTickAt, restart, step, tick } from '../../../engines/raft/raft.ts'
import { checkLogMatching, checkTermAndVote } from '../../../engines/raft/safety.ts'
import { monotonicTime, monotonicToTrueTime, randomizeClocks } from '../../../kits/clocks.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { ReplicaKit } from '../../../kits/replicas/kit.ts'
import type { Model } from '../../../sim/model.ts'
import type { ClusterParams } from '../params.ts'
import {
  completeRequest,
  handleArrival,
  proposeQueuedWrites,
  resumeBlockedRequests,
  routeRequest,
  servePendingReads,
  serveRequest,
} from './clients.ts'
import { ClusterEffects } from './effects.ts'
import { interceptMessage } from './interception.ts'
import { deferIfStalled, remainingStall, stallDisk } from './stalls.ts'
import {
  type ClusterContext,
  type ClusterEvent,
  type ClusterWorld,
  createWorld,
  findLeaders,
  streams,
  toRaftConfig,
} from './world.ts'

/** Schedules a node's next tick, cancelling the previous timer. */
function setTimer({ config, nodes, replicas }: ClusterWorld, node: number, ctx: ClusterContext): void {
  const { timerAt, timerGeneration } = replicas.nodes
  timerAt[node] = nextTickAt(nodes[node]!, config)
  timerGeneration[node]! += 1
  const due = monotonicToTrueTime(replicas.clocks, node, timerAt[node], ctx.now)
  if (due < Infinity) ctx.at(due, { type: 'timer', node, generation: timerGeneration[node]! })
}

/**
 * Checks safety and serves pending requests after a Raft step. The timer is only moved earlier, because a premature
 * tick is harmless and reschedules itself.
 */
function afterStep(effects: ClusterEffects, node: RaftNode): void {
  const { ctx, world } = effects
  checkTermAndVote(world.safety, node)
  if (world.waiting[node.id]!.length > 0) servePendingReads(effects, node)
  if (world.queued[node.id]!.length > 0) proposeQueuedWrites(effects, node)
  if (world.blocked[node.id]!.length > 0) resumeBlockedRequests(effects, node)
  if (nextTickAt(node, world.config) < world.replicas.nodes.timerAt[node.id]!) setTimer(world, node.id, ctx)
  if (world.catchUpTo > 0) checkConvergence(world, ctx)
}

/**
 * Records that the cluster has converged: it has one leader, and every live node has the entries that were committed
 * when the partition healed.
 */
function checkConvergence(world: ClusterWorld, { now }: ClusterContext): void {
  const [leader, rival] = findLeaders(world)
  if (!leader || rival) return
  const needed = Math.min(world.catchUpTo, leader.log.last)
  if (world.nodes.some(({ id, role }) => role !== 'down' && leader.matchIndex[id]! < needed)) return
  world.catchUpTo = 0
  world.convergedAt = now
}

/** Runs a Raft operation at the node's local time, then reschedules its timer. */
function drive(world: ClusterWorld, id: number, ctx: ClusterContext, operation: typeof tick): void {
  const effects = new ClusterEffects(world, ctx)
  operation(world.nodes[id]!, monotonicTime(world.replicas.clocks, id, ctx.now), world.config, effects)
  setTimer(world, id, ctx)
  afterStep(effects, world.nodes[id]!)
}

const kit = new ReplicaKit<ClusterWorld, ClusterContext>({
  onStop(world, id, ctx) {
    world.faultAt = ctx.now
    world.stalls[id]!.until = 0
    drive(world, id, ctx, (node, _now, _config, effects) => crash(node, effects))
  },
  onStart: (world, id, _joined, ctx) => drive(world, id, ctx, restart),
  onClockChange: setTimer,
  // `sides` is a bitmask of isolated nodes. 0 isolates the leader and its next neighbours, up to half the cluster.
  sideOf(world, node, sides, { params: { nodes } }) {
    if (sides > 0) return (sides >> node) & 1
    return Number((node + nodes - (findLeaders(world)[0]?.id ?? 0)) % nodes < Math.floor(nodes / 2))
  },
  onNetworkChange(world, { now }) {
    // Healing the network is no fault for a leader that has kept its quorum.
    const [leader] = findLeaders(world)
    const isHealthy = leader?.role === 'leader.confirmed' && remainingStall(world, leader.id, now) === 0
    world.faultAt = isHealthy && !world.replicas.partitioned ? NaN : now
    world.convergedAt = NaN
    world.catchUpTo = world.replicas.partitioned ? 0 : Math.max(...world.nodes.map(({ commitIndex }) => commitIndex))
  },
})

function scheduleArrival(world: ClusterWorld, ctx: ClusterContext): void {
  const rate = ctx.params.writeRate + ctx.params.readRate
  world.arrivalGeneration += 1
  if (rate > 0)
    ctx.after(ctx.random.users.exponential(1000 / rate), { type: 'arrival', generation: world.arrivalGeneration })
}

function driftClocks({ replicas }: ClusterWorld, { now, params, random }: ClusterContext): void {
  randomizeClocks(replicas.clocks, { clockSkew: 0, clockDrift: params.clockDrift }, now, random.clocks)
}

/** Simulates a Raft cluster and its clients on a network that can be partitioned. */
export const model: Model<ClusterParams, ClusterWorld, ClusterEvent, (typeof streams)[number]> = {
  streams,
  start(ctx) {
    const world = createWorld(ctx)
    driftClocks(world, ctx)
    scheduleArrival(world, ctx)
    for (const { id } of world.nodes) setTimer(world, id, ctx)
    return world
  },
  handle: createDispatcher<ClusterWorld, ClusterEvent, ClusterContext>({
    message(world, event, ctx) {
      const { message, to } = event
      const { config, nodes, replicas, safety } = world
      const node = nodes[to]!
      if (node.role === 'down' || deferIfStalled(world, to, event, ctx)) return
      const effects = new ClusterEffects(world, ctx, message.from)
      step(node, message, monotonicTime(replicas.clocks, to, ctx.now), config, effects)
      if (message.kind === 'AppendEntries')
        checkLogMatching(safety, node, nodes[message.from]!, message.prevLogIndex, message.entries.length)
      afterStep(effects, node)
    },
    arrival(world, { generation }, ctx) {
      if (generation !== world.arrivalGeneration) return
      scheduleArrival(world, ctx)
      handleArrival(new ClusterEffects(world, ctx))
    },
    forwarded(world, event, ctx) {
      if (!deferIfStalled(world, event.to, event, ctx))
        serveRequest(new ClusterEffects(world, ctx), event, world.nodes[event.to]!)
    },
    resumed: (world, event, ctx) => routeRequest(new ClusterEffects(world, ctx), event, world.nodes[event.to]!),
    timeout: (world, event, ctx) => completeRequest(new ClusterEffects(world, ctx), event, 'unanswered'),
    timer(world, event, ctx) {
      const { generation, node } = event
      if (generation === world.replicas.nodes.timerGeneration[node] && !deferIfStalled(world, node, event, ctx))
        drive(world, node, ctx, tick)
    },
    stall(world, { duration, node: named }, ctx) {
      const node = named < 0 ? findLeaders(world)[0] : world.nodes[named]
      if (!node || node.role === 'down') return
      if (isLeader(node)) world.faultAt = ctx.now
      stallDisk(world, node.id, duration, ctx.now)
    },
    sendOne: (world, _, ctx) => handleArrival(new ClusterEffects(world, ctx), true),
    intercept: interceptMessage,
    ...kit.handlers,
    crash(world, { node: named }, ctx) {
      const node = named < 0 ? findLeaders(world)[0]?.id : named
      if (node !== undefined) kit.handlers.crash(world, { type: 'crash', node }, ctx)
    },
  }),
  changed(world, before, ctx) {
    const { params } = ctx
    world.config = toRaftConfig(params)
    world.minQuorums.votesNeeded = Math.min(world.minQuorums.votesNeeded, params.votesNeeded)
    world.minQuorums.copiesNeeded = Math.min(world.minQuorums.copiesNeeded, params.copiesNeeded)
    kit.changed(world, before, ctx)
    if (params.clockDrift !== before.clockDrift) driftClocks(world, ctx)
    if (params.writeRate !== before.writeRate || params.readRate !== before.readRate) scheduleArrival(world, ctx)
    for (const node of world.nodes) {
      node.randomizedElectionTimeout *= params.electionTimeout / before.electionTimeout
      if (params.maxElectionJitter > 0)
        node.randomizedElectionTimeout = Math.min(
          node.randomizedElectionTimeout,
          params.electionTimeout + params.maxElectionJitter,
        )
      setTimer(world, node.id, ctx)
    }
  },
}
