import { formatCount, formatTimestamp } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { Plot } from '../../../view/Plot.tsx'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { createTimeScale, type TimeScale } from '../../../view/time-scale.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { ASSUMED_HELD, DOWN, GRANTED, HELD, STALE, STORED } from '../model/spans.ts'
import { CHAR_WIDTH, TimelineRow } from './Bars.tsx'
import { clientLabels, lockLabels } from './bar-labels.ts'
import { ORPHANED, STALE_VALUE, type StaleWrite } from './data/harm.ts'
import type { HoldersTimeline } from './data/timeline.ts'
import type { TimelineSpan, TimelineWrite } from './data/timeline-items.ts'
import { ClientButtons, TtlRuler } from './HolderControls.tsx'
import { Legend, SHORT_LEGEND_WIDTH, ShortLegend, WriteMarker, type WriteOutcome } from './Marks.tsx'
import './view.css'

/** Sizes in CSS pixels: the rows, the time labels above them, the note below them and the names beside them. */
const MIN_ROW_HEIGHT = 18
const MAX_ROW_HEIGHT = 92
const AXIS_HEIGHT = 17
const NOTE_HEIGHT = 17
const NAME_WIDTH = 62
const RULER_HEIGHT = 44

/** Places the rows, below `reserved` pixels for the TTL. */
function layOut({ clients, from, locks, to }: HoldersTimeline, width: number, height: number, reserved: number) {
  const rows = locks.length + clients.length + 1
  const free = height - AXIS_HEIGHT - NOTE_HEIGHT - reserved
  const row = Math.floor(Math.min(MAX_ROW_HEIGHT, free / rows))
  const top = reserved + AXIS_HEIGHT + Math.floor((free - rows * row) / 2)
  const x = createTimeScale(from, to, width, NAME_WIDTH)
  return { x, width, row, top, bar: Math.round(row * 0.8), clientsTop: top + locks.length * row }
}

/** A timeline of who holds the lock, what each client is doing, and whose value is stored. */
export default function TimelineTab({ compact = false, data, params, playing }: LabViewProps) {
  const timeline = data as HoldersTimeline
  const { clientCount, clients, locks, resources, spans, staleWrite } = timeline
  const held = spans.find(({ ongoing, resource, kind }) => kind === GRANTED && ongoing && resource === 0)
  const label = held ? `held by client ${held.client}` : 'free'
  const hasRuler = usePictureControls().number('ttl') !== undefined && compact
  const reserved = hasRuler ? RULER_HEIGHT : 0
  const drawControls = (width: number, height: number) => {
    const { bar, clientsTop, row, top, x } = layOut(timeline, width, height, reserved)
    return (
      <>
        {hasRuler && (
          <TtlRuler timeline={timeline} heartbeat={Number(params['heartbeat'])} x={x} top={top - AXIS_HEIGHT - 24} />
        )}
        <ClientButtons clients={clients} top={clientsTop} row={row} bar={bar} />
      </>
    )
  }

  return (
    <SystemLayout className="holders" summary={`Lock 1: ${label}.${staleWrite ? ` ${staleWrite.text}.` : ''}`}>
      <Plot
        overlay={drawControls}
        height={reserved + AXIS_HEIGHT + NOTE_HEIGHT + (locks.length + clients.length + 1) * MIN_ROW_HEIGHT}
      >
        {(width, height) => (
          <Chart timeline={timeline} hasKey={compact} layout={layOut(timeline, width, height, reserved)} />
        )}
      </Plot>
      {!compact && <Legend />}
      {(clients.length < clientCount || locks.length < resources) && (
        <p className="holders-selection">
          Showing {clients.length} of {formatCount(clientCount, 'clients')} and {locks.length} of{' '}
          {formatCount(resources, 'locks')}.
        </p>
      )}

      {/* During playback, this list would change faster than it can be read. */}
      {!playing && (
        <ul className="unseen">
          {spans.filter(({ kind }) => kind === ASSUMED_HELD || kind === DOWN).map(describeSpan)}
        </ul>
      )}
    </SystemLayout>
  )
}

const verdictOf = ({ flags }: TimelineWrite): WriteOutcome =>
  (flags & STORED) === 0 ? 'rejected' : (flags & STALE) !== 0 ? 'conflict' : 'accepted'

