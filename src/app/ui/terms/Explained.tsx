import { type ReactNode, type RefObject, useRef } from 'react'
import { Emphasis, emboldenUnits, Quantities } from '../Emphasis.tsx'
import { useTerms } from './store.ts'

/** Returns `value`, but keeps the earlier one for as long as a term inside `root` is being read. */
export function useHeld<Value>(value: Value, root: RefObject<Element | null>): Value {
  const isRead = useTerms(({ reading }) => reading !== undefined && root.current?.contains(reading))
  const held = useRef(value)
  if (!isRead) held.current = value
  return held.current
}

/** Renders text with `**bold**` spans and marked glossary terms. It stays as it is while one of them is being read. */
export function Explained({ text }: { readonly text: string }) {
  const root = useRef<HTMLSpanElement>(null)
  const shown = emboldenUnits(useHeld(text, root))
  const uses = useTerms(({ choose }) => choose)(shown)
  const mark = (piece: string, offset: number): ReactNode => {
    const last = offset + piece.length
    const own = uses.filter(({ start, end }) => start >= offset && end <= last)
    return [
      <Quantities key="" text={shown.slice(offset, own[0]?.start ?? last)} />,
      ...own.flatMap(({ term, text: definition, start, end }, i) => [
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the focus shows the definition
        <dfn key={term} className="term" tabIndex={0} data-term={term} aria-description={definition}>
          {shown.slice(start, end)}
        </dfn>,
        <Quantities key={`after ${term}`} text={shown.slice(end, own[i + 1]?.start ?? last)} />,
      ]),
    ]
  }
  return (
    <span ref={root} className="explained">
      <Emphasis text={shown} render={mark} />
    </span>
  )
}
