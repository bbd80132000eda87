import { CircleHelp, Code, Plus, Redo2, Undo2 } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { DESIGN, type DesignSlot, type Diagnostic } from '../../../../contract/design/design-slot.ts'
import { withoutTaskMarker } from '../../../../contract/design/task-marker.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { withTaskReading } from '../../../../course/model/task-reading.ts'
import { explainTransition } from '../../../state/run/inspection.ts'
import { useSession } from '../../../state/session/session.ts'
import { IconButton } from '../../../ui/IconButton.tsx'
import { DiagnosticList } from './DiagnosticList.tsx'
import { Canvas } from './drawing/Canvas.tsx'
import { draftDiagnostic, draftNewNode } from './drawing/drafts.ts'
import { type Editor, useEditor } from './drawing/use-editor.ts'
import { DesignEditor } from './Editor.tsx'
import { LanguageReference } from './LanguageReference.tsx'
import './design.css'

/** Debounce delay before typed source is checked and drawn, in milliseconds. */
const DEBOUNCE_MS = 150

interface Props {
  readonly lab: AnyLab
  readonly text: string
  readonly onChange: (text: string) => void
  /** Called for Ctrl or ⌘ + Enter in the source. */
  readonly onRun: (text: string) => void
  /** Whether the source is shown at first. */
  readonly opensSource?: boolean
  /** Whether the text is the answer to a task, which reads informal labels more strictly. */
  readonly isTask?: boolean
  /** A finished design, for whose arrows the layout leaves room. */
  readonly expected?: string | undefined
}

/** Returns `text` once it has stopped changing, or at once if it did not come from typing. */
function useSettled(text: string, isDrawn: boolean): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text])
  if (isDrawn && settled !== text) setSettled(text)
  return isDrawn ? text : settled
}

/** True for a diagnostic that someone who only draws has to act on. */
const needsAction = ({ severity, fix, idle, isWarning, question, runsAs, variable }: Diagnostic): boolean =>
  severity !== 'note' ||
  isWarning ||
  idle !== undefined ||
  question !== undefined ||
  variable !== undefined ||
  (fix !== undefined && runsAs === undefined)

/** Edits a design on its diagram or as Mermaid source. The diagram is live while this text runs. */
export function DesignWorkspace({
  lab: plain,
  text,
  onChange,
  onRun,
  opensSource = false,
  isTask = false,
  expected,
}: Props) {
  const lab = useMemo(() => (isTask ? withTaskReading(plain) : plain), [isTask, plain])
  const designSlot = lab.designSlot!.selectedBy(text)
  const [showsSource, setShowsSource] = useState(opensSource)
  const editor = useEditor(designSlot, text, onChange)
  const { design } = editor
  const settled = useSettled(text, !showsSource || editor.focus !== undefined || editor.draft !== undefined)
  const review = designSlot.review(settled)
  const isRunning = useSession((state) => withoutTaskMarker(state.design) === withoutTaskMarker(settled))
  const marked = useSession(({ pinned = '' }) => (isRunning ? review.lines[pinned] : undefined))
  const markArrow = (line: number): void => {
    const part = Object.keys(review.lines).find((name) => review.lines[name] === line)
    if (isRunning && part !== undefined && line !== marked) explainTransition(part)
  }
  const diagnostics = (
    <DiagnosticList
      diagnostics={showsSource ? review.diagnostics : review.diagnostics.filter(needsAction)}
      showsLines={showsSource}
      text={settled === text ? text : undefined}
      onChange={editor.setText}
      onAsk={design && ((diagnostic) => editor.apply({ design, draft: draftDiagnostic(design, diagnostic) }))}
    />
  )
  const note = showsSource ? undefined : review.diagnostics.findLast((each) => !needsAction(each) && !each.runsAs)
  return (
    <div className="design-workspace">
      <Toolbar designSlot={designSlot} editor={editor} showsSource={showsSource} onShowSource={setShowsSource} />
      <div className="design-halves" data-source={showsSource}>
        {showsSource && (
          <div className="design-source">
            <DesignEditor
              designSlot={designSlot}
              text={text}
              marked={marked}
              onRun={onRun}
              onChange={(typed) => editor.setText(typed, true)}
              onLine={markArrow}
            />
            {diagnostics}
          </div>
        )}
        <Drawing
          lab={lab}
          text={settled}
          expected={expected}
          editor={editor}
          note={note?.message ?? (showsSource && !isRunning ? 'This draft is not running.' : '')}
        >
          {!showsSource && diagnostics}
        </Drawing>
      </div>
    </div>
  )
}

