import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import { type ParamValue, type ParamValues, withImpliedChanges } from '../../../contract/param.ts'
import { PLAY } from '../../../contract/play.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { withVersus } from '../../../scenario/variation.ts'
import type { RunPair } from '../../../worker/protocol.ts'
import { createRetryActions } from '../page/history.ts'
import { type Comparison, type EditedRun, NO_COMPARISON } from '../session/comparison.ts'
import { isEmbedded } from '../session/embedded.ts'
import { type Session, selectWalkthrough, showNotice, useSession } from '../session/session.ts'
import { openScenario, pushUndoStep, setParam } from './run.ts'
import { SecondaryRun } from './secondary-run.ts'
import { returnToOwnRun } from './tuning-exit.ts'

/** Session store of Compare's run B, which the user can edit. Speed, time range and cursor mirror run A. */
export const useRunB = create<Session>()(() => ({ ...useSession.getInitialState() }))

/** Selects Compare's settings. An embed shows one run, and has a comparison only for its link to the full lab. */
export function selectCompared(session: Session): Extract<Comparison, { kind: 'settings' }> | undefined {
  const { comparison } = session
  return comparison.kind === 'settings' && !isEmbedded && !selectWalkthrough(session) ? comparison : undefined
}

const NO_OVERRIDES: ParamValues = {}

export const selectOverrides = (session: Session): ParamValues => selectCompared(session)?.overrides ?? NO_OVERRIDES

export const useIsComparing = (): boolean => useSession((session) => selectCompared(session) !== undefined)

/** The run that the settings edit, during Compare. */
export const useEditedRun = (): EditedRun | undefined => useSession((session) => selectCompared(session)?.editing)

/** Run B's overrides, while the settings edit that run. */
export const useEditedOverrides = (): ParamValues | undefined =>
  useSession((session) => (selectCompared(session)?.editing === 'second' ? selectOverrides(session) : undefined))

let runB: { readonly lab: string; readonly run: SecondaryRun } | undefined

// Run B has a worker for as long as the session compares settings in one lab.
useSession.subscribe((session) => {
  const lab = selectCompared(session) && session.lab
  if (lab?.id === runB?.lab) return
  runB?.run.close()
  const name = 'The second run of the comparison'
  runB = lab && { lab: lab.id, run: new SecondaryRun(useRunB, { name, vary, ended }) }
})

const vary = (scenario: Scenario): Scenario =>
  withVersus(useSession.getState().lab!, scenario, selectOverrides(useSession.getState()))

/** The run that Play shows beside the user's, if any. The view that shows it also runs it. */
export type Pairing = 'without' | 'before'

const pairings: Partial<Record<Comparison['kind'], Pairing>> = { without: 'without', tuning: 'before' }

export const usePairing = (): Pairing | undefined =>
  useSession((session) => {
    const walkthrough = selectWalkthrough(session)
    if (walkthrough) return walkthrough.showsWithout ? 'without' : undefined
    return isEmbedded ? undefined : pairings[session.comparison.kind]
  })

/** Replaces the comparison as the undo step `change`. A tuning gives way to the user's own run. */
function changeComparison(comparison: Comparison, change: string, separate = true): void {
  if (comparison === useSession.getState().comparison) return
  pushUndoStep(change, { separate })
  returnToOwnRun()
  useSession.setState({ comparison })
}

/** Shows or hides the run without the mechanism, in place of any other comparison. */
export const setWithout = (on: boolean): void =>
  on ? changeComparison({ kind: 'without' }, 'comparing') : stopComparing()

/** Starts a comparison with identical settings and selects the second run for editing. */
export const compareSettings = (): void => compareWith({})

/** Starts a comparison with these setting overrides, replacing any current one. */
export const compareWith = (overrides: ParamValues, editing: EditedRun = 'second'): void =>
  changeComparison({ kind: 'settings', overrides, editing }, 'comparing')

/** Opens two runs side by side, paused at `time`, with the first selected for editing. */
export function openComparison({ scenario, versus }: RunPair, time: Millis): void {
  const comparison = { kind: 'settings', overrides: versus, editing: 'first' } as const
  openScenario(scenario, false, { position: { time, event: LAST_EVENT }, comparison })
}

export const stopComparing = (): void => changeComparison(NO_COMPARISON, 'ending the comparison')

/** Clears the goals and the comparison without an undo step, for a page that opens runs of its own. */
export const resetStudy = (): void => useSession.setState({ study: {}, comparison: NO_COMPARISON })

export function selectEditedRun(editing: EditedRun): void {
  const compared = selectCompared(useSession.getState())
  if (compared) useSession.setState({ comparison: { ...compared, editing } })
}

/** Overrides a setting of the second run from time 0. Setting the first run's value removes the override. */
export function setRunBParam(name: string, value: ParamValue): void {
  const { frame, lab, comparison } = useSession.getState()
  if (!lab || comparison.kind !== 'settings') return
  const { overrides } = comparison
  // A setting that selects the observed node or client applies to both runs, so that their logs stay comparable.
  if (lab.params[name]?.replays) {
    setParam(name, value)
    return
  }
  const change = withImpliedChanges(lab.params, name, value, { ...frame?.params, ...overrides })
  const differs = ([key]: [string, ParamValue]): boolean => !(key in change) || change[key] !== frame?.params[key]
  const versus = Object.fromEntries(Object.entries({ ...overrides, ...change }).filter(differs))
  changeComparison({ ...comparison, overrides: versus }, `${lab.params[name]?.label ?? 'settings'} of run B`, false)
}

/** Ends the comparison and continues with the second run at its current position. */
export function promoteRunB(): void {
  const { frame } = useRunB.getState()
  if (!frame) return
  const { playing, preset, system } = useSession.getState()
  openScenario(frame.scenario, playing, {
    position: frame.position,
    preset: preset === PLAY ? preset : undefined,
    system,
    comparison: NO_COMPARISON,
  })
}

function ended(failure?: string): void {
  const overrides = selectOverrides(useSession.getState())
  useSession.setState({ comparison: NO_COMPARISON })
  const again = createRetryActions(() => compareWith(overrides))
  if (failure !== undefined) showNotice('The second run failed, so the comparison ended.', [failure], again)
}
