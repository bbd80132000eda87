import { formatNumber } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { MAX_ACTS } from '../../../../scenario/acts.ts'
import { type EditResult, type EpisodeEdit, editEpisode, removeEpisode } from '../../../../scenario/episode-edits.ts'
import { type Scenario, sortActs } from '../../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { varyRun } from '../../../state/run/run.ts'
import { showTextNotice, useSession } from '../../../state/session/session.ts'

/** Adds actions to the current run, after any existing actions with the same time. */
export function addActs(added: readonly PlannedAct[]): void {
  const refusal = replan('scheduling an action', (_, { acts }) => ({
    kind: 'edited',
    acts: sortActs([...acts, ...added]),
  }))
  if (refusal) showTextNotice(refusal)
}

/** Edits the episode with this index, or returns why that is impossible. */
export const changeAction = (index: number, edit: EpisodeEdit): string | undefined =>
  replan('changing an action', (lab, scenario) => editEpisode(lab, scenario, index, edit))

/** Removes the episode with this index, or returns why that is impossible. */
export const removeAction = (index: number): string | undefined =>
  replan('removing an action', (lab, scenario) => removeEpisode(lab, scenario, index))

/** Replays the run to its current position with edited acts. `change` labels the undo step. */
function replan(change: string, edit: (lab: AnyLab, scenario: Scenario) => EditResult): string | undefined {
  const { frame, lab, view, zoomed } = useSession.getState()
  if (!frame || !lab) return undefined
  const { scenario, position } = frame
  const result = edit(lab, scenario)
  if (result.kind !== 'edited') return result.reason
  const { acts } = result
  if (acts.length > MAX_ACTS) return `A run can have at most ${formatNumber(MAX_ACTS)} actions. Nothing was changed.`
  // Changing the past renumbers events, so seek by time instead.
  const changesPast = [acts, scenario.acts].some((list) =>
    list.some(({ at }, index) => at <= position.time && acts[index] !== scenario.acts[index]),
  )
  varyRun(change, () => ({
    scenario: { ...scenario, acts },
    position: changesPast ? { time: position.time, event: LAST_EVENT } : position,
  }))
  useSession.setState({ view, zoomed })
  return undefined
}
