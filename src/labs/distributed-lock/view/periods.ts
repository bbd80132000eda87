import type { Period, PeriodLook } from '../../../contract/lanes.ts'
import { ASSUMED_HELD, DOWN, GRANTED, PAUSED, WAITING } from '../model/spans.ts'
import { BLOCKED, ORPHANED, STALE_VALUE } from './data/harm.ts'
import type { LockTimeline } from './data/timeline.ts'
import type { TimelineSpan } from './data/timeline-items.ts'

/** The colours are those of the Overview. */
export const looks = {
  down: { fill: 'dashed', tone: 'failed' },
  held: { fill: 'tint', tone: 'fine' },
  orphaned: { fill: 'solid', tone: 'failed' },
  waits: { fill: 'empty', tone: 'caution' },
  blocked: { fill: 'tint', tone: 'caution' },
  believes: { fill: 'tint', tone: 'fine' },
  paused: { fill: 'dashed', tone: 'suspect' },
  granted: { fill: 'underline', tone: 'fine' },
  value: { fill: 'tint', tone: 'idle' },
  stale: { fill: 'solid', tone: 'failed' },
} as const satisfies Record<string, PeriodLook>

type Look = readonly [state: keyof typeof looks, ...labels: readonly string[]]

/** The kinds that are drawn over other bars of their row. */
const covers: readonly number[] = [PAUSED, ORPHANED, BLOCKED]

/** Returns a row's bars. A label ends where another bar starts to cover its own. */
function toPeriods(row: readonly TimelineSpan[], lookOf: (span: TimelineSpan) => Look): readonly Period[] {
  const covering = row.filter(({ kind }) => covers.includes(kind))
  return row.map((span) => {
    const { from, kind, to } = span
    const [state, ...labels] = lookOf(span)
    const above = covers.includes(kind) ? [] : covering.filter((other) => other.to > from)
    return { state, from, to, labels, labelEnd: Math.min(to, ...above.map((other) => other.from)) }
  })
}

export const listLockPeriods = ({ spans }: LockTimeline, lock: number): readonly Period[] =>
  toPeriods(
    spans.filter(({ kind, resource }) => resource === lock && (kind === GRANTED || kind === ORPHANED)),
    ({ client, kind }) =>
      kind === ORPHANED
        ? ['orphaned', `still held by crashed client ${client}`, 'holder crashed', 'crash']
        : ['held', `held by client ${client}`, `client ${client}`, `${client}`],
  )

export const listValuePeriods = ({ tokens, values }: LockTimeline): readonly Period[] =>
  toPeriods(values, ({ client, kind, token }) => {
    if (kind === STALE_VALUE) return ['stale', `stale value of client ${client}`, 'stale']
    return tokens
      ? ['value', `token ${token}`, `${token}`]
      : ['value', `written by client ${client}`, `by ${client}`, `${client}`]
  })

export function listClientPeriods({ resources, spans, tokens }: LockTimeline, client: number): readonly Period[] {
  const row = spans.filter((span) => span.client === client && span.kind !== ORPHANED)
  return toPeriods(row, ({ from, kind, resource, to, token }) => {
    if (kind === WAITING) return ['waits', 'waiting']
    if (kind === BLOCKED) return ['blocked', 'blocked by the crashed holder', 'blocked']
    if (kind === DOWN) return ['down', 'crashed']
    if (kind === GRANTED) return ['granted']
    if (kind === PAUSED) {
      const atStart = row.filter((other) => other.from <= from && other.to > from)
      // A client that paused before its grant arrived does not know of the lock.
      const lost =
        atStart.some((other) => other.kind === GRANTED && other.to < to) &&
        atStart.some((other) => other.kind === ASSUMED_HELD)
      return ['paused', ...(lost ? ['paused, thinks it still holds the lock', 'paused, lock lost'] : []), 'paused']
    }
    if (resources > 1) return ['believes', `lock ${resource + 1}`, `${resource + 1}`]
    return tokens && token > 0 ? ['believes', `token ${token}`, `${token}`] : ['believes', 'working', 'work']
  })
}
