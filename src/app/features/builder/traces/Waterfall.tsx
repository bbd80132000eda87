import { type CSSProperties, useState } from 'react'
import { capitalize, formatDuration, type Millis } from '../../../../base/units.ts'
import type { Activity, Segment, Span } from '../../../../contract/system/tracing.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'

/** Retries in several layers can produce thousands of rows, which are shown this many at a time. */
const PAGE_LENGTH = 200

const activities: Readonly<Record<Activity, string>> = {
  queue: 'queue wait',
  processing: 'processing',
  calls: 'waiting on calls',
  backoff: 'backoff',
  delivered: 'with a worker',
  invisible: 'visibility timeout',
  network: 'network',
  stalled: 'link cut',
  pool: 'pool wait',
  coalesced: 'coalesced miss',
}

export function OutcomeLabel({ span: { outcome, tone } }: { readonly span: Pick<Span, 'outcome' | 'tone'> }) {
  return (
    <span className="trace-outcome" data-tone={tone}>
      <ToneShape tone={tone} />
      {outcome}
    </span>
  )
}

function describeSegments(segments: readonly Segment[]): string {
  const totals = new Map<Activity, Millis>()
  for (const { activity, from, to } of segments) totals.set(activity, (totals.get(activity) ?? 0) + to - from)
  return [...totals].map(([activity, total]) => `${activities[activity]} ${formatDuration(total)}`).join(', ')
}

/** The text equivalent of a span's bar. */
function describeSpan({ kind, notes, segments }: Span): string {
  const awaited = kind === 'backoff' ? '' : describeSegments(segments.filter(({ isAbandoned }) => !isAbandoned))
  const abandoned = describeSegments(segments.filter(({ isAbandoned }) => isAbandoned))
  const sentences = [awaited, abandoned && `after a caller gave up: ${abandoned}`, ...notes]
  return sentences.flatMap((sentence) => (sentence ? [`${capitalize(sentence)}.`] : [])).join(' ')
}

/** One row per span on a common time axis, indented under its caller. */
export function Waterfall({ spans }: { readonly spans: readonly Span[] }) {
  const [length, setLength] = useState(PAGE_LENGTH)
  const { start } = spans[0] as Span
  const segments = spans.flatMap((span) => span.segments)
  const total = segments.reduce((latest, { to }) => Math.max(latest, to), start) - start
  const percent = (duration: Millis): string => `${(100 * duration) / (total || 1)}%`
  const used = (Object.keys(activities) as Activity[]).filter((key) =>
    segments.some(({ activity }) => activity === key),
  )
  const callers: string[] = []
  return (
    <div className="waterfall">
      <p className="waterfall-legend" aria-hidden>
        {used.map((activity) => (
          <span key={activity}>
            <i data-activity={activity} /> {capitalize(activities[activity])}
          </span>
        ))}
        {segments.some(({ isAbandoned }) => isAbandoned) && (
          <span>
            <i data-activity="processing" data-abandoned /> After a caller gave up
          </span>
        )}
      </p>
      <div className="waterfall-axis" aria-hidden>
        <div>
          <span>0</span>
          <span>{formatDuration(total / 2)}</span>
          <span>{formatDuration(total)}</span>
        </div>
      </div>
      <ol aria-label="Waterfall">
        {spans.slice(0, length).map((span, index) => {
          callers[span.depth] = span.title
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: spans are identified only by position
            <li key={index} style={{ '--depth': Math.min(span.depth, 8) } as CSSProperties}>
              <div className="span-name">
                <span>
                  <b>{span.title}</b> <small>{span.detail}</small>
                </span>
                {span.depth > 0 && (
                  <span className="unseen">
                    Under {callers[span.depth - 1]}, starting at {formatDuration(span.start - start)}.
                  </span>
                )}
                <span>
                  <OutcomeLabel span={span} />{' '}
                  {span.kind !== 'local' && <small>{formatDuration(span.end - span.start)}</small>}
                </span>
              </div>
              <div>
                <div className="span-track" aria-hidden>
                  {span.segments.map(({ activity, from, isAbandoned, to }) => (
                    <i
                      key={from}
                      data-activity={activity}
                      data-abandoned={isAbandoned || undefined}
                      style={{ left: percent(from - start), width: percent(to - from) }}
                    />
                  ))}
                  {span.tone !== 'idle' && (
                    <span className="span-end" data-tone={span.tone} style={{ left: percent(span.end - start) }} />
                  )}
                </div>
                <small>{describeSpan(span)}</small>
              </div>
            </li>
          )
        })}
      </ol>
      {spans.length > length && (
        <button type="button" className="button small" onClick={() => setLength(length + PAGE_LENGTH)}>
          Show more ({spans.length - length} left)
        </button>
      )}
    </div>
  )
}
