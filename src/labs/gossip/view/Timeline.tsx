import { useRef } from 'react'
import { formatDuration, formatTimestamp, type Millis } from '../../../base/units.ts'
import { Legend } from '../../../view/Legend.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { PeriodSign, TimeRow } from '../../../view/TimeRow.tsx'
import { createTimeScale } from '../../../view/time-scale.ts'
import { useWidth } from '../../../view/use-width.ts'
import type { DetectionRow, DetectionTimeline, MemberStateSegment, TimelineState } from './data/detection.ts'
import { memberLooks } from './member-looks.ts'

const LABEL = 108
const RIGHT = 72
const ROW = 30
const BAR = 20
const TOP = 26
/** Detections closer together than this are labeled as simultaneous. */
const TOGETHER: Millis = 10
/** Minimum span of the time axis. */
const MIN_SPAN: Millis = 25_000

/** Timeline that compares a member's actual state with each observer's view of it. */
export function Timeline({ data }: { readonly data: unknown }) {
  const container = useRef<HTMLDivElement>(null)
  const width = useWidth(container)
  const detection = data as DetectionTimeline
  const { from, member, now, rows } = detection
  const to = Math.max(from + MIN_SPAN, Math.ceil((now + 1) / 5000) * 5000)
  const x = createTimeScale(from, to, width, LABEL, RIGHT)
  const first = firstDeath(detection)
  const height = TOP + rows.length * ROW + 8
  return (
    <div className="gossip-timeline" ref={container}>
      <svg width={width} height={height} aria-hidden>
        <TimeAxis from={from} to={to} now={now} x={x} top={TOP - 4} bottom={height - 4} />
        {rows.map((row, i) => (
          <Line key={row.node} row={row} y={TOP + i * ROW} member={member} now={now} x={x} first={first} />
        ))}
      </svg>
      <Legend items={signs} />
      <ul className="unseen">
        {rows.map((row) => (
          <li key={row.node}>{describeRow(row, member)}</li>
        ))}
      </ul>
    </div>
  )
}

interface LineProps {
  readonly row: DetectionRow
  readonly y: number
  readonly member: number
  readonly now: Millis
  readonly x: (time: Millis) => number
  readonly first: Millis | undefined
}

function Line({ row, y, member, now, x, first }: LineProps) {
  const death = deathIn(row)
  const behind = first === undefined || death === undefined || row.node === member ? undefined : death - first
  const periods = row.segments
    .map(({ as, from }, index) => ({ state: as, from, to: row.segments[index + 1]?.from ?? now, labels: [as] }))
    .filter(({ from, to }) => x(to) > x(from))
  const name = row.node === member ? `n${member} actual state` : `n${row.node}’s view`
  return (
    <g className="time-row">
      <TimeRow name={name} y={y} height={BAR} x={x} looks={memberLooks} periods={periods} />
      {behind !== undefined && (
        <text x={x(now) + 8} y={y + BAR / 2}>
          {behind < TOGETHER ? 'first' : `+${formatDuration(Math.round(behind / 10) * 10)}`}
        </text>
      )}
    </g>
  )
}

const states: readonly TimelineState[] = ['alive', 'suspect', 'dead', 'left', 'unknown']
const signs = states.map((state) => [<PeriodSign key={state} {...memberLooks[state]} />, state] as const)

/** Returns when the observer marked the member dead, if that is still its state. */
function deathIn({ segments }: DetectionRow): Millis | undefined {
  const last = segments.at(-1)
  return last?.as === 'dead' ? last.from : undefined
}

function firstDeath({ member, rows }: DetectionTimeline): Millis | undefined {
  const deaths = rows.flatMap((row) => (row.node === member ? [] : (deathIn(row) ?? [])))
  return deaths.length > 0 ? Math.min(...deaths) : undefined
}

const since = ({ as, from }: MemberStateSegment): string => `${as} from ${formatTimestamp(from)}`

const describeRow = ({ node, segments }: DetectionRow, member: number): string =>
  `${node === member ? `n${member} actual state` : `n${node} sees n${member}`}: ${segments.map(since).join(', ')}`
