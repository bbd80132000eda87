import { useTerms } from './store.ts'

/** Defines the terms in the name of a setting or state. A name that is itself a term is left to its own help. */
export function TermsOf({ name, help = '' }: { readonly name: string; readonly help?: string }) {
  return useTerms(({ choose }) => choose)(`${name}, ${help}`)
    .filter(({ start, end }) => start > 0 || end < name.length)
    .slice(0, 2)
    .map(({ term, text }) => (
      <p key={term} className="term-definition">
        <b>{term}:</b> {text}
      </p>
    ))
}
