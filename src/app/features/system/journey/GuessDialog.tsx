import '../../import/import.css'
import { useMemo } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listGuesses, settleGuesses } from '../../../../system/format/guesses.ts'
import { finishStep, useUnappliedGuesses } from '../../../state/page/journey.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { editSystem } from '../run-system.ts'
import { useSystemText } from '../system-text.ts'
import { GuessTable } from './GuessTable.tsx'

interface GuessDialogProps {
  readonly lab: AnyLab
  readonly onNext: () => void
  readonly onClose: () => void
}

/** Replaces or confirms the values that an import guessed. */
export default function GuessDialog({ lab, onClose, onNext }: GuessDialogProps) {
  const text = useSystemText(lab)
  const guesses = useMemo(() => listGuesses(text), [text])
  const [entered, setEntered] = useUnappliedGuesses(text)
  const settled = useMemo(() => settleGuesses(text, entered), [text, entered])
  const apply = (then: () => void) => (): void => {
    if (!('text' in settled)) return
    if (entered.size > 0) {
      editSystem('replacing guessed values', () => settled.text)
      setEntered(new Map())
      finishStep('guesses')
    }
    then()
  }
  return (
    <Dialog title="Fill in guesses" shape="wide" onClose={onClose}>
      <div className="import-preview journey-dialog">
        {guesses.length > 0 ? (
          <GuessTable guesses={guesses} entered={entered} settled={settled} onChange={setEntered} />
        ) : (
          <p>Every value comes from your files or from you. Select a service or call in the graph to change one.</p>
        )}
      </div>
      <div className="dialog-buttons">
        <button type="button" className="button primary" disabled={'failed' in settled} onClick={apply(onNext)}>
          {entered.size > 0 ? 'Apply and find weak points' : 'Next: Find weak points'}
        </button>
        {entered.size > 0 && (
          <button type="button" className="button" disabled={'failed' in settled} onClick={apply(onClose)}>
            Apply values
          </button>
        )}
      </div>
    </Dialog>
  )
}
