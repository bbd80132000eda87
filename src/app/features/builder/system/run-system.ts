import type { Millis } from '../../../../base/units.ts'
import { parseCondition, parseGoal } from '../../../../contract/condition.ts'
import { labOf, specOfLab } from '../../../../contract/derive.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { isSystem, requireSystem } from '../../../../contract/system/lab.ts'
import { findMatchingPreset, isSameAct, specScenario } from '../../../../scenario/scenario.ts'
import { changeSpec } from '../../../../scenario/spec-change.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { type Positions, setPositions } from '../../../../system/format/positions.ts'
import { compareWith, selectCompared, selectOverrides } from '../../../state/run/compare.ts'
import { openSession, pushUndoStep, replacePositions } from '../../../state/run/run.ts'
import { showNotice, useSession } from '../../../state/session/session.ts'
import { readRunAt, reportReplay } from './edit-report.ts'
import { type CurrentRun, getCurrentRun, toSystemText, withChanges } from './system-text.ts'

/** An edited system is replayed up to this long after its last action, which bounds the wait. */
const MAX_REPLAY_AFTER_ACT: Millis = 300_000

/** Without an action, it is replayed this far, so that a paused graph still shows traffic. */
const WARM_UP: Millis = 5000

const NOT_STARTED = 'The system has not started yet.'

/** Maps the key of an act or parameter to its key in the edited system. */
type KeyMap = (key: string) => string

/** The actions to replay, under their new keys. Past changes to settings are left out: they are now in the text. */
function listActsToReplay(lab: AnyLab, { scenario, time }: CurrentRun, rename: KeyMap): PlannedAct[] {
  const { plannedActs } = requireSystem(lab)
  return scenario.acts.flatMap((act) => {
    if (plannedActs.some((planned) => isSameAct(act, planned))) return act
    if (act.do === undefined && act.at <= time) return []
    const set = act.set && Object.fromEntries(Object.entries(act.set).map(([key, value]) => [rename(key), value]))
    return { ...act, ...(act.do !== undefined && { do: rename(act.do) }), ...(set && { set }) }
  })
}

/**
 * Replaces the running system with an edited text, as the undo step `change`. The run is replayed with the same seed
 * and faults, so that the effect of the edit is visible at once. Returns an error message if the text is invalid.
 */
export function runSystem(text: string, change: string, rename: KeyMap = (key) => key): string | undefined {
  const { lab: before, breakpoints, playing, speed, study, system } = useSession.getState()
  const run = getCurrentRun(useSession.getState())
  if (!isSystem(before) || !run) return NOT_STARTED
  const { lab, diagnostics } = before.derive(text)
  if (!lab) return diagnostics[0]?.message
  const acts = listActsToReplay(before, run, rename)
  const { scenario, dropped } = changeSpec({ ...run.scenario, params: specScenario(before).params, acts }, lab)
  const lastAct = scenario.acts.findLast(({ at }) => at <= run.time)
  const time = Math.min(run.time, lastAct ? lastAct.at + MAX_REPLAY_AFTER_ACT : WARM_UP)
  const lost = Object.entries({
    Actions: [...dropped.acts, ...dropped.params],
    Goals: (study.goals ?? []).filter((goal) => !parseGoal(lab, goal)),
    Breakpoints: breakpoints.filter((condition) => !parseCondition(lab, condition)),
  }).flatMap(([kind, keys]) => (keys.length > 0 ? [`${kind}: ${keys.join(', ')}.`] : []))
  const previous = readRunAt(time)
  pushUndoStep(change, { separate: true })
  const preset = findMatchingPreset(lab, scenario)
  const replay = openSession({
    lab,
    scenario,
    position: { time, event: LAST_EVENT },
    preset,
    breakpoints,
    play: playing,
    system,
    speed,
  })
  void reportReplay(previous, replay)
  if (lost.length > 0) showNotice('Removed what the edited system no longer supports.', lost)
  return undefined
}

/** Applies an edit to the running system's text. Returns an error message, and changes nothing, if the result is invalid. */
export function tryEdit(change: string, edit: (text: string) => string, rename?: KeyMap): string | undefined {
  const session = useSession.getState()
  if (!session.lab) return undefined
  return runSystem(edit(toSystemText(session.lab, getCurrentRun(session))), change, rename)
}

/**
 * Saves the positions of the nodes with the running system, as the undo step `change`. Steps of the same name in quick
 * succession are merged unless `separate` is set. Returns an error message if the text would become too long.
 */
export function savePositions(change: string, positions: Positions, separate = true): string | undefined {
  const { lab } = useSession.getState()
  if (!isSystem(lab)) return NOT_STARTED
  const text = setPositions(specOfLab(lab), positions)
  const [problem] = lab.derive(text).diagnostics
  if (problem || text === specOfLab(lab)) return problem?.message
  pushUndoStep(change, { separate })
  replacePositions(text)
  return undefined
}

/** Applies an edit to run B of a comparison only. */
function editRunB(edit: (text: string) => string): string | undefined {
  const { lab: first, frame } = useSession.getState()
  const overrides = selectOverrides(useSession.getState())
  if (!isSystem(first) || !frame) return NOT_STARTED
  const text = edit(withChanges(labOf(first, overrides), { ...frame.params, ...overrides }))
  const { lab, diagnostics } = first.derive(text)
  if (!lab) return diagnostics[0]?.message
  const missing = frame.scenario.acts.find((act) => act.do !== undefined && !Object.hasOwn(lab.acts, act.do))
  if (missing) return `Both runs get the action ${missing.do}, which needs this mechanism.`
  const differences = Object.entries(specScenario(lab).params).filter(([key, value]) => frame.params[key] !== value)
  compareWith(Object.fromEntries(differences))
  return undefined
}

/** Adds, removes or changes a mechanism in the run that the controls edit. */
export function editMechanism(change: string, edit: (text: string) => string): void {
  const editing = selectCompared(useSession.getState())?.editing
  report(editing === 'second' ? editRunB(edit) : tryEdit(change, edit))
}

/** Applies an edit, and reports an invalid result as a notice. */
export const editSystem = (change: string, edit: (text: string) => string): void => report(tryEdit(change, edit))

function report(error: string | undefined): void {
  if (error !== undefined) showNotice('The system was not changed.', [error])
}
