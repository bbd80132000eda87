import type { Guess } from '../../../../../system/format/guesses.ts'

/** The user's values, by the `id` of their guess. */
export type Entered = ReadonlyMap<string, string>

export interface EntryProps {
  readonly entered: Entered
  /** The `id` of the entry that cannot be applied, if any. */
  readonly invalid: string | undefined
  readonly onChange: (entered: Entered) => void
}

/** Enters one value for several guesses. Undefined makes them guesses again. */
export function fill(entered: Entered, guesses: readonly Guess[], value: string | undefined): Entered {
  const next = new Map(entered)
  for (const { id } of guesses) {
    if (value === undefined) next.delete(id)
    else next.set(id, value)
  }
  return next
}

/** Returns the value that was entered for all of these guesses, if there is one. */
export function sharedValue(entered: Entered, guesses: readonly Guess[]): string | undefined {
  const values = new Set(guesses.map(({ id }) => entered.get(id)))
  return values.size === 1 ? [...values][0] : undefined
}
