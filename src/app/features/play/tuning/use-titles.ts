import { titleRun } from '../../../../contract/display/tuning-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listOwnChanges } from '../../../../scenario/tuning.ts'
import { useTradeOff } from './store.ts'

/** Titles the Before and After runs with their values, starting with the setting in use. */
export function useTuningTitles(lab: AnyLab): { readonly before: string; readonly after: string } {
  const change = useTradeOff((state) => state.change)
  if (!change || !Object.hasOwn(lab.params, change.setting)) return { before: 'Before', after: 'After' }
  const { setting, before, after } = change
  const changed = [...new Set([setting, ...listOwnChanges(lab, after, before)])]
  return { before: titleRun(lab, 'Before', changed, before), after: titleRun(lab, 'After', changed, after) }
}
