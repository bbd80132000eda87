import { ChevronDown, Play, Plus } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { DESIGN, type DesignSlot, withVersionMarker } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { LiveDiagram } from '../../diagram/LiveDiagram.tsx'
import { explainTransition } from '../../state/inspection.ts'
import { selectLabProgress, useProgress } from '../../state/progress.ts'
import { useSession } from '../../state/session.ts'
import { Menu } from '../../ui/Menu.tsx'
import { AddStateDialog, AddTransitionDialog } from './AddDialogs.tsx'
import { DesignTasks } from './DesignTasks.tsx'
import { DiagnosticList } from './DiagnosticList.tsx'
import { DesignEditor } from './Editor.tsx'
import { LanguageReference } from './LanguageReference.tsx'
import { ReferenceComparison } from './ReferenceComparison.tsx'
import { chooseDesignSlot, runDesign, useDesignDraft } from './store.ts'
import './design.css'

/** Debounce delay before the source is checked, in milliseconds. */
const DEBOUNCE_MS = 150

function useDebounced(text: string): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text])
  return settled
}

/** The design view: editor, live diagram, comparison with the reference, and tasks. */
export default function DesignPanel({ lab }: { readonly lab: AnyLab }) {
  const [text] = useDesignDraft(lab)
  const designSlot = lab.designSlot!.selectedBy(text)
  return (
    <div className="design">
      {designSlot.all().length > 1 && (
        <fieldset className="design-seats" aria-label="Component to design">
          {designSlot.all().map((candidate) => (
            <button
              key={candidate.title}
              type="button"
              className="button small"
              aria-pressed={candidate === designSlot}
              onClick={() => candidate !== designSlot && chooseDesignSlot(lab, candidate, text)}
            >
              {candidate.title}
            </button>
          ))}
        </fieldset>
      )}
      <div className="design-halves">
        <Source lab={lab} designSlot={designSlot} />
        <div className="design-drawing" data-direction={lab.partRegistry.diagrams[DESIGN]?.direction}>
          {lab.main === DESIGN ? (
            <>
              <LiveDiagram lab={lab} name={DESIGN} />
              <ReferenceComparison lab={lab} />
            </>
          ) : (
            <div className="design-welcome">
              <h2>Write a state machine and run it</h2>
              <p>{designSlot.about}</p>
              <p>
                Paste a Mermaid diagram, or write a transition as <code>A --&gt; B : event [condition] / action</code>.
                The editor shows the rule that each informal label runs as. The built-in reference implementation runs
                until you press Run.
              </p>
            </div>
          )}
        </div>
      </div>
    </div>
  )
}

interface SourceProps {
  readonly lab: AnyLab
  readonly designSlot: DesignSlot<AnyLab>
}

function Source({ lab, designSlot }: SourceProps) {
  const [text, setText] = useDesignDraft(lab)
  const [dialog, setDialog] = useState<'State' | 'Transition' | 'Syntax'>()
  const settled = useDebounced(text)
  const review = useMemo(() => designSlot.review(settled), [designSlot, settled])
  const runsNow = useSession((state) => state.design === settled)
  const marked = useSession(({ pinned = '' }) => (runsNow ? review.lines[pinned] : undefined))
  const run = (written: string): void => {
    if (designSlot.review(written).runs) runDesign(written)
  }
  const markArrow = (line: number): void => {
    const part = Object.keys(review.lines).find((name) => review.lines[name] === line)
    if (runsNow && part !== undefined && line !== marked) explainTransition(part)
  }
  const AddDialog = dialog === 'State' ? AddStateDialog : dialog === 'Transition' && AddTransitionDialog
  const shared = { designSlot, onChange: setText }
  const close = (): void => setDialog(undefined)
  const add = (line: string): void => {
    setText(`${text.trimEnd()}\n  ${line}`)
    close()
  }
  return (
    <div className="design-source">
      <div className="design-tools">
        {(['State', 'Transition'] as const).map((what) => (
          <button
            key={what}
            type="button"
            className="button small"
            aria-label={`Add ${what.toLowerCase()}`}
            disabled={review.states.length === 0}
            onClick={() => setDialog(what)}
          >
            <Plus size={14} aria-hidden />
            {what}
          </button>
        ))}
        <TemplateMenu lab={lab} designSlot={designSlot} onChoose={setText} />
        <DesignTasks lab={lab} />
        <button type="button" className="button small plain" onClick={() => setDialog('Syntax')}>
          Syntax
        </button>
        <button
          type="button"
          className={`button small${runsNow ? '' : ' primary'}`}
          disabled={!review.runs}
          data-hint="Restart the run with this design (Ctrl or ⌘ + Enter)"
          onClick={() => run(text)}
        >
          <Play size={14} aria-hidden />
          Run
        </button>
      </div>
      <DesignEditor {...shared} text={text} marked={marked} onRun={run} onLine={markArrow} />
      <DiagnosticList {...shared} diagnostics={review.diagnostics} text={settled === text ? text : undefined} />
      {AddDialog && (
        <AddDialog designSlot={designSlot} states={designSlot.review(text).states} onAdd={add} onClose={close} />
      )}
      {dialog === 'Syntax' && <LanguageReference designSlot={designSlot} onClose={close} />}
    </div>
  )
}

function TemplateMenu({ lab, designSlot, onChoose }: SourceProps & { readonly onChoose: (text: string) => void }) {
  const running = useSession((state) => state.design)
  const draft = useProgress((state) => selectLabProgress(state, lab.id).draft)
  const designs = useProgress((state) => selectLabProgress(state, lab.id).designs)
  const templates = Object.entries({
    'Blank design': withVersionMarker(designSlot.empty),
    'Reference design': designSlot.reference,
    'Starter diagram': designSlot.exercise && withVersionMarker(designSlot.exercise),
    'Running design': running,
    'Your last draft': draft === running ? undefined : draft,
    ...Object.fromEntries(designSlot.tasks.map(({ key, title }) => [`Your solution to “${title}”`, designs[key]])),
  })
  const items = templates.flatMap(([label, text]) =>
    text ? [{ key: label, label, onSelect: () => onChoose(text) }] : [],
  )
  const button = (
    <>
      Templates
      <ChevronDown size={14} aria-hidden />
    </>
  )
  return <Menu label="Templates" className="button small plain" button={button} items={items} />
}
