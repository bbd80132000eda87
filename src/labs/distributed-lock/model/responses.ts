import { acceptGrant, isHolding } from '../../../engines/lock/client.ts'
import type { RedlockRound } from '../../../engines/lock/quorum.ts'
import { backOffOrGiveUp, handleQueued, handleWakeUp, isCurrentAttempt } from './acquisition.ts'
import { recordClientTransitions } from './client-transitions.ts'
import { handleApiResponse } from './election.ts'
import { recordRedlockGrant } from './ground-truth.ts'
import {
  abortWork,
  extendValidity,
  handleGrant,
  isCurrentAcquisition,
  startHolding,
  startWork,
  ttlStartTime,
} from './holder.ts'
import { createFollowUpMessage, type Message } from './message.ts'
import {
  ACCEPTED,
  ACQUIRE,
  CHECK,
  CONFLICT,
  EXTEND,
  EXTENDED,
  GRANT,
  HANDOFF,
  HELD,
  LEASE,
  NOT_HOLDER,
  QUEUED,
  REGISTER_TOKEN,
  REJECTED,
  RELEASE,
  TOKEN_REGISTERED,
  UPDATED,
  VALID,
  WAKE_UP,
} from './message-kinds.ts'
import { clientTime, sendToServer } from './network.ts'
import { broadcastRelease, tallyResponse } from './quorum.ts'
import { actorOf, type ClientActor, type LockContext, type LockWorld } from './world.ts'
import { handleTokenValid, handleWriteResponse } from './writes.ts'

export function receiveAtClient(world: LockWorld, event: Message, ctx: LockContext): void {
  const actor = actorOf(world, event.client)
  switch (event.kind) {
    case QUEUED:
      handleQueued(world, event, ctx, actor)
      break
    case WAKE_UP:
      handleWakeUp(world, event, ctx, actor)
      break
    case TOKEN_REGISTERED:
      if (isCurrentAcquisition(actor, event) && actor.registering) startWork(world, ctx, actor)
      break
    case ACCEPTED:
      handleWriteResponse(world, event, ctx, actor, true)
      break
    case REJECTED:
      if (event.relatedKind !== REGISTER_TOKEN || ctx.params.service === 'election')
        handleWriteResponse(world, event, ctx, actor, false)
      else if (isCurrentAcquisition(actor, event) && actor.registering) abortWork(world, ctx, actor, 'refused')
      break
    case LEASE:
    case UPDATED:
    case CONFLICT:
      handleApiResponse(world, event, ctx)
      break
    default:
      if (ctx.params.service === 'quorum') handleRedlockResponse(world, event, ctx, actor)
      else handleServiceResponse(world, event, ctx, actor)
  }
}

function handleServiceResponse(world: LockWorld, event: Message, ctx: LockContext, actor: ClientActor): void {
  switch (event.kind) {
    case GRANT:
    case HANDOFF:
      handleGrant(world, event, ctx, actor)
      break
    case HELD:
      if (isCurrentAttempt(actor, event)) backOffOrGiveUp(world, ctx, actor, 'held')
      break
    case EXTENDED:
      extendValidity(world, ctx, actor, event.owner, event.ttl, ttlStartTime(world, event, ctx))
      break
    case VALID:
      if (isCurrentAcquisition(actor, event) && event.generation === actor.checkGeneration) handleTokenValid(ctx, actor)
      break
    case NOT_HOLDER:
      if (isCurrentAcquisition(actor, event)) abortWork(world, ctx, actor, 'refused')
      break
  }
}

function handleRedlockResponse(world: LockWorld, event: Message, ctx: LockContext, actor: ClientActor): void {
  const { kind } = event
  const granted = kind === GRANT || kind === EXTENDED || kind === VALID
  if (kind === GRANT || kind === HELD) {
    if (isCurrentAttempt(actor, event)) {
      const round = tallyResponse(world, ctx, actor, ACQUIRE, event, granted)
      if (round) completeRound(world, ctx, actor, round)
    } else if (granted && !isCurrentAcquisition(actor, event)) {
      sendToServer(world, ctx, createFollowUpMessage(event, RELEASE))
    }
    return
  }
  if (!isCurrentAcquisition(actor, event) || (!granted && kind !== NOT_HOLDER)) return
  const requestKind = granted ? (kind === EXTENDED ? EXTEND : CHECK) : event.relatedKind
  const round = tallyResponse(world, ctx, actor, requestKind, event, granted)
  if (round?.status === 'lost') abortWork(world, ctx, actor, 'refused')
  else if (round && requestKind === CHECK) handleTokenValid(ctx, actor)
  else if (round) extendValidity(world, ctx, actor, event.owner, round.validUntil - round.startedAt, round.startedAt)
}

/** Starts holding the lock after a won Redlock round, or releases all nodes and backs off after a lost one. */
function completeRound(world: LockWorld, ctx: LockContext, actor: ClientActor, round: RedlockRound): void {
  const { lock } = actor
  if (round.status === 'lost') {
    broadcastRelease(world, ctx, actor)
    backOffOrGiveUp(world, ctx, actor, 'held')
    return
  }
  const now = clientTime(world, ctx, lock.number)
  const ttl = round.validUntil - round.startedAt
  acceptGrant(lock, world.config.quorumClient, lock.owner, 0, ttl, round.startedAt, now)
  recordClientTransitions(world, lock, ctx)
  if (!isHolding(lock)) return
  recordRedlockGrant(world, ctx, lock.number)
  startHolding(world, ctx, actor)
}
