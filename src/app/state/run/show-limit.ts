import { type FailingValue, shareTestedValue } from '../../../scenario/breaking-points/result.ts'
import { showFigure, showResultsTab } from '../page/panels.ts'
import { type ShownLimit, selectShownLimit, useShownLimit } from '../page/shown-limit.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { readComparison } from '../session/comparison.ts'
import { useSession } from '../session/session.ts'
import { openSession, pushUndoStep, undo } from './run.ts'

const CHANGE = 'showing the breaking point'

/** Opens a trial at its failure, beside the one that holds. One Undo returns to the user's run, also from a second trial. */
export function showLimit(failing: FailingValue, about: Omit<ShownLimit, 'comparison' | 'trial'>): void {
  const session = useSession.getState()
  const run = takeSnapshot()
  if (!session.lab || !run) return
  if (!selectShownLimit(session)) pushUndoStep(CHANGE, { separate: true, isReplaced: true })
  const { position, scenario, ...study } = shareTestedValue(failing)
  const comparison = readComparison(study)
  useShownLimit.setState({ shown: { ...about, comparison, trial: scenario } })
  showResultsTab('charts')
  showFigure('picture')
  const { preset, speed } = run
  void openSession({ lab: session.lab, scenario, position, comparison, preset, speed, view: '', play: false })
}

/** Returns from a trial to the user's run and its breaking points. */
export function leaveLimit(): void {
  // Closing or changing the comparison of a trial adds undo steps of its own.
  const { past } = useSession.getState()
  const steps = past.toReversed().findIndex(({ change }) => change === CHANGE) + 1
  for (let step = 0; step < steps; step += 1) undo()
  showResultsTab('breaking-points')
}
