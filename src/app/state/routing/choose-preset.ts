import type { AnyLab } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { presetScenario } from '../../../scenario/scenario.ts'
import { openPreset } from '../run/run.ts'
import { reportReplacedSettings } from '../session/replaced-settings.ts'
import { useSession } from '../session/session.ts'
import { pushHistoryEntry } from './navigation.ts'

/** Opens a preset that the user chose. In the builder it replaces the whole system, so Back returns to the previous one. */
export function choosePreset(lab: AnyLab, key: string): void {
  if (isSystem(lab)) pushHistoryEntry()
  void openPreset(lab, key)
  reportReplacedSettings(lab, presetScenario(lab, key).params, useSession.getState().design)
}
