import type { Millis } from '../../../base/units.ts'
import { type CodeValue, type Returns, returns } from '../../../contract/design/code-slot.ts'
import type { CodeBinding, CodeEvent } from '../../../design/code/binding.ts'
import type { LockWorld } from '../model/world.ts'
import type { LockParams } from '../params/index.ts'

/** The binding's memory: the grant that the code last confirmed, and its latest response. */
export interface CodeGrant {
  /** 0 while the lock is free. */
  owner: number
  client: number
  token: number
  /** When the lease was granted or last extended, and when it is due to expire. */
  since: Millis
  due: Millis
  /** How many grants were made while another owner's lease was valid. */
  overlaps: number
  /** 1 if the code accepted the latest heartbeat or check. */
  isValid: number
}

type LockCodeEvent = CodeEvent<LockWorld, LockParams>
type Claim = Pick<CodeGrant, 'owner' | 'client' | 'token'>

/** The first check comes this long after a lease is due, so that it may end on either side of the exact time. */
const EXPIRY_DELAY: Millis = 1
/** How often a lease that is overdue is checked again. */
const POLL_INTERVAL: Millis = 100

const leaseOrDenial: Returns<{ readonly token: number } | undefined> = returns.optional({
  description: 'a lease whose token is a whole number from 1 up,',
  accepts(value): value is { readonly token: number } {
    const token = (value as { readonly token?: CodeValue } | null | undefined)?.token
    return Number.isSafeInteger(token) && Number(token) >= 1
  },
})

/** Returns the binding's memory. A field is undefined until it is first set. */
export const readGrant = (memory: Readonly<Record<string, number>>): CodeGrant => ({
  owner: 0,
  client: 0,
  token: 0,
  since: 0,
  due: 0,
  overlaps: 0,
  isValid: 0,
  ...memory,
})

/** An owner is one acquisition by one client. */
const nameOf = ({ client, owner }: Claim): string => `client-${client}#${owner}`

const isHolder = ({ now, object }: LockCodeEvent, claim: Claim): boolean =>
  object.call('isHolder', [nameOf(claim), claim.token, now], returns.boolean)

function hold(event: LockCodeEvent, { client, owner, token }: Claim, state: string): void {
  Object.assign(event.memory, { client, owner, token, since: event.now, due: event.now + event.params.ttl })
  event.enter(state)
}

/** Counts a grant to `owner` if another lease is valid, under both the TTL that it began with and the current one. */
function countOverlap({ memory, now, params }: LockCodeEvent, { owner }: Claim): void {
  const grant = readGrant(memory)
  const isValid = now + EXPIRY_DELAY < Math.min(grant.due, grant.since + params.ttl)
  if (isValid && ![0, owner].includes(grant.owner)) memory['overlaps'] = grant.overlaps + 1
}

/** Asks whether the latest grant still stands, so that the diagram and the timeline show what the code thinks. */
function followLease(event: LockCodeEvent): void {
  const grant = readGrant(event.memory)
  if (grant.owner === 0) return
  if (isHolder(event, grant))
    event.wakeAt(event.now <= grant.due ? grant.due + EXPIRY_DELAY : event.now + POLL_INTERVAL)
  else {
    event.memory['owner'] = 0
    event.enter('free')
  }
}

function release(event: LockCodeEvent, claim: Claim): void {
  event.object.call('release', [nameOf(claim), event.now], returns.anything)
  followLease(event)
}

/** Runs a user's `Lock`. The events' detail is the sender's claim. */
export const code: CodeBinding<LockWorld, LockParams> = {
  className: 'Lock',
  config: ({ ttl }) => ({ ttl }),
  diagram: {
    states: {
      free: { label: 'Free', answers: ['grant'] },
      held: { label: 'Held', answers: ['deny'] },
      extended: { label: 'Extended', answers: ['deny'] },
    },
    arrows: [
      ['free', 'held', 'acquire()'],
      ['held', 'extended', 'extend()'],
      ['held', 'free', 'Ended or replaced'],
      ['extended', 'free', 'Ended or replaced'],
    ],
  },
  on: {
    acquire(event) {
      const claim = readGrant(event.detail)
      const lease = event.object.call('acquire', [nameOf(claim), event.now], leaseOrDenial)
      if (lease) {
        countOverlap(event, claim)
        event.enter('free')
        hold(event, { ...claim, token: lease.token }, 'held')
        event.wakeAt(event.now + event.params.ttl + EXPIRY_DELAY)
      } else followLease(event)
      event.decide(lease ? 'grant' : 'deny')
    },
    extend(event) {
      const { detail, memory, now, object } = event
      const claim = readGrant(detail)
      const isCheck = detail['isCheck'] === 1
      const isValid = isCheck
        ? isHolder(event, claim)
        : object.call('extend', [nameOf(claim), claim.token, now], returns.boolean)
      memory['isValid'] = Number(isValid)
      // Faulty code can also revive a lease that has ended.
      if (isValid && !isCheck && [0, claim.owner].includes(readGrant(memory).owner)) hold(event, claim, 'extended')
      followLease(event)
    },
    release: (event) => release(event, readGrant(event.detail)),
    // The service loses its lease and keeps its token counter, which is what a release does.
    restart(event) {
      const grant = readGrant(event.memory)
      if (grant.owner > 0) release(event, grant)
    },
  },
  wake: followLease,
}
