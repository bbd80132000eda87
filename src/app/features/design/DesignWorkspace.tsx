import { CircleHelp, Plus, Undo2 } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import type { DesignParts } from '../../../contract/design-parts.ts'
import { DESIGN, type DesignSlot } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { LiveDiagram } from '../../diagram/LiveDiagram.tsx'
import { explainTransition } from '../../state/inspection.ts'
import { useSession } from '../../state/session.ts'
import { IconButton } from '../../ui/IconButton.tsx'
import { DiagnosticList } from './DiagnosticList.tsx'
import { DraftDiagram } from './DraftDiagram.tsx'
import { DesignEditor } from './Editor.tsx'
import { LanguageReference } from './LanguageReference.tsx'
import { type EditTarget, PartDialog } from './pickers/PartDialog.tsx'
import { PartList } from './pickers/PartList.tsx'
import './design.css'

/** Debounce delay before typed source is checked and drawn, in milliseconds. */
const DEBOUNCE_MS = 150

const PANES = ['Pickers', 'Source'] as const
type Pane = (typeof PANES)[number]

interface Props {
  readonly lab: AnyLab
  readonly text: string
  readonly onChange: (text: string) => void
  /** Called for Ctrl or ⌘ + Enter in the source. */
  readonly onRun: (text: string) => void
  readonly initialPane?: Pane
}

/** An open dialog, with the design that its target belongs to. */
interface Editing {
  readonly target: EditTarget
  readonly text: string
  readonly parts: DesignParts
}

function useDebounced(text: string): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text])
  return settled
}

/** Returns a function that applies a picker's edit, and one that undoes it as long as nothing else changed the text. */
function useUndoableEdits(text: string, onChange: Props['onChange']) {
  const [edits, setEdits] = useState<readonly { readonly before: string; readonly after: string }[]>([])
  const last = edits.at(-1)
  const edit = (after: string): void => {
    setEdits([...edits, { before: text, after }])
    onChange(after)
  }
  const undo = (): void => {
    setEdits(edits.slice(0, -1))
    if (last) onChange(last.before)
  }
  return { edit, undo: last?.after === text ? undo : undefined }
}

/** Edits a design with pickers or as source, beside its diagram. The diagram is live while this text runs. */
export function DesignWorkspace({ lab, text, onChange, onRun, initialPane = 'Pickers' }: Props) {
  const designSlot = lab.designSlot!.selectedBy(text)
  const [pane, setPane] = useState(initialPane)
  const [editing, setEditing] = useState<Editing>()
  const { edit, undo } = useUndoableEdits(text, onChange)
  const pickers = useRef<HTMLDivElement>(null)
  const settled = useDebounced(text)
  const { parts } = designSlot.review(text)
  const review = designSlot.review(settled)
  const isRunning = useSession((state) => state.design === settled)
  const marked = useSession(({ pinned = '' }) => (isRunning ? review.lines[pinned] : undefined))
  const markArrow = (line: number): void => {
    const part = Object.keys(review.lines).find((name) => review.lines[name] === line)
    if (isRunning && part !== undefined && line !== marked) explainTransition(part)
  }
  const onEdit = (target: EditTarget): void => setEditing(parts && { target, text, parts })
  const close = (): void => {
    setEditing(undefined)
    // The button that opened the dialog may be gone with its element.
    requestAnimationFrame(() => document.activeElement === document.body && pickers.current?.focus())
  }
  const context = parts && { designSlot, text, parts, onChange: edit }
  const diagnostics = review.diagnostics.filter(({ runsAs }) => pane === 'Source' || runsAs === undefined)
  return (
    <div className="design-workspace">
      <div className="design-halves" data-pane={pane}>
        <div className="design-source">
          <Toolbar designSlot={designSlot} parts={parts} pane={pane} onPane={setPane} onEdit={onEdit} onUndo={undo} />
          <div className="design-panes">
            <div className="design-pickers" ref={pickers} tabIndex={-1}>
              {context ? (
                <PartList {...context} onEdit={onEdit} />
              ) : (
                <p>The pickers need a diagram that can run. Correct the error in its source.</p>
              )}
            </div>
            <DesignEditor
              designSlot={designSlot}
              text={text}
              marked={marked}
              onChange={onChange}
              onRun={onRun}
              onLine={markArrow}
            />
          </div>
          <DiagnosticList
            designSlot={designSlot}
            diagnostics={diagnostics}
            showsLines={pane === 'Source'}
            text={settled === text ? text : undefined}
            onChange={edit}
          />
        </div>
        <Drawing lab={lab} text={settled} parts={settled === text ? parts : undefined} onEdit={onEdit} />
      </div>
      {editing?.text === text && <PartDialog {...editing} designSlot={designSlot} onChange={edit} onClose={close} />}
    </div>
  )
}

