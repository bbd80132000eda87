import type { Millis } from '../../../base/units.ts'
import { findFittingLabel } from '../../../view/lanes/LaneRow.tsx'
import { computeTimeTicks, type TimeScale } from '../../../view/time-scale.ts'
import { deadlineLines, type LaneSegment, looks, type TimeLane } from './TimeLanes.tsx'

/** Pixel sizes of the left margin (time labels), the right margin (drag handle) and a line of text. */
const LEFT_MARGIN = 36
export const RIGHT_MARGIN = 20
const LINE_HEIGHT = 14
/** The text is larger than a lane's, so less of it fits. */
const TEXT_SCALE = 0.8

interface TimeColumnsProps {
  readonly lanes: readonly TimeLane[]
  /** End of the time axis, which starts at 0. */
  readonly to: Millis
  readonly now: Millis
  readonly y: TimeScale
  readonly width: number
  /** Number of columns to reserve space for. */
  readonly columns: number
  readonly cursor: number
}

/** Vertical version of `TimeLanes` for narrow screens, with one column per lane. */
export function TimeColumns({ columns, cursor, lanes, now, to, width, y }: TimeColumnsProps) {
  const right = width - RIGHT_MARGIN
  const column = (right - LEFT_MARGIN) / columns
  return (
    <svg className="timeline time-columns" width={width} height={y(to) + 8} textAnchor="middle" aria-hidden>
      {computeTimeTicks(0, to, y(to) - y(0), 2 * LINE_HEIGHT).map(({ at, text }) => (
        <g key={at} className="time-tick">
          <path d={`M${LEFT_MARGIN} ${y(at)}H${right}`} />
          <text x={LEFT_MARGIN / 2} y={y(at)}>
            {text}
          </text>
        </g>
      ))}
      {now <= to && <path className="time-now" d={`M${LEFT_MARGIN} ${y(now)}H${right}`} />}
      {lanes.map(({ end, key, name, segments }, index) => (
        <g key={key} className="lane" transform={`translate(${LEFT_MARGIN + (index + 0.5) * column} 0)`}>
          <text y={y(0) / 2} fontWeight={600}>
            {findFittingLabel([name], column * TEXT_SCALE) ?? name.split(' ')[0]}
          </text>
          {segments.map((segment) => (
            <g
              key={`${segment.state} ${segment.from}`}
              data-fill={looks[segment.state].fill}
              data-tone={looks[segment.state].tone}
              data-item={segment.item}
              data-cursor={segment.item === cursor}
            >
              <Bar {...segment} y={y} width={column - 4} />
            </g>
          ))}
          {end && (
            <g className="time-end" data-good={end.good}>
              <text y={y(end.at) + LINE_HEIGHT}>
                {findFittingLabel([end.text], column * TEXT_SCALE) ?? (end.good ? 'ok' : '×')}
              </text>
            </g>
          )}
        </g>
      ))}
      {deadlineLines(lanes, to, y).map(({ at, lane }) => (
        <path key={lane} className="time-deadline" d={`M${LEFT_MARGIN + lane * column} ${at}H${right}`} />
      ))}
    </svg>
  )
}

function Bar({ from, to, width, labels, y }: LaneSegment & { readonly y: TimeScale; readonly width: number }) {
  const height = Math.max(1, y(to) - y(from))
  return (
    <>
      <path d={`M${-width / 2} ${y(from)}h${width}v${height}h${-width}z`} />
      {height >= LINE_HEIGHT - 2 && (
        <text y={y(from) + height / 2}>{findFittingLabel(labels, width * TEXT_SCALE)}</text>
      )}
    </>
  )
}
