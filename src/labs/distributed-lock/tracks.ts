import type { DotsTrack, LanesTrack, Track } from '../../contract/track.ts'
import { isAcquiring, isHolding } from '../../engines/lock/client.ts'
import { hasTokens } from './model/config.ts'
import { STALE, STORED } from './model/spans.ts'
import type { LockWorld } from './model/world.ts'
import type { LockParams, params } from './params/index.ts'

/** The tokens of different locks do not belong on one scale. */
export const hasComparableTokens = (values: LockParams): boolean => hasTokens(values) && values.resources === 1

const leases: LanesTrack<typeof params, LockWorld> = {
  kind: 'lanes',
  key: 'leaseLanes',
  title: 'Lock held, by token',
  looks: { held: { fill: 'tint', tone: 'fine' } },
  markLooks: { expired: { label: 'TTL expired', shape: 'triangle', tone: 'caution' } },
  count: ({ groundTruth }) => groundTruth.holder.length,
  name: (lock, { resources }) => (resources > 1 ? `Lock ${lock + 1}` : 'Lock'),
  state: ({ groundTruth }, lock) => (groundTruth.holder[lock] === 0 ? undefined : 'held'),
  tag: ({ groundTruth }, lock) => groundTruth.token[lock]!,
  countMarks: ({ groundTruth }, lock) => groundTruth.expiries[lock]!,
}

const clients: LanesTrack<typeof params, LockWorld> = {
  kind: 'lanes',
  key: 'clientLanes',
  title: 'Clients',
  looks: {
    waiting: { label: 'waits', fill: 'line', tone: 'caution' },
    holding: { label: 'holds', fill: 'solid', tone: 'fine' },
    stale: { label: 'stale', fill: 'hatched', tone: 'failed' },
    paused: { label: 'paused', fill: 'solid', tone: 'suspect' },
    down: { label: 'crashed', fill: 'solid', tone: 'failed' },
  },
  count: ({ actors }) => actors.length,
  name: (index) => `Client ${index + 1}`,
  state({ actors, groundTruth }, index, _, now) {
    const { lock, pausedUntil } = actors[index]!
    if (lock.state === 'down') return 'down'
    if (now < pausedUntil) return 'paused'
    if (isHolding(lock)) return groundTruth.owner[lock.resource] === lock.owner ? 'holding' : 'stale'
    return isAcquiring(lock) ? 'waiting' : undefined
  },
  tag: ({ actors }, index) => (isHolding(actors[index]!.lock) ? actors[index]!.lock.token : 0),
}

const writes: DotsTrack<typeof params, LockWorld> = {
  kind: 'dots',
  key: 'writeDots',
  title: 'Writes, by token',
  scale: 'serial',
  markLooks: {
    accepted: { label: 'accepted', shape: 'dot', tone: 'fine' },
    rejected: { label: 'rejected', shape: 'cross', tone: 'refused' },
    stale: { label: 'stale, accepted', shape: 'diamond', tone: 'failed' },
  },
  guide: { probe: 'issued', label: 'newest token' },
  empty: 'No writes yet.',
  shownWhen: hasComparableTokens,
  count: ({ writes }) => writes.total,
  read({ writes }, index) {
    const row = index % writes.flags.length
    const value = writes.token[row]!
    if ((writes.flags[row]! & STORED) === 0) return { kind: 'rejected', value, text: `token ${value} rejected` }
    return writes.flags[row]! & STALE
      ? { kind: 'stale', value, text: `token ${value} is stale` }
      : { kind: 'accepted', value }
  },
}

export const tracks: readonly Track<typeof params, LockWorld>[] = [leases, clients, writes]
