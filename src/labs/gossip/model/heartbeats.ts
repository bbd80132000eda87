import type { Millis } from '../../../base/units.ts'
import { evaluateHeartbeats, type HeartbeatConfig, recordHeartbeat } from '../../../engines/gossip/heartbeat.ts'
import {
  ALIVE,
  DEAD,
  encodeBelief,
  LEFT,
  SUSPECT,
  shouldAcceptUpdate,
  stateOf,
  UNKNOWN,
} from '../../../engines/gossip/member.ts'
import {
  akkaPhiConfig,
  cassandraPhiConfig,
  createArrivalWindow,
  intervalStdDeviation,
  isSuspected,
  meanInterval,
  type PhiConfig,
  phi,
  recordArrival,
  timeToPhiThreshold,
} from '../../../engines/gossip/phi.ts'
import { isRunning, sendMessage as post } from '../../../kits/replicas/nodes.ts'
import { setPayload } from '../../../kits/tracing.ts'
import { exp, log } from '../../../sim/exact.ts'
import type { GossipParams } from '../params/index.ts'
import { recordMembershipChange } from './changes.ts'
import { type DetectionStats, recordFullDetection } from './detection-stats.ts'
import type { GossipEventOfType } from './events.ts'
import { recordDelivery } from './faults.ts'
import type { HeartbeatState } from './heartbeat-state.ts'
import { messageCodes } from './message-kinds.ts'
import { type GossipContext, type GossipWorld, MEMBERSHIP_MESSAGE } from './world.ts'

const math = { log, exp }
/** Number of heartbeat intervals in the phi accrual window. */
const WINDOW = 50
/** Delay before the first heartbeat, and before retrying a check that rounding made fire early. */
const SOON: Millis = 1

const phiConfigOf = ({ acceptablePause, heartbeatInterval, phiModel, phiThreshold }: GossipParams): PhiConfig =>
  phiModel === 'exponential'
    ? { ...cassandraPhiConfig(heartbeatInterval), threshold: phiThreshold, window: WINDOW }
    : { ...akkaPhiConfig(heartbeatInterval), model: phiModel, threshold: phiThreshold, window: WINDOW, acceptablePause }

/** Schedules a node's first heartbeat. */
export function startHeartbeats(heartbeats: HeartbeatState, ctx: GossipContext, node: number): void {
  ctx.after(SOON, { type: 'beat', node, life: heartbeats.generation[node]! })
}

/** Clears a restarted node's detector state and resumes its heartbeats. */
export function restartHeartbeats(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  node: number,
): void {
  const { members, views, received, gaps, deadCounts } = heartbeats
  heartbeats.generation[node] = (heartbeats.generation[node] as number) + 1
  for (let member = 0; member < members; member += 1) {
    const at = node * members + member
    if (stateOf(views[at] as number) >= DEAD && views[at] !== UNKNOWN)
      deadCounts[member] = (deadCounts[member] as number) - 1
    views[at] = UNKNOWN
    received.last[at] = NaN
    gaps[at] = null
  }
  if (world.stats.observer === node) recountHeartbeatStates(world.stats, heartbeats)
  startHeartbeats(heartbeats, ctx, node)
}

/** Recounts the members in each state in the observer's view. */
export function recountHeartbeatStates(
  { observer, stateCounts }: DetectionStats,
  { members, views }: HeartbeatState,
): void {
  stateCounts.fill(0)
  for (let member = 0; member < members; member += 1) {
    const view = member === observer ? ALIVE : (views[observer * members + member] as number)
    if (view !== UNKNOWN) stateCounts[stateOf(view)] = (stateCounts[stateOf(view)] as number) + 1
  }
}

/** Sends a heartbeat to every peer and schedules the next one. */
export function sendHeartbeats(world: GossipWorld, event: GossipEventOfType<'beat'>, ctx: GossipContext): void {
  const { heartbeats } = world
  const { life, node } = event
  if (!heartbeats || heartbeats.generation[node] !== life || !isRunning(world.replicas, node)) return
  ctx.after(ctx.params.heartbeatInterval, event)
  for (let peer = 0; peer < world.replicas.nodes.used; peer += 1) {
    if (peer !== node)
      sendMessage(world, heartbeats, ctx, { type: 'pulse', node: peer, from: node, life, sentAt: ctx.now })
  }
}