interface ToolbarProps {
  readonly designSlot: DesignSlot<AnyLab>
  readonly parts: DesignParts | undefined
  readonly pane: Pane
  readonly onPane: (pane: Pane) => void
  readonly onEdit: (target: EditTarget) => void
  readonly onUndo: (() => void) | undefined
}

function Toolbar({ designSlot, parts, pane, onPane, onEdit, onUndo }: ToolbarProps) {
  const [showsSyntax, setShowsSyntax] = useState(false)
  const additions: Readonly<Record<string, EditTarget>> =
    parts?.kind === 'flowchart'
      ? { Step: { kind: 'node', shape: 'step' }, Question: { kind: 'node', shape: 'question' } }
      : { State: { kind: 'node' }, Arrow: { kind: 'arrow', node: parts?.nodes[0]?.name ?? '' } }
  return (
    <div className="design-tools">
      <fieldset className="design-choice design-pane-choice" aria-label="Way to edit">
        {PANES.map((name) => (
          <button
            key={name}
            type="button"
            className="button small"
            aria-pressed={name === pane}
            onClick={() => onPane(name)}
          >
            {name}
          </button>
        ))}
      </fieldset>
      {Object.entries(additions).map(([name, target]) => (
        <button
          key={name}
          type="button"
          className="button small"
          aria-label={`Add ${name.toLowerCase()}`}
          disabled={!parts}
          onClick={() => onEdit(target)}
        >
          <Plus size={14} aria-hidden />
          {name}
        </button>
      ))}
      <IconButton label="Revert the last edit" icon={Undo2} aria-disabled={!onUndo} onClick={onUndo} />
      <IconButton label="Syntax" icon={CircleHelp} onClick={() => setShowsSyntax(true)} />
      {showsSyntax && <LanguageReference designSlot={designSlot} onClose={() => setShowsSyntax(false)} />}
    </div>
  )
}

interface DrawingProps extends Pick<Props, 'lab' | 'text'>, Pick<ToolbarProps, 'parts' | 'onEdit'> {}

/** The diagram of `text`, or of the last text that could run. `parts` is set if they are those of the text being edited. */
function Drawing({ lab, text, parts, onEdit }: DrawingProps) {
  const { install, review } = lab.designSlot!
  const [drawn, setDrawn] = useState(text)
  if (drawn !== text && review(text).runs) setDrawn(text)
  const drawnParts = review(drawn).parts
  const running = useSession((state) => (state.design === drawn && state.lab?.main === DESIGN ? state.lab : undefined))
  const onPickState = (state: string): void => {
    const node = parts?.nodes.find(({ key }) => key === state)
    if (node) onEdit({ kind: 'node', node: node.name })
  }
  const onPick = (name: string): void => {
    const arrow = parts?.arrows.find(({ part }) => part === name)
    if (arrow) onEdit({ kind: 'arrow', node: arrow.from, arrow })
  }
  return (
    <div className="design-drawing" data-direction={install(drawn).partRegistry.diagrams[DESIGN]?.direction}>
      {running ? (
        <LiveDiagram lab={running} name={DESIGN} onPickState={onPickState} />
      ) : (
        drawnParts && <DraftDiagram lab={install(drawn)} parts={drawnParts} onPick={onPick} onPickState={onPickState} />
      )}
      {(!running || drawn !== text) && (
        <p className="design-draft-note">
          {review(text).runs
            ? 'This draft is not running. Select a state or an arrow to change it.'
            : 'The diagram is redrawn when its source has no error.'}
        </p>
      )}
    </div>
  )
}
