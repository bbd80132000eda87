import { append, NONE, unlink } from '../../../base/linked-list.ts'
import { dequeue, enqueue } from '../../../base/ring-buffer.ts'
import { addRow } from '../../../base/table.ts'
import type { Millis } from '../../../base/units.ts'
import { lookup, nextExpiry, recordRefreshStart, stateOf } from '../../../engines/cache/cache.ts'
import { isLockRequired, tryStartRefresh } from '../../../engines/cache/refresh-locks.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { recordLatency } from '../../../kits/latencies.ts'
import { stepValue } from '../../../machine/edge-log.ts'
import { topLevelState } from '../../../machine/machine.ts'
import { decideRead } from '../design/code.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { HerdParams } from '../params.ts'
import { setAlarm } from './alarms.ts'
import { failRead, serveCached } from './responses.ts'
import { addJob, nextCompletionTime } from './shared-service.ts'
import { traceEntryState, traceQueryStart } from './trace.ts'
import { recordReadStep } from './tracked-read.ts'
import { ACTIVITY, type HerdContext, type HerdWorld } from './world.ts'

const { entry: machine, read: flow, refresh } = partRegistry.parts
const lookupParts = {
  fresh: flow.hits,
  early: flow.early,
  stale: flow.stale,
  expired: flow.misses,
  nothing: flow.misses,
}

/** Limit on waiting readers, and on queries in the database. Further ones are rejected. */
export const MAX_CONCURRENT = 30_000
const REJECTION_DELAY: Millis = 4

/** Returns the relative speed of a database core, where 1 is normal. */
export const coreSpeed = ({ database }: HerdParams): number => (database === 'slow' ? 0.25 : 1)

/** Call after every cache operation. Resets the expiry timer and records the watched entry's transitions. */
export function syncEntry(world: HerdWorld, entry: number, ctx: HerdContext): void {
  const { alarms, cache, rules, trace } = world
  const { count, edges } = cache.trail
  setAlarm(alarms.age, entry, nextExpiry(cache, rules, entry), { type: 'age', entry }, ctx)
  if (entry !== world.watched || count === 0) return
  const key = (entry % rules.keys) + 1
  for (let step = 0; step < count; step += 1)
    ctx.recordPart(machine[edges[step]!], key, stepValue(cache.trail, step, 1))
  if (trace.history.at(-1)!.state === 'fresh') trace.expiredBy = ctx.number
  traceEntryState(trace, topLevelState(stateOf(cache, entry)), cache.version[entry]!, ctx.now)
}

/**
 * Reads a key through a random server. Retries use a separate random stream, so that compared runs get the same
 * traffic.
 */
export function startCacheRead(world: HerdWorld, key: number, attempt: number, ctx: HerdContext): void {
  const { readers, rules } = world
  const { now, random } = ctx
  if (readers.used === 0 && !world.failing) world.stats.waitsSince = now
  const row = addRow(readers)
  const generation = readers.generation[row]
  const server = (attempt > 1 ? random.retries : random.routing).below(rules.servers)
  world.reads.all += 1
  recordActivity(world.activity, ACTIVITY.read, now)
  readers.read[row] = world.reads.all
  readers.key[row] = key
  readers.server[row] = server
  readers.entry[row] = rules.cacheIn === 'server' ? server * rules.keys + key : key
  readers.since[row] = now
  readers.version[row] = world.versions[key]!
  readers.attempt[row] = attempt
  readers.follows[row] = 0
  lookUpKey(world, row, ctx)
  if (readers.generation[row] !== generation) return
  recordActivity(world.activity, ACTIVITY.miss, now)
  append(world.waiting, 0, row)
  setAlarm(world.alarms.timeout, 0, now + rules.patience, { type: 'timeout' }, ctx)
  if (readers.used > MAX_CONCURRENT) failRead(world, row, ctx)
}

/** Looks up a reader's key and serves, queries or waits. Returns the lock that it now holds or waits for, or `NONE`. */
export function lookUpKey(world: HerdWorld, row: number, ctx: HerdContext): number {
  const { cache, readers, refreshers, rules, stats } = world
  const { now } = ctx
  const entry = readers.entry[row]!
  const found = lookup(cache, rules, entry, ctx.random.early.exponential(1), now)
  const servable = found !== 'expired' && found !== 'nothing'
  if (cache.trail.count > 0) syncEntry(world, entry, ctx)
  if (readers.follows[row] === 1) recordReadStep(world, ctx, flow.looksAgain, readers.read[row]!)
  if (readers.follows[row] === 1 && entry === world.watched) ctx.recordPart(refresh.again)
  const decision = world.code && decideRead(world, entry, ctx)
  const isEarly = found === 'fresh' && decision !== undefined && decision !== 'serve'
  recordReadStep(world, ctx, lookupParts[isEarly ? 'early' : found], readers.read[row]!, cache.expiresAt[entry]! - now)
  if (decision === 'wait') return waitForRefresh(world, row, NONE, ctx)
  if (decision === 'refresh') {
    startQuery(world, row, NONE, true, ctx)
    return NONE
  }
  if (found !== 'fresh' && decision === undefined) {
    const key = readers.key[row]!
    const server = readers.server[row]!
    const lock = !isLockRequired(rules, found)
      ? NONE
      : rules.scope === 'process'
        ? (server + 1) * rules.keys + key
        : key
    const paused = servable && now < world.pausedUntil[entry]!
    if (!paused && tryStartRefresh(refreshers, rules, server, key, stats.queries + 1, found, now)) {
      startQuery(world, row, lock, true, ctx)
      if (!servable || !rules.background) return lock
    } else if (!servable) return waitForRefresh(world, row, lock, ctx)
  }
  if (found !== 'fresh') {
    recordReadStep(world, ctx, flow.getsOld, readers.read[row]!, now - cache.storedAt[entry]!)
    if (entry === world.watched) ctx.recordPart(refresh.old, now - cache.storedAt[entry]!)
  }
  if (now > cache.storedAt[entry]! + world.audit.maxTtl + rules.grace) world.violations.age += 1
  serveCached(world, row, found === 'stale' || found === 'expired', ctx)
  return NONE
}

