import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Pile } from '../../../view/system/Pile.tsx'
import { growCapacity } from '../../../view/system/pile-cells.ts'
import type { LimiterSystemData } from './data.ts'

/** The number of calls that the pile has room for at first. */
const MIN_PILE = 25

interface BackendProps {
  readonly system: LimiterSystemData
  readonly allowed: number
  /** The peak of the compared run, which is drawn on the same scale. */
  readonly otherPeak: number
}

/** Draws the busiest window's calls against the backend's capacity or, if that is unknown, the limiter's own limit. */
export function Backend({ allowed, otherPeak, system }: BackendProps) {
  const { capacity, now, rows, senders, window } = system
  const { bound, peak, peakAt } = rows[0]!
  const isKnown = capacity > 0
  const most = isKnown ? capacity : bound
  if (senders.length > 1 || most === Infinity)
    return (
      <ServiceBox title="Backend" note={`${formatCount(allowed, 'calls')} received`} object="backend">
        <Pile groups={[['fine', allowed]]} capacity={growCapacity(MIN_PILE, allowed)} />
      </ServiceBox>
    )
  const excess = Math.max(0, peak - most)
  const isOver = excess > 0 && now - peakAt < window
  return (
    <ServiceBox
      title="Backend"
      state={isOver ? ['failed', isKnown ? 'overloaded' : 'over limit'] : undefined}
      note={
        <>
          <i className="limiter-limit" /> {isKnown ? 'can handle' : 'limit'}{' '}
          <span>
            {formatNumber(most)} in {formatDuration(window)}
          </span>
        </>
      }
      object="backend"
    >
      <b>
        Peak: {formatNumber(peak)} in {formatDuration(window)}
      </b>
      <Pile
        groups={[
          ['fine', peak - excess],
          ['free', Math.max(0, most - peak)],
          ['failed', excess],
        ]}
        capacity={growCapacity(1.25 * most, peak, otherPeak)}
        limit={most}
        object="load"
      />
    </ServiceBox>
  )
}
