import { X } from 'lucide-react'
import { Legend } from '../../../view/Legend.tsx'
import { LaneRow, PeriodSign } from '../../../view/lanes/LaneRow.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { createTimeScale } from '../../../view/time-scale.ts'
import { STALE, STORED } from '../model/spans.ts'
import type { LockTimeline } from './data/timeline.ts'
import { listClientPeriods, listLockPeriods, listValuePeriods, looks } from './periods.ts'
import './view.css'

/** Sizes in CSS pixels: the rows, the time labels above them or the note below them, and the names beside them. */
const MIN_ROW_HEIGHT = 18
const MAX_ROW_HEIGHT = 92
export const TEXT_HEIGHT = 17
const NAME_WIDTH = 62
/** The approximate width of a character of the note. */
const CHAR_WIDTH = 6.2

const countRows = ({ clients, locks }: LockTimeline): number => locks.length + clients.length + 1

export const findLeastHeight = (timeline: LockTimeline): number =>
  2 * TEXT_HEIGHT + countRows(timeline) * MIN_ROW_HEIGHT

/** Places the rows, below `reserved` pixels. */
export function arrangeRows(timeline: LockTimeline, width: number, height: number, reserved = 0) {
  const rows = countRows(timeline)
  const free = height - 2 * TEXT_HEIGHT - reserved
  const row = Math.floor(Math.min(MAX_ROW_HEIGHT, free / rows))
  const top = reserved + TEXT_HEIGHT + Math.floor((free - rows * row) / 2)
  const x = createTimeScale(timeline.from, timeline.to, width, NAME_WIDTH)
  return { x, width, row, top, bar: Math.round(row * 0.8), clientsTop: top + timeline.locks.length * row }
}

export type RowLayout = ReturnType<typeof arrangeRows>

/** By the tone of a write's outcome. */
const markers = {
  fine: <ToneShape tone="fine" />,
  refused: <X size={12} strokeWidth={5} color="var(--ink)" />,
  failed: <ToneShape tone="failed" />,
}

/** Who holds each lock, what each client is doing, and whose value is stored. A line leads to each write. */
export function Chart({ layout, timeline }: { readonly timeline: LockTimeline; readonly layout: RowLayout }) {
  const { bar, clientsTop, row, top, width, x } = layout
  const { clients, from, locks, now, resources, staleWrite, to, writes } = timeline
  const storage = clientsTop + clients.length * row + 2
  const shared = { height: bar, looks, x }
  // The note ends just right of the stale write, unless it would leave the picture.
  const noteEnd = staleWrite && Math.max(x(staleWrite.at) + 24, (staleWrite.text.length + 5) * CHAR_WIDTH)
  return (
    <>
      <TimeAxis from={from} to={to} now={now} x={x} top={top} bottom={storage + bar} />
      {locks.map((lock) => (
        <LaneRow
          key={lock}
          {...shared}
          object="lock"
          y={top + lock * row}
          lane={{ name: resources > 1 ? `Lock ${lock + 1}` : 'Lock', periods: listLockPeriods(timeline, lock) }}
        />
      ))}
      {clients.map((client, index) => (
        <LaneRow
          key={client}
          {...shared}
          object={`clients client-${client}`}
          y={clientsTop + index * row}
          lane={{ name: `Client ${client}`, periods: listClientPeriods(timeline, client) }}
        />
      ))}
      <LaneRow
        {...shared}
        object="storage"
        y={storage}
        lane={{ name: 'Storage', periods: listValuePeriods(timeline) }}
      />
      {[...writes.toSorted((a, b) => (a.flags & STALE) - (b.flags & STALE)).entries()].map(([position, write]) => {
        const tone = (write.flags & STORED) === 0 ? 'refused' : write.flags & STALE ? 'failed' : 'fine'
        const start = clientsTop + clients.indexOf(write.client) * row + bar
        return (
          <g key={position} className="lock-write" data-tone={tone}>
            <path d={`M${x(write.sentAt)} ${start}L${x(write.at)} ${storage - 1}`} />
            <g transform={`translate(${x(write.at) - 6} ${storage - 7})`}>{markers[tone]}</g>
          </g>
        )
      })}
      {noteEnd !== undefined && (
        <text
          className="lock-stale-note"
          data-object="stale-write"
          data-tone={staleWrite?.accepted ? 'failed' : 'caution'}
          x={Math.min(width - 4, noteEnd)}
          y={storage + bar + TEXT_HEIGHT / 2 + 1}
        >
          {staleWrite?.text}
        </text>
      )}
    </>
  )
}

const signs = [
  [<PeriodSign key="granted" {...looks.granted} />, 'really holds the lock'],
  [markers.fine, 'write accepted'],
  [markers.failed, 'stale write'],
  [markers.refused, 'write rejected'],
  [<PeriodSign key="believes" {...looks.believes} />, 'thinks it holds'],
  [<PeriodSign key="waits" {...looks.waits} />, 'waiting'],
  [<PeriodSign key="paused" {...looks.paused} />, 'paused'],
] as const

/** The short legend explains only the marks that carry no label. */
export const ChartLegend = ({ isShort = false }) => <Legend items={isShort ? signs.slice(0, 3) : signs} />
