import type { Millis } from '../../../base/units.ts'
import { type Guards, nearestGuards, timerGuard } from '../../../contract/guard.ts'
import { isLeader } from '../../../engines/lock/election.ts'
import { holderKey, leasedLockOf, leaseOf, revokedAt } from '../../../engines/lock/lease.ts'
import { isHeld, lockOf } from '../../../engines/lock/service.ts'
import { monotonicTime } from '../../../kits/clocks.ts'
import { localTime } from '../model/network.ts'
import { clientNode, type LockWorld, serverNode } from '../model/world.ts'
import type { LockParams } from '../params/index.ts'

/** The server never expires a Kubernetes Lease. Each candidate times it from when it saw the last change. */
function takeoverGuards({ actors, clocks, lease }: LockWorld, now: Millis): Guards {
  const rivals = actors.filter(
    ({ candidate }) => candidate.state !== 'ended' && candidate.identity !== lease.spec.holder,
  )
  return nearestGuards(
    rivals.map(({ candidate }) => {
      const clock = monotonicTime(clocks, clientNode(candidate.number), now)
      const start = candidate.readVersion === lease.version ? candidate.observedAt : clock
      return { expires: timerGuard(start, start + lease.spec.duration, clock, 'on next claim') }
    }),
  )
}

function leaseGuards({ config, store }: LockWorld, clock: Millis): Guards {
  const key = holderKey(leasedLockOf(store, 0))
  const lease = key && leaseOf(store, key.lease)
  if (!lease) return {}
  const delay = store.hasLeader ? undefined : 'no etcd leader'
  return {
    expires: timerGuard(lease.deadline - lease.ttl, lease.deadline, clock, delay),
    reclaims: timerGuard(lease.deadline, revokedAt(config.lease, lease), clock, delay),
  }
}

/** The TTL and the sweep of the first lock, on the clock of the node that holds it. */
export function lockGuards(world: LockWorld, params: LockParams, now: Millis): Guards {
  if (params.service === 'election') return takeoverGuards(world, now)
  const clock = localTime(world, { now, params }, serverNode(world, 0))
  const [node] = world.nodes
  if (!node) return leaseGuards(world, clock)
  const lock = lockOf(node, 0)
  if (!isHeld(lock)) return { reclaims: timerGuard(lock.deadline, lock.sweptAt, clock) }
  const delay = params.noticed === 'asked' ? 'on next call' : undefined
  return { expires: timerGuard(lock.deadline - lock.ttl, lock.deadline, clock, delay) }
}

/** The renew deadline, which runs while a leader's renewal has not succeeded. */
export const electionGuards = ({ actors, clocks, config }: LockWorld, now: Millis): Guards =>
  nearestGuards(
    actors
      .filter(({ candidate }) => isLeader(candidate) && candidate.deadline < Infinity)
      .map(({ candidate: { deadline, number, state }, pausedUntil }) => {
        const clock = monotonicTime(clocks, clientNode(number), now)
        const releasing = state === 'leader.releasing' ? 'releasing' : undefined
        const delay = pausedUntil > now ? 'client paused' : releasing
        return { stops: timerGuard(deadline - config.election.renewDeadline, deadline, clock, delay) }
      }),
  )
