import type { Millis } from '../../../base/units.ts'
import type { ActivityEntry } from '../../../kits/activity-log.ts'
import { historySlot, oldestHistoryIndex } from '../model/history.ts'
import { LIMITER_COUNT, lanes, limiterIndex } from '../model/lanes.ts'
import type { LimiterWorld } from '../model/world.ts'
import type { LimiterParams } from '../params/index.ts'
import { nextWindowBoundary } from './curve.ts'

const contents = {
  tokens: 'tokens',
  quota: 'tokens',
  queued: 'queued',
  level: 'liquid',
  count: 'counted',
  estimate: 'counted',
} as const

/** More tokens than this are never seen falling at once. */
const MAX_REFILLS = 6

/** Returns what the picture needs to draw the charted limiter's algorithm. */
export function readMechanism(world: LimiterWorld, params: LimiterParams, now: Millis) {
  const { focus, refill } = params
  const content = world.designSlot ? 'counted' : contents[lanes[limiterIndex[focus]]!.kind]
  return {
    content,
    drainRate: content === 'queued' || content === 'liquid' ? refill : NaN,
    untilBoundary: nextWindowBoundary(now, world.rules.at(-1)!) - now,
    ages: focus === 'slidingLog' || focus === 'distributed' ? listAges(world, params, now) : undefined,
    refills: focus === 'tokenBucket' ? listRefills(world, params, now) : [],
  }
}

/** Returns how long ago each allowed call of the last window arrived. */
function listAges({ history }: LimiterWorld, { focus, window }: LimiterParams, now: Millis): readonly Millis[] {
  const ages: Millis[] = []
  for (let index = history.total - 1; index >= oldestHistoryIndex(history); index -= 1) {
    const age = now - history.time[historySlot(index)]!
    if (age >= window) break
    if (history.admitted[historySlot(index)]! & (1 << limiterIndex[focus])) ages.push(age)
  }
  return ages
}

/** Returns the latest moments at which the refill completed a token, newest first. A full bucket gains none. */
function listRefills(
  { history }: LimiterWorld,
  { capacity, refill }: LimiterParams,
  now: Millis,
): readonly ActivityEntry[] {
  const found: ActivityEntry[] = []
  let until = now
  for (let index = history.total - 1; index >= oldestHistoryIndex(history) && found.length < MAX_REFILLS; index -= 1) {
    const time = history.time[historySlot(index)]!
    const level = history.levels[historySlot(index) * LIMITER_COUNT + limiterIndex.tokenBucket]!
    const reached = Math.floor(Math.min(capacity, level + ((until - time) * refill) / 1000))
    for (let token = reached; token > level && found.length < MAX_REFILLS; token -= 1)
      found.push([index, token, time + ((token - level) * 1000) / refill])
    until = time
  }
  return found
}
