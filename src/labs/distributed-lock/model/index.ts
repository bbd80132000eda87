import { randomizeClocks } from '../../../kits/clocks.ts'
import { DELIVERED, RECEIVER_DOWN, setDeliveryStatus } from '../../../kits/tracing.ts'
import type { Model } from '../../../sim/model.ts'
import type { LockParams } from '../params/index.ts'
import {
  handleAcquireTimeout,
  handleAttemptTimeout,
  handleBackoffEnd,
  scheduleAcquisition,
  startAcquisition,
  startAllAcquisitions,
  startTrackedAcquisition,
} from './acquisition.ts'
import { receiveAtCodedNode } from './coded-node.ts'
import { hasTokenRegistration, isWallClock } from './config.ts'
import {
  completeApiRequest,
  handleCandidateTimer,
  injectShutdown,
  joinElection,
  receiveAtApiServer,
  restartApiServer,
  wakeAllCandidates,
} from './election.ts'
import { type ClientTimer, type LockEvent, type RandomStreamName, type ResponseTimeout, streams } from './events.ts'
import {
  crashRandomClient,
  handleClientRestart,
  healPartition,
  injectCrash,
  injectMessageFault,
  injectPause,
  partitionClient,
  pauseRandomClient,
  resumeClient,
  scheduleCrashes,
  schedulePauses,
  stepClocks,
} from './faults.ts'
import { completeAbort, handleHeartbeatTimeout, handleLocalExpiry, sendHeartbeat } from './holder.ts'
import { interceptMessage } from './interception.ts'
import {
  failStoreLeader,
  handleLeaseExpiry,
  handleStoreElection,
  receiveAtLeaseStore,
  rescheduleLeaseExpiries,
} from './leases.ts'
import type { Message } from './message.ts'
import { ACQUIRE, EXTEND, receivers } from './message-kinds.ts'
import { expireLock, receiveAtNode, rescheduleLockExpiries, restartFirstNode } from './node.ts'
import { receiveAtClient } from './responses.ts'
import { receiveAtStorage } from './storage.ts'
import { actorOf, type ClientActor, createWorld, engineConfigsOf, type LockContext, type LockWorld } from './world.ts'
import { checkBeforeWrite, retryHolderRequest, sendScheduledWrite } from './writes.ts'

/** Starts a client as either a lock user or an election candidate. */
function startClient(world: LockWorld, ctx: LockContext, actor: ClientActor): void {
  if (ctx.params.service === 'election') joinElection(world, ctx, actor)
  else scheduleAcquisition(ctx, actor)
}

function start(ctx: LockContext): LockWorld {
  const world = createWorld(ctx.params)
  randomizeClocks(world.clocks, ctx.params, ctx.now, ctx.random.clocks)
  for (const actor of world.actors) startClient(world, ctx, actor)
  schedulePauses(world, ctx)
  scheduleCrashes(world, ctx)
  return world
}

const clientTimers: Readonly<Partial<Record<LockEvent['type'], true>>> = {
  want: true,
  retry: true,
  responseTimeout: true,
  acquireTimeout: true,
  work: true,
  write: true,
  heartbeat: true,
  lapse: true,
  stop: true,
  campaign: true,
  attempt: true,
  unanswered: true,
  deadline: true,
} satisfies Record<ClientTimer['type'], true>

const isClientTimer = (event: LockEvent): event is ClientTimer => clientTimers[event.type] === true

function handle(world: LockWorld, event: LockEvent, ctx: LockContext): void {
  if (event.type === 'deliver') deliver(world, event, ctx)
  else if (!isClientTimer(event)) handleSystemEvent(world, event, ctx)
  else if (!deferIfPaused(world, event, ctx)) handleClientTimer(world, event, ctx)
}

/** Postpones an event until its client resumes. Returns false if the client is not paused. */
function deferIfPaused(world: LockWorld, event: Message | ClientTimer, ctx: LockContext): boolean {
  const { pausedBy, pausedUntil } = actorOf(world, event.client)
  if (ctx.now < pausedUntil) {
    ctx.at(pausedUntil, { ...event, delayedBy: pausedBy })
    return true
  }
  if (event.delayedBy) ctx.because(event.delayedBy)
  return false
}

function deliver(world: LockWorld, event: Message, ctx: LockContext): void {
  const receiver = receivers[event.kind]
  if (event.delayedBy === 0) {
    const isDown = receiver === 'client' && actorOf(world, event.client).lock.state === 'down'
    setDeliveryStatus(world.tracing, event.trace, isDown ? RECEIVER_DOWN : DELIVERED)
    if (isDown) return
  }
  if (receiver === 'storage') receiveAtStorage(world, event, ctx)
  else if (receiver === 'client') {
    if (!deferIfPaused(world, event, ctx)) receiveAtClient(world, event, ctx)
  } else if (ctx.params.service === 'election') receiveAtApiServer(world, event, ctx)
  else if (world.designSlot?.code) receiveAtCodedNode(world, event, ctx)
  else if (world.nodes.length > 0) receiveAtNode(world, event, ctx)
  else receiveAtLeaseStore(world, event, ctx)
}

