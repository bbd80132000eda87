import { formatNumber } from '../../../base/units.ts'
import './share-bar.css'

interface ShareBarProps {
  readonly label: string
  readonly value: number
  readonly max: number
  /** A value to compare with, drawn as a tick. */
  readonly tick?: number | undefined
  /** The value that would be enough, if this one falls short of it. */
  readonly needs?: number | undefined
  /** The traffic type, which colours the bar. */
  readonly type?: number
}

/** Shows a labelled value as a bar from 0 to `max`. */
export function ShareBar({ label, max, needs, tick, type, value }: ShareBarProps) {
  const percent = (part: number): string => `${Math.min(1, Math.max(0, part / max)) * 100}%`
  return (
    <div className="share-bar" data-short={needs !== undefined}>
      {label}{' '}
      <b>
        {formatNumber(value)}
        {needs !== undefined && ` of ${formatNumber(Math.round(needs * 10) / 10)}`}
      </b>
      <span data-packet={type} style={{ width: percent(value) }} />
      {tick !== undefined && <u style={{ left: percent(tick) }} />}
    </div>
  )
}
