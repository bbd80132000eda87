import { CHARACTER_WIDTH, formatTickDuration, tickStep, tickTimes } from '../../base/time-ticks.ts'
import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { TimeRange } from '../state/session/time-range.ts'

export interface TimeTick {
  readonly at: Millis
  readonly label: string
  /** Position of the tick, in pixels. */
  readonly x: number
  /** Centre of the label, which moves inwards at the ends of the axis. */
  readonly labelX: number
}

const HOUR: Millis = 3_600_000
const LABEL_GAP = 8

/** Formats a time with the precision that ticks `step` apart need: "00:14.5", "00:14", "4 h" or "50 d". */
export function formatTickTime(at: Millis, step: Millis): string {
  if (step >= HOUR) return formatTickDuration(at, step)
  const digits = step >= 1000 ? 0 : step >= 100 ? 1 : step >= 10 ? 2 : 3
  return formatTimestamp(at).slice(0, digits === 0 ? -4 : digits - 3 || undefined)
}

/**
 * Ticks at round times, at least `gap` pixels apart and further if their labels need it. A label extends at most
 * `overhang` pixels beyond either end of the axis.
 */
export function timeTicks({ from, to }: TimeRange, width: number, gap = 58, overhang = 0): readonly TimeTick[] {
  const finest = tickStep(to - from, width, gap)
  const widest = CHARACTER_WIDTH * formatTickTime(Math.floor(to / finest) * finest, finest).length
  const step = tickStep(to - from, width, Math.max(gap, widest + LABEL_GAP + Math.max(0, widest / 2 - overhang)))
  return tickTimes(from, to, step).map((at) => {
    const label = formatTickTime(at, step)
    const x = ((at - from) / (to - from)) * width
    const inset = (CHARACTER_WIDTH * label.length) / 2 - overhang
    return { at, label, x, labelX: Math.max(inset, Math.min(x, width - inset)) }
  })
}
