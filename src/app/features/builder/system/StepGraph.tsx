import './system.css'
import './saved/autosave.ts'
import { useEffect } from 'react'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { selectScope } from '../../../state/page/scope.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { GraphEditBar } from './graph/editing/EditBar.tsx'
import { SystemGraph } from './graph/SystemGraph.tsx'

/** The graph as a lesson step's picture. It can be edited only in a step whose goal asks for that. */
export default function StepGraph({ view }: { readonly view: string }) {
  const isEditable = useLesson((state) => state.active?.step.turn?.editsSystem === true)
  // A selection from an earlier step could not be removed from a graph that is read-only.
  useEffect(() => (isEditable ? undefined : selectScope(undefined)), [isEditable])
  return (
    <ReadOnlyContext value={!isEditable}>
      <div className="overview system-overview">
        <GraphEditBar />
        <div className="view-pane" data-kind="diagram">
          <SystemGraph view={view} natural={false} />
        </div>
      </div>
    </ReadOnlyContext>
  )
}
