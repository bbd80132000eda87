import { formatDuration, type Millis } from '../../../base/units.ts'
import { Grip } from '../../../view/touch/Grip.tsx'

interface TimeBudgetProps {
  readonly wait: Millis
  readonly work: Millis
  readonly timeout: Millis
  /** The time that fills the bar. Compared runs share it. */
  readonly scale: Millis
  /** Whether the deadline check is keeping late calls away from C's workers. */
  readonly rejectsLate: boolean
  /** Whether calls also wait before they reach C, which the bar does not include. */
  readonly queuesUpstream: boolean
}

/** Adds a call's work to the longest wait in C's queue, and compares the sum with the timeout. */
export function TimeBudget({ queuesUpstream, rejectsLate, scale, timeout, wait, work }: TimeBudgetProps) {
  const percent = (time: Millis): string => `${((100 * time) / scale).toFixed(1)}%`
  const isLate = wait + work > timeout
  const isRejected = isLate && rejectsLate
  const verdict = `${isLate ? 'exceeds' : 'fits'} the ${formatDuration(timeout)} timeout`
  const isUnsure = !isLate && queuesUpstream
  const tone = isRejected || isUnsure ? 'caution' : isLate ? 'failed' : 'fine'
  return (
    <div className="chain-budget" data-object="budget" data-tone={tone}>
      <p>
        {wait > 0 ? `${formatDuration(Math.ceil(wait))} waiting` : 'No wait'} + {formatDuration(work)} of work{' '}
        <b>{isRejected ? 'is too late to accept' : isUnsure ? 'follows a wait upstream' : verdict}</b>
      </p>
      <div>
        <i style={{ width: percent(wait) }} />
        <i style={{ width: percent(work) }} />
        <u style={{ left: percent(timeout) }} />
        <Grip param="callTimeout" place={(time) => time / scale} />
      </div>
    </div>
  )
}
