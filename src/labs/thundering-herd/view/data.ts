import { NONE } from '../../../base/linked-list.ts'
import { formatNumber, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import type { View } from '../../../contract/lab.ts'
import { stateOf } from '../../../engines/cache/cache.ts'
import { readFlows } from '../../../kits/activity-log.ts'
import { rateAt } from '../../../kits/load.ts'
import { topLevelState } from '../../../machine/machine.ts'
import { ACTIVITY, type HerdWorld } from '../model/world.ts'
import type { HerdParams, params } from '../params.ts'
import { countSlowReaders } from '../probes.ts'

/** Number of cells in the database's query grid. */
const MAX_CELLS = 1000
/** Clients are drawn as failing for this long after a failed read. */
const FAILURE_SHOWN: Millis = 1000

/**
 * Maps running queries to grid cells, leaving outlines for finished ones. One cell represents `each` queries and shows
 * the details of the oldest.
 */
function cellsOf({ busy, queries, running, stats }: HerdWorld) {
  const each = Math.max(1, Math.ceil(busy.peak / MAX_CELLS))
  const length = busy.peak > 0 ? Math.min(MAX_CELLS, Math.floor((stats.queries - busy.first) / each) + 1) : 0
  const signs = new Array<string>(length).fill('.')
  const oldest = new Float64Array(length).fill(NONE)
  let wasted = 0
  for (let row = running.first[0]!; row !== NONE; row = running.next[row]!) {
    const cell = Math.floor((queries.number[row]! - busy.first) / each) % MAX_CELLS
    if (oldest[cell] === NONE) [oldest[cell], signs[cell]] = [row, '#']
    if (queries.duplicate[row] === 0 && queries.orphan[row] === 0) signs[cell] = '*'
    else wasted += 1
  }
  const column = (name: 'read' | 'since' | 'event' | 'stores') => oldest.map((row) => queries[name][row] ?? 0)
  const columns = { read: column('read'), since: column('since'), event: column('event'), stores: column('stores') }
  return { signs: signs.join(''), each, wasted, running: queries.used, ...columns }
}

/** Formats a name such as “Key 7”, adding the server when caches are per server. */
export const entryName = (entry: number, { cacheIn, keys }: HerdParams): string =>
  `Key ${formatNumber((entry % keys) + 1)}${cacheIn === 'server' ? `, server ${Math.floor(entry / keys) + 1}` : ''}`

/** Returns the state of the watched entry's lock, or undefined if requests are not coalesced. */
function readLockState(
  { audit, cache, rules, watched }: HerdWorld,
  now: Millis,
): 'free' | 'held' | 'crashed' | undefined {
  if (rules.scope === 'none') return undefined
  const isRefreshing = cache.running[watched]! > 0
  if (rules.scope === 'process') return isRefreshing ? 'held' : 'free'
  if (audit.until[watched % rules.keys]! <= now) return 'free'
  // With a cache per server, the holder may be refreshing another server's entry.
  return isRefreshing || rules.cacheIn === 'server' ? 'held' : 'crashed'
}

/** Returns display data for the System view. Rates are per second. */
export function readSystemView(world: HerdWorld, _: HerdParams, now: Millis) {
  const { cache, readers, rules, trace, versions, watched } = world
  const current = versions[watched % rules.keys]!
  const { from, state, version } = trace.history.at(-1)!
  const hasNoValue = state === 'absent' && cache.state.length === 1
  // Only a write changes the version, so until then it would suggest that refreshes do nothing.
  const value = current > 1 ? `version ${version}${version < current ? ` of ${current}` : ''}` : 'value'
  const recent = readFlows(world.activity, now)
  // A rate covers the last second, but a stream must stop as soon as its cause does.
  const flowOf = (kind: number, isFlowing = true) => ({ ...recent(kind), ...(!isFlowing && { rate: 0 }) })
  return {
    now,
    state,
    name: cache.state.length > 1 ? entryName(watched, rules) : 'Cache',
    time:
      state === 'fresh'
        ? `fresh, ${formatRoundedDuration(cache.expiresAt[watched]! - now)} left`
        : `${state} for ${formatRoundedDuration(now - from)}`,
    value: state === 'absent' ? 'no value' : value,
    /** The fraction of the TTL that is left. */
    freshness: state === 'fresh' ? Math.min(1, (cache.expiresAt[watched]! - now) / (rules.ttl || 1)) : 0,
    lock: readLockState(world, now),
    locks: rules.scope === 'process' ? rules.servers : 1,
    lockTtl: rules.lockTtl,
    lockLeft: world.audit.until[watched % rules.keys]! - now,
    waiting: readers.used,
    slow: countSlowReaders(world, now),
    failed: world.reads.failed,
    failing: world.failing && now - world.failedAt < FAILURE_SHOWN,
    reads: rateAt(rules, now),
    flows: {
      reads: flowOf(ACTIVITY.read),
      misses: flowOf(ACTIVITY.miss, readers.used > 0),
      queries: flowOf(ACTIVITY.query, world.queries.used > 0),
      results: flowOf(ACTIVITY.result, !hasNoValue),
      fresh: flowOf(ACTIVITY.fresh, state === 'fresh' || cache.state.length > 1),
      stale: flowOf(ACTIVITY.stale, !hasNoValue || rules.staleIfError > 0),
      failed: flowOf(ACTIVITY.failed),
    },
    cells: cellsOf(world),
  } as const
}

export interface CacheViewProps {
  readonly system: ReturnType<typeof readSystemView>
}

/** Returns display data for the watched entry's latest refill. */
export const readQueryTimeline = ({ trace }: HerdWorld, _: HerdParams, now: Millis) => ({
  now,
  ...structuredClone(trace),
})

const stateSymbols: Readonly<Record<string, string>> = { fresh: 'o', stale: '!', absent: 'x' }

/** Returns the states of the first 5,000 entries as `Field` symbols. */
export const readKeyGrid = ({ cache, watched }: HerdWorld) => ({
  watched,
  signs: Array.from(
    cache.state.subarray(0, 5000),
    (_, entry) => stateSymbols[topLevelState(stateOf(cache, entry))],
  ).join(''),
})

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, HerdWorld>[] = [
  { key: 'system', tab: 'System', read: readSystemView, first: true },
  { key: 'herd', tab: 'Query timeline', read: readQueryTimeline, first: true },
  { key: 'wall', tab: 'All keys', read: readKeyGrid },
]
