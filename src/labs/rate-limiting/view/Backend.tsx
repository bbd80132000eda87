import { formatDuration, formatNumber } from '../../../base/units.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Pile } from '../../../view/system/Pile.tsx'
import { growCapacity } from '../../../view/system/pile-cells.ts'
import { Total } from '../../../view/Total.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import type { LimiterSystemData } from './data.ts'

/** The number of calls that the pile has room for at first. */
const MIN_PILE = 25

interface BackendProps {
  readonly system: LimiterSystemData
  readonly allowed: number
  /** The calls that the compared run has allowed, so that both totals are drawn on one scale. */
  readonly otherAllowed?: number | undefined
  /** The compared run, which is drawn on the same scale and, in Play, against the same limit. */
  readonly other: LimiterSystemData['rows'][number] | undefined
  /** The box has room for only a count and its pile. */
  readonly isShort: boolean
  /** The box has no room for both counts and the pile, so Play leaves out the peak. */
  readonly isSmall?: boolean
}

/** Draws one window's calls against the backend's capacity or, if that is unknown, the limiter's own limit. */
export function Backend({ allowed, isShort, isSmall = false, other, otherAllowed = 0, system }: BackendProps) {
  // Play follows the latest window. A lesson or a task judges the busiest one.
  const showsPeak = !usePictureControls().hasSliders
  const { capacity, isLimiting, limits, now, received, rows, senders, window } = system
  const { bound, peak, peakAt } = rows[0]!
  const isKnown = capacity > 0
  const stricter = other && !showsPeak ? Math.min(bound, other.bound) : bound
  const most = isKnown ? capacity : stricter
  if (isShort || senders.length > 1 || most === Infinity)
    return (
      <ServiceBox
        title="Backend"
        note={
          <>
            <Total>{formatNumber(allowed)}</Total> received
          </>
        }
        object="backend"
      >
        <Pile groups={[['fine', allowed]]} capacity={growCapacity(MIN_PILE, allowed, otherAllowed)} />
      </ServiceBox>
    )
  const count = showsPeak ? peak : received
  const excess = Math.max(0, count - most)
  // Without the limiter, its limit is only a mark to compare with.
  const hasLimit = isKnown || (isLimiting && most === bound)
  const borrowed = bound === Infinity ? 'built-in limit' : 'other run’s limit'
  const burst = isKnown || most < bound || system.burst >= most ? 0 : system.burst
  const steady = most - burst
  // Under sustained load, a bucket allows only its refill. A line at the sum would suggest unused room.
  const line = showsPeak ? most : steady
  const own = burst > 0 ? 'limit' : 'rate limit'
  const limit = most < bound ? borrowed : own
  const mark = isLimiting ? limit : 'limit (off)'
  // The peak restarts with the settings, so calls that were allowed under earlier ones do not break this limit.
  const isOver = hasLimit && peak > most && (received > most || now - peakAt < window)
  return (
    <ServiceBox
      title="Backend"
      state={isOver ? ['failed', isKnown ? 'overloaded' : 'over limit'] : undefined}
      note={
        <>
          <i className="limiter-limit" /> {isKnown ? 'can handle' : mark}{' '}
          <span>
            {formatNumber(steady)} in {formatDuration(window)}
          </span>
          {burst > 0 && <span className="limiter-burst-note">+ burst {formatNumber(burst)}</span>}
        </>
      }
      object="backend"
    >
      {!showsPeak && (
        <b>
          Last {formatDuration(window)}: {formatNumber(received)}
        </b>
      )}
      {(showsPeak || (limits.length === 0 && !isSmall)) && (
        <Total>
          <span>
            Peak: {formatNumber(Math.max(peak, count))} in {formatDuration(window)}
          </span>
        </Total>
      )}
      <Pile
        groups={[
          ['fine', count - excess],
          ['free', Math.max(0, line - count)],
          ['failed', excess],
        ]}
        capacity={growCapacity(1.25 * most, count, other ? Math.max(peak, other.peak) : 0)}
        limit={line}
        object="load"
      />
    </ServiceBox>
  )
}
