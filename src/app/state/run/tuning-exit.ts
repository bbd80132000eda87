import type { Millis } from '../../../base/units.ts'
import { withoutTuning } from '../../../scenario/tune/tuning.ts'
import { parseSavedRun } from '../page/history.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { NO_COMPARISON, type TuningComparison } from '../session/comparison.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import type { Snapshot } from '../session/session.ts'
import { showVariation } from './run.ts'

/** How far the user's own run has been played. It plays on with the After run, unless that shows another incident. */
export const findOwnEnd = ({ ownRun, furthest = 0 }: TuningComparison, shown: Snapshot): Millis =>
  ownRun === undefined ? Math.max(furthest, shown.furthest) : furthest

/** Ends a tuning, if there is one, and returns to the run that it replaced. The caller records the undo step. */
export function returnToOwnRun(): void {
  const shown = takeSnapshot()
  if (shown?.comparison.kind !== 'tuning') return
  const { tuning, ownRun } = shown.comparison
  const own = ownRun === undefined ? undefined : parseSavedRun({ run: ownRun }, useLoadedLabs.getState().labs)
  const { scenario, position } =
    own?.kind === 'lab' ? own.shared : { ...shown, scenario: withoutTuning(shown.scenario, tuning) }
  showVariation(scenario, NO_COMPARISON, position?.time, findOwnEnd(shown.comparison, shown))
}
