import type { Guess } from '../../../../../system/format/guesses.ts'
import { type Entered, type EntryProps, fill, sharedValue } from './entries.ts'

interface GuessTableProps extends EntryProps {
  readonly guesses: readonly Guess[]
  readonly noun: 'rows' | 'calls'
}

const groupBy = (guesses: readonly Guess[], keyOf: (guess: Guess) => string) =>
  [...new Set(guesses.map(keyOf))].map((key) => [key, guesses.filter((guess) => keyOf(guess) === key)] as const)

/** Clearing a confirmation keeps the values that the user has changed. */
function confirm(entered: Entered, guesses: readonly Guess[], isConfirmed: boolean): Entered {
  const next = new Map(entered)
  for (const { id, text } of guesses) {
    if (isConfirmed) next.set(id, entered.get(id) ?? text)
    else if (entered.get(id) === text) next.delete(id)
  }
  return next
}

/** Guessed values, with a row for each service, traffic source, queue or call. */
export function GuessTable({ entered, guesses, invalid, noun, onChange }: GuessTableProps) {
  if (guesses.length === 0) return null
  const columns = groupBy(guesses, ({ field }) => field.label)
  const rows = groupBy(guesses, ({ owner }) => owner)
  const confirmation = (name: string, some: readonly Guess[]) => (
    <td>
      <label className="system-check">
        <input
          type="checkbox"
          aria-label={`Confirm ${name}`}
          checked={some.every(({ id }) => entered.has(id))}
          onChange={({ target }) => onChange(confirm(entered, some, target.checked))}
        />
      </label>
    </td>
  )
  const filler = (label: string, column: readonly Guess[]) => (
    <input
      aria-label={`${label} in all ${noun}`}
      placeholder="Fill all"
      autoComplete="off"
      spellCheck={false}
      value={sharedValue(entered, column) ?? ''}
      onChange={({ target }) => onChange(fill(entered, column, target.value || undefined))}
    />
  )
  const cell = (guess: Guess | undefined) =>
    guess && (
      <input
        aria-label={guess.id}
        aria-invalid={invalid === guess.id}
        data-guessed={!entered.has(guess.id)}
        autoComplete="off"
        spellCheck={false}
        value={entered.get(guess.id) ?? guess.text}
        onChange={({ target }) => onChange(new Map(entered).set(guess.id, target.value))}
      />
    )
  return (
    <div className="table-scroll">
      <table
        className="rows system-guesses"
        aria-label={noun === 'calls' ? 'Assumptions about calls' : 'Guessed values'}
      >
        <thead>
          <tr>
            {[noun === 'calls' ? 'Call' : 'Part', 'Confirmed', ...columns.map(([label]) => label)].map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.length > 1 && (
            <tr className="system-guesses-all">
              <th scope="row">All {noun}</th>
              {confirmation(`all ${noun}`, guesses)}
              {columns.map(([label, column]) => (
                <td key={label}>{column.length > 1 && filler(label, column)}</td>
              ))}
            </tr>
          )}
          {rows.map(([owner, row]) => (
            <tr key={owner}>
              <th scope="row">{owner}</th>
              {confirmation(owner, row)}
              {columns.map(([label]) => (
                <td key={label}>{cell(row.find(({ field }) => field.label === label))}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
