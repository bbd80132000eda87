import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import { SPEC } from '../../../contract/derive.ts'
import { type ParamValue, type ParamValues, withImpliedChanges } from '../../../contract/param.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import type { ExperimentConfig, Scenario } from '../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { withVersus } from '../../../scenario/variation.ts'
import type { RunPair } from '../../../worker/protocol.ts'
import { createRetryActions } from '../page/history.ts'
import { isEmbedded } from '../session/embedded.ts'
import { type Session, setTuning, showNotice, updateExperimentConfig, useSession } from '../session/session.ts'
import { openScenario, setParam } from './run.ts'
import { SecondaryRun } from './secondary-run.ts'

/** A second run of the same scenario with different settings, synchronized with the first. */
export interface Comparison {
  readonly on: boolean
  /** The run that the settings panel edits. */
  readonly editing: 'first' | 'second'
  /** Settings that differ in the second run. They apply from time 0. */
  readonly overrides: ParamValues
}

const inactive: Comparison = { on: false, editing: 'first', overrides: {} }

export const useComparison = create<Comparison>()(() => inactive)

/** Session store of the second run. Speed, time range and cursor mirror the first run. */
export const useSecondRun = create<Session>()(() => ({ ...useSession.getInitialState() }))

let secondaryRun: SecondaryRun | undefined

// When the system changes, the second run keeps the settings that still exist. A second system is no longer comparable.
useSession.subscribe(({ lab }, before) => {
  const { on, overrides } = useComparison.getState()
  if (!on || !isSystem(lab) || lab === before.lab || lab.id !== before.lab?.id) return
  if (SPEC in overrides) return stopComparing()
  const versus = Object.fromEntries(Object.entries(overrides).filter(([name]) => Object.hasOwn(lab.params, name)))
  useComparison.setState({ overrides: versus })
  updateExperimentConfig({ versus })
})

// Undo can bring back a tuning, which takes the place of a comparison.
useSession.subscribe(({ study }) => {
  if (study.tuning && useComparison.getState().on) closeComparison()
})

/** The run that Play shows beside the user's, if any. The view that shows it also runs it. */
export type Pairing = 'without' | 'before'

export const usePairing = (): Pairing | undefined =>
  useSession(({ study }) => (isEmbedded ? undefined : study.tuning ? 'before' : study.without && 'without'))

/** Shows or hides the run without the mechanism, in place of any other comparison. */
export function setWithout(on: boolean): void {
  stopComparing()
  if (on) updateExperimentConfig({ without: true })
}

/** Starts a comparison with identical settings and selects the second run for editing. */
export const compareSettings = (): void => compareWith({})

/** Compares with the run without the mechanism, or with other settings if the lab has no such run. */
export const startComparison = (): void =>
  useSession.getState().lab?.play?.without ? setWithout(true) : compareSettings()

/** Starts a comparison with these setting overrides, replacing any current one. */
export function compareWith(overrides: ParamValues, editing: Comparison['editing'] = 'second'): void {
  stopComparing()
  useComparison.setState({ on: true, editing, overrides })
  updateExperimentConfig({ versus: overrides })
  const vary = (scenario: Scenario): Scenario =>
    withVersus(useSession.getState().lab!, scenario, useComparison.getState().overrides)
  secondaryRun = new SecondaryRun(useSecondRun, { name: 'The second run of the comparison', vary, ended })
}

/** Applies the goals, seed count, run length and comparison from a link or file. */
export function applyExperimentConfig({ goals, trial, versus, without, tuning }: ExperimentConfig): void {
  updateExperimentConfig({ goals, trial })
  // An embed shows one run, but retains the comparison for its link to the full lab.
  if (isEmbedded) updateExperimentConfig({ versus, without, tuning })
  else if (versus && tuning) setTuning({ before: versus, setting: tuning })
  else if (versus) compareWith(versus)
  else setWithout(without === true)
}

/** Opens two runs side by side, paused at `time`, with the first selected for editing. */
export function openComparison({ scenario, versus }: RunPair, time: Millis): void {
  openScenario(scenario, false, { position: { time, event: LAST_EVENT } })
  compareWith(versus, 'first')
}

function closeComparison(): void {
  useComparison.setState(inactive)
  secondaryRun?.close()
}

/** Ends any comparison. The first run, or the After run, continues. */
export function stopComparing(): void {
  closeComparison()
  updateExperimentConfig({ versus: undefined, without: undefined, tuning: undefined })
}

export const selectEditedRun = (editing: Comparison['editing']): void => useComparison.setState({ editing })

/** Overrides a setting of the second run from time 0. Setting the first run's value removes the override. */
export function setSecondRunParam(name: string, value: ParamValue): void {
  const { overrides } = useComparison.getState()
  const { frame, lab } = useSession.getState()
  // A setting that selects the observed node or client applies to both runs, so that their logs stay comparable.
  if (lab?.params[name]?.replays) {
    setParam(name, value)
    return
  }
  const change = withImpliedChanges(lab?.params ?? {}, name, value, { ...frame?.params, ...overrides })
  const differs = ([key]: [string, ParamValue]): boolean => !(key in change) || change[key] !== frame?.params[key]
  const versus = Object.fromEntries(Object.entries({ ...overrides, ...change }).filter(differs))
  useComparison.setState({ overrides: versus })
  updateExperimentConfig({ versus })
}

/** Ends the comparison and continues with the second run at its current position. */
export function promoteSecondRun(): void {
  const { frame } = useSecondRun.getState()
  if (!frame) return
  const { playing, system } = useSession.getState()
  stopComparing()
  openScenario(frame.scenario, playing, { position: frame.position, system })
}

function ended(failure?: string): void {
  const { overrides } = useComparison.getState()
  stopComparing()
  const again = createRetryActions(() => compareWith(overrides))
  if (failure !== undefined) showNotice('The second run failed, so the comparison ended.', [failure], again)
}
