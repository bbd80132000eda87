import type { Millis } from '../../../base/units.ts'
import { acquire, release, resetLock } from '../../../engines/lock/service-operations.ts'
import { type CodeGrant, readGrant } from '../design/code.ts'
import { dispatchToDesign } from '../design/driver.ts'
import { createFollowUpMessage, type Message } from './message.ts'
import {
  ACQUIRE,
  CHECK,
  EXTEND,
  EXTENDED,
  GRANT,
  HELD,
  NOT_HOLDER,
  RELEASE,
  RELEASED,
  RETRY,
  VALID,
} from './message-kinds.ts'
import { localTime, sendToClient } from './network.ts'
import { afterOperation, receiveAtNode, sendGrant, wallDeadline } from './node.ts'
import { type LockContext, type LockWorld, serverNode } from './world.ts'

/** Copies the code's grant to the engine's lock, from which the ground truth and the timeline are read. */
function mirrorGrant(world: LockWorld, event: Message, ctx: LockContext, grant: CodeGrant, now: Millis): void {
  const node = world.nodes[0]!
  const lock = node.locks[0]!
  if (lock.owner === grant.owner && lock.token === grant.token) return
  if (lock.owner !== 0) {
    const isOwnRelease = event.kind === RELEASE && event.owner === lock.owner
    if (isOwnRelease) release(node, world.config.lock, 0, event, now)
    else resetLock(node, 0, now)
    if (event.kind === RELEASE && !isOwnRelease) world.groundTruth.foreignReleases += 1
    afterOperation(world, ctx, 0, 0, lock.generation)
  }
  if (grant.owner === 0) return
  // The engine issues the token that follows `issued`.
  lock.issued = grant.token - 1
  acquire(node, world.config.lock, 0, grant, ctx.params.ttl, now)
  afterOperation(world, ctx, 0, 0, lock.generation)
}

/** Handles a message while a user's class is the lock service. The class decides every response and every token. */
export function receiveAtCodedNode(world: LockWorld, event: Message, ctx: LockContext): void {
  const { kind, token } = event
  if (![ACQUIRE, RETRY, EXTEND, CHECK, RELEASE].includes(kind)) {
    receiveAtNode(world, event, ctx)
    return
  }
  const now = localTime(world, ctx, serverNode(world, 0))
  const isGranted = dispatchToDesign(world, event, ctx, now)
  const grant = readGrant(world.designSlot!.code!.memory)
  mirrorGrant(world, event, ctx, grant, now)
  if (isGranted) sendGrant(world, ctx, event, GRANT)
  else if (kind === EXTEND || kind === CHECK) {
    const ttl = kind === EXTEND ? ctx.params.ttl : grant.due - ctx.now
    const response = grant.isValid ? (kind === EXTEND ? EXTENDED : VALID) : NOT_HOLDER
    sendToClient(world, ctx, createFollowUpMessage(event, response, kind, token, ttl, wallDeadline(world, ctx, 0, ttl)))
  } else sendToClient(world, ctx, createFollowUpMessage(event, kind === RELEASE ? RELEASED : HELD))
}
