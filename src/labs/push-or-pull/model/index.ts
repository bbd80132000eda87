import type { Millis } from '../../../base/units.ts'
import { isCompacted, setDesiredWorkers } from '../../../engines/reconciliation/desired.ts'
import { restartConvergence, setAgentWorkers } from '../../../engines/reconciliation/fleet.ts'
import { DISCONNECTED, LISTING, WATCHING } from '../../../engines/reconciliation/watch.ts'
import { recordSource } from '../../../kits/arrow-sources.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { healNetwork, partitionNetwork } from '../../../kits/network.ts'
import { startTracking } from '../../../kits/tracking.ts'
import type { Model } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { FleetParams } from '../params.ts'
import { isTracked, trackAtController, trackDelivery } from './tracking.ts'
import { transmit } from './transmit.ts'
import {
  ACK,
  createWorld,
  type FleetContext,
  type FleetEvent,
  type FleetWorld,
  MAX_WORKERS,
  PULL,
  PUSH,
  strategies,
  streams,
  WATCH,
} from './world.ts'

const { ack, controller, messages, push, reconcile, watch } = partRegistry.parts

/** The minimum delay before an agent reconnects a broken watch stream. */
export const MIN_RECONNECT_DELAY: Millis = 500
/** Linux's TCP_RTO_MIN and TCP_RTO_MAX. A retransmission timeout starts at a round trip plus the minimum. */
const MIN_RTO: Millis = 200
const MAX_RTO: Millis = 120_000
/** The number of revisions that fit in an agent's bitmask of unacknowledged commands. */
const REVISION_BITS = 30

/** The revision of an agent with an empty cache. It predates any retained history. */
const NO_REVISION = -1000

function setWorkers(world: FleetWorld, strategy: number, agent: number, workers: number, now: Millis): void {
  setAgentWorkers(world.fleets[strategy]!, agent, workers, world.desired.workers, world.changedAt, now)
  if (workers === world.desired.workers) world.setbacks[strategy]![agent] = undefined
}

/** Compares an agent's workers with the desired count and corrects any difference. */
function reconcileAgent(
  world: FleetWorld,
  strategy: number,
  agent: number,
  desiredWorkers: number,
  fromUpdate: boolean,
  ctx: FleetContext,
): void {
  const running = world.fleets[strategy]!.workers[agent]
  const same = running === desiredWorkers
  ctx.recordPart(fromUpdate ? reconcile.heard : reconcile.passed, agent)
  ctx.recordPart(same ? reconcile.same : reconcile.differs, agent, running!, desiredWorkers)
  if (fromUpdate) world.setbacks[strategy]![agent] = undefined
  if (same) return
  if (strategy === WATCH && world.fleets[WATCH]!.drifted[agent] && running! < desiredWorkers)
    ctx.recordPart(watch.repairs, agent)
  setWorkers(world, strategy, agent, desiredWorkers, ctx.now)
}

/** Counts a poll or watch request and updates the peak rate, even while the controller is down. */
function countRequest(world: FleetWorld, strategy: number, now: Millis): void {
  const second = Math.floor(now / 1000)
  if (second !== world.second) world.requestsThisSecond.fill(0)
  world.second = second
  world.requests[strategy]! += 1
  world.requestsThisSecond[strategy]! += 1
  world.peak[strategy] = Math.max(world.peak[strategy]!, world.requestsThisSecond[strategy]!)
}

function scheduleRetry(
  world: FleetWorld,
  type: 'reconnect' | 'retransmit',
  agent: number,
  wait: Millis,
  ctx: FleetContext,
): void {
  world.retryFrom[agent] = ctx.now
  world.retryAt[agent] = ctx.now + wait
  ctx.after(wait, { type, agent, streamId: world.streamId[agent]! })
}

/** Closes an agent's watch stream and schedules a reconnect with jitter. */
function disconnect(world: FleetWorld, agent: number, part: number, ctx: FleetContext): void {
  const from = world.stream[agent] === WATCHING ? 'watching' : 'listing'
  if (part === watch.breaks) recordSource(world.sources, partRegistry.diagrams.watch, 'breaks', from)
  world.stream[agent] = DISCONNECTED
  world.lossesInRow[agent] = 0
  world.streamId[agent]! += 1
  ctx.recordPart(part, agent)
  if (isTracked(world, WATCH, agent, world.desired.revision, ctx))
    trackAtController(world, [part], 'waited for the agent to reconnect', ctx)
  const wait = MIN_RECONNECT_DELAY + ctx.params.spread * ctx.random.watch.uniform()
  scheduleRetry(world, 'reconnect', agent, wait, ctx)
}

