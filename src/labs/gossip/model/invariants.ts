import type { Millis } from '../../../base/units.ts'
import type { Invariant } from '../../../contract/lab.ts'
import { informedRatio } from '../../../engines/gossip/swim.ts'
import { scalePushPullInterval } from '../../../engines/gossip/swim-config.ts'
import { isRunning } from '../../../kits/replicas/nodes.ts'
import { replicaInvariants } from '../../../kits/replicas/observability.ts'
import type { GossipParams, params } from '../params/index.ts'
import type { GossipWorld } from './world.ts'

const requiresSwim = 'This invariant applies only when the failure detector is SWIM.'
/** Number of push/pull intervals after which the probability of a missed update is negligible. */
const EXCHANGES = 8

/** Whether the cluster has been undisturbed for long enough that all views should have converged. */
function isQuiescent({ replicas, swim, stats }: GossipWorld, params: GossipParams, now: Millis): boolean {
  if (!swim || replicas.partitioned || replicas.slow > 0 || params.exchangeInterval === 0) return false
  const pause = scalePushPullInterval(params.exchangeInterval, swim.members)
  const suspicionTimeout = stats.suspicions > 0 ? (swim.timeouts[0] as number) : 0
  return now - stats.lastActivityAt > EXCHANGES * pause + suspicionTimeout + 10 * params.latency
}

/**
 * Whether all views agree. Undefined if convergence is not guaranteed, because a member was reaped or is wrongly
 * marked dead with reconnects disabled.
 */
function hasConverged(world: GossipWorld, { reconnects }: GossipParams): boolean | undefined {
  const { swim, stats } = world
  if (!swim) return undefined
  let found: boolean | undefined = true
  for (const member of stats.unsettled) {
    if (informedRatio(swim, member) >= 1) continue
    const forgotten = (swim.reapedBy[member] as number) > 0
    if (!forgotten && (reconnects || !isRunning(world.replicas, member))) return false
    found = undefined
  }
  return found
}

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, GossipWorld>[] = [
  {
    key: 'merge',
    label: 'Merging an accepted update with the old entry is commutative and idempotent',
    holds: ({ swim, stats }) => (swim ? stats.inconsistentMerges === 0 : undefined),
    unchecked: requiresSwim,
  },
  {
    key: 'final',
    label: 'Only “alive” with a higher incarnation overrides “dead” or “left”',
    holds: ({ swim, stats }) => (swim ? stats.invalidRevivals === 0 : undefined),
    unchecked: requiresSwim,
  },
  {
    key: 'forward',
    label: 'An entry’s incarnation never decreases unless the entry is reaped',
    holds: ({ swim, stats }) => (swim ? stats.incarnationRegressions === 0 : undefined),
    unchecked: requiresSwim,
  },
  {
    key: 'agree',
    label: 'Membership views converge in a stable, connected cluster',
    holds: (world, values, now) => (isQuiescent(world, values, now) ? hasConverged(world, values) : undefined),
    unchecked:
      'the cluster has changed recently, has a partition or a slow node, has no push/pull syncs, or has reaped members',
  },
  {
    key: 'told',
    label: 'Every informed node originated or received the rumor',
    holds: ({ forgotten, learnt, number, rumor }) =>
      number === 0 ? undefined : rumor.informed === 1 + learnt - forgotten,
    unchecked: 'No rumor has begun yet.',
  },
  ...replicaInvariants,
]
