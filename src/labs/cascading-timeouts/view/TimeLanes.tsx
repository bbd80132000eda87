import type { Millis } from '../../../base/units.ts'
import type { Period } from '../../../contract/lanes.ts'
import { LaneRow } from '../../../view/lanes/LaneRow.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { AXIS_TOP_MARGIN, createTimeScale, type TimeScale } from '../../../view/time-scale.ts'

/** A caller that waits, a queued call, useful work, wasted work, and wasted work that is still ahead. */
export const looks = {
  open: { fill: 'tint', tone: 'idle' },
  waits: { fill: 'empty', tone: 'idle' },
  works: { fill: 'solid', tone: 'plain' },
  failed: { fill: 'hatched', tone: 'failed' },
  ahead: { fill: 'empty', tone: 'failed' },
} as const

export interface LaneSegment extends Period {
  readonly state: keyof typeof looks
  readonly labels: readonly string[]
}

/** One participant's activity over time and its outcome. */
export interface TimeLane {
  readonly key: string
  readonly name: string
  readonly segments: readonly LaneSegment[]
  /** Drawn as a line through this lane and all later ones. */
  readonly deadline?: Millis
  readonly end?: { readonly at: Millis; readonly good: boolean; readonly text: string }
}

interface TimeLanesProps {
  readonly lanes: readonly TimeLane[]
  readonly from: Millis
  readonly to: Millis
  readonly now: Millis
  readonly width: number
  /** Lane height in pixels. `rows` is the number of lanes to reserve space for. */
  readonly row: number
  readonly rows: number
  /** Index of the selected bar. */
  readonly cursor: number
}

/** Positions the deadline lines up to `to`, at least 3 px apart so that they do not overlap. */
export function deadlineLines(lanes: readonly TimeLane[], to: Millis, scale: TimeScale) {
  const due = lanes
    .map(({ deadline = Infinity }, lane) => ({ deadline, lane }))
    .filter(({ deadline }) => deadline <= to)
  let at = -Infinity
  return due
    .sort((a, b) => a.deadline - b.deadline)
    .map(({ deadline, lane }) => {
      at = Math.max(at + 3, scale(deadline))
      return { at, lane }
    })
}

/** Draws named lanes on a time axis. Hidden from screen readers, so callers must provide a text alternative. */
export function TimeLanes({ cursor, from, lanes, now, row, rows, to, width }: TimeLanesProps) {
  const x = createTimeScale(from, to, width)
  const gap = row > 30 ? 4 : 2
  return (
    <svg className="timeline" width={width} height={AXIS_TOP_MARGIN + rows * row + 8} aria-hidden>
      <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={AXIS_TOP_MARGIN + rows * row} />
      {lanes.map(({ end, key, name, segments }, index) => (
        <g key={key} transform={`translate(0 ${AXIS_TOP_MARGIN + index * row})`}>
          <LaneRow
            lane={{ name, periods: segments }}
            looks={looks}
            cursor={cursor}
            x={x}
            y={gap}
            height={row - 2 * gap}
          />
          {end && (
            <g className="time-end" data-good={end.good} transform={`translate(${x(end.at) + 16} ${row / 2})`}>
              {end.good ? <circle r="5" /> : <path d="M-4-4 4 4M-4 4 4-4" />}
              <text x={12}>{end.text}</text>
            </g>
          )}
        </g>
      ))}
      {deadlineLines(lanes, to, x).map(({ at, lane }) => (
        <path
          key={lane}
          className="time-deadline"
          d={`M${at} ${AXIS_TOP_MARGIN + lane * row}V${AXIS_TOP_MARGIN + rows * row}`}
        />
      ))}
    </svg>
  )
}
