import { formatDuration, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import { OK, REFUSED, TIMEOUT } from '../../../kits/faults.ts'
import { serviceName } from '../../../kits/requests/worst-case.ts'
import type { MessageRef, TraceSpan } from '../model/world.ts'
import type { TraceViewData } from './data.ts'
import type { LaneSegment, TimeLane } from './TimeLanes.tsx'

type Bar = LaneSegment & { readonly why: MessageRef | undefined }

/** A waterfall row: either a waiting caller or one call at C. */
interface Lane extends TimeLane {
  readonly segments: readonly Bar[]
}

/** Maximum number of lanes per service. */
const MAX = 3

const outcomeLabels: Readonly<Record<number, string>> = {
  [OK]: 'succeeded',
  [TIMEOUT]: 'timed out',
  [REFUSED]: 'rejected',
}

const named = (name: string, { attempt }: TraceSpan): string => (attempt > 1 ? `${name} #${attempt}` : name)

/** Builds the lanes from the user down to C. `more` is the number of calls that are not shown. */
export function buildWaterfallLanes(traced: TraceViewData): { readonly lanes: readonly Lane[]; readonly more: number } {
  const { calls, depth, now, spans } = traced
  const start = spans[0]?.sentAt ?? now
  const since = (time: Millis): Millis => (time || now) - start
  const waits = (span: TraceSpan, index: number): Lane => {
    const next = serviceName(span.service, depth)
    const allowed = formatDuration(Math.round(span.deadline - span.sentAt))
    const labels = [`waits for ${next} (timeout ${allowed})`, `waits for ${next}`, 'waits']
    // Show the caller's own queueing and processing before its first attempt.
    const caller = spans.find(({ call }) => call === span.caller)
    const before = caller && span.attempt === 1 ? segmentsOf({ ...caller, leftAt: span.sentAt }, since, traced) : []
    const why = span.why.ended ?? span.why.left ?? span.why.sent
    // A caller also stops waiting when it is cancelled or a hedged attempt responds.
    const until = span.endedAt || (caller?.leftAt ?? 0)
    return {
      key: `waits ${index}`,
      name: named(span.service === 0 ? 'User' : serviceName(span.service - 1, depth), span),
      segments: [...before, { state: 'open', from: since(span.sentAt), to: since(until), labels, why }],
      ...(span.service > 0 && { deadline: span.deadline - start }),
      ...(span.endedAt > 0 && {
        end: { at: since(span.endedAt), good: span.outcome === OK, text: outcomeLabels[span.outcome] ?? 'failed' },
      }),
    }
  }
  const works = (span: TraceSpan, index: number): Lane => ({
    key: `works ${index}`,
    name: named('C', span),
    segments: segmentsOf(span, since, traced),
  })
  const at = (service: number): readonly (readonly [TraceSpan, number])[] =>
    spans.flatMap((span, index) => (span.service === service ? [[span, index] as const] : []))
  const rows = Array.from({ length: depth }, (_, service) => at(service).map(([span, index]) => waits(span, index)))
  const more = calls - rows.flatMap((row) => row.slice(0, MAX)).length
  rows.push(at(depth - 1).map(([span, index]) => works(span, index)))
  const lanes = rows.flatMap((row) => row.slice(0, MAX))
  const bars = lanes.flatMap(({ segments }) => segments)
  const numbered = (bar: Bar): Bar => ({ ...bar, item: bars.indexOf(bar) })
  return { lanes: lanes.map((lane) => ({ ...lane, segments: lane.segments.map(numbered) })), more }
}

/** Splits a span into queueing, useful work, wasted work and remaining work. */
function segmentsOf(span: TraceSpan, since: (time: Millis) => Millis, { now, spans }: TraceViewData): readonly Bar[] {
  const sent = since(span.sentAt)
  const left = since(span.leftAt)
  const due = since(span.due)
  const why = span.why.begun ?? span.why.sent
  const bar = (state: Bar['state'], from: Millis, to: Millis, ...labels: string[]) => ({
    state,
    from,
    to,
    labels,
    why,
  })
  if (span.startedAt === 0)
    return [bar('waits', sent, left, `queued for ${formatRoundedDuration(left - sent)}`, 'queued')]
  const begun = since(span.startedAt)
  const gone = span.orphanAt > 0 ? Math.min(left, Math.max(begun, since(span.orphanAt))) : left
  const gaveUp = spans.find((other) => other.why.ended?.[1] === span.orphanBy)?.why.ended
  const bars = [
    bar('waits', sent, begun, `queued for ${formatRoundedDuration(begun - sent)}`, 'queued'),
    bar('works', begun, gone, `working for ${formatDuration(Math.round(gone - begun))}`, 'working'),
    { ...bar('failed', gone, left, 'wasted work', 'wasted'), why: gaveUp ?? why },
  ]
  if (span.leftAt === 0)
    bars.push(bar(span.orphanAt ? 'ahead' : 'waits', left, due, `${formatRoundedDuration(span.due - now)} to go`))
  return bars.filter(({ from, to }) => to - from >= 2)
}

/** Describes each bar of a lane in text. The last description includes the outcome. */
export const describeSegments = ({ end, name, segments }: Lane) =>
  segments.map(({ why, labels }, index) => {
    const ending =
      end && index === segments.length - 1 ? `; ${end.text} after ${formatDuration(Math.round(end.at))}` : ''
    return { why, text: `${name}: ${labels[0]}${ending}.` }
  })

/** Describes which of the first two services times out first, and by how much. */
export function describeFirstDeadline({ depth, spans }: TraceViewData): string | undefined {
  const [outer, inner] = [1, 2].map((callee) => spans.find(({ service }) => service === callee)?.deadline)
  if (outer === undefined || inner === undefined) return undefined
  const next = serviceName(1, depth)
  const order = outer <= inner ? 'before' : 'after'
  const apart = formatDuration(Math.round(Math.abs(inner - outer)))
  return `A stops waiting for ${next} ${apart} ${order} ${next} stops waiting for ${serviceName(2, depth)}.`
}
