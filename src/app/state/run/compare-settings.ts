// Compares the settings of a run with its earlier ones.

import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import { labOf } from '../../../contract/derive.ts'
import { DESIGN } from '../../../contract/design/design-slot.ts'
import { getParam } from '../../../contract/param.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import type { OtherSettings, SettingsComparisonPlan } from '../../../scenario/compare-settings/other-settings.ts'
import { planSettingsComparison } from '../../../scenario/compare-settings/plan.ts'
import { planSystemComparison } from '../../../scenario/earlier-system.ts'
import { isSameAct, isTunable, type Scenario } from '../../../scenario/scenario.ts'
import { differingFrom, pick } from '../../../scenario/setting-changes.ts'
import { supportsAct, toOtherSystem, toOverrides } from '../../../scenario/system-versus.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { listTimedFaults, withVersus } from '../../../scenario/variation.ts'
import { encodeRun } from '../page/history.ts'
import { getPlayState } from '../page/play-state.ts'
import type { PlayState } from '../session/session.ts'
import { getSettingsComparison, type Session, useSession } from '../session/session.ts'
import { compare, compareWith, showDifference } from './compare.ts'
import { afterPendingCommands, play } from './playback.ts'
import { isChangePending, pushUndoStep, showVariation, varyRun } from './run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

const lastPlan = rememberLast(planSettingsComparison)

/**
 * Returns the earlier values of the settings that the user changed last, if they are of the kind that restarts the run,
 * such as a rollout's strategy. The run has no act for those, so only the undo history knows of them.
 */
function findRestartingChange({ frame, lab, past }: Session): OtherSettings | undefined {
  const { params } = (getPendingOpenCommand() ?? frame)?.scenario ?? {}
  const step = params && past.findLast(({ scenario }) => Object.keys(differingFrom(scenario.params, params)).length > 0)
  if (!lab?.play || !step) return undefined
  const overrides = pick(differingFrom(step.scenario.params, params), (name) => isTunable(lab, name))
  const setting = Object.keys(overrides).find((name) => getParam(lab, name).label === step.change)
  return setting !== undefined && getParam(lab, setting).restarts ? { overrides, setting } : undefined
}

/** Whether a setting of the mechanism has changed during the run. It is called for every frame. */
export function canCompareSettings({ lab, frame }: Session): boolean {
  if (!lab?.play || !frame) return false
  const { scenario, position } = getPendingOpenCommand() ?? frame
  const latest = scenario.acts.findLast(({ at }) => at <= (position?.time ?? 0))
  return latest !== undefined && lastPlan(lab, scenario, latest.at) !== undefined
}

/** Returns the builder's comparison. The undo history also has the systems that were open before this one. */
function planInBuilder({ lab, past }: Session, run: PlayState): SettingsComparisonPlan | undefined {
  if (!isSystem(lab)) return undefined
  const own = past.slice(past.findLastIndex(({ system }) => system !== run.system) + 1)
  const { after, overrides } = planSystemComparison(lab, run, own)
  return { after, otherSettings: { overrides } }
}

/**
 * Gives the run its present settings from the start, beside a run with the earlier ones. Without any, both runs are
 * alike. A change that was made just before is awaited, because the earlier settings are read from the run's acts.
 */
export function compareSettings(): void {
  const { comparison } = useSession.getState()
  if (!isChangePending()) openSettingsComparison()
  else afterPendingCommands(() => useSession.getState().comparison === comparison && openSettingsComparison())
}

function openSettingsComparison(): void {
  const { lab, playing } = useSession.getState()
  const run = getPlayState()
  const planned =
    run &&
    (lab?.play
      ? planSettingsComparison(lab, run.scenario, run.position.time)
      : planInBuilder(useSession.getState(), run))
  if (!planned) {
    const earlier = findRestartingChange(useSession.getState())
    if (earlier) compare({ kind: 'settings', ...earlier })
    else compareWith({})
    return
  }
  pushUndoStep('comparing', { separate: true, isReplaced: true })
  showVariation(planned.after, { kind: 'settings', ...planned.otherSettings }, run.position.time, run.furthest)
  if (playing) play()
  showDifference(false)
}

/**
 * Whether the two runs can be exchanged. The other run has its settings from the start, so it cannot stand for a run in
 * which one of them changes.
 */
export function canSwap(session: Session): boolean {
  const overrides = getSettingsComparison(session)?.overrides
  const { lab } = session
  const { scenario } = getPendingOpenCommand() ?? session.frame ?? {}
  if (!lab || !scenario || !overrides) return false
  const other = labOf(lab, { ...scenario.params, ...overrides })
  const faults = listTimedFaults(lab, scenario, overrides)
  const isShared = (act: PlannedAct): boolean =>
    faults.some((fault) => isSameAct(act, fault)) || Object.keys(act.set ?? {}).every((name) => !(name in overrides))
  return scenario.acts.every((act) => isShared(act) && (!isSystem(other) || supportsAct(other, act)))
}

/** Exchanges the two runs, if they can be. */
export function swapRuns(): void {
  const session = useSession.getState()
  const comparison = getSettingsComparison(session)
  const { lab } = session
  if (!lab || !comparison || !canSwap(session)) return
  varyRun('swapping the runs', ({ furthest, position, scenario }) => {
    const varied = withVersus(lab, scenario, comparison.overrides)
    const params = isSystem(lab)
      ? toOtherSystem(lab, scenario, comparison.overrides)
      : pick(varied.params, (name) => name !== DESIGN || varied.params[name] !== '')
    const swapped = { ...varied, params }
    const overrides = isSystem(lab)
      ? toOverrides(swapped, scenario.params)
      : pick({ [DESIGN]: '', ...scenario.params }, (name) => name in comparison.overrides)
    return {
      scenario: swapped,
      position: { ...position, event: LAST_EVENT },
      furthest,
      comparison: { ...comparison, overrides, base: undefined, isRemedy: undefined },
    }
  })
}

/**
 * While settings are compared, replaces both runs with a test incident, played to `time`, as one undo step. `incident`
 * already has the user's settings.
 */
export function showIncident(incident: Scenario, time: Millis): void {
  const shown = getPlayState()
  if (shown?.comparison.kind !== 'settings') return
  const { scenario, position, comparison, furthest } = shown
  pushUndoStep('showing the incident', { separate: true })
  const wayBack = comparison.ownRun ? {} : { ownRun: encodeRun({ scenario, position, breakpoints: [] }), furthest }
  showVariation(incident, { ...comparison, ...wayBack }, time)
  showDifference()
}