/** Schedules another reconnect after a failed watch request. */
function retryWatch(world: FleetWorld, agent: number, ctx: FleetContext): void {
  if (world.stream[agent] === DISCONNECTED) disconnect(world, agent, watch.refused, ctx)
  else disconnect(world, agent, watch.breaks, ctx)
}

const createWatchEvent = ({ desired, streamId }: FleetWorld, agent: number): FleetEvent => ({
  type: 'watchEvent',
  agent,
  streamId: streamId[agent]!,
  desiredWorkers: desired.workers,
  revision: desired.revision,
})

/** Sends the desired state on an agent's stream. TCP retransmits a lost event, with exponential backoff. */
function streamState(world: FleetWorld, agent: number, ctx: FleetContext): void {
  const losses = world.lossesInRow[agent]!
  if (transmit(world, WATCH, agent, false, createWatchEvent(world, agent), ctx)) {
    if (losses > 0) ctx.recordPart(watch.repairs, agent)
    world.lossesInRow[agent] = 0
    return
  }
  if (world.setbacks[WATCH]![agent] === 'partition') {
    disconnect(world, agent, watch.breaks, ctx)
    return
  }
  if (losses === 0) ctx.recordPart(watch.lost, agent)
  if (isTracked(world, WATCH, agent, world.desired.revision, ctx))
    trackAtController(world, losses === 0 ? [watch.lost] : [], 'was lost, and waited for its retransmission', ctx)
  // The first retransmission is a tail loss probe (RFC 8985), which does not back off. Ten doublings pass the maximum.
  const doublings = Math.min(10, Math.max(0, losses - 1))
  const timeout = Math.min(MAX_RTO, (2 * ctx.params.latency + MIN_RTO) * (1 << doublings))
  world.lossesInRow[agent] = losses + 1
  world.retransmitsUntil = Math.max(world.retransmitsUntil, ctx.now + timeout)
  scheduleRetry(world, 'retransmit', agent, timeout, ctx)
}

/** Sends a change to all agents through push, acknowledged push and watch. */
function broadcastChange(world: FleetWorld, delta: number, ctx: FleetContext): void {
  const { desired, unacked, stream } = world
  const { revision, workers: desiredWorkers } = desired
  const bit = 1 << (revision % REVISION_BITS)
  world.changeArrivesAt = ctx.now + ctx.params.latency
  for (let agent = 0; agent < unacked.length; agent += 1) {
    const change = { agent, delta, desiredWorkers, revision }
    ctx.recordPart(messages.command, agent)
    if (!transmit(world, PUSH, agent, false, { type: 'command', strategy: PUSH, ...change }, ctx)) {
      ctx.recordPart(push.lost, agent)
      if (isTracked(world, PUSH, agent, revision, ctx) && revision === world.tracked.id)
        trackAtController(world, [push.lost], 'was lost and never retried', ctx, 'failed')
    }
    // An absolute command supersedes earlier ones, but every delta must be delivered.
    unacked[agent] = ctx.params.commands === 'state' ? bit : unacked[agent]! | bit
    sendWithRetry(world, change, ctx)
    if (stream[agent] !== WATCHING) continue
    ctx.recordPart(messages.event, agent)
    if (world.lossesInRow[agent] === 0) streamState(world, agent, ctx)
  }
}

function changeDesiredState(world: FleetWorld, delta: number, ctx: FleetContext): void {
  const { now } = ctx
  const workers = Math.min(MAX_WORKERS, Math.max(1, world.desired.workers + delta))
  const change = workers - world.desired.workers
  if (change === 0) return
  setDesiredWorkers(world.desired, workers, now)
  for (const fleet of world.fleets) restartConvergence(fleet, workers, now)
  world.changedAt = now
  world.disturbedAt = now
  ctx.recordPart(world.controllerDown ? controller.unheard : controller.changes, workers)
  if (world.controllerDown) for (const setbacks of world.setbacks) setbacks.fill('down')
  else broadcastChange(world, change, ctx)
}

type Change = Omit<Extract<FleetEvent, { type: 'retryTimer' }>, 'type'>

