import type { Millis } from '../../../../base/units.ts'
import { isHolding } from '../../../../engines/lock/client.ts'
import { isLost, messagesBetween } from '../../../../kits/tracing.ts'
import { EXTEND, RELEASE } from '../../model/message-kinds.ts'
import { GRANTED } from '../../model/spans.ts'
import type { LockWorld } from '../../model/world.ts'
import { spansBetween } from './timeline-items.ts'

/** How long harm stays marked. */
export const RECENT: Millis = 4000
/** A heartbeat that took this long is late, and stays marked for as long again. */
const LATE: Millis = 1000

/**
 * Returns the latest message of an earlier holder that reached the lock during a newer grant: a delayed heartbeat, or a
 * release that ended that grant while its client still acts as the `holder`.
 */
export function findLateMessage({ actors, groundTruth, spans, tracing }: LockWorld, now: Millis) {
  // The trace does not say which of several locks a message concerns.
  if (groundTruth.owner.length > 1) return undefined
  const grants = spansBetween(spans, now - RECENT, now, now).filter(({ kind }) => kind === GRANTED)
  const late = messagesBetween(tracing, now - RECENT, now).flatMap(({ about, arrivesAt, fate, from, kind, sentAt }) => {
    if (isLost(fate)) return []
    const isRelease = kind === RELEASE
    if (!isRelease && (kind !== EXTEND || arrivesAt - sentAt < LATE || now - arrivesAt > LATE)) return []
    const grant = grants.find((each) => each.token > about && each.from <= arrivesAt && arrivesAt <= each.to)
    if (!grant || (isRelease && (grant.ongoing || grant.to !== arrivesAt))) return []
    const { lock } = actors[grant.client - 1]!
    const isInUse = isHolding(lock) && lock.token === grant.token
    return [{ isRelease, isInUse, arrivesAt, sender: from + 1, holder: grant.client }]
  })
  late.sort((a, b) => a.arrivesAt - b.arrivesAt)
  const release = late.findLast(({ isRelease }) => isRelease)
  return release?.isInUse ? release : late.findLast(({ isRelease }) => !isRelease)
}
