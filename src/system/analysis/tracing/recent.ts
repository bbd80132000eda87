import type { RecentRequests, RequestSummary, Resumable } from '../../../contract/system/tracing.ts'
import { nextToExpire } from '../../mechanisms/queue/broker.ts'
import { NO_ROW } from '../../model/rows.ts'
import { CLIENTS, type Topology } from '../../model/topology.ts'
import type { SystemWorld } from '../../model/world.ts'
import { finalFailures, type History, type TraceStep } from './steps.ts'

/** How many recent events are searched for completed requests. The limit keeps the replay fast. */
const LOOKBACK_EVENTS = 20_000
const LIST_LENGTH = 50

/**
 * Lists the client requests that completed shortly before the current position. The lists also include lost messages,
 * and processed messages from external producers.
 */
export function* listRecentRequests(
  { edges, operations }: Topology,
  steps: ReadonlyMap<number, TraceStep>,
  history: History,
): Resumable<RecentRequests> {
  const { position } = history
  const first = Math.max(0, position.event - LOOKBACK_EVENTS)
  const found = new Map<number, RequestSummary>()
  const hasProducer = new Set(operations.flatMap(({ publishes }) => publishes))
  let from = 0
  const isEarlier = (_: SystemWorld, event: number): boolean => event < first
  yield* history.replay(isEarlier, position, (replay) => ({
    handled(): void {
      if (replay.number === first) from = replay.now
    },
    onPart(part: number, request: number, _a: number, age: number, row: number): void {
      const step = replay.number > first ? steps.get(part) : undefined
      if (step?.side === 'message') {
        const { broker } = replay.world.messaging.queues[step.queue]!
        const hasFailed = step.key === 'deadLetters' || (step.key === 'rejects' && row === NO_ROW)
        const latency =
          step.key === 'deadLetters' ? replay.now - broker.messages.publishedAt[nextToExpire(broker)]! : age
        if (hasFailed || (step.key.startsWith('acknowledges') && !hasProducer.has(step.queue)))
          found.set(request, { request, start: replay.now - latency, latency, hasFailed })
      }
      if (step?.side !== 'call' || edges[step.edge]!.from !== CLIENTS) return
      const hasFailed = finalFailures.has(step.key)
      if (!hasFailed && step.key !== 'succeeds') return
      const { calls } = replay.world.requests
      const start = calls.sentAt[hasFailed ? row : calls.caller[row]!]!
      if (!found.has(request)) found.set(request, { request, start, latency: replay.now - start, hasFailed })
    },
  }))
  const requests = [...found.values()].sort((a, b) => b.request - a.request)
  return {
    from,
    to: position.time,
    completed: requests.length,
    lists: {
      all: requests.slice(0, LIST_LENGTH),
      failed: requests.filter(({ hasFailed }) => hasFailed).slice(0, LIST_LENGTH),
      slowest: requests.toSorted((a, b) => b.latency - a.latency).slice(0, LIST_LENGTH),
    },
  }
}
