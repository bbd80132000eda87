import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import { isSameScenario } from '../../../course/model/step-move.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { Comparison } from '../session/comparison.ts'
import type { Session } from '../session/session.ts'

/** The trial of a breaking point that Show it break has opened in place of the user's run. */
export interface ShownLimit {
  readonly trial: Scenario
  readonly question: string
  readonly verdict: string
  /** What goes wrong in the trial: "the pod restarts forever". */
  readonly failure: string
  /** The run that holds, with which the trial was opened. */
  readonly comparison: Comparison
  /** The user's run and its time, to which the breaking points still refer. */
  readonly own: { readonly scenario: Scenario; readonly time: Millis }
  /** The settings of that run whose values are assumed. */
  readonly assumed: readonly string[]
}

export const useShownLimit = create<{ readonly shown?: ShownLimit }>()(() => ({}))

/** Selects that trial for as long as it is the run, unchanged. */
export function selectShownLimit({ frame }: Session): ShownLimit | undefined {
  const { shown } = useShownLimit.getState()
  return shown && frame && isSameScenario(frame.scenario, shown.trial) ? shown : undefined
}
