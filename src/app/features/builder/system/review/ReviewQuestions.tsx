import { type FormEvent, useState } from 'react'
import type { Question } from '../../../../../contract/system/weakness.ts'
import { describeGuessedValue, settleGuesses } from '../../../../../system/format/guesses.ts'
import type { Entered } from '../journey/entries.ts'
import { editSystem } from '../run-system.ts'

/** What all lists of questions in a review share, so that the button of either applies every answer. */
export interface Answering {
  readonly entered: Entered
  readonly onEnter: (entered: Entered) => void
  /** The text of the system. */
  readonly system: string
  /** Called before the answers replace this form, so that the focus can move. */
  readonly onAnswer: () => void
}

/** Lists a review's questions with a field for each guess. Answering edits the system, which repeats the review. */
export function ReviewQuestions({
  entered,
  onAnswer,
  onEnter,
  questions,
  system,
}: Answering & { readonly questions: readonly Question[] }) {
  const [failure, setFailure] = useState<{ readonly failed: string; readonly id?: string }>()
  const answers = new Map([...entered].filter(([, value]) => value.trim() !== ''))
  function apply(event: FormEvent): void {
    event.preventDefault()
    const settled = settleGuesses(system, answers)
    if (answers.size === 0) setFailure({ failed: 'Answer at least one question.' })
    else if ('failed' in settled) setFailure(settled)
    else {
      onAnswer()
      editSystem('answering the review’s questions', () => settled.text)
    }
  }
  return (
    <form className="review-questions" onSubmit={apply}>
      {questions.map(({ settings, text }) =>
        settings.length === 0 ? (
          <p key={text}>{text}</p>
        ) : (
          <fieldset key={text}>
            <legend>{text}</legend>
            {settings.map(({ guess, key, label }) => (
              <label key={label}>
                {label}
                <input
                  aria-invalid={failure?.id === label}
                  autoComplete="off"
                  spellCheck={false}
                  placeholder={`Guess: ${describeGuessedValue(key, guess)}`}
                  value={entered.get(label) ?? ''}
                  onChange={({ target }) => onEnter(new Map(entered).set(label, target.value))}
                />
              </label>
            ))}
          </fieldset>
        ),
      )}
      {questions.some(({ settings }) => settings.length > 0) && (
        <>
          <p className="note">
            Answer what you know:{' '}
            {questions.every(({ kind }) => kind === 'capacity')
              ? 'a number, or a time such as 200ms'
              : 'a number, a time such as 2s, 0 for no timeout, or true or false'}
            . Empty fields stay guesses.
          </p>
          <p role="alert" className="failed-text">
            {failure?.failed}
          </p>
          <button type="submit" className="button small primary">
            Apply answers and review again
          </button>
        </>
      )}
    </form>
  )
}