function sendMessage(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  event: GossipEventOfType<'pulse' | 'announcement'>,
): void {
  heartbeats.sent += 1
  const copies = post(world.replicas, ctx, event, event.from, event.node, MEMBERSHIP_MESSAGE, ctx.random.mail)
  setPayload(world.replicas.messages, copies, messageCodes[event.type], event.type === 'pulse' ? 0 : event.member)
  recordDelivery(world.stats, world.replicas, event.from, event.node, copies)
}

/** Records a heartbeat. Fixed timeouts use its send time; phi accrual uses its arrival time. */
export function handleHeartbeat(world: GossipWorld, event: GossipEventOfType<'pulse'>, ctx: GossipContext): void {
  const { heartbeats, detector } = world
  const { from, life, node, sentAt } = event
  if (!heartbeats || !isRunning(world.replicas, node)) return
  const at = node * heartbeats.members + from
  const left = heartbeats.views[at] !== UNKNOWN && stateOf(heartbeats.views[at] as number) === LEFT
  if (left && life !== heartbeats.generation[from]) return
  recordHeartbeat(heartbeats.received, node, from, sentAt)
  if (detector === 'phi') {
    const gaps = heartbeats.gaps[at] ?? createArrivalWindow(phiConfigOf(ctx.params))
    recordArrival(gaps, phiConfigOf(ctx.params), ctx.now, math)
    heartbeats.gaps[at] = gaps
  }
  if (
    stateOf(heartbeats.views[at] as number) !== ALIVE &&
    evaluateMember(world, heartbeats, ctx, node, from) === ALIVE
  ) {
    setMemberState(world, heartbeats, ctx, node, from, ALIVE, from)
  }
  if (heartbeats.checking[at] === 0) scheduleCheck(world, heartbeats, ctx, node, from)
}

/** Returns the state that the observer's detector currently assigns to a member. */
function evaluateMember(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  node: number,
  member: number,
): number {
  const { now, params } = ctx
  if (world.detector === 'phi') {
    const gaps = heartbeats.gaps[node * heartbeats.members + member]
    return gaps && isSuspected(gaps, phiConfigOf(params), now, math) ? DEAD : ALIVE
  }
  const detected = evaluateHeartbeats(heartbeats.received, timeoutsOf(world, params, node, member), node, member, now)
  return detected === 'dead' ? DEAD : detected === 'suspect' ? SUSPECT : ALIVE
}

/** Returns an observer's timeouts. In single-declarer mode, only the first running peer has a dead timeout. */
function timeoutsOf(world: GossipWorld, params: GossipParams, node: number, member: number): HeartbeatConfig {
  const { suspectAfter } = params
  const declares = params.declares === 'each' || node === declarer(world, member)
  return { suspectAfter, deadAfter: declares ? suspectAfter + params.deadAfter : Infinity }
}

function declarer(world: GossipWorld, member: number): number {
  for (let node = 0; node < world.replicas.nodes.used; node += 1)
    if (node !== member && isRunning(world.replicas, node)) return node
  return -1
}

/** Schedules a check for the member's next timeout, if it has one. */
function scheduleCheck(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  node: number,
  member: number,
): void {
  const at = node * heartbeats.members + member
  const { now, params } = ctx
  const due = dueOf(world, heartbeats, params, node, member)
  if (due === Infinity) return
  heartbeats.checking[at] = 1
  ctx.at(due > now ? due : now + SOON, { type: 'check', node, member })
}

/** When the observer's next timeout for a member expires, or Infinity if it has none. */
export function dueOf(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  params: GossipParams,
  node: number,
  member: number,
): Millis {
  const at = node * heartbeats.members + member
  const suspected = stateOf(heartbeats.views[at] as number) === SUSPECT
  if (world.detector === 'phi') {
    const gaps = heartbeats.gaps[at]
    if (!gaps) return Infinity
    const { acceptablePause, model, minStdDeviation, threshold } = phiConfigOf(params)
    const deviation = Math.max(minStdDeviation, intervalStdDeviation(gaps))
    return gaps.last + timeToPhiThreshold(model, threshold, meanInterval(gaps) + acceptablePause, deviation, math)
  }
  const { deadAfter, suspectAfter } = timeoutsOf(world, params, node, member)
  return (heartbeats.received.last[at] as number) + (suspected ? deadAfter : suspectAfter)
}

