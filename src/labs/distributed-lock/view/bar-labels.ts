import { ASSUMED_HELD, DOWN, GRANTED, PAUSED, WAITING } from '../model/spans.ts'
import { BLOCKED, ORPHANED } from './data/harm.ts'
import type { HoldersTimeline } from './data/timeline.ts'
import type { TimelineSpan } from './data/timeline-items.ts'

export function lockLabels({ client, kind }: TimelineSpan): readonly string[] {
  if (kind === ORPHANED) return [`still held by crashed client ${client}`, 'holder crashed', 'stuck']
  return [`held by client ${client}`, `client ${client}`, `${client}`]
}

export function clientLabels(span: TimelineSpan, { resources, spans, tokens }: HoldersTimeline): readonly string[] {
  const { client, from, kind, resource, to, token } = span
  if (kind === WAITING) return ['waiting', 'wait']
  if (kind === BLOCKED) return ['blocked by the crashed holder', 'blocked']
  if (kind === DOWN) return ['crashed']
  if (kind === PAUSED) {
    const atStart = spans.filter((other) => other.client === client && other.from <= from && other.to > from)
    // A client that paused before its grant arrived does not know of the lock.
    const lost =
      atStart.some((other) => other.kind === GRANTED && other.to < to) &&
      atStart.some((other) => other.kind === ASSUMED_HELD)
    return lost ? ['paused, thinks it still holds the lock', 'paused, lock lost', 'paused'] : ['paused']
  }
  if (kind !== ASSUMED_HELD) return []
  if (resources > 1) return [`lock ${resource + 1}`, `${resource + 1}`]
  return tokens && token > 0 ? [`token ${token}`, `${token}`] : ['working', 'work']
}
