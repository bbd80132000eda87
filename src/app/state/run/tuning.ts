import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { planTuning, withoutTuning } from '../../../scenario/tune/tuning.ts'
import { encodeRun, parseSavedRun } from '../page/history.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { NO_COMPARISON } from '../session/comparison.ts'
import { useLoadedLabs } from '../session/loaded-labs.ts'
import { type Session, useSession } from '../session/session.ts'
import { play } from './playback.ts'
import { pushUndoStep, showVariation } from './run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

const lastPlan = rememberLast(planTuning)

/** The opened run whose playback the tuning has interrupted. */
let interrupted: Session['opened'] | undefined

function resumeInterrupted(): void {
  if (interrupted && interrupted === useSession.getState().opened) play()
  interrupted = undefined
}

/** Whether a mechanism's setting has changed since a fault or a change of load. It is called for every frame. */
export function canTune({ lab, frame }: Session): boolean {
  if (!lab || !frame) return false
  const { scenario, position } = getPendingOpenCommand() ?? frame
  const latest = scenario.acts.findLast(({ at }) => at <= (position?.time ?? 0))
  return latest !== undefined && lastPlan(lab, scenario, latest.at) !== undefined
}

/** Replays the run with its current settings from the start, beside the run with those that it had when the trouble began. */
export function startTuning(): void {
  const { lab, opened, playing } = useSession.getState()
  const run = takeSnapshot()
  const tuned = lab && run && planTuning(lab, run.scenario, run.position.time)
  if (!tuned) return
  interrupted = playing ? opened : undefined
  pushUndoStep('replaying', { separate: true })
  showVariation(tuned.after, { kind: 'tuning', tuning: tuned.tuning })
}

/** Shows another incident as Before and After, paused at `time`, as one undo step. `after` has After's settings. */
export function showIncident(after: Scenario, time: Millis): void {
  const shown = takeSnapshot()
  if (shown?.comparison.kind !== 'tuning') return
  const { scenario, position, comparison } = shown
  const own = { scenario: withoutTuning(scenario, comparison.tuning), position, breakpoints: [] }
  pushUndoStep('showing the incident', { separate: true })
  showVariation(after, { ...comparison, ownRun: comparison.ownRun ?? encodeRun(own) }, time)
}

/** Ends a tuning, if there is one, and returns to the run that it replaced. The caller records the undo step. */
export function returnToOwnRun(): void {
  const shown = takeSnapshot()
  if (shown?.comparison.kind !== 'tuning') return
  const { tuning, ownRun } = shown.comparison
  const own = ownRun === undefined ? undefined : parseSavedRun({ run: ownRun }, useLoadedLabs.getState().labs)
  if (own?.kind === 'lab') showVariation(own.shared.scenario, NO_COMPARISON, own.shared.position?.time)
  else showVariation(withoutTuning(shown.scenario, tuning), NO_COMPARISON)
  resumeInterrupted()
}

/** Ends the tuning and continues with the After run. */
export function keepTuning(): void {
  pushUndoStep('keeping the settings', { separate: true })
  useSession.setState({ comparison: NO_COMPARISON })
  resumeInterrupted()
}
