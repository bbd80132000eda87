import { useContext, useMemo, useState } from 'react'
import { specOfLab } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { describeGuesses } from '../../../scenario/warnings.ts'
import { settleGuesses } from '../../../system/format/guesses.ts'
import { parseSystem } from '../../../system/format/parse.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { ReadOnlyContext } from '../../diagram/LiveDiagram.tsx'
import { DisplayedRunContext, useDisplayedRun } from '../../state/displayed-run.ts'
import { useSession } from '../../state/session.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { GuessTable } from './import/GuessTable.tsx'
import { ImportButtons } from './import/ImportButtons.tsx'
import { ObservedTable } from './import/ObservedTable.tsx'
import { editSystem } from './run-system.ts'
import { useSystemText } from './system-text.ts'

/** Shows how far an imported system can be trusted: its guessed values, and what the real system measured. */
export function ImportedNotes({ lab, view }: { readonly lab: AnyLab; readonly view: string }) {
  const params = useDisplayedRun((state) => state.frame?.params)
  const guesses = useMemo(() => params && describeGuesses(lab, params), [lab, params])
  const hasGuesses = useMemo(() => params && lab.guesses!(params as never).length > 0, [lab, params])
  const isRunA = useContext(DisplayedRunContext) === useSession
  const isEditable = !useContext(ReadOnlyContext) && isRunA
  const [isOpen, setOpen] = useState(false)
  const isObserved = useMemo(() => parseSystem(specOfLab(lab)).spec?.traffic.some(({ observed }) => observed), [lab])
  return (
    <>
      {guesses && (
        <p className="system-guess-note">
          <span>
            <ToneShape tone="caution" /> {guesses}
          </span>
          {isEditable && hasGuesses && (
            <button type="button" className="button small" onClick={() => setOpen(true)}>
              Review guesses
            </button>
          )}
        </p>
      )}
      {isObserved && <ObservedTable view={view} />}
      {isOpen && <GuessDialog lab={lab} onClose={() => setOpen(false)} />}
    </>
  )
}

function GuessDialog({ lab, onClose }: { readonly lab: AnyLab; readonly onClose: () => void }) {
  const text = useSystemText(lab)
  const [entered, setEntered] = useState<ReadonlyMap<string, string>>(new Map())
  const settled = useMemo(() => settleGuesses(text, entered), [text, entered])
  const apply = (result: string): void => {
    editSystem('replacing guessed values', () => result)
    onClose()
  }
  return (
    <Dialog title="Guessed values" shape="wide" onClose={onClose}>
      <div className="import-preview system-import-preview">
        <GuessTable text={text} entered={entered} settled={settled} onChange={setEntered} />
      </div>
      <ImportButtons
        label="Apply values"
        result={'text' in settled && entered.size > 0 ? settled.text : undefined}
        onApply={apply}
        onClose={onClose}
      />
    </Dialog>
  )
}
