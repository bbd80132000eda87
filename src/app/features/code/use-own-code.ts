import type { CodingTask } from '../../../contract/coding-task.ts'
import { DESIGN, designOf } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { asCode, isCode } from '../../../contract/param.ts'
import { selectLabProgress, useProgress } from '../../state/progress.ts'
import { useSession } from '../../state/session.ts'
import { readOwnAnswer, saveAnswer } from '../sequence/saved-work.ts'
import { updateCodeTab, useCodeTabs } from './store.ts'

/** The text of the Code tab's editor. */
export interface OwnCode {
  readonly text: string
  /** False for code that came with the run, as from a link. Changes to it are not saved until it is kept. */
  readonly isSaved: boolean
  readonly change: (text: string) => void
  /** Makes `text` the learner's saved code. */
  readonly keep: () => void
  readonly showSaved: () => void
}

/** Returns the code that the learner saved for the coding task, unless the run has brought other code. */
export function useOwnCode(lab: AnyLab, task: CodingTask): OwnCode {
  const saved = useProgress((state) => designOf(readOwnAnswer(lab, task, selectLabProgress(state, lab.id))))
  const running = useSession((state) => state.design)
  const { ownOver, draft } = useCodeTabs((labs) => labs[lab.id]) ?? {}
  const isSaved = !isCode(running) || running === asCode(saved) || running === ownOver
  const text = isSaved ? saved : draft?.over === running ? draft.text : running
  const showSaved = (): void => updateCodeTab(lab.id, { ownOver: running })
  const save = (next: string): void => {
    showSaved()
    saveAnswer(lab.id, task, { [DESIGN]: next })
  }
  const edit = (next: string): void => updateCodeTab(lab.id, { draft: { over: running, text: next } })
  return { text, isSaved, change: isSaved ? save : edit, keep: () => save(text), showSaved }
}
