import type { Millis } from '../../../base/units.ts'

/** Accumulates mean depth, loss rate and idle time since the last settings change. */
export interface Averages {
  since: Millis
  /** Integral of queue depth over time, up to `at`. */
  area: number
  at: Millis
  offered: number
  lost: number
  /** The consumers' total busy time at `since`. */
  readonly worked: Millis
  /** Their idle time while green signals travelled, and all their idle time when the one that travels now was sent. */
  feedbackIdle: Millis
  idleAtSignal: Millis | undefined
}

/** Starts a new measurement period at `now`. */
export const createAverages = (now: Millis, offered: number, lost: number, worked: Millis): Averages => ({
  since: now,
  area: 0,
  at: now,
  offered,
  lost,
  worked,
  feedbackIdle: 0,
  idleAtSignal: undefined,
})

/** Adds the time since the last update, spent at `depth`, to the integral. */
export function accumulateAverages(averages: Averages, depth: number, now: Millis): void {
  averages.area += depth * (now - averages.at)
  averages.at = now
}

/** Returns the time-averaged depth, or NaN if no time has passed. */
export const meanDepth = ({ area, at, since }: Averages, depth: number, now: Millis): number =>
  (area + depth * (now - at)) / (now - since)