function handleClientTimer(world: LockWorld, event: ClientTimer, ctx: LockContext): void {
  switch (event.type) {
    case 'want':
      startAcquisition(world, event, ctx)
      break
    case 'retry':
      handleBackoffEnd(world, event, ctx)
      break
    case 'responseTimeout':
      handleResponseTimeout(world, event, ctx)
      break
    case 'acquireTimeout':
      handleAcquireTimeout(world, event, ctx)
      break
    case 'work':
      checkBeforeWrite(world, event, ctx)
      break
    case 'write':
      sendScheduledWrite(world, event, ctx)
      break
    case 'heartbeat':
      sendHeartbeat(world, event, ctx)
      break
    case 'lapse':
      handleLocalExpiry(world, event, ctx)
      break
    case 'stop':
      completeAbort(world, event, ctx)
      break
    default:
      handleCandidateTimer(world, event, ctx)
  }
}

function handleResponseTimeout(world: LockWorld, event: ResponseTimeout, ctx: LockContext): void {
  const actor = actorOf(world, event.client)
  if (event.kind === ACQUIRE) handleAttemptTimeout(world, event, ctx, actor)
  else if (event.kind === EXTEND) handleHeartbeatTimeout(world, event, ctx, actor)
  else retryHolderRequest(world, event, ctx, actor)
}

function handleSystemEvent(world: LockWorld, event: LockEvent, ctx: LockContext): void {
  switch (event.type) {
    case 'expire':
      expireLock(world, event, ctx)
      break
    case 'expireLease':
      handleLeaseExpiry(world, event, ctx)
      break
    case 'served':
      completeApiRequest(world, event, ctx)
      break
    case 'elected':
      handleStoreElection(world, event, ctx)
      break
    case 'resume':
      resumeClient(world, event, ctx)
      break
    case 'restart':
      if (handleClientRestart(world, event, ctx)) startClient(world, ctx, actorOf(world, event.client))
      break
    case 'pausing':
      pauseRandomClient(world, event, ctx)
      break
    case 'crashing':
      crashRandomClient(world, event, ctx)
      break
    case 'everybody':
      if (ctx.params.service === 'election') wakeAllCandidates(world, ctx)
      else startAllAcquisitions(world, ctx)
      break
    default:
      handleUserAction(world, event, ctx)
  }
}

function handleUserAction(world: LockWorld, event: LockEvent, ctx: LockContext): void {
  switch (event.type) {
    case 'sendOne':
      startTrackedAcquisition(world, ctx)
      break
    case 'pause':
      injectPause(world, event, ctx)
      break
    case 'crash':
      injectCrash(world, event, ctx)
      break
    case 'shutDown':
      injectShutdown(world, event, ctx)
      break
    case 'messageFault':
      injectMessageFault(world, event, ctx)
      break
    case 'intercept':
      interceptMessage(world, event, ctx)
      break
    case 'step':
      stepClocks(world, event)
      if (isWallClock(ctx.params)) for (const { obstacles } of world.actors) obstacles.until.clockStep = ctx.now
      rescheduleTimers(world, ctx)
      break
    case 'forget':
      for (const { obstacles } of world.actors) obstacles.until.restart = ctx.now
      if (ctx.params.service === 'election') restartApiServer(world, ctx)
      else if (world.nodes.length > 0) restartFirstNode(world, ctx)
      else failStoreLeader(world, ctx)
      break
    case 'cut':
      partitionClient(world, event)
      break
    case 'heal':
      healPartition(world)
      break
  }
}

function rescheduleTimers(world: LockWorld, ctx: LockContext): void {
  if (world.nodes.length > 0) rescheduleLockExpiries(world, ctx)
  else rescheduleLeaseExpiries(world, ctx)
}

function changed(world: LockWorld, before: LockParams, ctx: LockContext): void {
  const { params } = ctx
  const { groundTruth, tracking } = world
  const differs = (...names: (keyof LockParams)[]): boolean => names.some((name) => params[name] !== before[name])
  Object.assign(world.config, engineConfigsOf(params))
  if (differs('fencing')) {
    groundTruth.firstRegisteredToken.forEach((_, resource) => {
      groundTruth.firstRegisteredToken[resource] = hasTokenRegistration(params)
        ? (groundTruth.issued[resource] as number) + 1
        : Infinity
    })
  }
  if (differs('clockDrift', 'clockSkew')) randomizeClocks(world.clocks, params, ctx.now, ctx.random.clocks)
  if (differs('clockDrift', 'clockSkew', 'ttlClock', 'noticed', 'waiting', 'sweepEvery', 'over')) {
    rescheduleTimers(world, ctx)
  }
  if (differs('pauseRate')) {
    tracking.pauseGeneration += 1
    schedulePauses(world, ctx)
  }
  if (differs('crashRate')) {
    tracking.crashGeneration += 1
    scheduleCrashes(world, ctx)
  }
}

/** The simulation model of the lock service, its clients and the storage. */
export const model: Model<LockParams, LockWorld, LockEvent, RandomStreamName> = { streams, start, handle, changed }
