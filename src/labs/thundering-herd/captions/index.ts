import {
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatRoundedDuration,
  pluralize,
} from '../../../base/units.ts'
import { type Caption, type CaptionTone, defineCaption, joinCaptions, selectTone } from '../../../contract/caption.ts'
import type { Numbers, Occurrence, RunState } from '../../../contract/run-state.ts'
import { isRecentFailure } from '../../../kits/failure-notice.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type HerdEvent, type HerdWorld, SLOW_THRESHOLD } from '../model/world.ts'
import { params } from '../params.ts'

export type HerdRunState = RunState<typeof params, HerdWorld>

const { entry, read, refresh } = partRegistry.parts

/** Formats a count, such as “1 query” or “857 queries”. */
export const formatQueries = (count: number): string => `${formatNumber(count)} ${pluralize(count, 'query', 'queries')}`

type Load = Numbers<'running' | 'waiting' | 'cores'> & { readonly wasSlow: boolean }

const describeWaiting = (waiting: number): string =>
  `${formatCount(waiting, 'readers')} ${pluralize(waiting, 'is', 'are')} waiting`
const describeLoad = ({ running, waiting }: Load): string =>
  `The database has **${formatQueries(running)}**, and ${describeWaiting(waiting)}.`
const describeSlowReads = ({ wasSlow }: Load): string =>
  wasSlow ? ` Some reads took over ${formatDuration(SLOW_THRESHOLD)}.` : ''
const judgeLoad = ({ cores, running, waiting, wasSlow }: Load): CaptionTone =>
  selectTone({ failed: running > cores, caution: waiting > 0 || wasSlow })

export const outdated = defineCaption(
  'outdated',
  'failed',
  ({ cachedVersion, latestVersion }: Numbers<'cachedVersion' | 'latestVersion'>) =>
    `Readers get **version ${cachedVersion} of ${latestVersion}**, which was queried before the last write.`,
)

const noRefresher = defineCaption(
  'noRefresher',
  'failed',
  ({ waiting }: Numbers<'waiting'>) => `Your code lets **no reader refresh**, and ${describeWaiting(waiting)}.`,
)

export const down = defineCaption(
  'down',
  ({ isFailing }) => (isFailing ? 'failed' : 'caution'),
  ({ isFailing }: { readonly isFailing: boolean }) =>
    `The database is **down**, ${isFailing ? 'so cache misses fail' : 'but readers still get cached values'}.`,
)

export const crashed = defineCaption(
  'crashed',
  'failed',
  ({ hasDied, lockLeft, waiting }: Numbers<'lockLeft' | 'waiting'> & { readonly hasDied: boolean }) =>
    `The ${hasDied ? 'refresher **crashed**' : 'refresh **failed**'}, ` +
    `but its lock is held for another ${formatRoundedDuration(lockLeft)}; ` +
    `${describeWaiting(waiting)}.`,
)

export const manyEntries = defineCaption(
  'load',
  judgeLoad,
  (load: Load) => describeLoad(load) + describeSlowReads(load),
)

export const stampede = defineCaption(
  'stampede',
  ({ cores, running }) => (running > cores ? 'failed' : 'caution'),
  (figures: Load & Numbers<'copies'> & { readonly isPerServer: boolean }) =>
    `${formatNumber(figures.copies)} readers ran the **same query** at once` +
    (figures.isPerServer ? ': coalescing allows one query per server.' : ', although one is enough.'),
)

type Refill = Load &
  Numbers<'lostAt'> & {
    readonly loss: 'expired' | 'went stale' | 'was deleted'
    readonly progress: 'no query is refilling' | 'a query is refilling' | 'one query refilled'
  }

const refill = defineCaption(
  'refill',
  (figures) => {
    const tone = judgeLoad(figures)
    return tone === 'fine' && figures.progress !== 'one query refilled' ? 'caution' : tone
  },
  (figures: Refill) =>
    `The key ${figures.loss} at ${formatEventTime(figures.lostAt)}, and ${figures.progress} it.` +
    (figures.waiting > 0 ? ` ${describeWaiting(figures.waiting)}.` : '') +
    describeSlowReads(figures),
)

export const hits = defineCaption(
  'hits',
  judgeLoad,
  (figures: Load & { readonly refreshesEarly: boolean; readonly isTtlLong: boolean }) => {
    const { isTtlLong, refreshesEarly, running, waiting } = figures
    // A routine early refresh is too brief for a sentence of its own.
    if (waiting > 0 || running > Number(refreshesEarly))
      return `New readers get a fresh value. ${describeLoad(figures)}${describeSlowReads(figures)}`
    if (figures.wasSlow) return `Every read is a **hit** again.${describeSlowReads(figures)}`
    return (
      'Every read is a ' +
      `**hit**${refreshesEarly ? '. Early refresh tries to renew the key before it expires' : ', and the database is idle'}.` +
      (isTtlLong ? ' The TTL is long: use “Expire the key” to see the expiry now.' : '')
    )
  },
)

