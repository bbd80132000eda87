import { listVisibleParts } from '../../../../contract/display/visible-parts.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { explainTransition } from '../../../state/run/inspection.ts'
import { useSession } from '../../../state/session/session.ts'
import { useVisibleDiagram } from '../../../state/session/visible-diagram.ts'
import { findCurrentTransition } from './current-transition.ts'

function explainLatest(lab: AnyLab): void {
  const { frame } = useSession.getState()
  showResultsTab('why')
  if (!frame) return
  const { diagram } = useVisibleDiagram.getState()
  const indexes = listVisibleParts(lab, frame.params, diagram).map((name) => lab.partRegistry.names.indexOf(name))
  const event = Math.max(...indexes.map((index) => (frame.counts[index] ? (frame.lastEvent[index] ?? 0) : 0)))
  const latest = findCurrentTransition(lab, { ...frame, position: { ...frame.position, event } }, diagram)
  if (latest) explainTransition(latest.part)
}

/** Explains the visible diagram's latest transition. */
export function WhyButton({ lab }: { readonly lab: AnyLab }) {
  return (
    <button
      type="button"
      className="button"
      data-hint="Explain the diagram’s latest transition"
      onClick={() => explainLatest(lab)}
    >
      Why?
    </button>
  )
}
