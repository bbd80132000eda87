import { useId } from 'react'
import { formatCount } from '../../../../../base/units.ts'
import type { Guess } from '../../../../../system/format/guesses.ts'
import type { Question } from '../../../../../system/format/questions.ts'
import { type EntryProps, fill, sharedValue } from './entries.ts'

type GroupProps = EntryProps & { readonly guesses: readonly Guess[] }

const MAX_NAMED_CALLERS = 3
const ALWAYS = '100%'

/** The values that each answer enters. One that it lacks stays a guess. */
const uses = {
  Always: { optional: 'false', probability: ALWAYS },
  Sometimes: { optional: 'false', probability: '10%' },
  Optional: { optional: 'true', probability: undefined },
  'Not sure': { optional: undefined, probability: undefined },
} as const

const named = (guesses: readonly Guess[], wanted: string): readonly Guess[] =>
  guesses.filter(({ name }) => name === wanted)

function describeCallers(guesses: readonly Guess[]): string {
  const callers = [...new Set(guesses.map(({ scope }) => scope.split('.')[0]!))]
  const more = callers.length - MAX_NAMED_CALLERS
  return `Called by ${callers.slice(0, MAX_NAMED_CALLERS).join(', ')}${more > 0 ? ` and ${formatCount(more, 'others')}` : ''}`
}

function phrase({ guesses, kind, subject }: Question): readonly [question: string, detail: string] {
  if (kind === 'traffic') return ['How much traffic is there at peak?', 'Per second']
  if (kind === 'route') return [`How does ${subject} divide its requests?`, 'Relative weights']
  const asksUse = guesses.some(({ name }) => name !== 'timeout')
  return [asksUse ? `Do requests need ${subject}?` : `Do calls to ${subject} time out?`, describeCallers(guesses)]
}

/** Asks about the assumptions that the worst findings rest on. */
export function Questions({ questions, ...entry }: EntryProps & { readonly questions: readonly Question[] }) {
  return questions.map((question) => {
    const { guesses, kind } = question
    const [text, detail] = phrase(question)
    return (
      <fieldset key={guesses[0]!.key} className="system-question">
        <legend>
          {text} <small>{detail}</small>
        </legend>
        <div>
          {kind === 'dependency' ? (
            <Dependency guesses={guesses} {...entry} />
          ) : (
            guesses.map((guess) => (
              <Answer key={guess.key} label={guess.owner.split(' → ').at(-1)!} guesses={[guess]} {...entry} />
            ))
          )}
        </div>
      </fieldset>
    )
  })
}

function Dependency({ guesses, ...entry }: GroupProps) {
  const { entered, onChange } = entry
  const group = useId()
  const optional = named(guesses, 'optional')
  const probability = named(guesses, 'probability')
  const timeout = named(guesses, 'timeout')
  const isOptional = sharedValue(entered, optional)
  const share = sharedValue(entered, probability)
  const required = (share ?? ALWAYS) === ALWAYS ? 'Always' : 'Sometimes'
  const chosen = isOptional === 'true' ? 'Optional' : (isOptional ?? share) === undefined ? 'Not sure' : required
  const settled: Readonly<Record<string, readonly Guess[]>> = { Sometimes: probability, Optional: optional }
  const offered = Object.entries(uses).filter(([use]) => (settled[use] ?? [...optional, ...probability]).length > 0)
  return (
    <>
      {offered.map(([use, values]) => (
        <label key={use}>
          <input
            type="radio"
            name={group}
            checked={chosen === use}
            onChange={() => onChange(fill(fill(entered, optional, values.optional), probability, values.probability))}
          />
          {use === 'Always' && probability.length === 0 ? 'Required' : use}
        </label>
      ))}
      {timeout.length > 0 && <Answer label="Timeout" guesses={timeout} {...entry} />}
      {chosen === 'Sometimes' && <Answer label="Share of requests" isRequired guesses={probability} {...entry} />}
    </>
  )
}

type AnswerProps = GroupProps & { readonly label: string; readonly isRequired?: boolean }

/** One field for several guesses. Unless it is required, they stay guesses while it is empty. */
function Answer({ entered, guesses, invalid, isRequired = false, label, onChange }: AnswerProps) {
  const value = sharedValue(entered, guesses)
  const { name, text } = guesses[0]!
  return (
    <label>
      {label}
      <input
        aria-invalid={guesses.some(({ id }) => id === invalid)}
        data-guessed={value === undefined}
        autoComplete="off"
        spellCheck={false}
        placeholder={name === 'timeout' && text === '0' ? 'None' : text}
        value={value ?? ''}
        onChange={({ target }) =>
          onChange(fill(entered, guesses, isRequired ? target.value : target.value || undefined))
        }
      />
    </label>
  )
}
