import type { Millis } from '../../../base/units.ts'
import { type CallHistory, delaysOf, historySlot, oldestHistoryIndex } from '../model/history.ts'

/** A number of calls in the interval that starts at a time. */
export type Amount = readonly [at: Millis, calls: number]

/** A time range, divided into intervals at multiples of `interval`, so that a bar keeps its calls as it scrolls. */
export interface Intervals {
  readonly from: Millis
  readonly now: Millis
  readonly interval: Millis
}

/** Counts the calls by the time that `timeOf` gives for their history slot. NaN leaves a call out. */
function countCalls(
  history: CallHistory,
  { from, interval, now }: Intervals,
  timeOf: (slot: number) => Millis,
): Amount[] {
  const counts = new Map<Millis, number>()
  for (let index = oldestHistoryIndex(history); index < history.total; index += 1) {
    const slot = historySlot(index)
    const time = timeOf(slot)
    const at = Math.floor(time / interval) * interval
    if (history.call[slot] !== 0 && at >= from && time <= now) counts.set(at, (counts.get(at) ?? 0) + 1)
  }
  return [...counts].sort(([a], [b]) => a - b)
}

export const countArrivals = (history: CallHistory, range: Intervals): readonly Amount[] =>
  countCalls(history, range, (slot) => history.time[slot]!)

export type Outcomes = Readonly<Record<'passed' | 'rejected', readonly Amount[]>>

/** Counts a limiter's rejections, and the calls that it passed on. A call that waits counts when it leaves. */
export function countOutcomes(history: CallHistory, range: Intervals, lane: number): Outcomes {
  const { admitted, decided, time } = history
  const delays = delaysOf(history, lane)
  const bit = 1 << lane
  return {
    passed: countCalls(history, range, (slot) => (admitted[slot]! & bit ? time[slot]! + (delays?.[slot] ?? 0) : NaN)),
    rejected: countCalls(history, range, (slot) => (decided[slot]! & ~admitted[slot]! & bit ? time[slot]! : NaN)),
  }
}

/** Adjacent amounts: when the first and the last of them start, and their calls in total. */
export interface Burst {
  readonly first: Millis
  readonly last: Millis
  readonly calls: number
}

/** Returns the burst with the most calls. Two empty intervals end a burst. */
export function findLargestBurst(amounts: readonly Amount[], interval: Millis): Burst | undefined {
  let largest: Burst | undefined
  let burst: Burst | undefined
  for (const [at, calls] of amounts) {
    burst =
      burst && at - burst.last < 2.5 * interval
        ? { first: burst.first, last: at, calls: burst.calls + calls }
        : { first: at, last: at, calls }
    if (burst.calls >= (largest?.calls ?? 0)) largest = burst
  }
  return largest
}