export const failedReads = defineCaption(
  'failedReads',
  ({ isFailing }) => (isFailing ? 'failed' : 'caution'),
  ({ failed }: Numbers<'failed'> & { readonly isFailing: boolean }) => `${formatCount(failed, 'reads')} failed so far.`,
)

/** Describes the cache state and the database load, and warns of recently failed reads. */
export function condition(run: HerdRunState): Caption {
  const { failedAt, failing, reads } = run.world
  const fault = describeFault(run)
  if (fault) return fault
  const summary = describeCache(run)
  if (!isRecentFailure(run.now - failedAt, (1000 * run.params.clients) / run.params.readEvery)) return summary
  // A reader that runs its own query times out without taking an edge.
  const failure = run.latest(read.givesUp, read.fails)
  const event = failure?.time === failedAt && summary.event?.part !== refresh.repeats ? failure : summary.event
  return joinCaptions(summary, failedReads({ failed: reads.failed, isFailing: failing }, event))
}

/** Reports a wrong value, or a reason why nobody can refresh the key. */
function describeFault({ latest, now, world }: HerdRunState): Caption | undefined {
  const { cache, failing, queries, readers, rules, trace, versions, watched } = world
  const latestVersion = versions[watched % rules.keys]!
  const { state, version } = trace.history.at(-1)!
  const waiting = readers.used
  const isSingle = cache.state.length === 1
  if (state !== 'absent' && version < latestVersion)
    return outdated({ cachedVersion: version, latestVersion }, latest(read.storesOutdated))
  if (world.code && queries.used === 0 && waiting > 0 && state !== 'fresh' && isSingle)
    return noRefresher({ waiting }, latest(read.waits))
  if (rules.database === 'down')
    return down({ isFailing: failing }, failing ? latest(read.fails, read.givesUp) : latest(read.hits, read.getsOld))
  const lockLeft = world.audit.until[0]! - now
  return isSingle && state === 'absent' && cache.running[0] === 0 && lockLeft > 0
    ? crashed({ lockLeft, waiting, hasDied: world.refreshFailure === 'died' }, latest(read.fails))
    : undefined
}

/** Returns the latest duplicate query, until its stampede has been over for a while or a refresh has needed none. */
function findStampede({ latest, now, world }: HerdRunState): Occurrence<'copies'> | undefined {
  const duplicate = latest(refresh.repeats)
  if (!duplicate) return undefined
  const { filledAt, from } = world.trace.herd
  const isCurrent =
    duplicate.time >= from
      ? world.queries.used > 0 || isRecentFailure(now - Math.min(filledAt, now))
      : filledAt > now && isRecentFailure(now - duplicate.time)
  return isCurrent ? duplicate : undefined
}

function describeCache(run: HerdRunState): Caption {
  const { latest, now, world } = run
  const { cache, queries, readers, rules, trace } = world
  const wasSlow = isRecentFailure(now - world.slowAt)
  const load = { running: queries.used, waiting: readers.used, cores: rules.cores, wasSlow }
  if (cache.state.length > 1) return manyEntries(load, latest(read.queries) ?? latest(read.hits))
  const duplicate = findStampede(run)
  if (duplicate) return stampede({ ...load, ...duplicate.values, isPerServer: rules.scope === 'process' }, duplicate)
  const { from, state } = trace.history.at(-1)!
  const lost = latest(entry.expires, entry.graceEnds, entry.ages, entry.drops, entry.dropsStale)

  if (lost && (state !== 'fresh' || trace.herd.from <= from)) {
    const isDeleted = lost.part === entry.drops || lost.part === entry.dropsStale
    const expiry = lost.part === entry.ages ? 'went stale' : 'expired'
    const loss = isDeleted ? 'was deleted' : expiry
    const pending = cache.running[0]! > 0 ? 'a query is refilling' : 'no query is refilling'
    const progress = state === 'fresh' ? 'one query refilled' : pending
    const report = refill({ ...load, lostAt: lost.time, loss, progress }, lost)
    if (state !== 'fresh' || run.untilRead(report, from)) return report
  }
  const policy = { refreshesEarly: rules.early !== 'never', isTtlLong: rules.ttl > params.ttl.max }
  // The latest query can be a routine refresh that began after the slow reads.
  if (lost && wasSlow && readers.used === 0) return hits({ ...load, ...policy }, lost)
  return hits({ ...load, ...policy }, readers.used > 0 || wasSlow ? latest(read.queries) : latest(read.hits))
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
  stampede: 'The key expired as every client was about to read',
  purge: 'Cache purged',
  write: 'Data written',
  kill: 'Refresher killed',
  tracked: 'One read was sent manually',
  killAll: 'All queries killed',
}

/** Describes an event for the log. */
export const describeEvent = ({ type }: HerdEvent): string | undefined => eventDescriptions[type]
