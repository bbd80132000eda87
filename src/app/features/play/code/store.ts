import { create } from 'zustand'

/** What the Code tab remembers about one lab until the page is closed. */
export interface CodeTabState {
  /** Whether the learner last chose their own code rather than a solution. */
  readonly showsOwn?: boolean
  /** The running code in whose place the saved code is shown. */
  readonly ownOver?: string
  /** Unsaved edits of running code that is not the learner's. */
  readonly draft?: { readonly over: string; readonly text: string }
}

export const useCodeTabs = create<Readonly<Record<string, CodeTabState>>>()(() => ({}))

export const updateCodeTab = (lab: string, change: CodeTabState): void =>
  useCodeTabs.setState((labs) => ({ [lab]: { ...labs[lab], ...change } }))
