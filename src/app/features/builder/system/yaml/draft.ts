import { useEffect, useState } from 'react'
import type { Millis } from '../../../../../base/units.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import type { SpecDiagnostic } from '../../../../../contract/system/lab.ts'
import { asSystem } from '../../../../../contract/system/lab.ts'
import { useSession } from '../../../../state/session/session.ts'
import { runSystem } from '../run-system.ts'
import { saveDraft } from '../saved/autosave.ts'
import { useOpenSystem } from '../store.ts'

/** The pause in typing after which the text is checked and, if it is valid, run. */
const TYPING_PAUSE: Millis = 600

/** Text in the editor that is not running yet. */
interface Draft {
  readonly text: string
  readonly diagnostics: readonly SpecDiagnostic[]
}

let timer: ReturnType<typeof setTimeout> | undefined

export const discardDraft = (): void => saveDraft(undefined)

/** Runs the open system's draft after a pause if it is valid, even if the editor has closed by then. */
function runAfterPause(): void {
  clearTimeout(timer)
  timer = setTimeout(() => {
    const { draft } = useOpenSystem.getState()
    if (draft === undefined || !asSystem(useSession.getState().lab)?.derive(draft).lab) return
    discardDraft()
    runSystem(draft, 'YAML edit')
  }, TYPING_PAUSE)
}

/** Saves the editor's text, and runs it after a pause if it is valid. */
export function editDraft(text: string): void {
  saveDraft(text)
  runAfterPause()
}

/** Returns the draft that was typed over the running system. It is saved with it, and returns with it on Undo. */
export function useDraft(lab: AnyLab): Draft | undefined {
  const text = useOpenSystem(({ draft }) => draft)
  const [diagnostics, setDiagnostics] = useState<readonly SpecDiagnostic[]>([])
  useEffect(() => {
    if (text === undefined) return setDiagnostics([])
    // A draft that was saved during the pause can be valid when it is opened again.
    runAfterPause()
    const check = setTimeout(() => setDiagnostics(asSystem(lab)?.derive(text).diagnostics ?? []), TYPING_PAUSE)
    return () => clearTimeout(check)
  }, [lab, text])
  return text === undefined ? undefined : { text, diagnostics }
}
