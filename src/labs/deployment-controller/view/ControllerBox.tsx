import { formatCount, formatPercent, formatQuantity } from '../../../base/units.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import type { SystemData } from './data.ts'

/** The least error rate that fills the plot of checks. */
const MIN_SCALE = 0.2

/** A bar for the error rate that each check measured, against the limit. */
function CheckPlot({ limit, measured }: Pick<SystemData, 'limit' | 'measured'>) {
  const scale = Math.max(MIN_SCALE, 1.25 * (limit ?? 0))
  const percent = (rate: number): string => `${Math.min(100, (100 * rate) / scale)}%`
  return (
    <div className="release-plot" data-object="checks limit">
      {measured.map(({ at, errorRate, isFailure }) => (
        <i key={at} data-tone={isFailure ? 'failed' : 'fine'} style={{ height: percent(errorRate) }} />
      ))}
      {limit !== undefined && (
        <>
          <u style={{ bottom: percent(limit) }} />
          <Grip
            param="limit"
            label="A check fails above"
            vertical
            place={(rate) => rate / scale}
            style={{ left: 'calc(100% - 24px)' }}
          />
        </>
      )}
    </div>
  )
}

/** Draws the controller's state, its latest checks, and what the release has cost in time and pods. */
export function ControllerBox({ checks, checkSummary, duration, extraPods, limit, measured, state }: SystemData) {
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
      {(limit !== undefined || measured.length > 0) && <CheckPlot limit={limit} measured={measured} />}
      {duration && (
        <div className="release-duration" style={{ backgroundSize: `${100 * duration.fraction}% 100%` }}>
          {duration.words} <span>{duration.time}</span>
        </div>
      )}
    </MechanismBox>
  )
}
