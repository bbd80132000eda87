import { recordActivity } from '../../../kits/activity-log.ts'
import { storeDecision } from './history.ts'
import { limiterIndex } from './lanes.ts'
import { recordAllowedUnits } from './metrics.ts'
import type { LimiterContext, LimiterWorld } from './world.ts'

/** The activity code of a decision about a call from user 1 or from another user. */
export const decisionCode = (isFirst: boolean, admitted: boolean): number => (isFirst ? 0 : 2) + (admitted ? 0 : 1)

/** Records a limiter's decision in the totals, statistics and history. `units` is 0 if the call is released later. */
export function recordDecision(
  world: LimiterWorld,
  ctx: LimiterContext,
  lane: number,
  user: number,
  index: number,
  admitted: boolean,
  units: number,
): void {
  const { stats, totals, history } = world
  const { now, params } = ctx
  const column = admitted ? totals.admitted : totals.refused
  column[lane] = (column[lane] as number) + 1
  if (user === 1) {
    const first = admitted ? totals.admittedFirst : totals.refusedFirst
    first[lane] = (first[lane] as number) + 1
  }
  if (lane === limiterIndex[params.focus]) {
    recordActivity(world.passing, decisionCode(user === 1, admitted), now)
    if (user === 1) totals[admitted ? 'followedFirst' : 'droppedFirst'] += 1
    else totals[admitted ? 'followedOthers' : 'droppedOthers'] += 1
  }
  if (index < 0) return
  storeDecision(history, index, lane, admitted)
  const own = admitted ? stats.admitted : stats.refused
  own[lane] = (own[lane] as number) + 1
  if (admitted && units > 0) recordAllowedUnits(stats, lane, now, params.window, units)
}
