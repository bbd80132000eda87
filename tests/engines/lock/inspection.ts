import type { Millis } from '../../../src/base/units.ts'
import type { LeasedLock, LockKey } from '../../../src/engines/lock/lease.ts'
import { majority } from '../../../src/engines/lock/quorum.ts'
import type { LockSafetyChecker, LockViolation } from '../../../src/engines/lock/safety.ts'
import {
  isExpired,
  isHeld,
  type Lock,
  type LockConfig,
  type LockService,
  lockOf,
  type Waiter,
} from '../../../src/engines/lock/service.ts'

/** Returns the key that a waiter watches: the one created just before its own. */
export function predecessorKey(lock: LeasedLock, lease: number): LockKey | undefined {
  const index = lock.keys.findIndex((key) => key.lease === lease)
  return index > 0 ? lock.keys[index - 1] : undefined
}

/**
 * Returns the client that actually holds the lock on a majority of nodes, or 0. Each node checks expiry against its
 * own entry in `localTimes`.
 */
export function majorityHolder(
  nodes: readonly LockService[],
  config: LockConfig,
  resource: number,
  localTimes: ArrayLike<Millis>,
): number {
  for (const node of nodes) {
    const { owner, client } = lockOf(node, resource)
    const agreeing = nodes.filter((other, index) => {
      const lock = lockOf(other, resource)
      return isHeld(lock) && lock.owner === owner && !isExpired(config, lock, localTimes[index] as number)
    })
    if (agreeing.length >= majority(nodes.length)) return client
  }
  return 0
}

/** Returns the first safety violation, or undefined if there is none. */
export const firstViolation = (checker: LockSafetyChecker): LockViolation | undefined => checker.first[0]

/** Returns the client that a waiter watches: its predecessor, or the holder if it is first. 0 if it is not queued. */
export function watchedClient(lock: Lock, owner: number): number {
  const index = lock.waiters.findIndex((waiter) => waiter.owner === owner)
  if (index < 0) return 0
  return index === 0 ? lock.client : (lock.waiters[index - 1] as Waiter).client
}
