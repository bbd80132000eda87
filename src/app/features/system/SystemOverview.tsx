import './system.css'
import './saved/autosave.ts'
import { type ReactNode, useContext, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import type { DiagramHeights } from '../../diagram/fit.ts'
import { LiveDiagram, ReadOnlyContext } from '../../diagram/LiveDiagram.tsx'
import { useComparison } from '../../state/compare.ts'
import { DisplayedRunContext } from '../../state/displayed-run.ts'
import { useSession } from '../../state/session.ts'
import { useDrawnScope } from './graph/drawn-scope.ts'
import { GraphEditBar } from './graph/editing/EditBar.tsx'
import { SystemGraph } from './graph/SystemGraph.tsx'
import { ImportedNotes } from './ImportedNotes.tsx'

interface SystemOverviewProps {
  readonly lab: AnyLab
  /** Key of the lab view that provides the graph's data. */
  readonly view: string
  readonly natural: boolean
  readonly caption: ReactNode
}

/** The graph of a system, above the state machines of the selected service or call. */
export default function SystemOverview({ lab, view, natural, caption }: SystemOverviewProps) {
  const scope = useDrawnScope()
  const isReadOnly = useContext(ReadOnlyContext)
  const diagrams = scope === undefined || isReadOnly ? [] : lab.diagrams.filter((diagram) => diagram.scope === scope)
  return (
    <div className="overview system-overview">
      <GraphEditBar />
      <div className="view-pane" data-kind="diagram">
        <SystemGraph view={view} natural={natural} />
      </div>
      <ImportedNotes lab={lab} view={view} />
      {diagrams.length > 0 && <Mechanisms lab={lab} diagrams={diagrams} natural={natural} />}
      {caption}
    </div>
  )
}

/** A diagram above this height, in pixels, has to scroll on a laptop however small the graph is. */
const TALL_DIAGRAM = 340

interface MechanismsProps extends Pick<SystemOverviewProps, 'lab' | 'natural'> {
  readonly diagrams: AnyLab['diagrams']
}

/** One of the selection's live diagrams. It starts hidden where space is short: on a phone and in a comparison. */
function Mechanisms({ lab, diagrams, natural }: MechanismsProps) {
  const [chosen, choose] = useState<string>()
  const [override, setOverride] = useState<boolean>()
  const [heights, setHeights] = useState<DiagramHeights>()
  const comparing = useComparison((state) => state.on)
  const isRunB = useContext(DisplayedRunContext) !== useSession
  const isOpen = override ?? !(natural || comparing)
  const shown = isOpen ? (diagrams.find(({ tab }) => tab === chosen) ?? diagrams[0]) : undefined
  const toggle = (tab: string): void => {
    setOverride(tab !== shown?.tab)
    choose(tab)
  }
  return (
    <div
      className="system-mechanisms"
      data-open={isOpen}
      data-tall={shown !== undefined && (heights?.min ?? 0) > TALL_DIAGRAM}
    >
      <fieldset className="chips">
        <legend className="unseen">Live diagram</legend>
        <b>{diagrams[0]?.scopeTitle}</b>
        {diagrams.map(({ key, tab }) => (
          <button
            key={key}
            type="button"
            className="button small"
            aria-pressed={key === shown?.key}
            onClick={() => toggle(tab)}
          >
            {tab}
          </button>
        ))}
      </fieldset>
      {shown && (
        <div className="view-pane" data-kind="diagram" style={{ minHeight: heights?.min }}>
          <LiveDiagram lab={lab} name={shown.key} compact natural={natural} idle={isRunB} onHeights={setHeights} />
        </div>
      )}
    </div>
  )
}
