import type { Millis } from '../../../base/units.ts'
import { monotonicTime, monotonicToTrueTime, wallTime, wallToTrueTime } from '../../../kits/clocks.ts'
import { canReach, sendDatagram } from '../../../kits/network.ts'
import { setPayload, traceDelivery, traceMessage } from '../../../kits/tracing.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { isWallClock } from './config.ts'
import { createFollowUpMessage, type Message, withTrace } from './message.ts'
import { takeMessageFault } from './message-faults.ts'
import {
  ACCEPTED,
  ACQUIRE,
  CHECK,
  EXTEND,
  EXTENDED,
  GRANT,
  HANDOFF,
  HELD,
  LEAVE,
  NOT_HOLDER,
  PUBLISH,
  PUBLISHED,
  QUEUED,
  REGISTER_TOKEN,
  REJECTED,
  RELEASE,
  RELEASED,
  RETRY,
  TOKEN_REGISTERED,
  VALID,
  WAKE_UP,
  WRITE,
} from './message-kinds.ts'
import { recordMessageFault } from './obstacles.ts'
import {
  actorOf,
  clientNode,
  type LockContext,
  type LockWorld,
  serverNode,
  storageNode,
  tracedClient,
} from './world.ts'

const { acquisition, holding } = partRegistry.parts

/** The sequence diagram arrow for each message kind. */
export const arrowByKind: readonly (Part | undefined)[] = Object.assign([] as Part[], {
  [ACQUIRE]: acquisition.acquire,
  [RETRY]: acquisition.retry,
  [GRANT]: acquisition.grant,
  [HELD]: acquisition.held,
  [QUEUED]: acquisition.queued,
  [HANDOFF]: acquisition.called,
  [WAKE_UP]: acquisition.called,
  [LEAVE]: acquisition.leave,
  [PUBLISH]: acquisition.publish,
  [PUBLISHED]: acquisition.published,
  [EXTEND]: holding.extend,
  [EXTENDED]: holding.extended,
  [NOT_HOLDER]: holding.notHolder,
  [CHECK]: holding.check,
  [VALID]: holding.valid,
  [RELEASE]: holding.release,
  [RELEASED]: holding.released,
  [REGISTER_TOKEN]: holding.stamp,
  [TOKEN_REGISTERED]: holding.stamped,
  [WRITE]: holding.write,
  [ACCEPTED]: holding.accepted,
  [REJECTED]: holding.rejected,
})

/** A node's local time on the configured TTL clock, either wall or monotonic. */
export const localTime = (world: LockWorld, ctx: Pick<LockContext, 'now' | 'params'>, node: number): Millis =>
  isWallClock(ctx.params) ? wallTime(world.clocks, node, ctx.now) : monotonicTime(world.clocks, node, ctx.now)

/** The simulation time at which a node's clock will reach the specified local time. */
export const toSimulationTime = (world: LockWorld, ctx: LockContext, node: number, time: Millis): Millis =>
  isWallClock(ctx.params)
    ? wallToTrueTime(world.clocks, node, time, ctx.now)
    : monotonicToTrueTime(world.clocks, node, time, ctx.now)

export const clientTime = (world: LockWorld, ctx: Pick<LockContext, 'now' | 'params'>, client: number): Millis =>
  localTime(world, ctx, clientNode(client))

/** Sends a message, and records it in the sequence diagrams if it involves the traced client. */
function send(world: LockWorld, ctx: LockContext, from: number, to: number, message: Message): void {
  const { client, kind, resource, token, ttl } = message
  const { tracing, network } = world
  const late = takeMessageFault(world.messageFaults, kind, from)
  const about = token > 0 ? token : client
  const { now, params, random } = ctx
  const sent = sendDatagram(network, params, from, to, random.network)
  traceMessage(tracing, from, to, kind, now)
  const copies = traceDelivery(tracing, network, sent, late)
  setPayload(tracing, copies, about, ttl)
  if (late > 0) recordMessageFault(actorOf(world, client).obstacles, kind, late, now)
  else if (copies === 0)
    actorOf(world, client).obstacles.until[canReach(network, from, to) ? 'loss' : 'partition'] = now
  if (client === tracedClient(world, params)) {
    const arrow = arrowByKind[kind]
    if (arrow !== undefined)
      ctx.recordPart(arrow, client, resource + 1, kind === ACQUIRE || kind === RETRY ? ttl : token)
    world.tracking.lost[kind] = copies === 0 ? 1 : 0
  }
  for (let copy = 0; copy < copies; copy += 1) {
    ctx.after(network.delays[copy] as Millis, withTrace(message, tracing.total - copies + copy))
  }
}

export const sendToServer = (world: LockWorld, ctx: LockContext, message: Message): void =>
  send(world, ctx, clientNode(message.client), serverNode(world, message.server), message)

export const sendToClient = (world: LockWorld, ctx: LockContext, message: Message): void =>
  send(world, ctx, serverNode(world, message.server), clientNode(message.client), message)

export const sendToStorage = (world: LockWorld, ctx: LockContext, message: Message): void =>
  send(world, ctx, clientNode(message.client), storageNode(world), message)

export const sendFromStorage = (world: LockWorld, ctx: LockContext, message: Message): void =>
  send(world, ctx, storageNode(world), clientNode(message.client), message)

/** Sends a token registration from the service to the storage, or its response back. */
export const sendTokenPublication = (
  world: LockWorld,
  ctx: LockContext,
  message: Message,
  isResponse: boolean,
): void =>
  isResponse
    ? send(world, ctx, storageNode(world), serverNode(world, message.server), message)
    : send(world, ctx, serverNode(world, message.server), storageNode(world), message)

/** Sends a grant to the client. With `published` fencing, first registers the token with the storage. */
export function publishAndGrant(world: LockWorld, ctx: LockContext, grant: Message): void {
  const isPublished = grant.relatedKind === PUBLISHED
  if (ctx.params.fencing === 'published' && grant.token > 0 && !isPublished) {
    sendTokenPublication(world, ctx, createFollowUpMessage(grant, PUBLISH, grant.kind), false)
  } else sendToClient(world, ctx, grant)
}
