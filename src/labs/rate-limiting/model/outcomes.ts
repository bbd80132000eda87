import type { Millis } from '../../../base/units.ts'
import type { RateLimitDecision } from '../../../engines/rate-limit/decision.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { branchKeys, selectedBranch } from '../diagrams/algorithm-flow.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { forwardCall } from './backend.ts'
import { delaysOf, historySlot, storeDecision } from './history.ts'
import { limiterIndex } from './lanes.ts'
import { countAllowedAfter, recordAllowedUnits } from './metrics.ts'
import { isTracked, trackDecision } from './tracked-call.ts'
import { outcomeCode } from './users.ts'
import type { LimiterContext, LimiterWorld } from './world.ts'

const pathOf = (branch: string, last: string): readonly number[] =>
  ['Asks', 'Checks', last].map((edge) => partRegistry.parts.algorithm[branch + edge]!)

/** The parts that a call takes through each algorithm's branch of the flowchart. */
const paths = new Map(
  branchKeys.map((key) => [key, { allowed: pathOf(key, 'Allows'), rejected: pathOf(key, 'Rejects') }]),
)

function recordPath(ctx: LimiterContext, call: number, decision: RateLimitDecision): readonly number[] | undefined {
  const branch = selectedBranch(ctx.params)
  if (!branch) return undefined
  const path = paths.get(branch)![decision.allowed ? 'allowed' : 'rejected']
  // A gateway that cannot reach its server knows neither value.
  for (const part of path) ctx.recordPart(part, call, decision.remaining || 0, decision.retryAfter || 0)
  return path
}

/** Records a limiter's decision in the totals, statistics and history. `units` is 0 if the call is released later. */
export function recordDecision(
  world: LimiterWorld,
  ctx: LimiterContext,
  lane: number,
  call: number,
  user: number,
  index: number,
  decision: RateLimitDecision,
  units: number,
): void {
  const { burst, stats, totals, history } = world
  const { now, params } = ctx
  const admitted = decision.allowed
  const isSelected = lane === limiterIndex[params.focus]
  const path = isSelected && index >= 0 && params.limiting ? recordPath(ctx, call, decision) : undefined
  if (isTracked(world, lane, call)) trackDecision(world, ctx, admitted, decision.delay, path?.slice())
  if (!admitted) world.rejectedAt[lane] = now
  const column = admitted ? totals.admitted : totals.refused
  column[lane] = (column[lane] as number) + 1
  if (user === 1) {
    const first = admitted ? totals.admittedFirst : totals.refusedFirst
    first[lane] = (first[lane] as number) + 1
  }
  if (isSelected) {
    recordActivity(world.passing, outcomeCode(user === 1, admitted), now)
    if (user === 1) totals[admitted ? 'followedFirst' : 'droppedFirst'] += 1
    else totals[admitted ? 'followedOthers' : 'droppedOthers'] += 1
    // If a user's design replaces the limiter, that design decides which calls reach the backend.
    if (admitted && !(world.designSlot && params.limiting)) forwardCall(world, ctx, call, user, decision.delay)
  }
  if (admitted && call >= burst.first && call < burst.first + burst.calls) burst.allowed[lane]! += 1
  if (index < 0) return
  storeDecision(history, index, lane, admitted)
  const delays = delaysOf(history, lane)
  if (delays) delays[historySlot(index)] = decision.delay
  const own = admitted ? stats.admitted : stats.refused
  own[lane] = (own[lane] as number) + 1
  if (!admitted || units <= 0) return
  recordAllowedUnits(stats, lane, now, params.window, units)
  if (now - stats.since < params.window) recordSpanningPeak(world, lane, now - params.window)
}

/**
 * Records the calls allowed in a window that spans a reset of the statistics, so that changing a setting hides no peak.
 */
function recordSpanningPeak({ earlierStats, stats, totals }: LimiterWorld, lane: number, from: Millis): void {
  if (earlierStats.length === 0) return
  const units = earlierStats.reduce((sum, each) => sum + countAllowedAfter(each, lane, from), 0)
  totals.earlierPeak[lane] = Math.max(totals.earlierPeak[lane]!, units + countAllowedAfter(stats, lane, from))
}
