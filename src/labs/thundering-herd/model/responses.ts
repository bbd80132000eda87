import { unlink } from '../../../base/linked-list.ts'
import { removeRow } from '../../../base/table.ts'
import type { Millis } from '../../../base/units.ts'
import { canServeStaleOnError } from '../../../engines/cache/cache.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { recordLatency } from '../../../kits/latencies.ts'
import { MAX_PENDING_RETRIES, retryWait } from '../../../kits/retries.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { addToHistogram, widenHistogram } from './histogram.ts'
import { recordReadStep, trackOutcome } from './tracked-read.ts'
import { ACTIVITY, type HerdContext, type HerdWorld, SLOW_THRESHOLD } from './world.ts'

function completeRead(world: HerdWorld, row: number, failed: boolean, now: Millis): void {
  const { readers, stats } = world
  const waited = Math.round(now - readers.since[row]!)
  recordLatency(world.recent.waits, now, waited)
  world.waits = widenHistogram(world.waits, waited)
  addToHistogram(world.waits, waited)
  if (waited > SLOW_THRESHOLD) {
    world.reads.slow += 1
    world.slowAt = now
  }
  unlink(world.waiting, row)
  unlink(world.followers, row)
  removeRow(readers, row)
  if (failed) stats.recovery = 0
  else if (readers.used === 0 && now > stats.waitsSince) stats.recovery = now - stats.waitsSince
  world.failing = failed
}

/** Completes a read with a value. The value's age counts from `readAt`, the start of its query. */
export function serveRead(
  world: HerdWorld,
  row: number,
  version: number,
  readAt: Millis,
  ctx: HerdContext,
  stale = false,
): void {
  const { readers, reads, stats } = world
  const { now } = ctx
  reads[stale ? 'stale' : readers.since[row]! < now ? 'waited' : 'fresh'] += 1
  if (version < readers.version[row]!) reads.outdated += 1
  if (readers.follows[row] === 1 && readers.entry[row] === world.watched && !stale)
    ctx.recordPart(partRegistry.parts.refresh.wakes, now - readers.since[row]!)
  stats.oldest = Math.max(stats.oldest, now - readAt)
  recordActivity(world.activity, stale ? ACTIVITY.stale : ACTIVITY.fresh, now)
  recordLatency(world.recent.ages, now, now - readAt)
  trackOutcome(world, row, ctx, stale ? 'got a stale value' : 'got its value', stale ? 'caution' : 'fine')
  completeRead(world, row, false, now)
}

/** Completes a read with the cached value. */
export function serveCached(world: HerdWorld, row: number, stale: boolean, ctx: HerdContext): void {
  const { cost, storedAt, version } = world.cache
  const entry = world.readers.entry[row]!
  serveRead(world, row, version[entry]!, storedAt[entry]! - cost[entry]!, ctx, stale)
}

/** Fails a read and schedules a retry if the client is configured for one. */
export function failRead(world: HerdWorld, row: number, ctx: HerdContext): void {
  const { readers, reads, rules } = world
  const attempt = readers.attempt[row]!
  const retries = attempt > 1 || ctx.random.retries.bernoulli(rules.retryShare)
  if (retries && attempt <= rules.retryAttempts && reads.returning < MAX_PENDING_RETRIES) {
    const wait = retryWait(rules, attempt, ctx.random.retries)
    reads.returning += 1
    ctx.after(wait, { type: 'retry', key: readers.key[row]!, attempt: attempt + 1 })
  }
  if (readers.follows[row] === 1)
    recordReadStep(world, ctx, partRegistry.parts.read.givesUp, readers.read[row]!, ctx.now - readers.since[row]!)
  reads.failed += 1
  recordActivity(world.activity, ACTIVITY.failed, ctx.now)
  world.failedAt = ctx.now
  trackOutcome(world, row, ctx, 'failed', 'failed')
  completeRead(world, row, true, ctx.now)
}

/** After a failed query, serves the old value if stale-if-error allows it, and otherwise fails the read. */
export function serveStaleOrFail(world: HerdWorld, row: number, ctx: HerdContext): void {
  const { cache, readers, rules } = world
  if (canServeStaleOnError(cache, rules.staleIfError, readers.entry[row]!, ctx.now)) serveCached(world, row, true, ctx)
  else failRead(world, row, ctx)
}
