import type { Millis } from '../../../base/units.ts'
import {
  acceptGrant,
  beginRenewal,
  completeRenewal,
  failRenewal,
  finishWork,
  isHolding,
  isLocallyValid,
  markLost,
  stopWork,
} from '../../../engines/lock/client.ts'
import { recordWorkStart } from '../../../engines/lock/safety.ts'
import { wallTime } from '../../../kits/clocks.ts'
import { recordLatency } from '../../../kits/latencies.ts'
import { notifyClientDesign } from '../design/client-driver.ts'
import { scheduleAcquisition, sendQueuedKeepAlive } from './acquisition.ts'
import { recordClientTransitions } from './client-transitions.ts'
import { preWriteCheck } from './config.ts'
import type { HolderTimer, ResponseTimeout, StateTimer } from './events.ts'
import { applyPendingFault } from './faults.ts'
import { createFollowUpMessage, createMessage, type Message } from './message.ts'
import { EXTEND, HANDOFF, REGISTER_TOKEN, RELEASE } from './message-kinds.ts'
import { clientTime, sendToServer, sendToStorage, toSimulationTime } from './network.ts'
import { broadcastRelease, broadcastRequest, failOpenRound } from './quorum.ts'
import { ASSUMED_HELD, closeSpan, openSpan, WAITING } from './spans.ts'
import { actorOf, type ClientActor, clientNode, type LockContext, type LockWorld } from './world.ts'

/** How long a client takes to abort its work after losing the lock. */
const ABORT_TIME: Millis = 60

/** The local time from which the client measures the TTL. */
export function ttlStartTime(world: LockWorld, response: Message, ctx: LockContext): Millis {
  const now = clientTime(world, ctx, response.client)
  const { validity } = ctx.params
  if (validity === 'serverTime') {
    return now + response.expiresAt - wallTime(world.clocks, clientNode(response.client), ctx.now) - response.ttl
  }
  return validity === 'arrived' || response.kind === HANDOFF ? now : response.sentAt
}

/** Handles a grant from Redis or etcd. An unwanted or expired grant is released. */
export function handleGrant(world: LockWorld, grant: Message, ctx: LockContext, actor: ClientActor): void {
  const { lock } = actor
  const { owner, token, ttl } = grant
  if (owner === lock.owner && isHolding(lock)) return
  const now = clientTime(world, ctx, lock.number)
  const result = acceptGrant(lock, world.config.client, owner, token, ttl, ttlStartTime(world, grant, ctx), now)
  recordClientTransitions(world, lock, ctx)
  if (result === 'holds') startHolding(world, ctx, actor)
  else sendToServer(world, ctx, createFollowUpMessage(grant, RELEASE))
}

/** Starts heartbeats, the expiry timer and the work after a client acquires a lock. */
export function startHolding(world: LockWorld, ctx: LockContext, actor: ClientActor): void {
  const { lock } = actor
  const { params } = ctx
  world.totals.acquired += 1
  recordLatency(world.waits, ctx.now, ctx.now - actor.requestedAt)
  closeSpan(world.spans, actor.openSpans[WAITING] as number, ctx.now)
  actor.openSpans[ASSUMED_HELD] = openSpan(world.spans, ASSUMED_HELD, lock.number, lock.resource, lock.token, ctx.now)
  actor.writesLeft = params.writes
  actor.writing = false
  if (params.heartbeat > 0 && params.service !== 'election') {
    ctx.after(params.heartbeat, { type: 'heartbeat', client: lock.number, owner: lock.owner })
  }
  scheduleLocalExpiry(world, ctx, actor)
  notifyClientDesign(world, ctx, lock, 'granted')
  actor.registering = params.fencing === 'stamped' && lock.token > 0
  if (actor.registering) sendTokenRegistration(world, ctx, actor)
  else startWork(world, ctx, actor)
  applyPendingFault(world, ctx, actor)
}

/** Sends the holder's token to the storage, with a timeout that triggers a retry. */
export function sendTokenRegistration(world: LockWorld, ctx: LockContext, { lock }: ClientActor): void {
  const { number: client, owner, resource, token } = lock
  sendToStorage(world, ctx, createMessage({ client, kind: REGISTER_TOKEN, resource, owner, token }))
  ctx.after(ctx.params.answerTimeout, { type: 'responseTimeout', client, kind: REGISTER_TOKEN, owner, generation: 0 })
}

/** Enters the critical section. From now on, writes by earlier holders are conflicts. */
export function startWork(world: LockWorld, ctx: LockContext, actor: ClientActor): void {
  const { lock } = actor
  const { fenced, unfenced } = world.checkers
  recordWorkStart(unfenced, lock.resource, lock.owner, lock.token)
  recordWorkStart(fenced, lock.resource, lock.owner, lock.token)
  world.tracking.workStart[lock.resource] = ctx.number
  actor.registering = false
  scheduleWork(ctx, actor)
}

/** Schedules the next unit of work, which ends with a write. */
export function scheduleWork(ctx: LockContext, { lock }: ClientActor): void {
  const { params, random } = ctx
  const mean = params.workTime / params.writes
  const duration = params.workDistribution === 'constant' ? mean : random.work.exponential(mean)
  ctx.after(duration, { type: 'work', client: lock.number, owner: lock.owner })
}