const valueLabels = ({ client, kind }: TimelineSpan): readonly string[] =>
  kind === STALE_VALUE
    ? [`stale value of client ${client}`, 'stale']
    : [`written by client ${client}`, `by ${client}`, `${client}`]

interface ChartProps {
  readonly timeline: HoldersTimeline
  /** Explains the marks below the rows, in place of the legend. */
  readonly hasKey: boolean
  readonly layout: ReturnType<typeof layOut>
}

function Chart({ hasKey, layout: { bar, clientsTop, row, top, width, x }, timeline }: ChartProps) {
  const { clients, from, locks, now, resources, spans, staleWrite, to, values, writes } = timeline
  const storage = clientsTop + clients.length * row + 2
  const bottom = storage + bar
  // The note ends just right of the stale write, unless it would leave the picture.
  const noteWidth = ((staleWrite?.text.length ?? 0) + 5) * CHAR_WIDTH
  const noteEnd = Math.min(width - 4, staleWrite ? Math.max(x(staleWrite.at) + 24, noteWidth) : width)
  const noteStart = noteEnd - noteWidth
  return (
    <g className="lock-chart">
      <TimeAxis from={from} to={to} now={now} x={x} top={top} bottom={bottom} />
      {locks.map((resource) => (
        <TimelineRow
          key={resource}
          name={resources > 1 ? `Lock ${resource + 1}` : 'Lock'}
          object="lock"
          y={top + resource * row}
          bar={bar}
          x={x}
          spans={spans
            .filter((span) => span.resource === resource && (span.kind === GRANTED || span.kind === ORPHANED))
            .map((span) => (span.kind === GRANTED ? { ...span, kind: HELD } : span))}
          label={lockLabels}
        />
      ))}
      <g data-object="clients">
        {clients.map((client, index) => (
          <TimelineRow
            key={client}
            name={`Client ${client}`}
            object={`client-${client}`}
            y={clientsTop + index * row}
            bar={bar}
            x={x}
            spans={spans.filter((span) => span.client === client && span.kind !== ORPHANED)}
            label={(span) => clientLabels(span, timeline)}
          />
        ))}
      </g>
      <TimelineRow name="Storage" object="storage" y={storage} bar={bar} x={x} spans={values} label={valueLabels} />
      {[...writes.toSorted((a, b) => (a.flags & STALE) - (b.flags & STALE)).entries()].map(([position, write]) => (
        <Arrow
          key={position}
          write={write}
          from={clientsTop + clients.indexOf(write.client) * row + bar}
          to={storage - 1}
          x={x}
        />
      ))}
      {hasKey && noteStart >= SHORT_LEGEND_WIDTH && <ShortLegend y={bottom + NOTE_HEIGHT / 2 + 1} />}
      {staleWrite && <StaleNote write={staleWrite} x={noteEnd} y={bottom} />}
    </g>
  )
}

interface StaleNoteProps {
  readonly write: StaleWrite
  readonly x: number
  readonly y: number
}

/** Says what a stale write did, in text that ends at `x`. */
function StaleNote({ write: { accepted, text }, x, y }: StaleNoteProps) {
  return (
    <text className="stale-note" data-object="stale-write" data-accepted={accepted} x={x} y={y + NOTE_HEIGHT / 2 + 1}>
      {text}
    </text>
  )
}

interface ArrowProps {
  readonly write: TimelineWrite
  readonly from: number
  readonly to: number
  readonly x: TimeScale
}

function Arrow({ from, to, write, x }: ArrowProps) {
  const verdict = verdictOf(write)
  return (
    <g className="way" data-verdict={verdict}>
      <path d={`M${x(write.sentAt)} ${from}L${x(write.at)} ${to}`} />
      <WriteMarker verdict={verdict} x={x(write.at)} y={to} />
    </g>
  )
}

const describeSpan = ({ client, from, resource, token, kind }: TimelineSpan) => (
  <li key={`${client} ${from} ${kind}`}>
    {kind === DOWN
      ? `Client ${client} is down from ${formatTimestamp(from)}`
      : `Client ${client} thinks it holds lock ${resource + 1} from ` +
        `${formatTimestamp(from)}${token > 0 ? `, token ${token}` : ''}`}
  </li>
)
