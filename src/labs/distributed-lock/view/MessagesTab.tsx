import { useRef } from 'react'
import { formatTimestamp } from '../../../base/units.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { useWidth } from '../../../view/use-width.ts'
import type { ChartMessage, MessageChart } from './data/messages.ts'
import './view.css'

const TOP = 40
const EDGE = 64
/** The vertical scale. Gaps between events are clamped so that idle periods stay compact. */
const PIXELS_PER_MS = 0.6
const MIN_GAP = 15
const MAX_GAP = 30

/** A message sequence chart for the traced client. Time runs downward. */
export default function Messages({ data }: { readonly data: unknown }) {
  useFrequentFrames()
  const container = useRef<HTMLDivElement>(null)
  const width = useWidth(container)
  const chart = data as MessageChart
  return (
    <div className="lock-picture" ref={container}>
      {width > 0 && chart.messages.length > 0 && <SequenceChart chart={chart} width={width} />}
      {chart.messages.length === 0 && <p>{`Client ${chart.client} has sent nothing yet.`}</p>}
    </div>
  )
}

/** Maps each send and arrival time to a y coordinate. */
function heights({ now, messages }: MessageChart): ReadonlyMap<number, number> {
  const times = messages.flatMap(({ arrivesAt, fate, sentAt }) =>
    fate === 'inFlight' ? [sentAt, now] : [sentAt, arrivesAt],
  )
  const positions = new Map<number, number>()
  let y = TOP + 16
  let before: number | undefined
  for (const time of [...new Set(times)].sort((a, b) => a - b)) {
    if (before !== undefined) y += Math.min(MAX_GAP, Math.max(MIN_GAP, (time - before) * PIXELS_PER_MS))
    positions.set(time, y)
    before = time
  }
  return positions
}

function SequenceChart({ chart, width }: { readonly chart: MessageChart; readonly width: number }) {
  const { lines, now, messages } = chart
  const positions = heights(chart)
  const bottom = Math.max(...positions.values()) + 20
  const left = EDGE + 46
  const x = (line: number): number => left + ((width - left - EDGE) * line) / (lines.length - 1)
  return (
    <>
      <svg className="lock-ladder" width={width} height={bottom} aria-hidden>
        {lines.map((name, line) => (
          <g key={name}>
            <path className="life" d={`M${x(line)} ${TOP - 8}V${bottom}`} />
            <text className="name" x={x(line)} y={TOP - 20}>
              {name}
            </text>
          </g>
        ))}
        {messages.map((message) => (
          <Arrow key={message.number} message={message} x={x} y={positions} now={now} />
        ))}
      </svg>
      <ol className="unseen">
        {messages.map((message) => (
          <li key={message.number}>
            {`${formatTimestamp(message.sentAt)} ${lines[message.from]} to ${lines[message.to]}: ${message.label}`}
            {message.fate === 'lost' ? ', lost' : ''}
          </li>
        ))}
      </ol>
    </>
  )
}

interface ArrowProps {
  readonly message: ChartMessage
  readonly x: (line: number) => number
  readonly y: ReadonlyMap<number, number>
  readonly now: number
}

function Arrow({ now, message, x, y }: ArrowProps) {
  const { arrivesAt, copy, fate, from, sentAt, to, label } = message
  const x1 = x(from)
  const y1 = y.get(sentAt) ?? 0
  const y2 = y.get(fate === 'inFlight' ? now : arrivesAt) ?? y1
  const share = fate === 'inFlight' ? (now - sentAt) / Math.max(1, arrivesAt - sentAt) : fate === 'lost' ? 0.55 : 1
  const x2 = x1 + (x(to) - x1) * share
  const end = y1 + (y2 - y1) * (fate === 'lost' ? 0.55 : 1)
  const side = to > from ? 1 : -1
  return (
    <g className="rung" data-fate={fate} data-copy={copy || undefined}>
      {from === 0 && (
        <text className="time" x={8} y={y1}>
          {formatTimestamp(sentAt)}
        </text>
      )}
      <path d={`M${x1} ${y1}L${x2} ${end}`} />
      {fate === 'lost' ? (
        <path className="cross" d={`M${x2 - 5} ${end - 5}l10 10M${x2 - 5} ${end + 5}l10-10`} />
      ) : (
        <path className="head" d={`M${x2} ${end}l${-8 * side}-3.5v7Z`} />
      )}
      <text
        className="words"
        x={x1 + (x2 - x1) * 0.04}
        y={y1 + (end - y1) * 0.1 + (side > 0 ? -7 : 10)}
        textAnchor={side > 0 ? 'start' : 'end'}
      >
        {label}
      </text>
    </g>
  )
}
