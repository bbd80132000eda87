import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { planTuning, withoutTuning } from '../../../scenario/tune/tuning.ts'
import { encodeRun, parseSavedRun } from '../page/history.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { NO_COMPARISON, type TuningComparison } from '../session/comparison.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import { getTuning, type Session, type Snapshot, useSession } from '../session/session.ts'
import { type BorrowedRun, borrowRun } from './lending.ts'
import { pushUndoStep, showVariation } from './run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

const lastPlan = rememberLast(planTuning)

let loan: BorrowedRun | undefined

// Tune has the run for as long as the comparison is a tuning, which a link, a reload or Undo can also restore.
useSession.subscribe((session, before) => {
  if (getTuning(session)) {
    if (!session.loan) loan = borrowRun({ kind: 'tune' }, false)
  } else if (getTuning(before)) loan?.release()
})

/** Whether a mechanism's setting has changed since a fault or a change of load. It is called for every frame. */
export function canTune({ lab, frame }: Session): boolean {
  if (!lab || !frame) return false
  const { scenario, position } = getPendingOpenCommand() ?? frame
  const latest = scenario.acts.findLast(({ at }) => at <= (position?.time ?? 0))
  return latest !== undefined && lastPlan(lab, scenario, latest.at) !== undefined
}

/** Replays the run with its current settings from the start, beside the run with those that it had when the trouble began. */
export function startTuning(): void {
  const { lab } = useSession.getState()
  const run = takeSnapshot()
  const tuned = lab && run && planTuning(lab, run.scenario, run.position.time)
  if (!tuned) return
  pushUndoStep('replaying', { separate: true })
  loan = borrowRun({ kind: 'tune' })
  showVariation(tuned.after, { kind: 'tuning', tuning: tuned.tuning, furthest: run.furthest })
}

/** How far the user's own run has been played. It plays on with the After run, unless that shows another incident. */
const findOwnEnd = ({ ownRun, furthest = 0 }: TuningComparison, shown: Snapshot): Millis =>
  ownRun === undefined ? Math.max(furthest, shown.furthest) : furthest

/** Shows another incident as Before and After, paused at `time`, as one undo step. `after` has After's settings. */
export function showIncident(after: Scenario, time: Millis): void {
  const shown = takeSnapshot()
  if (shown?.comparison.kind !== 'tuning') return
  const { scenario, position, comparison } = shown
  const own = { scenario: withoutTuning(scenario, comparison.tuning), position, breakpoints: [] }
  pushUndoStep('showing the incident', { separate: true })
  const ownRun = comparison.ownRun ?? encodeRun(own)
  showVariation(after, { ...comparison, ownRun, furthest: findOwnEnd(comparison, shown) }, time)
}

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

/** Ends the tuning and continues with the After run. */
export function keepTuning(): void {
  pushUndoStep('keeping the settings', { separate: true })
  useSession.setState({ comparison: NO_COMPARISON })
}