function waitForRefresh(world: HerdWorld, row: number, lock: number, ctx: HerdContext): number {
  const { readers, rules } = world
  const generation = readers.generation[row]!
  recordReadStep(world, ctx, flow.waits, readers.read[row]!)
  if (readers.entry[row] === world.watched) ctx.recordPart(refresh.wait)
  if (readers.follows[row] === 0 && rules.followerPatience > 0)
    ctx.after(rules.followerPatience, { type: 'bypass', row, generation })
  readers.follows[row] = 1
  if (rules.followers === 'joined') {
    append(world.followers, lock, row)
    return lock
  }
  unlink(world.followers, row)
  const jitter = rules.pollJitter * (2 * ctx.random.polls.uniform() - 1)
  if (rules.followers === 'polling') ctx.after(rules.poll * (1 + jitter), { type: 'poll', row, generation })
  else failRead(world, row, ctx)
  return NONE
}

/** Starts a database query, which reads the version that is current at its start. */
export function startQuery(world: HerdWorld, reader: number, lock: number, stores: boolean, ctx: HerdContext): void {
  const { cache, queries, readers, rules } = world
  const { now, random } = ctx
  const row = addRow(queries)
  const generation = queries.generation[row]!
  for (const column of ['read', 'key', 'server', 'entry'] as const) queries[column][row] = readers[column][reader]!
  queries.since[row] = now
  queries.event[row] = ctx.number
  queries.version[row] = world.versions[queries.key[row]!]!
  queries.work[row] = rules.recomputeTime * (1 + rules.recomputeVariation * (2 * random.work.uniform() - 1))
  queries.reader[row] = reader
  queries.readerGeneration[row] = readers.generation[reader]!
  queries.lock[row] = lock
  queries.stores[row] = Number(stores)
  queries.orphan[row] = 0
  readers.follows[reader] = 0
  unlink(world.followers, reader)
  append(world.running, 0, row)
  if (stores) recordReadStep(world, ctx, flow.queries, queries.read[row]!, cache.running[queries.entry[row]!])
  else recordReadStep(world, ctx, flow.bypasses, queries.read[row]!, now - readers.since[reader]!)
  countQuery(world, row, ctx)
  recordRefreshStart(cache, rules, queries.entry[row]!, now)
  syncEntry(world, queries.entry[row]!, ctx)
  const dies = random.faults.bernoulli(rules.crashShare) || world.killsNext
  world.killsNext = false
  if (dies) ctx.after(queries.work[row]! / 2, { type: 'crash', row, generation })
  const refused = rules.database === 'down' || world.database.service.jobs + world.database.queue.size >= MAX_CONCURRENT
  if (refused) ctx.after(REJECTION_DELAY, { type: 'refused', row, generation })
  else enqueue(world.database.queue, row)
  dispatchQueries(world, ctx)
}

/** A query is a duplicate when a live refresher already computes the same version for the same entry. */
function countQuery(world: HerdWorld, row: number, ctx: HerdContext): void {
  const { audit, busy, cache, queried, queries, rules, stats, trace } = world
  const entry = queries.entry[row]!
  const key = queries.key[row]!
  const lock = queries.lock[row]!
  const duplicate = cache.running[entry]! > 0 && queried[key] === queries.version[row]
  queried[key] = queries.version[row]!
  stats.queries += 1
  stats.duplicates += Number(duplicate)
  stats.peakConcurrency = Math.max(stats.peakConcurrency, queries.used)
  queries.number[row] = stats.queries
  queries.duplicate[row] = Number(duplicate)
  if (queries.used === 1) Object.assign(busy, { first: stats.queries, peak: 0 })
  busy.peak = Math.max(busy.peak, queries.used)
  recordActivity(world.activity, ACTIVITY.query, ctx.now)
  recordLatency(world.recent.queries, ctx.now, queries.work[row]!)
  if (lock !== NONE) {
    if (ctx.now < audit.until[lock]!) world.violations.exclusion += 1
    audit.holder[lock] = stats.queries
    audit.until[lock] = rules.scope === 'process' ? Infinity : ctx.now + rules.lockTtl
  }
  if (entry !== world.watched) return
  if (trace.history.at(-1)!.state !== 'fresh' && trace.expiredBy < ctx.number) ctx.because(trace.expiredBy)
  traceQueryStart(trace, stats.queries, ctx.now)
  if (!duplicate) ctx.recordPart(refresh.gets)
  ctx.recordPart(duplicate ? refresh.repeats : refresh.queries, cache.running[entry]! + 1)
}

/** Starts as many queued queries as the database allows, and schedules the next completion. */
export function dispatchQueries({ alarms, database, queries, rules }: HerdWorld, ctx: HerdContext): void {
  const { queue, service } = database
  while (queue.size > 0 && (rules.databaseKind === 'shared' || service.jobs < rules.cores)) {
    const row = dequeue(queue)
    addJob(service, row, queries.work[row]!, rules.cores, coreSpeed(rules), ctx.now)
  }
  setAlarm(alarms.done, 0, nextCompletionTime(service, rules.cores, coreSpeed(rules)), { type: 'done' }, ctx)
}
