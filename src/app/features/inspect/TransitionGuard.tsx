import { useContext } from 'react'
import { ReadOnlyContext } from '../../diagram/LiveDiagram.tsx'
import { explainTransition } from '../../state/inspection.ts'
import { showResultsTab } from '../../state/panels.ts'
import { useSession } from '../../state/session.ts'
import { useVisibleDiagram } from '../../state/visible-diagram.ts'
import { findCurrentTransition } from './current-transition.ts'

/** Shows the transition that has just occurred and its guard, when the run is paused exactly on it. */
export function TransitionGuard({ diagram }: { readonly diagram: string | undefined }) {
  const visible = useVisibleDiagram((state) => state.diagram)
  const lab = useSession((state) => state.lab)
  const frame = useSession((state) => (state.playing ? undefined : state.frame))
  const readOnly = useContext(ReadOnlyContext)
  if (!lab || !frame?.lastTime.includes(frame.position.time)) return null
  const transition = findCurrentTransition(lab, frame, visible)
  if (!transition) return null
  const explain = (): void => {
    showResultsTab('why')
    explainTransition(transition.part)
  }
  return (
    <p className="transition-guard" data-testid="guard">
      <button type="button" disabled={readOnly} onClick={explain}>
        {transition.title}
      </button>
      {(visible?.key ?? diagram) === undefined && transition.tab !== undefined && ` (${transition.tab} tab)`}
      {transition.reason !== '' && `: ${transition.reason}`}
    </p>
  )
}
