import { formatDuration, formatTimestamp, type Millis } from '../../../base/units.ts'
import { Legend } from '../../../view/Legend.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { createTimeScale } from '../../../view/time-scale.ts'
import type { DetectionRow, DetectionTimeline, MemberStateSegment, TimelineState } from './data/detection.ts'
import { StateShape } from './StateShape.tsx'
import { useSizeAndTheme } from './surface.ts'

const LABEL = 128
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
  const { containerRef, width } = useSizeAndTheme()
  return (
    <div className="gossip-picture" ref={containerRef}>
      {width > 0 && <Lines detection={data as DetectionTimeline} width={width} />}
    </div>
  )
}

function Lines({ detection, width }: { readonly detection: DetectionTimeline; readonly width: number }) {
  const { from, member, now, rows } = detection
  const to = Math.max(from + MIN_SPAN, Math.ceil((now + 1) / 5000) * 5000)
  const x = createTimeScale(from, to, width, LABEL, RIGHT)
  const first = firstDeath(detection)
  const height = TOP + rows.length * ROW + 8
  return (
    <div className="gossip-timeline">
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
  return (
    <g>
      <text className="who" x={16} y={y + BAR / 2}>
        {row.node === member ? `n${member} actual state` : `n${row.node}’s view`}
      </text>
      {row.segments.map(({ as, from }, i) => {
        const left = x(from)
        const right = x(Math.min(now, row.segments[i + 1]?.from ?? now))
        return right > left ? <Bar key={from} as={as} left={left} right={right} y={y} /> : null
      })}
      {behind !== undefined && (
        <text className="delay" x={x(now) + 8} y={y + BAR / 2}>
          {behind < TOGETHER ? 'first' : `+${formatDuration(Math.round(behind / 10) * 10)}`}
        </text>
      )}
    </g>
  )
}

interface BarProps {
  readonly as: TimelineState
  readonly left: number
  readonly right: number
  readonly y: number
}

function Bar({ as, left, right, y }: BarProps) {
  const width = right - left
  return (
    <g className="stretch" data-state={as}>
      <rect x={left} y={y} width={width} height={BAR} rx="2" />
      {width > as.length * 7 + 8 && (
        <>
          <rect className="patch" x={left + 3} y={y + 3} width={as.length * 6.6 + 6} height={BAR - 6} rx="2" />
          <text x={left + 6} y={y + BAR / 2}>
            {as}
          </text>
        </>
      )}
    </g>
  )
}

const states: readonly TimelineState[] = ['alive', 'suspect', 'dead', 'left', 'unknown']
const signs = states.map((state) => [<StateShape key={state} state={state} />, state] as const)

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
