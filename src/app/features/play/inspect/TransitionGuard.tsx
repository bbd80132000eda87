import { useContext } from 'react'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { showResultsTab } from '../../../state/page/panels.ts'
import { explainTransition } from '../../../state/run/inspection.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { useSession } from '../../../state/session/session.ts'
import { useVisibleDiagram } from '../../../state/session/visible-diagram.ts'
import { findCurrentTransition } from './current-transition.ts'

/** Shows the transition that has just occurred and its guard, when the run is paused exactly on it. */
export function TransitionGuard({ diagram }: { readonly diagram: string | undefined }) {
  const visible = useVisibleDiagram((state) => state.diagram)
  const lab = useSession((state) => state.lab)
  const frame = useSession((state) => (state.playing ? undefined : state.frame))
  const readOnly = useContext(ReadOnlyContext)
  const step = useLesson((state) => state.active?.step)
  const isStepScreen = step !== undefined
  // A lesson names transitions only while the learner steps through them, and leaves the guard to Why.
  if (isStepScreen && step?.stepThrough === undefined) return null
  if (!lab || !frame?.lastTime.includes(frame.position.time)) return null
  const transition = findCurrentTransition(lab, frame, visible)
  if (!transition) return null
  const message = step?.captionExplains ? '' : transition.message
  const reason = isStepScreen ? message : transition.reason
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
      {reason !== '' && `: ${reason}`}
    </p>
  )
}
