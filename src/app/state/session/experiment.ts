import type { ExperimentProgress } from '../../../contract/experiment.ts'
import { PLAY } from '../../../contract/play.ts'
import { type Session, selectGuide, useSession } from './session.ts'

/** Returns the progress of the lab's experiment, if the page is following it. */
export function selectExperiment(session: Session): ExperimentProgress | undefined {
  const { comparison, design, frame, lab, preset } = session
  if (preset !== PLAY || design || comparison.kind === 'settings' || !lab?.play?.experiment) return undefined
  if (frame?.scenario.lab !== lab.id) return { done: 0, gesture: lab.play.experiment.steps[0] }
  // A step's last stop can come a moment before the step's end.
  return selectGuide(session)?.stop?.end?.next ?? frame.experiment
}

/** Returns the key of the setting, or of the button's act, that the experiment asks for. */
export function useMarkedControl(kind: 'set' | 'press'): string | undefined {
  return useSession((session) => {
    const gesture: { readonly set?: string; readonly press?: string } | undefined = selectExperiment(session)?.gesture
    return gesture?.[kind]
  })
}