/** Marks a member suspect or dead if its heartbeat is overdue. */
export function checkHeartbeatTimeout(world: GossipWorld, event: GossipEventOfType<'check'>, ctx: GossipContext): void {
  const { heartbeats } = world
  const { node, member } = event
  if (!heartbeats) return
  const at = node * heartbeats.members + member
  heartbeats.checking[at] = 0
  const view = stateOf(heartbeats.views[at] as number)
  if (!isRunning(world.replicas, node) || view >= DEAD) return
  const detected = evaluateMember(world, heartbeats, ctx, node, member)
  if (detected > view) {
    setMemberState(world, heartbeats, ctx, node, member, detected, node)
    if (detected === DEAD && ctx.params.declares === 'one') announce(world, heartbeats, ctx, node, member, DEAD)
  }
  if (detected !== DEAD) scheduleCheck(world, heartbeats, ctx, node, member)
}

/** Announces a graceful leave and invalidates the node's pending and in-flight heartbeats. */
export function announceLeave(world: GossipWorld, heartbeats: HeartbeatState, ctx: GossipContext, node: number): void {
  heartbeats.generation[node] = (heartbeats.generation[node] as number) + 1
  announce(world, heartbeats, ctx, node, node, LEFT)
}

/** Broadcasts that a member is dead or has left. */
function announce(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  node: number,
  member: number,
  state: number,
): void {
  for (let peer = 0; peer < world.replicas.nodes.used; peer += 1) {
    if (peer !== node && peer !== member)
      sendMessage(world, heartbeats, ctx, { type: 'announcement', node: peer, from: node, member, state })
  }
}

/** Applies a dead or left announcement from another node. */
export function handleAnnouncement(
  world: GossipWorld,
  { from, member, node, state }: GossipEventOfType<'announcement'>,
  ctx: GossipContext,
): void {
  const { heartbeats } = world
  if (heartbeats && isRunning(world.replicas, node)) setMemberState(world, heartbeats, ctx, node, member, state, from)
}

/** Returns the time since the last heartbeat, with the timeout or phi value that explains a state change. */
function silenceOf(
  { detector }: GossipWorld,
  { gaps, received, members }: HeartbeatState,
  { now, params }: GossipContext,
  observer: number,
  member: number,
  state: number,
): { readonly silent: Millis; readonly limit: number } {
  const at = observer * members + member
  const known = gaps[at]
  if (detector === 'phi' && known)
    return { silent: now - known.last, limit: phi(known, phiConfigOf(params), now, math) }
  const limit = params.suspectAfter + (state === DEAD ? params.deadAfter : 0)
  return { silent: now - (received.last[at] as number), limit }
}

function setMemberState(
  world: GossipWorld,
  heartbeats: HeartbeatState,
  ctx: GossipContext,
  observer: number,
  member: number,
  state: number,
  accuser: number,
): void {
  const { deadCounts, views } = heartbeats
  const at = observer * heartbeats.members + member
  const before = views[at] as number
  const after = encodeBelief(state, 0)
  if (before === after || (before !== UNKNOWN && !shouldAcceptUpdate(before, after) && state !== ALIVE)) return
  const was = before === UNKNOWN ? ALIVE : stateOf(before)
  views[at] = after
  deadCounts[member] = (deadCounts[member] as number) + +(state >= DEAD) - +(was >= DEAD)
  if (state === ALIVE) world.stats.lastFalseDeath[member] = 0
  if (state === ALIVE) world.stats.lastFalseSuspicion[member] = 0
  const { limit, silent } = silenceOf(world, heartbeats, ctx, observer, member, state)
  recordMembershipChange(world, ctx, {
    observer,
    member,
    before,
    after,
    accuser,
    confirmations: 0,
    left: 0,
    silent,
    limit,
  })
  if (!isRunning(world.replicas, member) && (deadCounts[member] as number) >= world.replicas.up)
    recordFullDetection(world.stats, member, ctx.now)
}
