import '../../../sharing/import/import.css'
import { useMemo } from 'react'
import { formatCount } from '../../../../../base/units.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { parseKey } from '../../../../../system/format/address.ts'
import { type Guess, listGuesses, settleGuesses } from '../../../../../system/format/guesses.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { rankQuestions } from '../../../../../system/format/questions.ts'
import { finishStep, useUnappliedGuesses } from '../../../../state/page/journey.ts'
import { Dialog } from '../../../../ui/Dialog.tsx'
import { editSystem } from '../run-system.ts'
import { useSystemText } from '../system-text.ts'
import { GuessTable } from './GuessTable.tsx'
import { Questions } from './Questions.tsx'

interface GuessDialogProps {
  readonly lab: AnyLab
  readonly onNext: () => void
  readonly onClose: () => void
}

const isOfCall = ({ key }: Guess): boolean => parseKey(key).address.kind === 'call'

/** Replaces or confirms what an import guessed, starting with the assumptions that matter most. */
export default function GuessDialog({ lab, onClose, onNext }: GuessDialogProps) {
  const text = useSystemText(lab)
  const guesses = useMemo(() => listGuesses(text), [text])
  const questions = useMemo(() => {
    const { spec } = parseSystem(text)
    return spec ? rankQuestions(spec) : []
  }, [text])
  const [entered, setEntered] = useUnappliedGuesses(text)
  const settled = useMemo(() => settleGuesses(text, entered), [text, entered])
  const failure = 'failed' in settled ? settled : undefined
  const entry = { entered, invalid: failure?.id, onChange: setEntered }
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
        {questions.length > 0 && (
          <div>
            <p className="note">
              The worst findings rest on these assumptions. Answer what you know, and the rest stays marked as a guess.
              An optional call can fail without failing its request. Write a timeout as 2s, or 0 for none.
            </p>
            <Questions questions={questions} {...entry} />
          </div>
        )}
        {guesses.length > 0 ? (
          <details open={questions.length === 0}>
            <summary>All guesses ({formatCount(guesses.length, 'values')})</summary>
            <p className="note">
              The files did not give these values. A dashed field is still a guess: replace it, or confirm its row.
            </p>
            <GuessTable noun="rows" guesses={guesses.filter((guess) => !isOfCall(guess))} {...entry} />
            <GuessTable noun="calls" guesses={guesses.filter(isOfCall)} {...entry} />
          </details>
        ) : (
          <p>Every value comes from your files or from you. Select a service or call in the graph to change one.</p>
        )}
        <p role="alert" className="failed-text system-guess-error">
          {failure?.failed}
        </p>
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
