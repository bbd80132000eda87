import type { Millis } from '../base/units.ts'
import { UNFINISHED } from '../contract/chart.ts'
import { HELD_BY_CALLER, type Requests, USER } from './requests/calls.ts'

/** No request is overdue sooner. The labs' default timeouts are at most this long. */
export const MIN_OVERDUE_AGE: Millis = 10_000
/** An exponential service time exceeds this multiple of its mean twice in a billion requests. */
export const TAIL_FACTOR = 20

/** The age above which a request is overdue, given the time that it normally takes. */
export const overdueAge = (normal: Millis): Millis => Math.max(MIN_OVERDUE_AGE, TAIL_FACTOR * normal)

/** Counts the user requests in flight that were sent before `time`. */
export function countSentBefore({ calls }: Requests, time: Millis): number {
  const { caller, held, sentAt } = calls
  let count = 0
  for (let row = 0; row < held.length; row += 1)
    if ((held[row]! & HELD_BY_CALLER) !== 0 && caller[row] === USER && sentAt[row]! < time) count += 1
  return count
}

interface Counted<World> {
  readonly count: number
  readonly world: World
}

/** The worst case of a number of failures. */
export const asFailures = (value: number, { count }: Counted<unknown>): number => value + count

/** The worst case of a latency, which has no upper bound. */
export const asLatency = (): number => UNFINISHED

/** The worst case of the ratio of successes among `completed` requests. */
export const asSuccessRate =
  <World>(completed: (world: World) => number) =>
  (value: number, { count, world }: Counted<World>): number =>
    ((value || 0) * completed(world)) / (completed(world) + count)

/** The worst case of the ratio of failures among `completed` requests. */
export const asFailureRate =
  <World>(completed: (world: World) => number) =>
  (value: number, { count, world }: Counted<World>): number =>
    ((value || 0) * completed(world) + count) / (completed(world) + count)
