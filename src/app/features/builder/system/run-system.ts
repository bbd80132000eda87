import type { Millis } from '../../../../base/units.ts'
import { parseCondition, parseGoal } from '../../../../contract/condition.ts'
import { specOfLab } from '../../../../contract/derive.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { isSystem, requireSystem } from '../../../../contract/system/lab.ts'
import { toEarlierSystem } from '../../../../scenario/earlier-system.ts'
import { findMatchingPreset, isSameAct, specScenario } from '../../../../scenario/scenario.ts'
import { changeSpec } from '../../../../scenario/spec-change.ts'
import { toOtherSystem } from '../../../../scenario/system-versus.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { type Positions, setPositions } from '../../../../system/format/positions.ts'
import { openSession, pushUndoStep, replacePositions } from '../../../state/run/run.ts'
import { NO_COMPARISON } from '../../../state/session/comparison.ts'
import { getSettingsComparison, showNotice, useSession } from '../../../state/session/session.ts'
import { readRunAt, reportReplay } from './edit-report.ts'
import { type CurrentRun, getCurrentRun, toSystemText } from './system-text.ts'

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
  const { lab: before, breakpoints, playing, speed, goalSettings, system } = useSession.getState()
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
    Goals: (goalSettings.goals ?? []).filter((goal) => !parseGoal(lab, goal)),
    Breakpoints: breakpoints.filter((condition) => !parseCondition(lab, condition)),
  }).flatMap(([kind, keys]) => (keys.length > 0 ? [`${kind}: ${keys.join(', ')}.`] : []))
  const compared = getSettingsComparison(useSession.getState())
  const other = compared && toOtherSystem(before, run.scenario, compared.overrides)
  const overrides = other && toEarlierSystem(lab, scenario, other, compared.overrides)
  if (compared && !overrides) lost.push('The comparison, because the other system lacks a part that has a fault.')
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
    comparison: overrides ? { ...compared, overrides } : NO_COMPARISON,
  })
  void reportReplay(previous, replay)
  if (lost.length > 0) showNotice('Removed what the edited system no longer supports.', lost)
  return undefined
}

/**
 * Applies an edit to the running system's text. Returns an error message, and changes nothing, if the result is
 * invalid.
 */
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

/** Applies an edit, and reports an invalid result as a notice. */
export const editSystem = (change: string, edit: (text: string) => string): void => report(tryEdit(change, edit))

function report(error: string | undefined): void {
  if (error !== undefined) showNotice('The system was not changed.', [error])
}
