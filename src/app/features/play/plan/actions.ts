import { formatNumber } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { MAX_ACTS } from '../../../../scenario/acts.ts'
import { isSameAct, type Scenario, sortActs } from '../../../../scenario/scenario.ts'
import { listSchedule, type ScheduleLine, withChangedLine, withoutLine } from '../../../../scenario/schedule.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { varyRun } from '../../../state/run/run.ts'
import { showTextNotice, useSession } from '../../../state/session/session.ts'

type Acts = readonly PlannedAct[]

/** Adds actions to the current run, after any existing actions with the same time. */
export const addActs = (added: Acts): void =>
  replan('scheduling an action', added, (_, { acts }) => sortActs([...acts, ...added]))

const findLine = (lab: AnyLab, scenario: Scenario, shown: PlannedAct): ScheduleLine | undefined =>
  listSchedule(lab, scenario).find(({ act }) => isSameAct(act, shown))

/** Changes the time or arguments of the line of the schedule that shows `before`. */
export const replaceAct = (before: PlannedAct, after: PlannedAct): void =>
  replan('changing an action', [before, after], (lab, scenario) => {
    const line = findLine(lab, scenario, before)
    return line && withChangedLine(scenario, line, after)
  })

/** Removes the line of the schedule that shows an act. */
export const removeAct = (act: PlannedAct): void =>
  replan('removing an action', [act], (lab, scenario) => {
    const line = findLine(lab, scenario, act)
    return line && withoutLine(lab, scenario, line)
  })

/** Replays the run to its current position with edited acts, of which `touched` has the earliest. `change` labels the undo step. */
function replan(change: string, touched: Acts, edit: (lab: AnyLab, scenario: Scenario) => Acts | undefined): void {
  const { frame, lab, view, zoomed } = useSession.getState()
  if (!frame || !lab) return
  const { scenario, position } = frame
  const acts = edit(lab, scenario)
  if (!acts) return
  if (acts.length > MAX_ACTS) {
    showTextNotice(`A run can have at most ${formatNumber(MAX_ACTS)} actions. Nothing was changed.`)
    return
  }
  // Changing the past renumbers events, so seek by time instead.
  const past = touched.some(({ at }) => at <= position.time)
  varyRun(change, () => ({
    scenario: { ...scenario, acts },
    position: past ? { time: position.time, event: LAST_EVENT } : position,
  }))
  useSession.setState({ view, zoomed })
}
