import { formatNumber } from '../../../../base/units.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { MAX_ACTS } from '../../../../scenario/acts.ts'
import { isSameAct, sortActs } from '../../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { varyRun } from '../../../state/run/run.ts'
import { showTextNotice, useSession } from '../../../state/session/session.ts'

/** Adds actions to the current run, after any existing actions with the same time. */
export const addActs = (added: readonly PlannedAct[]): void => replan('scheduling an action', undefined, added)

/** Changes the time or arguments of an action in the current run. */
export const replaceAct = (before: PlannedAct, after: PlannedAct): void => replan('changing an action', before, [after])

/** Removes an action from the current run. */
export const removeAct = (act: PlannedAct): void => replan('removing an action', act, [])

/** Replays the run to its current position with the changed actions. `change` labels the undo step. */
function replan(change: string, removed: PlannedAct | undefined, added: readonly PlannedAct[]): void {
  const { frame, view, zoomed } = useSession.getState()
  if (!frame) return
  const { scenario, position } = frame
  const index = removed ? scenario.acts.findIndex((act) => isSameAct(act, removed)) : scenario.acts.length
  if (index < 0) return
  const acts = sortActs(scenario.acts.toSpliced(index, 1, ...added))
  if (acts.length > MAX_ACTS) {
    showTextNotice(`A run can have at most ${formatNumber(MAX_ACTS)} actions. Nothing was changed.`)
    return
  }
  // Changing the past renumbers events, so seek by time instead.
  const past = [removed, ...added].some((act) => act && act.at <= position.time)
  varyRun(change, () => ({
    scenario: { ...scenario, acts },
    position: past ? { time: position.time, event: LAST_EVENT } : position,
  }))
  useSession.setState({ view, zoomed })
}
