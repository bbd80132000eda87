import type { Millis } from '../../../base/units.ts'
import type { Segment, Span } from '../../../contract/system/tracing.ts'
import type { Tone } from '../../../machine/part.ts'
import type { Topology } from '../../model/topology.ts'
import { abandonedAt } from './recorder.ts'
import type { SpanRecord } from './span-record.ts'
import { finalFailures } from './steps.ts'

type SpanOutcome = readonly [text: string, tone: Tone]
type Outcomes<K extends 'result' | 'exit'> = Partial<Record<NonNullable<SpanRecord[K]>['step'], SpanOutcome>>

const results: Outcomes<'result'> = {
  succeeds: ['Succeeded', 'fine'],
  hit: ['Cache hit', 'fine'],
  timesOut: ['Timed out', 'failed'],
  noReplica: ['No ready replica', 'failed'],
  acquires: ['Connection free', 'idle'],
  poolTimeout: ['Pool timeout', 'failed'],
  refused: ['Too many connections', 'refused'],
  aborted: ['Transaction aborted', 'failed'],
  reset: ['Connection reset', 'failed'],
  shares: ['Shared response', 'fine'],
  sharesFailure: ['Shared error', 'failed'],
  takesOver: ['Other call abandoned', 'caution'],
  open: ['Breaker open', 'refused'],
  expired: ['Deadline passed', 'failed'],
  overLimit: ['Simulation limit', 'refused'],
  retries: ['Elapsed', 'idle'],
  acknowledges: ['Processed', 'fine'],
  acknowledgesLate: ['Processed', 'fine'],
  deadLetters: ['Dead-lettered', 'failed'],
  rejects: ['Queue full', 'refused'],
  dropped: ['Caller stopped', 'caution'],
}

const exits: Outcomes<'exit'> = {
  responds: ['Succeeded', 'fine'],
  completes: ['Succeeded', 'fine'],
  errs: ['Error', 'failed'],
  callFails: ['Dependency failed', 'failed'],
  limited: ['Rate limited', 'refused'],
  full: ['Queue full', 'refused'],
  shed: ['Shed from queue', 'refused'],
  down: ['Replica down', 'failed'],
  abortedInQueue: ['Replica stopped', 'failed'],
  abortedInProcessing: ['Replica stopped', 'failed'],
  abortedInCalls: ['Replica stopped', 'failed'],
  cancelled: ['Cancelled', 'caution'],
}

const FAILED: SpanOutcome = ['Failed', 'failed']

function outcomeOf({ exit, kind, phases, result }: SpanRecord): SpanOutcome {
  if (!result) return [kind === 'message' && phases.at(-1)!.activity === 'queue' ? 'Waiting' : 'In flight', 'idle']
  if (kind === 'request' && result.step !== 'succeeds') return FAILED
  return results[result.step] ?? (exit && exits[exit.step]) ?? FAILED
}

function notesOf(span: SpanRecord): string[] {
  const { attempt, edge, exit, kind, lastStep, result } = span
  const isCall = kind === 'attempt' || (kind === 'local' && result?.step !== 'acquires')
  const isLookup = edge.lookupFor !== undefined
  const late = exit && result && exit.time > result.time ? exits[exit.step] : undefined
  const hasFailed = lastStep !== undefined || (kind === 'local' && finalFailures.has(result?.step ?? ''))
  return [
    isCall && edge.cache && attempt === 1 && result?.step !== 'hit' && 'Cache miss',
    late && `Outcome after the caller gave up: ${late[0].toLowerCase()}`,
    span.hasExpired && 'Outlasted the visibility timeout',
    lastStep === 'exhausted' && edge.attempts > 1 && 'No attempts left',
    lastStep === 'tooLate' && 'No time left for a retry',
    lastStep === 'rateLimited' && 'A 429 is not retried',
    lastStep === 'overBudget' && 'Retry budget exhausted',
    hasFailed &&
      edge.optional &&
      (isLookup ? 'A failed lookup counts as a miss' : 'Optional call, so the caller continued'),
  ].filter((note) => typeof note === 'string')
}

function segmentsOf(span: SpanRecord, now: Millis): Segment[] {
  const cut = abandonedAt(span)
  return span.phases
    .flatMap(({ activity, from, to }) => [
      { activity, from, to: Math.min(to, now, cut), isAbandoned: false },
      { activity, from: Math.max(from, cut), to: Math.min(to, now), isAbandoned: true },
    ])
    .filter(({ from, to }) => to > from)
}

function labelsOf(
  { operations }: Topology,
  { attempt, edge, kind, message, phases, replica }: SpanRecord,
): Pick<Span, 'title' | 'detail'> {
  const { title } = operations[edge.operation]!
  if (kind === 'request') return { title: 'Client', detail: '' }
  if (message)
    return { title: message.queue.title, detail: message.number > 0 ? `message ${message.number}` : 'message' }
  if (kind === 'backoff') return { title: 'Backoff', detail: `before attempt ${attempt} on ${title}` }
  if (phases[0]?.activity === 'pool') return { title: 'Pool wait', detail: `for a connection to ${title}` }
  if (phases[0]?.activity === 'coalesced') return { title, detail: 'waits for another call for the same key' }
  const details = [
    edge.lookupFor !== undefined && 'cache lookup',
    replica && `replica ${replica}`,
    attempt > 1 && `${kind === 'delivery' ? kind : 'attempt'} ${attempt}`,
  ]
  return { title, detail: details.filter(Boolean).join(', ') }
}

/** Lists a span and everything that it called, depth first. `now` ends the spans that are still in flight. */
export function listSpans(topology: Topology, span: SpanRecord, now: Millis, depth = 0): Span[] {
  const [outcome, tone] = outcomeOf(span)
  const own: Span = {
    kind: span.kind,
    depth,
    ...labelsOf(topology, span),
    start: span.start.time,
    end: span.result?.time ?? now,
    segments: segmentsOf(span, now),
    outcome,
    tone,
    notes: notesOf(span),
  }
  return [own, ...span.children.flatMap((child) => listSpans(topology, child, now, depth + 1))]
}
