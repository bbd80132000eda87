import './code-editor.css'
import { Play } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { createTypeScriptEditor, type EditorCallbacks, type TypeScriptEditor } from './code-mirror.ts'
import { type CodeProblem, isTooLong, useCodeProblem } from './problems.ts'

export interface CodeEditorProps extends EditorCallbacks {
  readonly lab: AnyLab
  readonly text: string
  readonly skeleton: string
  /** What a check found in this text. */
  readonly problem?: CodeProblem | undefined
  /** Buttons that follow Run. */
  readonly children?: React.ReactNode
}

/** The editor of a learner's class, with Run, a reset to the skeleton, and the reason why the code was stopped. */
export default function CodeEditor(props: CodeEditorProps) {
  const { lab, text, skeleton, onChange, onRun, children } = props
  const holder = useRef<HTMLDivElement>(null)
  const problem = useCodeProblem(lab, text) ?? props.problem
  const run = (): void => {
    if (!isTooLong(text)) onRun()
  }
  const editor = useEditor(holder, text, { onChange, onRun: run })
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
        <ResetButton text={text} skeleton={skeleton} onChange={onChange} />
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
  callbacks: EditorCallbacks,
): TypeScriptEditor | undefined {
  const [editor, setEditor] = useState<TypeScriptEditor>()
  const latest = useRef({ text, callbacks })
  latest.current = { text, callbacks }
  useEffect(() => {
    if (!holder.current) return undefined
    const created = createTypeScriptEditor(holder.current, latest.current.text, () => latest.current.callbacks)
    setEditor(created)
    return created.destroy
  }, [holder])
  useEffect(() => editor?.setText(text), [editor, text])
  return editor
}

/** Replaces the text with the skeleton, and offers to bring it back until the next edit. */
function ResetButton({ text, skeleton, onChange }: Pick<CodeEditorProps, 'text' | 'skeleton' | 'onChange'>) {
  const [replaced, setReplaced] = useState<string>()
  const canUndo = text === skeleton && replaced !== undefined
  const toggle = (): void => {
    if (text === skeleton && !canUndo) return
    setReplaced(canUndo ? undefined : text)
    onChange(canUndo ? replaced : skeleton)
  }
  return (
    <button type="button" className="button small plain" aria-disabled={text === skeleton && !canUndo} onClick={toggle}>
      {canUndo ? 'Undo reset' : 'Reset to skeleton'}
    </button>
  )
}
