import { formatCount, formatNumber, formatRoundedDuration, type Millis, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { addFailureNotice } from '../../kits/failure-notice.ts'
import type { HerdEvent, HerdWorld } from './model/world.ts'
import { params } from './params.ts'

/** How long the caption reports a refill, which can be over too quickly to read. */
const REFILL_NOTICE: Millis = 3000

/** Formats a count, such as “1 query” or “857 queries”. */
export const formatQueries = (count: number): string => `${formatNumber(count)} ${pluralize(count, 'query', 'queries')}`

/** Describes the cache state and the database load, and warns of recently failed reads. */
export function caption(state: RunState<typeof params, HerdWorld>): Caption {
  const { failedAt, reads } = state.world
  return addFailureNotice(
    describeCache(state),
    state.now - failedAt,
    `${formatCount(reads.failed, 'reads')} failed so far.`,
  )
}

function describeCache({ now, world }: RunState<typeof params, HerdWorld>): Caption {
  const { cache, queries, readers, rules, trace, versions, watched } = world
  const current = versions[watched % rules.keys]!
  const { from, state, version } = trace.history.at(-1)!
  const waiting = `${formatCount(readers.used, 'readers')} ${pluralize(readers.used, 'is', 'are')} waiting`
  const load = `The database has **${formatQueries(queries.used)}**, and ${waiting}.`
  const tone = queries.used > rules.cores ? 'failed' : readers.used > 0 ? 'caution' : 'fine'
  if (state !== 'absent' && version < current)
    return {
      tone: 'failed',
      text: `Readers get **version ${version} of ${current}**, which was queried before the last write.`,
    }
  if (world.code && queries.used === 0 && readers.used > 0 && state !== 'fresh' && cache.state.length === 1)
    return { tone: 'failed', text: `Your code lets **no reader refresh**, and ${waiting}.` }
  if (rules.database === 'down')
    return world.failing
      ? { tone: 'failed', text: 'The database is **down**, so cache misses fail.' }
      : { tone: 'caution', text: 'The database is **down**, but readers still get cached values.' }
  if (cache.state.length > 1) return { tone, text: load }
  if (state === 'stale') return { tone: 'caution', text: `The key is stale, but may be served. ${load}` }
  // A query that replaces a crashed one is not a duplicate, because the two do not overlap.
  const hasDuplicates = trace.herd.bars.some((bar, n, bars) => n > 0 && bar.from < bars[n - 1]!.to)
  const perServer = rules.scope === 'process' && hasDuplicates ? ' Coalescing allows one query per server.' : ''
  const isRefill = trace.history.at(-2)?.state === 'absent' && trace.herd.from <= from
  // One wording lasts until the duplicates have finished, so that its figures follow the picture down to zero.
  if (state === 'fresh' && isRefill && (queries.used > 0 || now - from < REFILL_NOTICE))
    return {
      tone,
      text: `The key was absent, and ${hasDuplicates ? 'duplicate queries' : 'one query'} refilled it. ${load}${perServer}`,
    }
  // A routine early refresh is too brief for a caption of its own.
  const isRoutine = rules.early !== 'never' && queries.used === 1 && readers.used === 0
  if (state === 'fresh' && queries.used > 0 && !isRoutine)
    return { tone, text: `New readers get a fresh value. ${load}${perServer}` }
  const hint = rules.ttl > params.ttl.max ? ' The TTL is long: use “Expire the key” to see the expiry now.' : ''
  if (state === 'fresh' && rules.early !== 'never')
    return { tone, text: `Every read is a **hit**. Early refresh tries to renew the key before it expires.${hint}` }
  if (state === 'fresh') return { tone, text: `Every read is a **hit**, and the database is idle.${hint}` }
  const gone = `The key has been absent since ${formatRoundedDuration(from)}.`
  const copies = cache.running[0]!
  if (copies > 1)
    return {
      tone,
      text: `${gone} **${formatNumber(copies)} readers** are recomputing it, although one is enough.${perServer}`,
    }
  const locked = world.audit.until[0]! - now
  if (copies > 0 || locked <= 0) return { tone, text: `${gone} ${load}` }
  return {
    tone: 'failed',
    text: `The refresher **crashed**, but its lock is held for another ${formatRoundedDuration(locked)}; ${waiting}.`,
  }
}

export const eventDescriptions: Readonly<Record<HerdEvent['type'], string>> = {
  arrive: 'A client sent a read',
  retry: 'A client retried',
  crowd: 'A flash crowd read arrived',
  poll: 'A waiting reader polled the cache',
  bypass: 'A reader timed out waiting for the lock',
  refused: 'The database rejected a query',
  crash: 'A refresher crashed',
  age: 'An entry’s expiry timer fired',
  unlocked: 'A crashed refresher’s lock expired',
  done: 'The database checked for finished queries',
  timeout: 'A read timeout was due',
  expire: 'Expired manually',
  purge: 'Cache purged',
  write: 'Data written',
  kill: 'Refresher killed',
  tracked: 'One read was sent manually',
  killAll: 'All queries killed',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: HerdEvent): string | undefined => eventDescriptions[type]