/** Sends a command that needs an acknowledgement and starts its retry timer. */
function sendWithRetry(world: FleetWorld, change: Change, ctx: FleetContext): void {
  ctx.recordPart(messages.order, change.agent)
  if (!transmit(world, ACK, change.agent, false, { type: 'command', strategy: ACK, ...change }, ctx)) {
    ctx.recordPart(ack.lost, change.agent)
    if (isTracked(world, ACK, change.agent, change.revision, ctx)) trackAtController(world, [ack.lost], 'was lost', ctx)
  }
  ctx.after(ctx.params.retryEvery, { type: 'retryTimer', ...change })
}

function sendPoll(world: FleetWorld, agent: number, ctx: FleetContext): void {
  ctx.recordPart(messages.asks, agent)
  if (!transmit(world, PULL, agent, true, { type: 'pollRequest', agent }, ctx))
    ctx.recordPart(reconcile.pollLost, agent)
}

/** Restarts the poll or resync timers of all agents, each with a random phase. */
function restartTimers(world: FleetWorld, type: 'poll' | 'resync', every: Millis, ctx: FleetContext): void {
  world.generations[type] += 1
  if (every === 0) return
  const random = ctx.random[type === 'poll' ? 'pull' : 'watch']
  const generation = world.generations[type]
  for (let agent = 0; agent < world.unacked.length; agent += 1) {
    const phase = every * random.uniform()
    if (type === 'resync') world.resyncAt[agent] = ctx.now + phase
    ctx.after(phase, { type, generation, agent })
  }
}

function scheduleWorkerFailure({ generations, unacked }: FleetWorld, ctx: FleetContext): void {
  const { lifetime } = ctx.params
  if (lifetime === 0) return
  ctx.after(ctx.random.mishaps.exponential(lifetime / unacked.length), {
    type: 'workerFailure',
    generation: generations.deaths,
  })
}

function scheduleChange({ generations }: FleetWorld, ctx: FleetContext): void {
  const { changes } = ctx.params
  const { changes: random } = ctx.random
  if (changes === 0) return
  const delta = random.bernoulli(0.5) ? 1 : -1
  ctx.after(random.exponential(60_000 / changes), { type: 'change', delta, generation: generations.changes })
}

