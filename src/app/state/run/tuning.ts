import { rememberLast } from '../../../base/remember.ts'
import { planTuning, withoutTuning } from '../../../scenario/tuning.ts'
import { type Session, setTuning, useSession } from '../session/session.ts'
import { getLatestRun, pushUndoStep, showAtSameInstant } from './run.ts'

const lastPlan = rememberLast(planTuning)

/** Whether a mechanism's setting has changed since a fault or a change of load. It is called for every frame. */
export function canTune({ lab, frame }: Session): boolean {
  const latest = frame?.scenario.acts.findLast(({ at }) => at <= frame.position.time)
  return (
    lab !== undefined &&
    frame !== undefined &&
    latest !== undefined &&
    lastPlan(lab, frame.scenario, latest.at) !== undefined
  )
}

/** Replays the run with its current settings from the start, beside the run with those that it had when the trouble began. */
export function startTuning(): void {
  const { lab } = useSession.getState()
  const run = getLatestRun()
  const tuned = lab && run && planTuning(lab, run.scenario, run.position.time)
  if (!tuned) return
  pushUndoStep('replaying', { separate: true })
  showAtSameInstant(tuned)
}

/** Ends the tuning and returns to the run that it replaced. */
export function discardTuning(): void {
  const { scenario, tunedWith: tuning } = getLatestRun() ?? {}
  if (!scenario || !tuning) return
  pushUndoStep('ending the replay', { separate: true })
  showAtSameInstant({ after: withoutTuning(scenario, tuning) })
}

/** Ends the tuning and continues with the After run. */
export function keepTuning(): void {
  pushUndoStep('keeping the settings', { separate: true })
  setTuning(undefined)
}
