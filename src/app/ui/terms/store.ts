import { useSyncExternalStore } from 'react'

export interface Definition {
  readonly term: string
  readonly text: string
}

/** A term's place in a text. */
export interface TermUse extends Definition {
  readonly start: number
  readonly end: number
}

interface Terms {
  /** Returns the terms of a text that most need explaining, in order. It finds none until the glossary has loaded. */
  readonly choose: (text: string) => readonly TermUse[]
  /** The element whose definition is open. */
  readonly reading?: Element | undefined
}

let terms: Terms = { choose: () => [] }
const listeners = new Set<() => void>()

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export function updateTerms(change: Partial<Terms>): void {
  terms = { ...terms, ...change }
  for (const listener of listeners) listener()
}

export function useTerms<Value>(select: (terms: Terms) => Value): Value {
  const read = (): Value => select(terms)
  return useSyncExternalStore(subscribe, read, read)
}
