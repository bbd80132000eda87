import { type FormEvent, useState } from 'react'
import type { Question, ReviewField } from '../../../../../contract/system/weakness.ts'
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

interface ReviewQuestionsProps extends Answering {
  readonly questions: readonly Question[]
  /** The deciding numbers, which take the place of the questions' own settings. */
  readonly fields: readonly ReviewField[] | undefined
}

const CONFIRM = 'This service has the busiest workers. Are these its real numbers at your peak?'

const toFields = ({ settings }: Question): readonly ReviewField[] =>
  settings.map(({ guess, key, label }) => ({ id: label, key, label, text: guess, isGuess: true }))

/** Lists a review's questions with a field for each setting. Answering edits the system, which repeats the review. */
export function ReviewQuestions({ entered, fields, onAnswer, onEnter, questions, system }: ReviewQuestionsProps) {
  const [failure, setFailure] = useState<{ readonly failed: string; readonly id?: string }>()
  const answers = new Map([...entered].filter(([, value]) => value.trim() !== ''))
  const groups = fields
    ? [{ text: questions[0]?.text ?? CONFIRM, fields }]
    : questions.map((question) => ({ text: question.text, fields: toFields(question) }))
  const shown = groups.flatMap((group) => group.fields)
  const hasGuesses = shown.some(({ isGuess }) => isGuess)
  function apply(event: FormEvent): void {
    event.preventDefault()
    const settled = settleGuesses(system, answers)
    if (answers.size === 0) setFailure({ failed: `${hasGuesses ? 'Enter' : 'Change'} at least one value.` })
    else if ('failed' in settled) setFailure(settled)
    else {
      setFailure(undefined)
      onAnswer()
      editSystem('answering the review’s questions', () => settled.text)
    }
  }
  return (
    <form className="review-questions" onSubmit={apply}>
      {groups.map((group) =>
        group.fields.length === 0 ? (
          <p key={group.text}>{group.text}</p>
        ) : (
          <fieldset key={group.text}>
            <legend>{group.text}</legend>
            {group.fields.map(({ id, isGuess, key, label, text }) => (
              <label key={key}>
                {label}
                <input
                  aria-invalid={failure?.id === id}
                  autoComplete="off"
                  spellCheck={false}
                  placeholder={isGuess ? `Guess: ${describeGuessedValue(key, text)}` : text}
                  value={entered.get(id) ?? (isGuess ? '' : text)}
                  onChange={({ target }) => onEnter(new Map(entered).set(id, target.value))}
                />
              </label>
            ))}
          </fieldset>
        ),
      )}
      {shown.length > 0 && (
        <>
          <p className="note">
            Enter what you know:{' '}
            {fields
              ? 'the workers of one replica, a time without calls such as 200ms, or a rate per second'
              : 'a number, a time such as 2s, 0 for no timeout, or true or false'}
            .{hasGuesses && ' Empty fields stay guesses.'}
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
