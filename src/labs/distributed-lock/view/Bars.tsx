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
      {variants.flatMap(([kind, variant]) =>
        spans
          .filter((span) => span.kind === kind)
          .map((span) => (
            <Bar
              key={`${kind} ${span.client} ${span.token} ${span.from}`}
              variant={variant}
              stretch={span}
              labels={label(span)}
              until={coveredFrom(span, spans)}
              bar={bar}
              x={x}
              y={y}
            />
          )),
      )}
    </g>
  )
}

interface BarProps {
  readonly variant: string
  readonly stretch: TimelineSpan
  /** The time by which the label must end to stay visible. */
  readonly until: number
  readonly labels: readonly string[]
  readonly bar: number
  readonly x: TimeScale
  readonly y: number
}

/** The approximate width of a label character, in pixels. */
export const CHAR_WIDTH = 6
const MARGIN = 6
/** The height of the line under a client's bar while it actually holds the lock. */
const GRANT_HEIGHT = 3

function Bar({ bar, variant, stretch: { from, to }, until, labels, x, y }: BarProps) {
  const left = x(from)
  const height = variant === 'granted' ? GRANT_HEIGHT : bar
  const label = labels.find((text) => x(until) - left > text.length * CHAR_WIDTH + MARGIN)
  return (
    <g className={`bar ${variant}`} data-object={variant}>
      <rect x={left} y={y + bar - height} width={Math.max(1, x(to) - left)} height={height} rx={2} />
      {label !== undefined && (
        <text x={left + 4} y={y + bar / 2 - 0.5}>
          {label}
        </text>
      )}
    </g>
  )
}
