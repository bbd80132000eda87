import { NONE, rowsOf, unlink } from '../../../base/linked-list.ts'
import { removeRow } from '../../../base/table.ts'
import { recordRefreshEnd, store } from '../../../engines/cache/cache.ts'
import { canStore, releaseRefreshLock } from '../../../engines/cache/refresh-locks.ts'
import { resetLock } from '../../../engines/lock/service-operations.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { reportRefresh } from '../design/code.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { lookUpKey, syncEntry } from './reads.ts'
import { serveRead, serveStaleOrFail } from './responses.ts'
import { traceQueryEnd } from './trace.ts'
import { recordReadStep } from './tracked-read.ts'
import { ACTIVITY, type HerdContext, type HerdWorld } from './world.ts'

const { read: flow, refresh } = partRegistry.parts

/** Removes a finished or failed query and completes its refresh. */
export function endQuery(world: HerdWorld, row: number, result: 'value' | 'error', ctx: HerdContext): void {
  if (world.queries.since[row]! >= world.untestedSince) world.untestedSince = NaN
  unlink(world.running, row)
  removeRow(world.queries, row)
  endRefresh(world, row, result, ctx)
}

/** Completes a refresh. After a crash, the query keeps running and a shared lock stays held until it expires. */
export function endRefresh(world: HerdWorld, row: number, result: 'value' | 'error' | 'died', ctx: HerdContext): void {
  const { audit, cache, queries, readers, rules } = world
  const { now } = ctx
  if (queries.orphan[row] === 1) return
  queries.orphan[row] = 1
  const entry = queries.entry[row]!
  const lock = queries.lock[row]!
  const reader = queries.reader[row]!
  const succeeded = result === 'value'
  if (!succeeded) world.refreshFailure = result === 'error' && rules.database === 'down' ? 'down' : result
  const stored = succeeded && storeResult(world, row, ctx)
  const respond = (to: number): void =>
    succeeded ? serveRead(world, to, queries.version[row]!, queries.since[row]!, ctx) : serveStaleOrFail(world, to, ctx)
  if (stored) recordActivity(world.activity, ACTIVITY.result, now)
  else recordReadStep(world, ctx, succeeded ? flow.discards : flow.fails, queries.read[row]!, now - queries.since[row]!)
  if (result === 'error') world.pausedUntil[entry] = now + rules.refreshPause
  if (entry === world.watched) traceQueryEnd(world.trace, queries.number[row]!, queries.since[row]!, stored, now)
  recordRefreshEnd(cache, rules, entry, now)
  syncEntry(world, entry, ctx)
  if (readers.generation[reader] === queries.readerGeneration[row]) respond(reader)
  if (world.code && result !== 'died') reportRefresh(world, entry, succeeded, ctx)
  if (lock === NONE) return
  // The Rails profile models race_condition_ttl as a lock, which stays held after a failed refresh.
  const staysLocked = result === 'died' || (result === 'error' && rules.extendsGrace)
  if (staysLocked && lock < rules.keys) {
    ctx.at(Math.max(now, world.refreshers.locks.locks[lock]!.deadline), { type: 'unlocked', lock })
    return
  }
  releaseRefreshLock(world.refreshers, queries.server[row]!, queries.key[row]!, queries.number[row]!, now)
  if (audit.holder[lock] === queries.number[row]) audit.until[lock] = 0
  for (const follower of succeeded || rules.sharesError ? rowsOf(world.followers, lock) : []) {
    // Waiting readers still get a result that could not be cached, unless they started after a write. Go's
    // singleflight behaves this way after Forget.
    if (succeeded && !stored && readers.version[follower]! > queries.version[row]!) continue
    if (succeeded) recordReadStep(world, ctx, flow.woken, readers.read[follower]!, now - readers.since[follower]!)
    respond(follower)
  }
  wakeWaiters(world, lock, ctx)
}

/** Caches a query's result if permitted. Returns whether it was stored. */
function storeResult(world: HerdWorld, row: number, ctx: HerdContext): boolean {
  const { cache, queries, refreshers, rules, versions } = world
  const { now, random } = ctx
  const entry = queries.entry[row]!
  const key = queries.key[row]!
  const version = queries.version[row]!
  ctx.because(queries.event[row]!)
  if (entry === world.watched) ctx.recordPart(refresh.value, now - queries.since[row]!)
  if (queries.stores[row] === 0 || !canStore(refreshers, rules, key, queries.number[row]!, now)) return false
  store(cache, rules, entry, version, now - queries.since[row]!, random.jitter.uniform(), now)
  syncEntry(world, entry, ctx)
  if (rules.extendsGrace) {
    // Storing a value ends any expiry extension (Rails race_condition_ttl) left by a failed refresh.
    resetLock(refreshers.locks, key, now)
    world.audit.until[key] = 0
  }
  const outdated = version < versions[key]!
  if (outdated) recordReadStep(world, ctx, flow.storesOutdated, queries.read[row]!, version, versions[key])
  else recordReadStep(world, ctx, flow.stores, queries.read[row]!, now - queries.since[row]!)
  if (outdated && rules.scope === 'lease') world.violations.outdated += 1
  if (entry === world.watched) ctx.recordPart(refresh.stores, cache.expiresAt[entry]! - now)
  return true
}

/** Repeats the lookup for a lock's waiters in order, until one acquires the lock or finds it held. */
export function wakeWaiters(world: HerdWorld, lock: number, ctx: HerdContext): void {
  const { first } = world.followers
  while (first[lock] !== NONE) if (lookUpKey(world, first[lock]!, ctx) === lock) return
}
