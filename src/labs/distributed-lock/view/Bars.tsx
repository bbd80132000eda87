import type { ReactNode } from 'react'
import type { TimeScale } from '../../../view/time-scale.ts'
import { ASSUMED_HELD, DOWN, GRANTED, HELD, PAUSED, WAITING } from '../model/spans.ts'
import { BLOCKED, ORPHANED, STALE_VALUE, VALID_VALUE } from './data/harm.ts'
import type { TimelineSpan } from './data/timeline-items.ts'

interface RowProps {
  readonly name: string
  /** The name by which lesson text points at the row. */
  readonly object?: string
  readonly y: number
  /** Height of a bar. */
  readonly bar: number
  readonly x: TimeScale
  readonly spans: readonly TimelineSpan[]
  /** Returns a bar's labels, longest first. The first that fits is drawn. */
  readonly label: (span: TimelineSpan) => readonly string[]
}

/** The CSS class of each span kind, in back-to-front drawing order. */
const variants: readonly (readonly [kind: number, variant: string])[] = [
  [DOWN, 'down'],
  [HELD, 'held'],
  [ORPHANED, 'orphaned'],
  [WAITING, 'waits'],
  [BLOCKED, 'blocked'],
  [ASSUMED_HELD, 'believes'],
  [PAUSED, 'paused'],
  [GRANTED, 'granted'],
  [VALID_VALUE, 'value'],
  [STALE_VALUE, 'stale'],
]

/** The kinds that are drawn over other bars of their row. */
const covers: readonly number[] = [PAUSED, ORPHANED, BLOCKED]

/** The time at which another bar starts to cover this span, or the span's end if none does. */
function coveredFrom({ from, to, kind }: TimelineSpan, row: readonly TimelineSpan[]): number {
  const above = covers.includes(kind) ? [] : row.filter((other) => covers.includes(other.kind) && other.to > from)
  return Math.min(to, ...above.map((other) => other.from))
}

/** One timeline row, with a bar for each span of a client, a lock or the stored data. */
export function TimelineRow({ bar, name, object, spans, label, x, y }: RowProps) {
  return (
    <g data-object={object}>
      <text className="who" x={8} y={y + bar / 2}>
        {name}
      </text>
      <path className="ground" d={`M${x(-Infinity)} ${y + bar / 2}H${x(Infinity)}`} />
      {variants.map(([kind, variant]) => (
        <Bars key={kind} kind={kind} variant={variant} spans={spans} label={label} bar={bar} x={x} y={y} />
      ))}
    </g>
  )
}

interface BarsProps extends Omit<RowProps, 'name' | 'object'> {
  readonly kind: number
  readonly variant: string
}

/** The approximate width of a label character, in pixels. */
export const CHAR_WIDTH = 6
const MARGIN = 6
/** The height of the line under a client's bar while it actually holds the lock. */
const GRANT_HEIGHT = 3

/** Bars of at least this height have larger labels. */
const TALL_BAR = 44

/** A row's bars of one kind. They share a path and reuse labels, because at high speed every span is soon replaced. */
function Bars({ bar, kind, label, spans, variant, x, y }: BarsProps) {
  const height = kind === GRANTED ? Math.max(GRANT_HEIGHT, Math.round(bar / 9)) : bar
  const isTall = bar >= TALL_BAR
  const labels: ReactNode[] = []
  let path = ''
  for (const span of spans.filter((each) => each.kind === kind)) {
    const left = Math.round(x(span.from))
    path += `M${left} ${y + bar}v-${height}H${Math.max(left + 1, Math.round(x(span.to)))}v${height}z`
    const room = (x(coveredFrom(span, spans)) - left - MARGIN) / (CHAR_WIDTH + Number(isTall))
    const text = label(span).find(({ length }) => length < room)
    if (text !== undefined)
      labels.push(
        <text key={labels.length} x={left + 4} y={y + bar / 2 - 0.5}>
          {text}
        </text>,
      )
  }
  if (path === '') return null
  return (
    <g className={`bar ${variant}`} data-object={variant} data-tall={isTall || undefined}>
      <path d={path} />
      {labels}
    </g>
  )
}
