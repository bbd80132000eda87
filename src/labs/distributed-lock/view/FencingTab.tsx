import { useRef } from 'react'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { AXIS_TOP_MARGIN, computeRowHeights, createTimeScale, type TimeScale } from '../../../view/time-scale.ts'
import { useWidth } from '../../../view/use-width.ts'
import { ACCEPTED_FENCED, ASSUMED_HELD, PAUSED, STALE } from '../model/spans.ts'
import { TimelineRow } from './Bars.tsx'
import type { FencingTimeline } from './data/fencing.ts'
import type { TimelineSpan, TimelineWrite } from './data/timeline-items.ts'
import { Legend, WriteMarker, type WriteOutcome } from './Marks.tsx'
import './view.css'

const introductions: Readonly<Record<FencingTimeline['incident'], string>> = {
  none: 'Compares the same writes with and without fencing. Pause the holder for longer than the TTL to see the difference.',
  paused: 'The holder is paused while its TTL keeps counting down.',
  staleWrite: 'The same stale write, without and with fencing.',
}

const rules: Readonly<Record<FencingTimeline['rule'], string>> = {
  none: 'Fenced: storage rejects tokens below the highest written',
  maxSeen: 'Fenced: storage rejects tokens below the highest written',
  stamped: 'Fenced: each new holder registers its token first',
  published: 'Fenced: the lock service registers each new token',
}

/** Shows the same timeline twice, with unfenced and fenced storage. */
export default function Fencing({ data }: { readonly data: unknown }) {
  const container = useRef<HTMLDivElement>(null)
  const width = useWidth(container)
  const timeline = data as FencingTimeline
  return (
    <div className="lock-picture" ref={container}>
      <p className="lock-story">{introductions[timeline.incident]}</p>
      {width > 0 && (
        <>
          <Lane timeline={timeline} width={width} checked={false} title="Unfenced: storage ignores tokens" />
          <Lane
            timeline={timeline}
            width={width}
            checked
            title={timeline.tokens ? rules[timeline.rule] : 'No fencing possible: Redlock issues no tokens'}
          />
        </>
      )}
      <Legend />
    </div>
  )
}

const verdictOf = ({ flags }: TimelineWrite, checked: boolean): WriteOutcome => {
  if (checked && (flags & ACCEPTED_FENCED) === 0) return 'rejected'
  return (flags & STALE) !== 0 ? 'conflict' : 'accepted'
}

interface LaneProps {
  readonly timeline: FencingTimeline
  readonly width: number
  readonly checked: boolean
  readonly title: string
}

function Lane({ checked, timeline, title, width }: LaneProps) {
  const { clients, from, now, spans, to, tokens, writes } = timeline
  const x = createTimeScale(from, to, width)
  const { bar, row } = computeRowHeights(clients.length, 96, 32)
  const storage = AXIS_TOP_MARGIN + clients.length * row + bar / 2 + 6
  const bottom = storage + 14
  // Draw stale writes last so that their markers stay on top.
  const shown = writes
    .filter(({ client }) => clients.includes(client))
    .sort((a, b) => (a.flags & STALE) - (b.flags & STALE))
  const outcome = shown.filter(({ flags }) => (flags & STALE) !== 0).map((write) => verdictOf(write, checked))
  return (
    <section className="lock-lane" data-unsafe={outcome.includes('conflict') || undefined}>
      <h2>
        {title}
        <Outcome verdicts={outcome} />
      </h2>
      <svg className="lock-chart" width={width} height={bottom} aria-hidden>
        <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={bottom} />
        {clients.map((client, index) => (
          <TimelineRow
            key={client}
            name={`Client ${client}`}
            y={AXIS_TOP_MARGIN + index * row}
            bar={bar}
            x={x}
            spans={spans.filter((span) => span.client === client)}
            label={(span) => labelsOf(span, tokens)}
          />
        ))}
        <text className="who" x={8} y={storage}>
          Storage
        </text>
        <path className="ground" d={`M${x(from)} ${storage}H${x(to)}`} />
        {shown.map((write) => (
          <Write
            key={`${write.client} ${write.at}`}
            write={write}
            verdict={verdictOf(write, checked)}
            from={AXIS_TOP_MARGIN + clients.indexOf(write.client) * row + bar}
            to={storage}
            x={x}
            tokens={tokens}
          />
        ))}
      </svg>
    </section>
  )
}

function labelsOf({ token, kind }: TimelineSpan, tokens: boolean): readonly string[] {
  if (kind === PAUSED) return ['paused']
  if (kind !== ASSUMED_HELD) return []
  return tokens ? [`token ${token}`, `${token}`] : ['holding']
}

function Outcome({ verdicts }: { readonly verdicts: readonly WriteOutcome[] }) {
  if (verdicts.length === 0) return null
  const bad = verdicts.includes('conflict')
  return <b data-tone={bad ? 'failed' : 'fine'}>{bad ? 'stale write accepted' : 'stale write rejected'}</b>
}

interface WriteProps {
  readonly write: TimelineWrite
  readonly verdict: WriteOutcome
  readonly from: number
  readonly to: number
  readonly x: TimeScale
  readonly tokens: boolean
}

function Write({ from, to, tokens, verdict, write, x }: WriteProps) {
  const at = x(write.at)
  return (
    <g className="way" data-verdict={verdict}>
      <path d={`M${x(write.sentAt)} ${from}L${at} ${to}`} />
      <WriteMarker verdict={verdict} x={at} y={to} />
      {tokens && write.token > 0 && (
        <text x={at + 9} y={to + (verdict === 'accepted' ? -8 : 8)}>
          {write.token}
        </text>
      )}
    </g>
  )
}
