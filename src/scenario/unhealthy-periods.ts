// Decides when a lab's run is unhealthy and when it has recovered, for incidents, comparisons and the CLI's summary. A
// system from the builder is judged against a baseline run instead (`system/analysis/weak-points/`).

import { sum } from '../base/math.ts'
import type { Millis } from '../base/units.ts'
import { type Caption, isCalm } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Position } from '../sim/model.ts'

/** A run counts as recovered once it has been healthy for this long, in playback time. */
export const MIN_CALM: Millis = 3000
/** A warning shorter than this, in playback time, is normal operation, such as the wait for a cache's refill. */
export const MIN_WARNING: Millis = 500
/** The longest playback time that an action may take to show any effect. */
export const REACTION: Millis = 8000

/** A run's health from one position until the next reading. */
export interface HealthReading {
  readonly position: Position
  readonly caption: Pick<Caption, 'event' | 'tone'>
  /** Set while a fault that has ended can still do harm, as a paused lock holder can. This counts as a warning. */
  readonly hasLatentFault?: boolean | undefined
}

/** A period in which a run had a problem. It includes healthy gaps that are too short to count as a recovery. */
export interface UnhealthyPeriod {
  readonly start: Position
  /** The position from which the run was healthy again. Undefined while it is not. */
  readonly end: Position | undefined
  /** Whether the run has been healthy for long enough since `end` to count as recovered. */
  readonly hasRecovered: boolean
  /** The readings that showed the problem. `length` is how long they lasted in total. */
  readonly readings: readonly HealthReading[]
  readonly length: Millis
}

/** A sequence of consecutive unhealthy readings. */
interface Streak {
  readonly start: Position
  end: Position | undefined
  readonly readings: HealthReading[]
}

function listStreaks(readings: readonly HealthReading[]): readonly Streak[] {
  const streaks: Streak[] = []
  for (const reading of readings) {
    const latest = streaks.at(-1)
    const open = latest?.end ? undefined : latest
    const isUnhealthy = reading.hasLatentFault || !isCalm(reading.caption)
    if (open && isUnhealthy) open.readings.push(reading)
    else if (open) open.end = reading.position
    else if (isUnhealthy) streaks.push({ start: reading.position, end: undefined, readings: [reading] })
  }
  return streaks
}

const isAtMostWarning = ({ caption }: HealthReading): boolean => isCalm(caption) || caption.tone === 'caution'

/** Lists the unhealthy periods up to `now` in a run's readings, which are in order of time. */
export function listUnhealthyPeriods(
  lab: AnyLab,
  readings: readonly HealthReading[] | undefined,
  now: Millis,
): readonly UnhealthyPeriod[] {
  const speed = playSpeedOf(lab)
  const past = readings?.filter(({ position }) => position.time <= now) ?? []
  const lengthOf = ({ end, start }: Streak): Millis => (end?.time ?? now) - start.time
  // A warning at the very start or end of the readings may have lasted longer, so it never counts as brief.
  const isBrief = (streak: Streak): boolean =>
    streak.end !== undefined && streak.readings[0] !== past[0] && lengthOf(streak) < MIN_WARNING * speed
  const streaks = listStreaks(past).filter((streak) => !(isBrief(streak) && streak.readings.every(isAtMostWarning)))
  const periods: UnhealthyPeriod[] = []
  let joined: Streak[] = []
  for (const [index, streak] of streaks.entries()) {
    const { end } = streak
    const next = streaks[index + 1]
    const hasRecovered = end !== undefined && (next?.start.time ?? now) - end.time >= MIN_CALM * speed
    joined.push(streak)
    if (next && !hasRecovered) continue
    const { start } = joined[0] ?? streak
    const length = sum(joined.map(lengthOf))
    periods.push({ start, end, hasRecovered, readings: joined.flatMap((each) => each.readings), length })
    joined = []
  }
  return periods
}

/** Selects the unhealthy periods that overlap the time between `from` and `to`. */
export const selectOverlapping = (
  unhealthyPeriods: readonly UnhealthyPeriod[],
  from: Millis,
  to: Millis,
): readonly UnhealthyPeriod[] =>
  unhealthyPeriods.filter(({ end, start }) => start.time <= to && (end?.time ?? Infinity) > from)
