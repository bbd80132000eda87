import { formatApart, formatDuration, formatNumber, formatRoundedDuration } from '../../../base/units.ts'
import type { Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { LockEvent } from '../model/events.ts'
import { DOWN, GRANTED, OPEN, PAUSED, ringIndexes, STALE, STORED, spanIndexes } from '../model/spans.ts'
import type { LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

type LockRunState = RunState<typeof params, LockWorld>
type LockInquiry = Inquiry<typeof params, LockWorld, LockEvent>

const { client: clientParts, election, life, storage } = partRegistry.parts

/** Says what kept a client from renewing its latest lock, as the start of a sentence. */
function describeSilence({ now, params: values, world }: LockInquiry, client: number): string {
  const { kind, client: owner, from, to } = world.spans
  const own = spanIndexes(world.spans).filter((at) => owner[at] === client)
  const grant = own.findLast((at) => kind[at] === GRANTED)
  const [granted, lost] = grant === undefined ? [0, now] : [from[grant]!, to[grant] === OPEN ? now : to[grant]!]
  const overlaps = (at: number): boolean => from[at]! <= lost && (to[at] === OPEN || to[at]! > granted)
  if (own.some((at) => kind[at] === DOWN && overlaps(at))) return `Client ${client} crashed and sent no more heartbeats`
  const ttl = values.service === 'election' ? values.leaseDuration : values.ttl
  const limit = `its ${formatDuration(ttl)} ${values.service === 'election' ? 'lease' : 'TTL'}`
  const pause = own.findLast((at) => kind[at] === PAUSED && overlaps(at))
  if (pause !== undefined) {
    const length = (to[pause] === OPEN ? world.actors[client - 1]!.pausedUntil : to[pause]!) - from[pause]!
    return length > ttl
      ? `Client ${client} paused for ${formatApart(length, ttl, 'ms')}, longer than ${limit}`
      : `Client ${client} paused for ${formatDuration(length)}, which used up the rest of ${limit}`
  }
  if (world.tracking.partitionedClient === client) return `Client ${client} is cut off from the lock service`
  if (values.service !== 'election' && values.heartbeat === 0)
    return `Client ${client} sends no heartbeats, and its work outlasted ${limit}`
  if (values.service !== 'election' && values.heartbeat >= ttl)
    return `Client ${client} sends a heartbeat only every ${formatDuration(values.heartbeat)}, which is too late for ${limit}`
  return `No renewal from client ${client} reached the service within ${limit}`
}

/** Says how a client came to write without the lock. */
function describeLoss(inquiry: LockInquiry, client: number): string {
  const isOwn =
    (name: string) =>
    ({ values }: { readonly values: Readonly<Record<string, number>> }) =>
      values[name] === client
  const ending = [
    inquiry.findEarlier([life.expires, life.invalid, life.forgets, life.releases], isOwn('client')),
    inquiry.findEarlier(life.snatches, isOwn('holder')),
  ].reduce((latest, each) => ((each?.event ?? 0) > (latest?.event ?? 0) ? each : latest))
  if (ending?.part === life.forgets)
    return `The service restarted and forgot the lock of client ${client}, so it passed to another client.`
  if (ending?.part === life.snatches) return `A late release from another client freed the lock of client ${client}.`
  if (ending?.part === life.releases) return `Client ${client} released the lock while its write was still on the way.`
  return `${describeSilence(inquiry, client)}, so its lock passed to another client.`
}

/** Tells how a client lost its lock, and what its next write or the waiting clients made of that. */
export function account(inquiry: LockInquiry): string | undefined {
  const { caption, occurrence, params: values } = inquiry
  const { client = 0, highest = 0, holder, token = 0, waited = 0 } = occurrence?.values ?? {}
  const { user, owner, pauseLeft } = caption?.figures ?? {}
  if (typeof user === 'number' && user > 0 && (user !== owner || pauseLeft))
    return user === owner
      ? `Client ${user} was paused while it held the lock. It sends no heartbeats, ` +
          `so the lock expires unless it wakes within its ${formatDuration(values.ttl)} TTL.`
      : `Client ${user} has lost the lock, and learns that only from its next heartbeat or write.`
  switch (occurrence?.part) {
    case storage.rejects:
      return (
        `${describeLoss(inquiry, client)} Client ${client} then wrote with token ${formatNumber(token)}, ` +
        `and the storage had already seen ${formatNumber(highest)}.`
      )
    case storage.conflicts: {
      const check = values.fencing === 'none' ? 'which checks no token' : 'which had not seen a higher token'
      return (
        `${describeLoss(inquiry, client)} Client ${client} then wrote while ` +
        `client ${holder} was working, and the storage, ${check}, accepted it.`
      )
    }
    case life.expires:
    case life.invalid:
      return `${describeSilence(inquiry, client)}, so the service expired its lock.`
    case life.snatches:
      return (
        `${describeSilence(inquiry, client)}, so its lock passed to client ${holder}. ` +
        `The service does not check owner IDs, so the release from client ${client} freed that lock.`
      )
    case clientParts.crashes:
      return (
        `Client ${client} crashed without releasing anything. ` +
        `A lock that it held stays taken until its ${formatDuration(values.ttl)} TTL ends.`
      )
    case clientParts.givesUp:
      return (
        'Other clients kept the lock busy, ' +
        `so client ${client} reached its acquire timeout after ${formatRoundedDuration(waited)}.`
      )
    case election.stops:
      return (
        `${describeSilence(inquiry, client)}, ` +
        `so it reached its renew deadline of ${formatDuration(values.renewDeadline)} and exited.`
      )
    case undefined:
      return values.service === 'election'
        ? 'No candidate has found the Lease free or expired yet.'
        : 'No client has been granted the lock yet.'
    default:
      return undefined
  }
}

/** The maximum number of writes listed as evidence in the Why panel. */
const MAX_EVIDENCE = 12

/** Lists the most recent writes to the storage for the Why panel. */
export function evidence(part: number, { world }: LockRunState): DecisionEvidence | undefined {
  const judged = part === storage.conflicts || part === storage.rejects || part === storage.harmless
  if (!judged) return undefined
  const { client, event, flags, token } = world.writes
  const items = ringIndexes(world.writes)
    .slice(-MAX_EVIDENCE)
    .map((index): DecisionEvidence['items'][number] => {
      const bits = flags[index] as number
      const stored = (bits & STORED) !== 0
      const shown = token[index] as number
      return {
        label: shown > 0 ? formatNumber(shown) : `client ${client[index]}`,
        tone: !stored ? 'caution' : (bits & STALE) !== 0 ? 'failed' : 'fine',
        event: event[index] as number,
      }
    })
  return { title: 'Tokens of the most recent writes, in arrival order.', items }
}

/** Returns the running totals that the Why panel shows for a conflict, rejection or expiry. */
export function followUpStats(
  part: number,
  { world, now, last }: LockRunState,
): readonly (readonly [string, string])[] {
  const { totals, groundTruth } = world
  if (part === storage.conflicts) {
    return [
      ['Total conflicts', formatNumber(totals.conflicts)],
      ['Total writes accepted', formatNumber(totals.accepted)],
    ]
  }
  if (part === storage.rejects) return [['Total writes rejected', formatNumber(totals.rejected)]]
  if (part !== life.expires) return []
  return [
    ['Total locks expired', formatNumber(totals.expired)],
    ['Locks lost while in use', formatNumber(totals.falseExpiries)],
    ['Time since expiry', formatDuration(Math.round(now - last(part)))],
    ['Latest token issued', formatNumber(groundTruth.issued[0] ?? NaN)],
  ]
}
