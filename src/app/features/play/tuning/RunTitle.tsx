import { titleRun } from '../../../../contract/display/tuning-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listOwnChanges } from '../../../../scenario/tune/tuning.ts'
import { useTradeOff } from './store.ts'

/** Titles a run with its values, starting with the setting in use. As a component, it changes without its picture. */
export function RunTitle({ lab, run }: { readonly lab: AnyLab; readonly run: 'Before' | 'After' }): string {
  const change = useTradeOff((state) => state.change)
  if (!change || !Object.hasOwn(lab.params, change.setting)) return run
  const { setting, before, after } = change
  const changed = [...new Set([setting, ...listOwnChanges(lab, after, before)])]
  return titleRun(lab, run, changed, run === 'Before' ? before : after)
}
