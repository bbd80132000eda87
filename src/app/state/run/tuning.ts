// Compares the settings of a run in Play.
import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import { DESIGN } from '../../../contract/design/design-slot.ts'
import { type Scenario, withSettings } from '../../../scenario/scenario.ts'
import { pick } from '../../../scenario/setting-changes.ts'
import { planTuning } from '../../../scenario/tune/plan.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import { encodeRun } from '../page/history.ts'
import { takeSnapshot } from '../page/snapshot.ts'
import { getTuning, type Session, useSession } from '../session/session.ts'
import { compareWith } from './compare.ts'
import { play } from './playback.ts'
import { pushUndoStep, showVariation, varyRun } from './run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

const lastPlan = rememberLast(planTuning)

/** Whether a setting of the mechanism has changed during the run. It is called for every frame. */
export function canTune({ lab, frame }: Session): boolean {
  if (!lab || !frame) return false
  const { scenario, position } = getPendingOpenCommand() ?? frame
  const latest = scenario.acts.findLast(({ at }) => at <= (position?.time ?? 0))
  return latest !== undefined && lastPlan(lab, scenario, latest.at) !== undefined
}

/** Gives the run its present settings from the start, beside a run with the earlier ones. Without any, both runs are alike. */
export function compareSettings(): void {
  const { lab, playing } = useSession.getState()
  const run = takeSnapshot()
  const tuned = lab?.play && run && planTuning(lab, run.scenario, run.position.time)
  if (!tuned) {
    compareWith({})
    return
  }
  pushUndoStep('comparing', { separate: true, isReplaced: true })
  showVariation(tuned.after, { kind: 'settings', ...tuned.tuning }, run.position.time, run.furthest)
  if (playing) play()
}

/**
 * Whether the two runs can be exchanged. The other run has its settings from the start, so it cannot stand for a run in
 * which one of them changes.
 */
export function canSwap(session: Session): boolean {
  const overrides = getTuning(session)?.overrides
  const acts = (getPendingOpenCommand() ?? session.frame)?.scenario.acts ?? []
  return overrides !== undefined && acts.every(({ set = {} }) => Object.keys(set).every((name) => !(name in overrides)))
}

/** Exchanges the two runs, if they can be. */
export function swapRuns(): void {
  const session = useSession.getState()
  const tuning = getTuning(session)
  if (!tuning || !canSwap(session)) return
  varyRun('swapping the runs', ({ furthest, position, scenario }) => {
    const overrides = pick({ [DESIGN]: '', ...scenario.params }, (name) => name in tuning.overrides)
    const swapped = withSettings(scenario, tuning.overrides)
    const params = pick(swapped.params, (name) => name !== DESIGN || swapped.params[name] !== '')
    return {
      scenario: { ...swapped, params },
      position: { ...position, event: LAST_EVENT },
      furthest,
      comparison: { ...tuning, overrides, base: undefined },
    }
  })
}

/** Shows one of Tune's incidents in both runs, paused at `time`, as one undo step. It has the user's settings. */
export function showIncident(incident: Scenario, time: Millis): void {
  const shown = takeSnapshot()
  if (shown?.comparison.kind !== 'settings') return
  const { scenario, position, comparison, furthest } = shown
  pushUndoStep('showing the incident', { separate: true })
  const wayBack = comparison.ownRun ? {} : { ownRun: encodeRun({ scenario, position, breakpoints: [] }), furthest }
  showVariation(incident, { ...comparison, ...wayBack }, time)
}
