import { createLinkedLists } from '../../../base/linked-list.ts'
import { intRingBuffer } from '../../../base/ring-buffer.ts'
import { table } from '../../../base/table.ts'
import type { Millis } from '../../../base/units.ts'
import type { HasCode } from '../../../design/code/project.ts'
import { createCache } from '../../../engines/cache/cache.ts'
import { createRefreshLocks } from '../../../engines/cache/refresh-locks.ts'
import { createActivityLog } from '../../../kits/activity-log.ts'
import { createLatencies } from '../../../kits/latencies.ts'
import { createTracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import { type HerdParams, params, resolveCacheSettings } from '../params.ts'
import { createAlarms } from './alarms.ts'
import { createHistogram } from './histogram.ts'
import { createSharedService } from './shared-service.ts'
import { createTrace } from './trace.ts'

/** Simulation events. Table rows are reused, so events carry the row's generation to detect staleness. */
export type HerdEvent =
  | { readonly type: 'arrive'; readonly generation: number }
  | { readonly type: 'retry'; readonly key: number; readonly attempt: number }
  | { readonly type: 'crowd'; readonly arrived: number; readonly spread: Millis }
  | { readonly type: 'poll' | 'bypass' | 'refused' | 'crash'; readonly row: number; readonly generation: number }
  | { readonly type: 'age'; readonly entry: number }
  | { readonly type: 'unlocked'; readonly lock: number }
  | { readonly type: 'write'; readonly key: number }
  | { readonly type: 'done' | 'timeout' | 'expire' | 'purge' | 'kill' | 'killAll' | 'tracked' }
  | { readonly type: 'stampede'; readonly spread: Millis }

/** Names of the random streams. */
export const streams = [
  'arrivals',
  'crowd',
  'routing',
  'early',
  'jitter',
  'work',
  'faults',
  'retries',
  'polls',
] as const
export type HerdContext = SimContext<HerdParams, HerdEvent, (typeof streams)[number]>

/** A read that waits longer than this counts as slow. */
export const SLOW_THRESHOLD: Millis = 200

/** The kinds in the activity log. */
export const ACTIVITY = { read: 0, miss: 1, query: 2, result: 3, fresh: 4, stale: 5, failed: 6 } as const

const intColumn = new Int32Array()
const floatColumn = new Float64Array()
const flag = new Uint8Array()

/** Columns shared by reads and queries. `version` is the database version when the read or query started. */
const readColumns = {
  read: floatColumn,
  key: intColumn,
  server: intColumn,
  entry: intColumn,
  since: floatColumn,
  version: intColumn,
}

const entriesOf = ({ cacheIn, keys, servers }: HerdParams): number => (cacheIn === 'server' ? keys * servers : keys)

/** Returns the zero-based index of the entry shown in views and diagrams. */
export const selectedEntryIndex = (values: HerdParams): number => Math.min(values.watched, entriesOf(values)) - 1

/** Creates an empty cache and an idle database. Shared locks are indexed by key, followed by the per-process locks. */
export function createWorld(values: HerdParams) {
  const { keys, servers } = values
  const entries = entriesOf(values)
  const locks = keys * (1 + servers)
  return {
    rules: resolveCacheSettings(values),
    loadGeneration: 0,
    killsNext: false,
    cache: createCache(entries),
    refreshers: createRefreshLocks(servers, keys),
    pausedUntil: new Float64Array(entries),
    /** By key: the version in the database, and the one that was last queried. */
    versions: new Int32Array(keys).fill(1),
    queried: new Int32Array(keys),
    /** Pending reads. `waiting` lists them by age, and `followers` by the lock that they wait for. */
    readers: table({ ...readColumns, attempt: flag, follows: flag }),
    waiting: createLinkedLists(1),
    followers: createLinkedLists(locks),
    queries: table({
      ...readColumns,
      number: intColumn,
      event: floatColumn,
      work: floatColumn,
      /** Row and generation of the reader that started the query. */
      reader: intColumn,
      readerGeneration: intColumn,
      lock: intColumn,
      stores: flag,
      duplicate: flag,
      /** Set when the refresher has crashed, so the query's result will be discarded. */
      orphan: flag,
    }),
    running: createLinkedLists(1),
    database: { service: createSharedService(), queue: intRingBuffer() },
    alarms: { done: createAlarms(1), timeout: createAlarms(1), age: createAlarms(entries) },
    reads: { all: 0, fresh: 0, stale: 0, waited: 0, failed: 0, slow: 0, outdated: 0, returning: 0 },
    stats: { queries: 0, duplicates: 0, peakConcurrency: 0, oldest: 0, waitsSince: 0, recovery: 0 },
    /** Whether the last completed read failed. Recovery requires a successful read. */
    failing: false,
    /** When a read last failed, or NaN if none has. */
    failedAt: NaN,
    /** When a read last timed out, and the timeout that applied. */
    timeout: { at: NaN, after: 0 },
    /** Why a refresh last failed. */
    refreshFailure: 'error' as 'down' | 'died' | 'error',
    /** When the latest read of a flash crowd arrived, or NaN. */
    crowdAt: NaN,
    /** When the load or the recompute time last rose, until a query that began after it has ended. Otherwise NaN. */
    untestedSince: NaN,
    /** When a slow read last ended, or NaN if none has. */
    slowAt: NaN,
    /** First query number and peak concurrency since the database was last idle. */
    busy: { first: 0, peak: 0 },
    recent: { waits: createLatencies(), ages: createLatencies(), queries: createLatencies() },
    waits: createHistogram(10, params.patience.max),
    /** Tracked independently of the engine for the invariants. */
    audit: { holder: new Int32Array(locks), until: new Float64Array(locks), maxTtl: 0 },
    violations: { exclusion: 0, outdated: 0, age: 0 },
    watched: selectedEntryIndex(values),
    tracking: createTracking(),
    trace: createTrace(),
    activity: createActivityLog(),
  }
}

export type HerdWorld = ReturnType<typeof createWorld> & HasCode

export const countServedReads = ({ reads }: HerdWorld): number => reads.fresh + reads.stale + reads.waited
