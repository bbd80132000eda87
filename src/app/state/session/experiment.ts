import type { ExperimentProgress } from '../../../contract/experiment.ts'
import { PLAY } from '../../../contract/play.ts'
import { type Session, useSession } from './session.ts'

/** Returns the progress of the lab's experiment, if the page is following it. */
export function selectExperiment({ comparison, design, frame, lab, preset }: Session): ExperimentProgress | undefined {
  if (preset !== PLAY || design || comparison.kind === 'settings' || !lab?.play?.experiment) return undefined
  return frame?.scenario.lab === lab.id ? frame.experiment : { done: 0, gesture: lab.play.experiment.steps[0] }
}

/** Returns the key of the setting, or of the button's act, that the experiment asks for. */
export function useMarkedControl(kind: 'set' | 'press'): string | undefined {
  return useSession((session) => {
    const gesture: { readonly set?: string; readonly press?: string } | undefined = selectExperiment(session)?.gesture
    return gesture?.[kind]
  })
}
