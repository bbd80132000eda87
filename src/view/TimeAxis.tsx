import { CHARACTER_WIDTH } from '../base/time-ticks.ts'
import type { Millis } from '../base/units.ts'
import { useFrequentFrames } from './motion.ts'
import { AXIS_RIGHT_MARGIN, computeTimeTicks, type TimeScale } from './time-scale.ts'
import './timeline.css'

interface TimeAxisProps {
  readonly from: Millis
  readonly to: Millis
  readonly now: Millis
  readonly x: TimeScale
  readonly top: number
  readonly bottom: number
}

/** How far the last label may extend into the right margin, in pixels. */
const LABEL_OVERHANG = AXIS_RIGHT_MARGIN - 2

/** Draws full-height time ticks and a marker at the current time. */
export function TimeAxis({ bottom, from, now, to, top, x }: TimeAxisProps) {
  useFrequentFrames()
  return (
    <>
      {[...computeTimeTicks(from, to, x(to) - x(from)).entries()].map(([position, { at, text }]) => (
        <g key={position} className="time-tick">
          <path d={`M${x(at)} ${top}V${bottom}`} />
          <text x={Math.min(x(at), x(to) + LABEL_OVERHANG - (CHARACTER_WIDTH * text.length) / 2)} y={top - 9}>
            {text}
          </text>
        </g>
      ))}
      {now >= from && now <= to && <path className="time-now" d={`M${x(now)} ${top - 4}V${bottom}`} />}
    </>
  )
}
