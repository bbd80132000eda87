import type { AnyLab } from '../../contract/lab.ts'
import { presetScenario } from '../../scenario/scenario.ts'
import { pushHistoryEntry } from './navigation.ts'
import { reportReplacedSettings } from './replaced-settings.ts'
import { openPreset } from './run.ts'
import { useSession } from './session.ts'

/** Opens a preset that the user chose. In the builder it replaces the whole system, so Back returns to the previous one. */
export function choosePreset(lab: AnyLab, key: string): void {
  if (lab.derive) pushHistoryEntry()
  void openPreset(lab, key)
  reportReplacedSettings(lab, presetScenario(lab, key).params, useSession.getState().design)
}
