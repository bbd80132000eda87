import { useMemo, useState } from 'react'
import type { DesignSlot } from '../../../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { type Draft, type Element, elementOf } from './drafts.ts'
import type { EditResult } from './edits.ts'
import { NO_HISTORY, type Revision, record, redo, undo } from './history.ts'
import type { EditedDesign } from './sentence.ts'

/** The state that the diagram, its popover, the toolbar and the source share. */
export interface Editor {
  /** Undefined while the source has an error. */
  readonly design: EditedDesign | undefined
  /** The open popover's draft. `opened` tells one popover from the next. */
  readonly draft: Draft | undefined
  readonly opened: number
  /** Where the keyboard focus goes once the diagram shows the latest edit. */
  readonly focus: { readonly element: Element | undefined } | undefined
  /** Why the latest gesture changed nothing. */
  readonly problem: string | undefined
  readonly apply: (outcome: EditResult) => void
  readonly revise: (draft: Draft) => void
  readonly cancel: () => void
  readonly setText: (text: string, isTyped?: boolean) => void
  readonly undo: (() => void) | undefined
  readonly redo: (() => void) | undefined
}

/** What the latest outcome has left on screen. It lapses when anything else changes the source. */
type Session = Partial<Pick<Editor, 'design' | 'draft' | 'focus' | 'problem'>> & Pick<Editor, 'opened'>

export function useEditor(slot: DesignSlot<AnyLab>, text: string, onChange: (text: string) => void): Editor {
  const [history, setHistory] = useState(NO_HISTORY)
  const [latest, setSession] = useState<Session>({ opened: 0 })
  const { opened } = latest
  const session = latest.design?.text === text ? latest : { opened }
  const read = useMemo(() => {
    const { parts } = slot.review(text)
    return parts && { slot, text, parts }
  }, [slot, text])
  // A draft refers to the elements of the design that it was opened on.
  const design = session.design ?? read
  const { draft, focus, problem } = session
  const change = (after: string, isTyped: boolean): void => {
    if (after === text) return
    setHistory(record(history, { before: text, after, isTyped }))
    onChange(after)
  }
  const setText = (after: string, isTyped = false): void => {
    if (after !== text) setSession({ opened })
    change(after, isTyped)
  }
  const apply = (outcome: EditResult): void => {
    if ('problem' in outcome) {
      setSession({ opened, design, problem: outcome.problem })
      return
    }
    const { element, ...next } = outcome
    setSession({ ...next, opened: opened + 1, focus: next.draft ? undefined : { element } })
    change(next.design.text, false)
  }
  const restore = (revision: Revision | undefined) =>
    revision &&
    (() => {
      setSession({ opened })
      setHistory(revision.history)
      onChange(revision.text)
    })
  const cancel = (): void => {
    const from = draft && 'from' in draft && draft.from !== undefined ? draft.from : undefined
    const source = from === undefined ? undefined : ({ kind: 'node', name: from } as const)
    if (design && draft) apply({ design, element: elementOf(design, draft) ?? source })
  }
  const revise = (next: Draft): void => setSession({ ...session, draft: next })
  const steps = { undo: restore(undo(history, text)), redo: restore(redo(history, text)) }
  return { design, draft, opened, focus, problem, apply, revise, cancel, setText, ...steps }
}
