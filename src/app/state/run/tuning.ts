import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import { type Scenario, withSettings } from '../../../scenario/scenario.ts'
import { planTuning } from '../../../scenario/tune/plan.ts'
import { withoutTuning } from '../../../scenario/tune/tuning.ts'
import { encodeRun, parseSavedRun } from '../page/history.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { NO_COMPARISON } from '../session/comparison.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import { getTuning, type Session, subscribeToRun, useSession } from '../session/session.ts'
import { type BorrowedRun, borrowRun } from './lending.ts'
import { pushUndoStep, showVariation } from './run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'
import { findOwnEnd } from './tuning-exit.ts'

const lastPlan = rememberLast(planTuning)

let loan: BorrowedRun | undefined

/** Tune has the run for as long as the comparison is a tuning, which a link, a reload or Undo can also restore. */
function followComparison(session: Session, before = session): void {
  if (getTuning(session)) {
    if (!session.loan) loan = borrowRun({ kind: 'tune' }, false)
  } else if (getTuning(before)) loan?.release()
}

followComparison(useSession.getState())
subscribeToRun(followComparison)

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

/** Leaves Tune and keeps the After run's settings. If Tune was showing a test incident, the user's own incident returns. */
export function keepTuning(): void {
  pushUndoStep('keeping the settings', { separate: true })
  const shown = takeSnapshot()
  if (shown?.comparison.kind === 'tuning' && shown.comparison.ownRun !== undefined) {
    const { comparison, scenario } = shown
    const own = parseSavedRun({ run: comparison.ownRun! }, useLoadedLabs.getState().labs)
    const settings = Object.fromEntries(
      Object.keys(comparison.tuning.before).map((name) => [name, scenario.params[name]!]),
    )
    if (own.kind === 'lab') {
      const { position, scenario: played } = own.shared
      showVariation(withSettings(played, settings), NO_COMPARISON, position?.time, findOwnEnd(comparison, shown))
      return
    }
  }
  useSession.setState({ comparison: NO_COMPARISON })
}
