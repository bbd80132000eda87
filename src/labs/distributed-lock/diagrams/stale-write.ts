import type { Millis } from '../../../base/units.ts'
import { isRecentFailure } from '../../../kits/failure-notice.ts'
import { ringIndexes, STALE, STORED } from '../model/spans.ts'
import { actorOf, type LockWorld } from '../model/world.ts'

interface StaleWrite {
  readonly isStored: boolean
  /** Whether its token belongs to a grant of the first lock that expired. */
  readonly followsExpiry: boolean
}

/** Finds the latest write, from any client, that was stale or rejected. With `now`, it must be recent. */
export function findStaleWrite(world: LockWorld, now?: Millis): StaleWrite | undefined {
  const { at, client, flags, resource, token } = world.writes
  const index = ringIndexes(world.writes).findLast((each) => (flags[each]! & (STALE | STORED)) !== STORED)
  if (index === undefined || (now !== undefined && !isRecentFailure(now - at[index]!))) return undefined
  return {
    isStored: (flags[index]! & STORED) !== 0,
    followsExpiry: resource[index] === 0 && token[index] === actorOf(world, client[index]!).obstacles.expiredToken,
  }
}
