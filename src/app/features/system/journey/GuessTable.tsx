import './import.css'
import { useMemo } from 'react'
import { type Guess, listGuesses, type SettledGuesses } from '../../../../system/format/guesses.ts'

interface GuessTableProps {
  /** A valid system. */
  readonly text: string
  /** The user's values, by the `id` of their guess. */
  readonly entered: ReadonlyMap<string, string>
  readonly settled: SettledGuesses
  readonly onChange: (entered: ReadonlyMap<string, string>) => void
}

/** Every guessed value of a system, with a row for each service, traffic source, queue or route entry. */
export function GuessTable({ entered, onChange, settled, text }: GuessTableProps) {
  const guesses = useMemo(() => listGuesses(text), [text])
  const columns = [...new Set(guesses.map(({ field }) => field.label))]
  const owners = [...new Set(guesses.map(({ owner }) => owner))]
  const failure = 'failed' in settled ? settled : undefined
  /** Clearing a confirmation keeps the values that the user has changed. */
  function confirm(row: readonly Guess[], isConfirmed: boolean): void {
    const next = new Map(entered)
    for (const { id, text: value } of row) {
      if (isConfirmed) next.set(id, entered.get(id) ?? value)
      else if (entered.get(id) === value) next.delete(id)
    }
    onChange(next)
  }
  const cell = (guess: Guess | undefined) =>
    guess && (
      <input
        aria-label={guess.id}
        aria-invalid={failure?.id === guess.id}
        data-guessed={!entered.has(guess.id)}
        autoComplete="off"
        spellCheck={false}
        value={entered.get(guess.id) ?? guess.text}
        onChange={({ target }) => onChange(new Map(entered).set(guess.id, target.value))}
      />
    )
  return (
    <>
      <p className="note">A dashed field is still a guess. Replace its value, or confirm its row.</p>
      <div className="table-scroll">
        <table className="rows system-guesses" aria-label="Guessed values">
          <thead>
            <tr>
              {['Part', 'Confirmed', ...columns].map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {owners.map((owner) => {
              const row = guesses.filter((guess) => guess.owner === owner)
              return (
                <tr key={owner}>
                  <th scope="row">{owner}</th>
                  <td>
                    <label className="system-check">
                      <input
                        type="checkbox"
                        aria-label={`Confirm ${owner}`}
                        checked={row.every(({ id }) => entered.has(id))}
                        onChange={({ target }) => confirm(row, target.checked)}
                      />
                    </label>
                  </td>
                  {columns.map((column) => (
                    <td key={column}>{cell(row.find(({ field }) => field.label === column))}</td>
                  ))}
                </tr>
              )
            })}
          </tbody>
        </table>
      </div>
      <p role="alert" className="failed-text system-guess-error">
        {failure?.failed}
      </p>
    </>
  )
}