/** Whether an event belongs to the acquisition that the client currently thinks it holds. */
export const isCurrentAcquisition = ({ lock }: ClientActor, event: { readonly owner: number }): boolean =>
  isHolding(lock) && event.owner === lock.owner

/** Sends a heartbeat for a holder, or a keep-alive for a queued etcd client. */
export function sendHeartbeat(world: LockWorld, event: HolderTimer, ctx: LockContext): void {
  const actor = actorOf(world, event.client)
  const { lock } = actor
  const { params } = ctx
  if (event.owner !== lock.owner) return
  if (lock.state === 'waiting.queued' && params.service === 'lease') sendQueuedKeepAlive(world, ctx, actor)
  if (!isHolding(lock)) return
  if (params.heartbeat > 0) ctx.after(params.heartbeat, event.delayedBy ? { ...event, delayedBy: 0 } : event)
  const sentAt = clientTime(world, ctx, lock.number)
  if (!beginRenewal(lock, sentAt)) return
  world.totals.heartbeats += 1
  recordClientTransitions(world, lock, ctx)
  const { number: client, owner, resource, token, generation } = lock
  const request = createMessage({ client, kind: EXTEND, resource, owner, token, generation, sentAt, ttl: params.ttl })
  if (params.service === 'quorum') broadcastRequest(world, ctx, actor, request)
  else sendToServer(world, ctx, request)
  ctx.after(params.answerTimeout, { type: 'responseTimeout', client, kind: EXTEND, owner, generation })
}

/** Extends the client's local validity by `ttl`, measured from `from`. */
export function extendValidity(
  world: LockWorld,
  ctx: LockContext,
  actor: ClientActor,
  owner: number,
  ttl: Millis,
  from: Millis,
): void {
  const { lock } = actor
  const config = ctx.params.service === 'quorum' ? world.config.quorumClient : world.config.client
  completeRenewal(lock, config, owner, ttl, from, clientTime(world, ctx, lock.number))
  recordClientTransitions(world, lock, ctx)
  if (isHolding(lock) && owner === lock.owner) notifyClientDesign(world, ctx, lock, 'renewed')
}

export function handleHeartbeatTimeout(
  world: LockWorld,
  event: ResponseTimeout,
  ctx: LockContext,
  actor: ClientActor,
): void {
  const { lock } = actor
  if (!isCurrentAcquisition(actor, event) || event.generation !== lock.generation) return
  if (ctx.params.service === 'quorum') failOpenRound(world, ctx, actor, EXTEND)
  failRenewal(lock, clientTime(world, ctx, lock.number))
  recordClientTransitions(world, lock, ctx)
  notifyClientDesign(world, ctx, lock, 'no answer')
}

/** Sets the expiry timer of a client that checks its own clock. */
function scheduleLocalExpiry(world: LockWorld, ctx: LockContext, { lock }: ClientActor): void {
  if (preWriteCheck(ctx.params) !== 'ownClock') return
  const due = toSimulationTime(world, ctx, clientNode(lock.number), lock.validUntil)
  ctx.at(due, { type: 'lapse', client: lock.number, owner: lock.owner })
}

/** Aborts the work if the lock has expired locally, or resets the timer if it was extended. */
export function handleLocalExpiry(world: LockWorld, event: HolderTimer, ctx: LockContext): void {
  const actor = actorOf(world, event.client)
  if (!isCurrentAcquisition(actor, event) || preWriteCheck(ctx.params) !== 'ownClock') return
  if (isLocallyValid(actor.lock, clientTime(world, ctx, event.client))) scheduleLocalExpiry(world, ctx, actor)
  else abortWork(world, ctx, actor, 'lapses')
}

/** Aborts a client's work after it learns that it has lost the lock. */
export function abortWork(world: LockWorld, ctx: LockContext, actor: ClientActor, reason: 'refused' | 'lapses'): void {
  const { lock } = actor
  world.totals.lost += 1
  markLost(lock, reason, clientTime(world, ctx, lock.number))
  recordClientTransitions(world, lock, ctx)
  closeSpan(world.spans, actor.openSpans[ASSUMED_HELD] as number, ctx.now)
  notifyClientDesign(world, ctx, lock, 'refused')
  ctx.after(ABORT_TIME, { type: 'stop', client: lock.number, generation: lock.generation })
}

export function completeAbort(world: LockWorld, event: StateTimer, ctx: LockContext): void {
  const actor = actorOf(world, event.client)
  if (event.generation !== actor.lock.generation || actor.lock.state !== 'lost') return
  stopWork(actor.lock)
  recordClientTransitions(world, actor.lock, ctx)
  scheduleAcquisition(ctx, actor)
}

/** Releases the lock and schedules the client's next acquisition. */
export function releaseLock(world: LockWorld, ctx: LockContext, actor: ClientActor): void {
  const { lock } = actor
  const { number: client, owner, resource, token } = lock
  finishWork(lock, clientTime(world, ctx, client))
  recordClientTransitions(world, lock, ctx)
  closeSpan(world.spans, actor.openSpans[ASSUMED_HELD] as number, ctx.now)
  notifyClientDesign(world, ctx, lock, 'released')
  if (ctx.params.service === 'quorum') broadcastRelease(world, ctx, actor)
  else sendToServer(world, ctx, createMessage({ client, kind: RELEASE, resource, owner, token }))
  scheduleAcquisition(ctx, actor)
}
