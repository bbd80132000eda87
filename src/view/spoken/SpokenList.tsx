import { useSpokenLines } from './use-spoken-lines.ts'

/** Tells screen readers what a drawing shows, with one item for each of its parts. */
export function SpokenList({ write }: { readonly write: () => readonly string[] }) {
  return (
    <ul className="unseen spoken">
      {[...useSpokenLines(write).entries()].map(([position, line]) => (
        <li key={position}>{line}</li>
      ))}
    </ul>
  )
}
