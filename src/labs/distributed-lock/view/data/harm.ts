import type { Millis } from '../../../../base/units.ts'
import { designDriver, isDesignedLock } from '../../design/driver.ts'
import { DOWN, GRANTED, STALE, STORED, WAITING } from '../../model/spans.ts'
import type { LockWorld } from '../../model/world.ts'
import type { TimelineSpan, TimelineWrite } from './timeline-items.ts'

/** View-only span kind: the lock's holder has crashed, and the lock has not expired yet. */
export const ORPHANED = 6
/** View-only span kind: the client is waiting for a lock whose holder has crashed. */
export const BLOCKED = 7
/** View-only span kinds: the storage holds the value of a client's valid or stale write. */
const VALID_VALUE = 8
export const STALE_VALUE = 9

/** Returns the periods in which a crashed client held a lock, and the waits that overlap them. */
export function findOrphanedSpans(spans: readonly TimelineSpan[], crashes: readonly TimelineSpan[]): TimelineSpan[] {
  const orphaned = spans.flatMap((grant) => {
    const isDuring = ({ client, from, kind }: TimelineSpan): boolean =>
      kind === DOWN && client === grant.client && from >= grant.from && from <= grant.to
    const crash = grant.kind === GRANTED ? crashes.find(isDuring) : undefined
    return crash ? [{ ...grant, kind: ORPHANED, from: crash.from }] : []
  })
  const blocked = orphaned.flatMap(({ from, resource, to }) =>
    spans
      .filter((wait) => wait.kind === WAITING && wait.resource === resource && wait.from < to && wait.to > from)
      .map((wait) => ({ ...wait, kind: BLOCKED, from: Math.max(from, wait.from), to: Math.min(to, wait.to) })),
  )
  return [...orphaned, ...blocked]
}

/** Returns whose value the storage held from each accepted write until the next. */
export function findStoredValues(writes: readonly TimelineWrite[], now: Millis): TimelineSpan[] {
  const stored = writes.filter(({ flags }) => (flags & STORED) !== 0)
  return stored.map(({ at, client, flags, resource, token }, index) => ({
    kind: (flags & STALE) === 0 ? VALID_VALUE : STALE_VALUE,
    client,
    resource,
    token,
    from: at,
    to: stored[index + 1]?.at ?? now,
    ongoing: index === stored.length - 1,
  }))
}

/** Describes the latest stale write, if it arrived at or after `from`. */
export function describeStaleWrite(writes: readonly TimelineWrite[], from: Millis) {
  const index = writes.findLastIndex(({ flags }) => (flags & STALE) !== 0 || (flags & STORED) === 0)
  const write = writes[index]
  if (!write || write.at < from) return undefined
  const { at, client, flags, resource, token } = write
  if ((flags & STORED) === 0) return { at, accepted: false, text: `Client ${client}’s old token ${token} was rejected` }
  const before = writes.slice(0, index).findLast((other) => other.resource === resource && (other.flags & STORED) !== 0)
  const effect =
    before && before.token > token ? `overwrote client ${before.client}’s newer data` : 'wrote after losing the lock'
  return { at, accepted: true, text: `Client ${client} ${effect}` }
}

/** Whether a user's design denies every request although no client holds the first lock. */
export const isWithheld = (world: LockWorld): boolean =>
  world.groundTruth.holder[0] === 0 && isDesignedLock(world) && !designDriver.getState(world).answers.includes('grant')
