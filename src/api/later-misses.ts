import { UNFINISHED } from '../contract/chart.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { isOfPresent } from '../contract/probe-scope.ts'
import { isWithinGoal } from '../experiment/condition.ts'
import { readVerdictValue } from '../experiment/measure-goals.ts'
import type { AnySimulation } from '../sim/simulation.ts'

// A long enough run misses almost any goal, by chance or by its length alone. These rules keep the misses that show a
// change.

/** Checkpoints in a row at which a level must miss its goal, while the settings can still act and afterwards. */
const STREAK = { near: 3, far: 10 }
/** A total has changed its pace if it grows this many times as fast in one period as in another. */
const SPEED_UP = 2
/** In a long run, fewer outcomes than this can be chance. */
const MIN_OUTCOMES = 10

/**
 * Call this at the end of the trial, and the result at each later checkpoint. It tells whether the goal is missed for a
 * reason that the trial did not show. `isNear` holds while the settings can still be expected to act.
 */
export function watchLaterMiss(lab: AnyLab, run: AnySimulation, goal: Goal, isNear: () => boolean): () => boolean {
  const { covers, unfinished, unit } = lab.probes[goal.probe]!
  const read = () => ({ at: run.now, value: readVerdictValue(lab, run, goal) })
  const trial = read()
  const history = [trial]
  let streak = 0

  const findHalfway = () => history.findLast(({ at }) => at <= run.now / 2) ?? trial

  function hasSpedUp(value: number): boolean {
    const before = isNear() ? trial : findHalfway()
    const expected = (before.value * run.now) / Math.max(1, before.at)
    return value > SPEED_UP * expected + (isNear() ? 0 : MIN_OUTCOMES)
  }

  /** A total that passes its bound and then levels off belongs to an incident that outlasted the trial. */
  function hasLevelledOff(value: number): boolean {
    const halfway = findHalfway().value
    return !isWithinGoal(goal, halfway) && halfway - trial.value > SPEED_UP * (value - halfway) + MIN_OUTCOMES
  }
  return () => {
    history.push(read())
    const { value } = history.at(-1)!
    // The latest occurrence counts only once it is over.
    const isKnown = covers === 'latest' ? unfinished && Number.isFinite(value) : !Number.isNaN(value)
    streak = isKnown && !isWithinGoal(goal, value) ? streak + 1 : 0
    if (streak === 0) return false
    if (covers === 'total') return hasSpedUp(value) || hasLevelledOff(value)
    if (isNear()) return streak >= STREAK.near
    // A peak keeps every chance event.
    return streak >= STREAK.far && (isOfPresent({ covers }) || unit === 'share' || value === UNFINISHED)
  }
}