interface ToolbarProps {
  readonly designSlot: DesignSlot<AnyLab>
  readonly editor: Editor
  readonly showsSource: boolean
  readonly onShowSource: (shows: boolean) => void
}

function Toolbar({ designSlot, editor, showsSource, onShowSource }: ToolbarProps) {
  const [showsSyntax, setShowsSyntax] = useState(false)
  const { design, undo, redo } = editor
  const isFlowchart = design?.parts.kind === 'flowchart'
  const noun = isFlowchart ? 'box' : 'state'
  return (
    <div className="design-tools design-drawing-tools">
      {(isFlowchart ? (['step', 'question'] as const) : (['step'] as const)).map((shape) => (
        <button
          key={shape}
          type="button"
          className="button small"
          disabled={!design}
          onClick={() => design && editor.apply({ design, draft: draftNewNode(design, { shape }) })}
        >
          <Plus size={14} aria-hidden />
          Add {isFlowchart ? shape : noun}
        </button>
      ))}
      <p>
        <b>Drag</b> from one {noun} to another to add an arrow{!isFlowchart && ', or out and back for a loop'}.{' '}
        <b>Press</b> an arrow or a {noun} to change it.
      </p>
      <IconButton label="Undo edit" icon={Undo2} aria-disabled={!undo} onClick={undo} />
      <IconButton label="Redo edit" icon={Redo2} aria-disabled={!redo} onClick={redo} />
      {showsSource && <IconButton label="Syntax" icon={CircleHelp} onClick={() => setShowsSyntax(true)} />}
      <button
        type="button"
        className="button small"
        aria-label="Mermaid source"
        aria-pressed={showsSource}
        onClick={() => onShowSource(!showsSource)}
      >
        <Code size={14} aria-hidden />
        <span>Mermaid source</span>
      </button>
      {showsSyntax && <LanguageReference designSlot={designSlot} onClose={() => setShowsSyntax(false)} />}
    </div>
  )
}

interface DrawingProps extends Pick<Props, 'lab' | 'text' | 'expected'> {
  readonly editor: Editor
  /** What the line below the diagram says, unless there is a problem to report. */
  readonly note: string
  readonly children: React.ReactNode
}

/** The diagram of `text`, or of the last text that could run. */
function Drawing({ lab, text, editor, expected, note, children }: DrawingProps) {
  const { install, review } = lab.designSlot!
  const { runs } = review(text)
  const [lastRunning, setLastRunning] = useState(text)
  if (lastRunning !== text && runs) setLastRunning(text)
  const drawn = runs ? text : lastRunning
  const { parts } = review(drawn)
  const isRedrawn = parts?.kind === 'flowchart' && install(drawn).partRegistry.diagrams[DESIGN]?.kind === 'machine'
  const obstacle = runs
    ? isRedrawn && 'This flowchart is drawn as the state machine that it describes. Change it in its Mermaid source.'
    : 'The diagram is redrawn when its Mermaid source has no error.'
  return (
    <div className="design-drawing">
      {parts && <Canvas lab={lab} text={drawn} editor={editor} expected={expected} isEditable={!isRedrawn} />}
      <p className="design-draft-note" role="status" data-tone={editor.problem && 'failed'}>
        {editor.problem ?? (obstacle || note)}
      </p>
      {children}
    </div>
  )
}