/** Simulates all four delivery strategies side by side, with the same changes and worker failures. */
export const model: Model<FleetParams, FleetWorld, FleetEvent, (typeof streams)[number]> = {
  streams,
  start(ctx) {
    const world = createWorld(ctx.params)
    restartTimers(world, 'poll', ctx.params.pullEvery, ctx)
    restartTimers(world, 'resync', ctx.params.resyncEvery, ctx)
    scheduleWorkerFailure(world, ctx)
    scheduleChange(world, ctx)
    return world
  },
  handle: createDispatcher<FleetWorld, FleetEvent, FleetContext>({
    poll(world, event, ctx) {
      if (event.generation !== world.generations.poll) return
      ctx.after(ctx.params.pullEvery, event)
      sendPoll(world, event.agent, ctx)
    },
    pollRequest(world, { agent }, ctx) {
      countRequest(world, PULL, ctx.now)
      if (world.controllerDown) {
        world.setbacks[PULL]![agent] = 'down'
        ctx.recordPart(reconcile.pollLost, agent)
        return
      }
      ctx.recordPart(messages.answer, agent)
      const { revision, workers } = world.desired
      if (!transmit(world, PULL, agent, false, { type: 'pollResponse', agent, revision, desiredWorkers: workers }, ctx))
        ctx.recordPart(reconcile.pollLost, agent)
    },
    pollResponse(world, { agent, desiredWorkers, revision }, ctx) {
      const running = world.fleets[PULL]!.workers[agent]
      const result = running === desiredWorkers ? reconcile.pollSame : reconcile.pollDiffers
      ctx.recordPart(reconcile.polled, agent)
      ctx.recordPart(result, agent, running!, desiredWorkers)
      if (isTracked(world, PULL, agent, revision, ctx))
        trackDelivery(world, [reconcile.polled, result], 'reached the last agent when it polled', ctx)
      reconcileAgent(world, PULL, agent, desiredWorkers, true, ctx)
    },
    resync(world, event, ctx) {
      const { agent, generation } = event
      if (generation !== world.generations.resync) return
      ctx.after(ctx.params.resyncEvery, event)
      world.resyncAt[agent] = ctx.now + ctx.params.resyncEvery
      const desiredWorkers = world.cachedWorkers[agent]!
      if (desiredWorkers < 0) return
      world.resyncs += 1
      reconcileAgent(world, WATCH, agent, desiredWorkers, false, ctx)
    },
    command(world, { agent, delta, revision, desiredWorkers, strategy }, ctx) {
      const target = ctx.params.commands === 'state' ? desiredWorkers : world.fleets[strategy]!.workers[agent]! + delta
      setWorkers(world, strategy, agent, Math.max(0, target), ctx.now)
      const delivered = strategy === PUSH ? push.delivered : ack.delivered
      ctx.recordPart(delivered, agent, Math.max(0, target))
      if (isTracked(world, strategy, agent, revision, ctx))
        trackDelivery(world, [delivered], 'reached the last agent as a command', ctx)
      if (strategy === PUSH) return
      ctx.recordPart(messages.done, agent)
      if (!transmit(world, ACK, agent, true, { type: 'acknowledged', agent, revision }, ctx))
        ctx.recordPart(ack.ackLost, agent)
    },
    acknowledged({ controllerDown, unacked }, { agent, revision }) {
      if (!controllerDown) unacked[agent] = unacked[agent]! & ~(1 << (revision % REVISION_BITS))
    },
    retryTimer(world, { type: _, ...change }, ctx) {
      const open = (world.unacked[change.agent]! >> (change.revision % REVISION_BITS)) & 1
      if (open === 0 || world.desired.revision - change.revision >= REVISION_BITS) return
      ctx.recordPart(ack.retries, change.agent)
      if (isTracked(world, ACK, change.agent, change.revision, ctx))
        trackAtController(world, [ack.retries], 'was retried', ctx)
      sendWithRetry(world, change, ctx)
    },
    reconnect(world, { agent, streamId }, ctx) {
      if (streamId !== world.streamId[agent]) return
      ctx.recordPart(messages.joins, agent)
      if (!transmit(world, WATCH, agent, true, { type: 'watchRequest', agent, streamId }, ctx))
        retryWatch(world, agent, ctx)
    },
    watchRequest(world, { agent, streamId }, ctx) {
      countRequest(world, WATCH, ctx.now)
      if (streamId !== world.streamId[agent]) return
      const { desired, cachedRevision, stream } = world
      if (world.controllerDown) {
        world.setbacks[WATCH]![agent] = 'down'
        retryWatch(world, agent, ctx)
      } else if (
        stream[agent] === DISCONNECTED &&
        isCompacted(desired, cachedRevision[agent]!, ctx.params.history, ctx.now)
      ) {
        // The 410 Gone response and the list request cost one extra round trip.
        stream[agent] = LISTING
        ctx.recordPart(watch.expired, agent)
        world.fleets[WATCH]!.messages += 2
        ctx.after(2 * ctx.params.latency, { type: 'watchRequest', agent, streamId })
      } else {
        const reopened = stream[agent] === LISTING ? watch.listed : watch.resumes
        ctx.recordPart(reopened, agent)
        if (isTracked(world, WATCH, agent, desired.revision, ctx))
          trackAtController(world, [reopened], 'was sent on a new stream', ctx)
        stream[agent] = WATCHING
        streamState(world, agent, ctx)
      }
    },
    retransmit(world, { agent, streamId }, ctx) {
      if (streamId === world.streamId[agent]) streamState(world, agent, ctx)
    },
    watchEvent(world, { agent, streamId, revision, desiredWorkers }, ctx) {
      if (streamId !== world.streamId[agent]) return
      if (revision < world.cachedRevision[agent]!) world.revisionRegressions += 1
      world.cachedRevision[agent] = revision
      world.cachedWorkers[agent] = desiredWorkers
      ctx.recordPart(watch.told, agent)
      if (isTracked(world, WATCH, agent, revision, ctx))
        trackDelivery(world, [watch.told], 'reached the last agent on its watch stream', ctx)
      reconcileAgent(world, WATCH, agent, desiredWorkers, true, ctx)
    },
    change(world, { delta, generation }, ctx) {
      if (generation !== undefined && generation !== world.generations.changes) return
      if (generation !== undefined) scheduleChange(world, ctx)
      changeDesiredState(world, delta, ctx)
    },
    sendOne(world, _, ctx) {
      const { controllerDown, desired, tracked } = world
      startTracking(tracked, desired.revision + 1, {
        at: ctx.now,
        object: 'controller',
        parts: [],
        text: 'updated the desired state',
      })
      changeDesiredState(world, desired.workers < MAX_WORKERS ? 1 : -1, ctx)
      if (controllerDown && strategies.indexOf(ctx.params.way) < PULL)
        trackAtController(world, [controller.unheard], 'was never sent because the controller was down', ctx, 'failed')
    },
    workerFailure(world, { generation }, ctx) {
      if (generation !== world.generations.deaths) return
      scheduleWorkerFailure(world, ctx)
      const agent = ctx.random.mishaps.below(world.unacked.length)
      world.disturbedAt = ctx.now
      world.workerFailures += 1
      ctx.recordPart(push.workerDies, agent)
      ctx.recordPart(ack.workerDies, agent)
      ctx.recordPart(watch.workerDies, agent)
      for (const [strategy, { drifted, workers }] of world.fleets.entries()) {
        drifted[agent] = 1
        world.setbacks[strategy]![agent] = 'workerFailure'
        setWorkers(world, strategy, agent, Math.max(0, workers[agent]! - 1), ctx.now)
      }
    },
    agentRestart(world, _, ctx) {
      const agent = ctx.random.mishaps.below(world.unacked.length)
      world.disturbedAt = ctx.now
      for (const strategy of strategies.keys()) setWorkers(world, strategy, agent, 0, ctx.now)
      for (const setbacks of world.setbacks) setbacks[agent] = 'restart'
      sendPoll(world, agent, ctx)
      world.streamId[agent]! += 1
      world.lossesInRow[agent] = 0
      world.cachedWorkers[agent] = -1
      world.cachedRevision[agent] = NO_REVISION
      world.stream[agent] = LISTING
      ctx.after(0, { type: 'reconnect', agent, streamId: world.streamId[agent]! })
    },
    controllerCrash(world, { duration }, ctx) {
      const { generations, unacked, stream } = world
      generations.controllerDown += 1
      ctx.after(duration, { type: 'controllerRestart', generation: generations.controllerDown })
      if (world.controllerDown) return
      world.controllerDown = true
      ctx.recordPart(controller.crashes, unacked.filter((bits) => bits !== 0).length)
      for (const [agent, bits] of unacked.entries()) if (bits !== 0) world.setbacks[ACK]![agent] = 'down'
      world.setbacks[WATCH]!.fill('down')
      unacked.fill(0)
      if (world.tracked.id !== undefined && world.tracked.stops.at(-1)!.parts.includes(ack.lost))
        trackAtController(world, [], 'lost its retry when the controller crashed', ctx, 'failed')
      for (let agent = 0; agent < stream.length; agent += 1)
        if (stream[agent] !== DISCONNECTED) disconnect(world, agent, watch.breaks, ctx)
    },
    controllerRestart(world, { generation }, ctx) {
      if (generation !== world.generations.controllerDown) return
      world.controllerDown = false
      world.disturbedAt = ctx.now
      ctx.recordPart(controller.returns)
    },
    partition(world, { duration }, ctx) {
      const { generations, network, unacked } = world
      generations.partitioned += 1
      world.partitioned = true
      ctx.after(duration, { type: 'heal', generation: generations.partitioned })
      network.side.fill(1, unacked.length >> 1, unacked.length)
      partitionNetwork(network)
    },
    heal(world, { generation }, ctx) {
      if (generation !== world.generations.partitioned) return
      world.partitioned = false
      world.disturbedAt = ctx.now
      healNetwork(world.network)
    },
  }),
  changed(world, before, ctx) {
    const { generations } = world
    const { changes, lifetime, pullEvery, resyncEvery } = ctx.params
    world.disturbedAt = ctx.now
    if (pullEvery !== before.pullEvery) restartTimers(world, 'poll', pullEvery, ctx)
    if (resyncEvery !== before.resyncEvery) restartTimers(world, 'resync', resyncEvery, ctx)
    if (lifetime !== before.lifetime) {
      generations.deaths += 1
      scheduleWorkerFailure(world, ctx)
    }
    if (changes !== before.changes) {
      generations.changes += 1
      scheduleChange(world, ctx)
    }
  },
}
