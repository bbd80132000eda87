import type { Guess, SettledGuesses } from '../../../../system/format/guesses.ts'

interface GuessTableProps {
  readonly guesses: readonly Guess[]
  /** The user's values, by the `id` of their guess. */
  readonly entered: ReadonlyMap<string, string>
  readonly settled: SettledGuesses
  readonly onChange: (entered: ReadonlyMap<string, string>) => void
}

const groupBy = (guesses: readonly Guess[], keyOf: (guess: Guess) => string) =>
  [...new Set(guesses.map(keyOf))].map((key) => [key, guesses.filter((guess) => keyOf(guess) === key)] as const)

type Entered = GuessTableProps['entered']

/** Clearing a confirmation keeps the values that the user has changed. */
function confirm(entered: Entered, guesses: readonly Guess[], isConfirmed: boolean): Entered {
  const next = new Map(entered)
  for (const { id, text } of guesses) {
    if (isConfirmed) next.set(id, entered.get(id) ?? text)
    else if (entered.get(id) === text) next.delete(id)
  }
  return next
}

/** An empty value brings the column's guesses back. */
function fill(entered: Entered, column: readonly Guess[], value: string): Entered {
  const next = new Map(entered)
  for (const { id } of column) {
    if (value === '') next.delete(id)
    else next.set(id, value)
  }
  return next
}

/** Every guessed value of a system, with a row for each service, traffic source, queue or route entry. */
export function GuessTable({ entered, guesses, onChange, settled }: GuessTableProps) {
  const columns = groupBy(guesses, ({ field }) => field.label)
  const rows = groupBy(guesses, ({ owner }) => owner)
  const failure = 'failed' in settled ? settled : undefined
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
  const filler = (label: string, column: readonly Guess[]) => {
    const values = new Set(column.map(({ id }) => entered.get(id)))
    return (
      <input
        aria-label={`${label} in all rows`}
        placeholder="Fill all"
        autoComplete="off"
        spellCheck={false}
        value={(values.size === 1 && [...values][0]) || ''}
        onChange={({ target }) => onChange(fill(entered, column, target.value))}
      />
    )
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
      <p className="note">
        The files did not give these values. A dashed field is still a guess: replace it, or confirm its row.
      </p>
      <div className="table-scroll">
        <table className="rows system-guesses" aria-label="Guessed values">
          <thead>
            <tr>
              {['Part', 'Confirmed', ...columns.map(([label]) => label)].map((label) => (
                <th key={label} scope="col">
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.length > 1 && (
              <tr className="system-guesses-all">
                <th scope="row">All rows</th>
                {confirmation('all rows', guesses)}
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
      <p role="alert" className="failed-text system-guess-error">
        {failure?.failed}
      </p>
    </>
  )
}
