import './system.css'
import './saved/autosave.ts'
import { type ReactNode, useContext, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import type { DiagramHeights } from '../../diagram/fit.ts'
import { LiveDiagram, ReadOnlyContext } from '../../diagram/LiveDiagram.tsx'
import { DisplayedRunContext } from '../../state/displayed-run.ts'
import { useSession } from '../../state/session.ts'
import { useDrawnScope } from './graph/drawn-scope.ts'
import { GraphEditBar } from './graph/editing/EditBar.tsx'
import { SystemGraph } from './graph/SystemGraph.tsx'
import { useDoubts } from './journey/use-doubts.ts'

interface SystemOverviewProps {
  readonly lab: AnyLab
  /** Key of the lab view that provides the graph's data. */
  readonly view: string
  readonly natural: boolean
  readonly caption: ReactNode
}

/** The graph of a system. The state machines of the selected service or call open over it, so it keeps its size. */
export default function SystemOverview({ lab, view, natural, caption }: SystemOverviewProps) {
  const isReadOnly = useContext(ReadOnlyContext)
  return (
    <div className="overview system-overview">
      <GraphEditBar />
      <div className="view-pane" data-kind="diagram">
        <SystemGraph view={view} natural={natural} />
      </div>
      {isReadOnly ? <Doubts lab={lab} /> : <Mechanisms lab={lab} natural={natural} />}
      {caption}
    </div>
  )
}

/** Qualifies the results on slides and in embeds, which do not have the workbench's notice. */
function Doubts({ lab }: Pick<SystemOverviewProps, 'lab'>) {
  const { notice } = useDoubts(lab)
  if (!notice) return null
  return (
    <p className="system-guess-note">
      <ToneShape tone="caution" /> {notice}
    </p>
  )
}

/** Buttons for the selection's live diagrams. The chosen one stays open for other selections that have it. */
function Mechanisms({ lab, natural }: Pick<SystemOverviewProps, 'lab' | 'natural'>) {
  const scope = useDrawnScope()
  const [chosen, choose] = useState<string>()
  const [heights, setHeights] = useState<DiagramHeights>()
  const isRunB = useContext(DisplayedRunContext) !== useSession
  const diagrams = scope === undefined ? [] : lab.diagrams.filter((diagram) => diagram.scope === scope)
  if (diagrams.length === 0) return null
  const shown = diagrams.find(({ tab }) => tab === chosen)
  return (
    <div className="system-mechanisms" data-open={shown !== undefined}>
      <fieldset className="chips">
        <legend className="unseen">State diagrams of {diagrams[0]!.scopeTitle}</legend>
        <span aria-hidden>{shown ? <b>{shown.scopeTitle}</b> : 'State diagram'}</span>
        {diagrams.map(({ key, tab }) => (
          <button
            key={key}
            type="button"
            className="button small"
            aria-pressed={key === shown?.key}
            onClick={() => choose(key === shown?.key ? undefined : tab)}
          >
            {tab}
          </button>
        ))}
        {shown && (
          <button type="button" className="button small plain" onClick={({ currentTarget }) => hide(currentTarget)}>
            Hide diagram
          </button>
        )}
      </fieldset>
      {shown && (
        <div className="view-pane" data-kind="diagram" style={{ minHeight: heights?.min }}>
          <LiveDiagram lab={lab} name={shown.key} compact natural={natural} idle={isRunB} onHeights={setHeights} />
        </div>
      )}
    </div>
  )

  function hide(button: HTMLElement): void {
    button.parentElement?.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus()
    choose(undefined)
  }
}
