import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { type EditResult, type EpisodeEdit, editEpisode, removeEpisode } from '../../../../scenario/episode-edits.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { showTextNotice } from '../../../state/session/session.ts'
import { startRunEdit } from './run-edit.ts'

/** Adds actions to the current run, after any existing actions with the same time. */
export function addActs(added: readonly PlannedAct[]): void {
  const refusal = editOnce('scheduling an action', (_, scenario) => {
    const acts = [...scenario.acts.map((act, origin) => ({ act, origin })), ...added.map((act) => ({ act }))]
    return { kind: 'edited', acts: acts.sort((a, b) => a.act.at - b.act.at) }
  })
  if (refusal) showTextNotice(refusal)
}

/** Edits the episode with this key, or returns why that is impossible. */
export const changeAction = (key: string, edit: EpisodeEdit): string | undefined =>
  editOnce('changing an action', (lab, scenario) => editEpisode(lab, scenario, key, edit))

/** Removes the episode with this key, or returns why that is impossible. */
export const removeAction = (key: string): string | undefined =>
  editOnce('removing an action', (lab, scenario) => removeEpisode(lab, scenario, key))

function editOnce(change: string, edit: (lab: AnyLab, scenario: Scenario) => EditResult): string | undefined {
  const run = startRunEdit()
  const refusal = run?.propose(edit(run.lab, run.before.scenario))
  run?.commit(change, true)
  return refusal
}
