import { specOf } from '../../../../../contract/derive.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { requireSystem } from '../../../../../contract/system/lab.ts'
import { presetScenario } from '../../../../../scenario/scenario.ts'
import { showNotice } from '../../../../state/session/session.ts'
import { SYSTEM, YAML_VIEW } from '../../../../state/session/system.ts'
import { selectView } from '../../../../state/storage/preferences.ts'
import { showSystem } from '../files.ts'
import { addSystem, hasSameContent, loadSystems, type SavedSystem } from '../store.ts'

/** Returns a copy in which the text that cannot run is a draft over the smallest system. The original is kept. */
function toRepairable(lab: AnyLab, { name, text, draft }: SavedSystem): SavedSystem {
  const content = { text: specOf(presetScenario(lab, 'scratch').params), draft: draft ?? text }
  const copy = loadSystems().find((other) => hasSameContent(other, content)) ?? addSystem(`${name} (repair)`, content)
  showNotice(`“${name}” is not a valid system.`, [`A copy, “${copy.name}”, shows its text and errors in the YAML tab.`])
  return copy
}

/** Opens one of My systems. One with an unfinished draft opens in the YAML tab. */
export function openSavedSystem(builder: AnyLab, saved: SavedSystem): void {
  const { id, text, draft } = requireSystem(builder).derive(saved.text).lab ? saved : toRepairable(builder, saved)
  const { lab } = requireSystem(builder).derive(text)
  if (draft !== undefined) selectView(SYSTEM, YAML_VIEW)
  if (lab) showSystem(lab, id)
}
