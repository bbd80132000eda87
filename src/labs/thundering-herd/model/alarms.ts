import type { Millis } from '../../../base/units.ts'
import type { SimContext } from '../../../sim/model.ts'

/** Maximum delay of an alarm event, so that superseded events do not accumulate in the queue. */
const HORIZON: Millis = 10_000

/**
 * Creates timers for deadlines that change often. Postponing one schedules no event: it fires early and its handler
 * sets it again.
 */
export const createAlarms = (count: number): Float64Array => new Float64Array(count).fill(Infinity)

/** Ensures that `event` fires at or before `due`. Does nothing if `due` is Infinity. */
export function setAlarm<Event>(
  all: Float64Array,
  alarm: number,
  due: Millis,
  event: NoInfer<Event>,
  ctx: Pick<SimContext<unknown, Event>, 'at' | 'now'>,
): void {
  if (due >= all[alarm]!) return
  all[alarm] = Math.max(ctx.now, Math.min(due, ctx.now + HORIZON))
  ctx.at(all[alarm]!, event)
}

/** Clears the alarm and returns true if it is due now. Returns false for a superseded event. */
export function consumeAlarm(all: Float64Array, alarm: number, now: Millis): boolean {
  if (all[alarm] !== now) return false
  all[alarm] = Infinity
  return true
}
