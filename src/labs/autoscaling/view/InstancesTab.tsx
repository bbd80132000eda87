import { useRef } from 'react'
import { formatDuration, formatQuantity, formatTimestamp, type Millis } from '../../../base/units.ts'
import { Legend } from '../../../view/Legend.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { AXIS_TOP_MARGIN, createTimeScale } from '../../../view/time-scale.ts'
import { useWidth } from '../../../view/use-width.ts'
import type { ActionMark, InstanceBar, InstanceTimelineData, TimelineStage } from './data/instances.ts'
import './view.css'

const LABEL = 56
const RIGHT = 20
/** Total height shared by the rows, in pixels. */
const ROWS_HEIGHT = 330
const LOWEST_ROW = 14
const HIGHEST_ROW = 28
const TOP = 44
/** Minimum time span of the timeline. */
const MIN: Millis = 120_000
/** Minimum spacing between action labels, in pixels. */
const LABEL_SPACING = 46

const labels: Readonly<Record<TimelineStage, string>> = {
  pending: 'pending (cluster full)',
  starting: 'starting',
  warming: 'warming up',
  ready: 'ready',
  terminating: 'terminating',
}

const stages = Object.keys(labels) as readonly TimelineStage[]

/** Draws each instance's lifecycle as a bar over simulated time. */
export default function InstanceTimeline({ data }: { readonly data: unknown }) {
  const container = useRef<HTMLDivElement>(null)
  const width = useWidth(container)
  return (
    <div className="scaling-instances" ref={container}>
      {width > 0 && <Bars lives={data as InstanceTimelineData} width={width} />}
    </div>
  )
}

const second = (time: Millis): string => formatTimestamp(time).slice(0, -4)

function Bars({ lives: instanceHistory, width }: { readonly lives: InstanceTimelineData; readonly width: number }) {
  const { actions, bars, from, hidden, now } = instanceHistory
  const to = Math.max(from + MIN, now)
  const x = createTimeScale(from, to, width, LABEL, RIGHT)
  const row = Math.min(HIGHEST_ROW, Math.max(LOWEST_ROW, Math.floor(ROWS_HEIGHT / Math.max(1, bars.length))))
  const height = TOP + Math.max(1, bars.length) * row + 8
  return (
    <div className="scaling-timeline">
      <svg width={width} height={height} aria-hidden>
        <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={height - 4} />
        {bars.map((bar, i) => (
          <Bar key={bar.id} bar={bar} y={TOP + i * row} high={row - 5} x={x} />
        ))}
        <Actions actions={actions} height={height} x={x} />
      </svg>
      <Legend items={signs} {...(hidden > 0 && { note: `${formatQuantity(hidden, 'instances')} not shown` })} />
      <ul className="unseen">
        {bars.map((bar) => (
          <li key={bar.id}>{toText(bar)}</li>
        ))}
      </ul>
    </div>
  )
}

interface BarProps {
  readonly bar: InstanceBar
  readonly y: number
  readonly high: number
  readonly x: (time: Millis) => number
}

function Bar({ bar, y, high, x }: BarProps) {
  const middle = y + high / 2
  return (
    <g>
      <text className="who" x={LABEL - 10} y={middle}>{`i${bar.id}`}</text>
      {bar.stages.map(({ as, from }, i) => {
        const left = x(from)
        const right = x(bar.stages[i + 1]?.from ?? bar.end)
        return (
          <rect
            key={as}
            className="scaling-phase"
            data-stage={as}
            x={left}
            y={y}
            width={Math.max(0, right - left)}
            height={high}
          />
        )
      })}
      {bar.lost && <path className="lost" d={`m${x(bar.end) - 4} ${middle - 4}8 8m0-8-8 8`} />}
    </g>
  )
}

interface ActionsProps {
  readonly actions: readonly ActionMark[]
  readonly height: number
  readonly x: (time: Millis) => number
}

/** Draws a marker for each scaling action, with a label if it fits. */
function Actions({ actions, height, x }: ActionsProps) {
  let last = -Infinity
  return actions.map(({ at, from, to }) => {
    const left = x(at)
    const labelled = left - last >= LABEL_SPACING
    if (labelled) last = left
    return (
      <g key={at} className="action" data-way={to > from ? 'up' : 'down'}>
        <path d={`M${left} ${TOP - 8}V${height - 4}`} />
        {labelled && <text x={left} y={TOP - 13}>{`${from} → ${to}`}</text>}
      </g>
    )
  })
}

const signs = [
  ...stages.map((stage) => [<StageSign key={stage} stage={stage} />, labels[stage]] as const),
  [
    <svg key="lost" width="11" height="11" aria-hidden>
      <path className="lost" d="m1.5 1.5 8 8m0-8-8 8" />
    </svg>,
    'crashed',
  ] as const,
]

function StageSign({ stage }: { readonly stage: TimelineStage }) {
  return (
    <svg width="18" height="11" aria-hidden>
      <rect className="scaling-phase" data-stage={stage} x="0.5" y="0.5" width="17" height="10" />
    </svg>
  )
}

/** Describes an instance's lifecycle for screen readers. */
function toText({ id, stages: lived, end, exists, lost }: InstanceBar): string {
  const parts = lived.map(({ as, from }, i) => {
    const lasted = (lived[i + 1]?.from ?? end) - from
    return `${labels[as]} from ${second(from)} for ${formatDuration(Math.round(lasted / 1000) * 1000)}`
  })
  return `Instance ${id}: ${parts.join(', ')}${exists ? '' : lost ? ', crashed' : ', terminated'}`
}
