import type { EarlierVersion } from '../../../../course/answers/progress.ts'
import './code-editor.css'
import { Play } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { designOf } from '../../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { CodingTask } from '../../../../course/model/coding-task.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { selectEarlierVersions } from '../../../state/storage/earlier-versions.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import { createTypeScriptEditor, type EditorCallbacks, type TypeScriptEditor } from './code-mirror.ts'
import { type CodeProblem, isTooLong, useCodeProblem } from './problems.ts'

export interface CodeEditorProps extends EditorCallbacks {
  readonly lab: AnyLab
  readonly text: string
  readonly task: CodingTask
  /** Replaces the learner's saved code. It is undefined while the editor shows other code. */
  readonly onReplace: ((version: Pick<EarlierVersion, 'answer'>) => void) | undefined
  /** What a check found in this text. */
  readonly problem?: CodeProblem | undefined
  /** Buttons that follow Run. */
  readonly children?: React.ReactNode
}

/** The editor of a learner's class, with Run, a reset to the skeleton, and the reason why the code was stopped. */
export default function CodeEditor(props: CodeEditorProps) {
  const { lab, task, text, onChange, onReplace, onRun, children } = props
  const holder = useRef<HTMLDivElement>(null)
  const skeleton = designOf(task.starter)
  const problem = useCodeProblem(lab, text, skeleton) ?? props.problem
  const run = (): void => {
    if (!isTooLong(text)) onRun()
  }
  const editor = useEditor(holder, text, skeleton, { onChange, onRun: run })
  const { message, line } = problem ?? {}
  useEffect(() => editor?.mark(message === undefined ? undefined : { message, line }), [editor, message, line])
  return (
    <div className="code-editor">
      <div className="code-tools">
        <button
          type="button"
          className="button small primary"
          aria-disabled={isTooLong(text)}
          data-hint="Restart the run with this code (Ctrl or ⌘ + Enter)"
          onClick={run}
        >
          <Play size={14} aria-hidden />
          Run
        </button>
        {children}
        {onReplace && <ResetButton lab={lab} task={task} text={text} onReplace={onReplace} />}
      </div>
      <div ref={holder} className="code-text" />
      <div role="status">
        {problem && (
          <p className="code-problem">
            <span>
              <ToneShape tone="failed" /> {message}
            </span>
            {line !== undefined && (
              <button type="button" className="button small" onClick={() => editor?.focusLine(line)}>
                Go to line {line}
              </button>
            )}
          </p>
        )}
      </div>
    </div>
  )
}

/** Mounts the editor and keeps its text up to date. */
function useEditor(
  holder: React.RefObject<HTMLElement | null>,
  text: string,
  skeleton: string,
  callbacks: EditorCallbacks,
): TypeScriptEditor | undefined {
  const [editor, setEditor] = useState<TypeScriptEditor>()
  const latest = useRef({ text, callbacks })
  latest.current = { text, callbacks }
  useEffect(() => {
    if (!holder.current) return undefined
    const created = createTypeScriptEditor(
      holder.current,
      latest.current.text,
      skeleton,
      () => latest.current.callbacks,
    )
    setEditor(created)
    return created.destroy
  }, [holder, skeleton])
  useEffect(() => editor?.setText(text), [editor, text])
  return editor
}

/** Replaces the saved code with the skeleton, and offers to bring it back until the next edit. */
function ResetButton({ lab, task, text, onReplace }: Pick<CodeEditorProps, 'lab' | 'task' | 'text' | 'onReplace'>) {
  const replaced = useProgress((state) =>
    selectEarlierVersions(state, lab.id, task.key).find(({ reason }) => reason === 'replaced'),
  )
  const isSkeleton = text === designOf(task.starter)
  const next = isSkeleton ? replaced : { answer: task.starter }
  return (
    <button
      type="button"
      className="button small plain"
      aria-disabled={!next}
      onClick={() => next && onReplace?.(next)}
    >
      {isSkeleton && replaced ? 'Undo reset' : 'Reset to skeleton'}
    </button>
  )
}
