import type { Millis } from '../../base/units.ts'
import { defineWithout } from '../../contract/without.ts'
import { hasTokens } from './model/config.ts'
import { NEVER } from './model/counters.ts'
import { maxOrphanedLockTime } from './model/faults.ts'
import type { LockWorld } from './model/world.ts'
import type { LockParams, params } from './params/index.ts'

const noGainReason = ({ guard, service }: LockParams): string =>
  service !== 'election' && guard !== 'none'
    ? 'The pre-write check stops a stale write, unless the client pauses just after it.'
    : ''

function hint(
  { pauseRate, service }: LockParams,
  { actors, groundTruth, totals, tracking }: LockWorld,
  now: Millis,
): string {
  const isPausing = pauseRate > 0 || tracking.pauseNext > 0 || actors.some(({ pausedUntil }) => now < pausedUntil)
  const isOrphaned = groundTruth.orphanedAt.some((since) => since !== NEVER)
  if (isPausing || isOrphaned || totals.falseExpiries > 0) return ''
  return service === 'election'
    ? 'Pause the leader for longer than its lease.'
    : 'Pause the holder for longer than its TTL.'
}

/** The same clients with a storage that accepts every write. */
export const without = defineWithout<typeof params, LockWorld>({
  name: 'fencing',
  set: { fencing: 'none' },
  keepsDesign: true,
  isOff: (values) => values.fencing === 'none' || !hasTokens(values),
  offReason: (values) => (hasTokens(values) ? '' : 'Redlock issues no fencing tokens.'),
  hint,
  noGainReason,
  hasLatentFault: ({ actors }, now) => actors.some(({ pausedUntil }) => now < pausedUntil),
  gains: {
    stale: {
      label: 'Stale writes accepted',
      text: 'the storage accepted {n} stale {write|writes}',
      read: ({ totals }) => totals.conflicts,
      isViolation: true,
    },
  },
  downsides: {
    rejected: {
      label: 'Non-conflicting writes rejected',
      text: '{n} non-conflicting {write was|writes were} rejected',
      read: ({ totals }) => totals.harmlessRejections,
      topic: 'rejections',
    },
    fenced: {
      label: 'Rejected writes',
      text: '{n} {write was|writes were} rejected, and {its|their} work wasted',
      read: ({ totals }) => totals.rejected,
      topic: 'rejections',
      isResponse: true,
    },
  },
  effects: {
    lostLocks: {
      label: 'Locks lost while in use',
      text: '{n} {lock was|locks were} lost while in use',
      // A lock that is too short for any work is hardly ever in use, which is no gain. The first holder and its
      // successor may still be at work, so they count before any write.
      read: ({ totals }) => (totals.accepted > 0 || totals.acquired <= 2 ? totals.falseExpiries : NaN),
    },
    crashWait: {
      label: 'Wait after a crash',
      isStatistic: true,
      text: 'a crashed holder blocked the lock for up to {n}',
      // A crash can find the lock free in one run, which says nothing about that run's TTL.
      read: (world, _, now) => maxOrphanedLockTime(world, now) || NaN,
      unit: 'ms',
      margin: 300,
      // The wait varies by chance, with the time between the last heartbeat and the crash.
      isNoisy: true,
    },
    writes: {
      label: 'Valid writes',
      text: 'the storage accepted {n} valid {write|writes}',
      read: ({ totals }) => totals.accepted - totals.conflicts,
      isBenefit: true,
      margin: 3,
      isNoisy: true,
    },
    gaveUp: {
      label: 'Acquire timeouts',
      text: '{n} {attempt|attempts} to acquire the lock timed out',
      read: ({ totals }) => totals.gaveUp,
      isNoisy: true,
    },
    renewals: {
      label: 'Heartbeats sent',
      text: 'the clients sent {n} {heartbeat|heartbeats}',
      read: ({ totals }) => totals.heartbeats,
      margin: 2,
      isNoisy: true,
      isInternal: true,
    },
  },
  causes: {
    pausesAfterWrite: {
      label: 'Lock holders that paused after their last write',
      text: '{n} {holder|holders} paused after the last write',
      read: ({ totals }) => totals.pausesAfterWrite,
    },
  },
})
