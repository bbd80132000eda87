import { ChevronsLeft, Ellipsis, FlagTriangleRight, RotateCcw } from 'lucide-react'
import { useState } from 'react'
import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { openDialog } from '../../state/page/dialogs.ts'
import { restartRun } from '../../state/run/run.ts'
import { useVisibleDiagram } from '../../state/session/visible-diagram.ts'
import { IconButton } from '../../ui/IconButton.tsx'
import { FaultButton } from './FaultButton.tsx'
import { RunProgress } from './RunProgress.tsx'
import { Timeline } from './Timeline.tsx'
import { Clock, PlayButton, SpeedSelect, StepButtons, TransportButton } from './Transport.tsx'

interface PlaybackBarProps {
  readonly lab: AnyLab
  /** For small windows. The bar includes the fault button, because the settings scroll away. */
  readonly compact: boolean
  /** For lessons: only Play, the clock and the timeline. */
  readonly simple?: boolean
  /** Adds the transition buttons to a simple bar, if a diagram is shown. */
  readonly steps?: boolean
  /** The planned end of the run. */
  readonly until?: Millis | undefined
}

/** The bar at the bottom of a lab. */
export function PlaybackBar({ lab, compact, simple = false, steps = false, until }: PlaybackBarProps) {
  const hasDiagram = useVisibleDiagram((state) => state.diagram !== undefined)
  const [isUnfolded, setUnfolded] = useState(false)
  // Stepping through single events is rare with a whole system, so the builder offers those controls on request.
  const folds = lab.derive !== undefined && !simple && !compact
  const isFull = !simple && (!folds || isUnfolded)
  return (
    <section className="playback" data-simple={simple || undefined} aria-label="Playback">
      <RunProgress />
      <div className="playback-buttons">
        <PlayButton />
        {folds && (
          <IconButton
            label="Step, restart and schedule"
            icon={isUnfolded ? ChevronsLeft : Ellipsis}
            aria-expanded={isUnfolded}
            onClick={() => setUnfolded(!isUnfolded)}
          />
        )}
        {(isFull || (simple && hasDiagram && steps)) && <StepButtons simple={simple} />}
        {isFull &&
          (compact ? (
            <FaultButton lab={lab} />
          ) : (
            <IconButton label="Restart run" icon={RotateCcw} onClick={restartRun} />
          ))}
      </div>
      <div className="playback-time">
        {!simple && <SpeedSelect />}
        <Clock />
        <Timeline lab={lab} compact={compact} editable={!compact && !simple} until={until} />
        {isFull && (
          <TransportButton
            label="Schedule a fault"
            hint="Add, move or remove scheduled actions. You can also drag an action onto the timeline."
            icon={FlagTriangleRight}
            onClick={() => openDialog({ shown: 'plan' })}
          />
        )}
      </div>
    </section>
  )
}
