import './play-results.css'
import { usePanels } from '../../../state/page/panels.ts'
import { showWholeRun } from '../../../state/run/playback.ts'
import { useSession } from '../../../state/session/session.ts'

/** Whole run keeps the start of a long run in view. Expand gives the timeline the stage's width and all of its charts. */
export function TimelineButtons() {
  const isWhole = useSession(({ whole, zoomed }) => whole && !zoomed)
  const isExpanded = usePanels((state) => state.isExpanded ?? false)
  return (
    <div className="timeline-buttons">
      <button type="button" aria-pressed={isWhole} onClick={() => showWholeRun(!isWhole)}>
        Whole run
      </button>
      <button type="button" aria-pressed={isExpanded} onClick={() => usePanels.setState({ isExpanded: !isExpanded })}>
        Expand
      </button>
    </div>
  )
}
