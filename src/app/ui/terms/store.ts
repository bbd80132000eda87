import { create } from 'zustand'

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

export const useTerms = create<Terms>()(() => ({ choose: () => [] }))
