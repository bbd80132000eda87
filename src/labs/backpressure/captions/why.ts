import { formatCount, formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { currentLimit } from '../../../engines/backpressure/limit/limiter.ts'
import { total } from '../../../kits/flows/counter.ts'
import { compareWithWatermark } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { effectiveCapacity, serviceRateOf, totalBaseRate } from '../model/config.ts'
import type { PressureEvent } from '../model/events.ts'
import { ACCEPTED, BLOCKED, recentIndices } from '../model/history.ts'
import { type PressureWorld, totalLost } from '../model/world.ts'
import type { params } from '../params/index.ts'

type PressureRunState = RunState<typeof params, PressureWorld>
type PressureInquiry = Inquiry<typeof params, PressureWorld, PressureEvent>

const { codel, flow, machine } = partRegistry.parts

/** Sets the supply of items against their consumption, as the start of a sentence. */
function describeBalance({ caption, findEvent, now, params: values, world }: PressureInquiry): string {
  const who = values.consumers === 1 ? 'the consumer' : 'the consumers'
  if (hasKind(caption, 'stopped') || values.consumerState === 'stopped')
    return `No item leaves the queue while ${who} ${values.consumers === 1 ? 'is' : 'are'} stopped`
  // An overload may have begun after the event, so its rates are the caption's.
  const { fullRate = totalBaseRate(values), serviceRate = serviceRateOf(values) } = caption?.figures ?? {}
  const burst = findEvent(({ type }) => type === 'burst')
  if (
    fullRate <= serviceRate &&
    burst?.event.type === 'burst' &&
    (burst.time >= world.episode.startedAt || burst.time === now) &&
    world.queue.fifo.size > 1
  )
    return (
      `A burst of ${formatCount(burst.event.items, 'items')} arrived at once, ` +
      `and ${who} can serve ${formatQuantity(Number(serviceRate), '/s')}`
    )
  const limit = currentLimit(world.limiter, world.limit)
  const limited =
    limit < values.consumers ? `, but the concurrency limit lets only ${formatNumber(limit)} of them work at once` : ''
  const isFull = values.system === 'queue' && world.queue.fifo.size >= effectiveCapacity(values) - 1
  if (fullRate <= serviceRate && isFull && !limited) return 'Earlier, items arrived faster than they were served'
  const network =
    values.system === 'outbound' ? ` over a network that carries ${formatQuantity(values.networkRate, '/s')}` : ''
  return (
    `At full rate the producers send ${formatQuantity(Number(fullRate), '/s')}, ` +
    `and ${who} can serve ${formatQuantity(Number(serviceRate), '/s')}${network}${limited}`
  )
}

function describeReaction({ params: { feedbackDelay, prefetch, reaction } }: PressureInquiry): string {
  if (reaction === 'ignore') return 'The producers ignore backpressure'
  return reaction === 'credit'
    ? `Each producer may have ${formatCount(prefetch, 'items')} outstanding, and then waits for credit`
    : `The signal takes ${formatDuration(feedbackDelay)} to reach the producers and slow them`
}

/** Tells why the queue grew, and what its watermark, its limit or CoDel did about it. */
export function account(inquiry: PressureInquiry): string | undefined {
  const { caption, occurrence, params: values } = inquiry
  const { depth = 0 } = occurrence?.values ?? {}
  const balance = describeBalance(inquiry)
  if (hasKind(caption, 'unbounded') || hasKind(caption, 'outOfMemory'))
    return `${balance}. The queue has no limit, so it keeps every item that has not been served.`
  if (hasKind(caption, 'buffer'))
    return (
      `${balance}. Items collect in front of the slowest stage, ` +
      'and each buffer that passes its high watermark signals the stage before it.'
    )
  switch (occurrence?.part) {
    case machine.presses:
      return (
        `${balance}. The queue grew to ${formatCount(depth, 'items')}, ` +
        `${compareWithWatermark(occurrence.values, values)}. ${describeReaction(inquiry)}.`
      )
    case machine.fillsUp:
    case machine.drops:
    case machine.dropsMore:
    case flow.loses:
    case flow.waitsOutside: {
      const effect =
        values.overflow === 'block'
          ? 'block their producers'
          : values.overflow === 'dropOldest'
            ? 'displace the oldest'
            : 'are rejected'
      return (
        `${balance}. ${describeReaction(inquiry)}, so the queue reached its limit ` +
        `of ${formatNumber(effectiveCapacity(values))} and new items ${effect}.`
      )
    }
    case codel.begins:
    case codel.drops:
    case flow.tooLate:
      return (
        `${balance}. Items waited for ${formatDuration(values.target)} or more throughout an interval ` +
        `of ${formatDuration(values.interval)}, so CoDel drops the oldest to shorten the queue.`
      )
    case flow.givesUp:
      return `${balance}. A blocked producer reached its timeout and discarded its item.`
    default:
      return (
        caption &&
        `${balance}.` +
          `${hasKind(caption, 'accepting') ? ' The queue is under its high watermark, so it sends no backpressure signal.' : ''}`
      )
  }
}

/** Maximum number of items shown as evidence. */
const MAX = 20

const evidenceParts = new Set<number>([machine.presses, machine.fillsUp, machine.drops, machine.blocks, flow.loses])

/** Lists the most recent arrivals for the Why panel. */
export function evidence(part: number, { world: { recent } }: PressureRunState): DecisionEvidence | undefined {
  if (!evidenceParts.has(part)) return undefined
  const items = recentIndices(recent, MAX).map((at) => {
    const answer = recent.answer[at] as number
    return {
      label: `P${(recent.producer[at] as number) + 1}`,
      tone: answer === ACCEPTED ? 'fine' : answer === BLOCKED ? 'caution' : 'failed',
      event: recent.event[at] as number,
    } as const
  })
  return {
    title: `The last ${formatCount(items.length, 'items')}, labelled by producer and marked as accepted, blocked or lost.`,
    items,
  }
}

/** Summarises what has happened since backpressure started. */
export function followUpStats(
  part: number,
  { world, params }: PressureRunState,
): readonly (readonly [string, string])[] {
  const { episode, totals } = world
  if (part !== machine.presses && part !== machine.fillsUp) return []
  return [
    ['Peak depth since', `${formatNumber(episode.peakDepth)} of ${formatNumber(effectiveCapacity(params))}`],
    ['Items sent since', formatNumber(total(world.flows.offered) - episode.sentBefore)],
    ['Items lost since', formatNumber(totalLost(totals) - episode.lostBefore)],
    ['Sent in one feedback delay', formatQuantity((params.offered * params.feedbackDelay) / 1000, '')],
  ]
}
