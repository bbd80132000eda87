import { formatCount, formatPercent, formatQuantity } from '../../../base/units.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import type { SystemData } from './data.ts'

/** Draws the controller's state, its latest checks, and what the release has cost in time and pods. */
export function ControllerBox({ checks, checkSummary, duration, extraPods, limit, state }: SystemData) {
  const note = state.note || (extraPods > 0 ? `${formatCount(extraPods, 'extra pods')} at peak` : '')
  return (
    <MechanismBox {...state} note={note} object="controller">
      <ul className="release-checks" aria-label="Latest checks" data-object="checks">
        {limit !== undefined && <li>Error limit: {formatQuantity(limit, 'share')}</li>}
        <li>{checkSummary}</li>
        {checks.map(({ at, errorRate, hint, label, tone }) => (
          <li key={at} data-tone={tone} data-hint={hint}>
            <ToneShape tone={tone} /> {label}
            {errorRate !== undefined && <span>: {formatPercent(errorRate)}</span>}
          </li>
        ))}
      </ul>
      {duration && (
        <div className="release-duration" style={{ backgroundSize: `${100 * duration.fraction}% 100%` }}>
          {duration.words} <span>{duration.time}</span>
        </div>
      )}
    </MechanismBox>
  )
}
