import {
  capitalize,
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatQuantity,
  type Millis,
  pluralize,
} from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { type BufferChain, bufferedCount } from '../../engines/backpressure/chain/chain.ts'
import type { BufferLayer } from '../../engines/backpressure/chain/config.ts'
import { currentLimit } from '../../engines/backpressure/limit/limiter.ts'
import { arrivalTimeAt } from '../../engines/backpressure/timed-queue.ts'
import { addFailureNotice } from '../../kits/failure-notice.ts'
import { total } from '../../kits/flows/counter.ts'
import { topLevelState } from '../../machine/machine.ts'
import { partRegistry } from './diagrams/parts.ts'
import {
  effectiveCapacity,
  isCompliant,
  limitConfigOf,
  serviceRateOf,
  totalBaseRate,
  totalSlowdown,
} from './model/config.ts'
import type { PressureEvent } from './model/events.ts'
import { ACCEPTED, BLOCKED, recentIndices } from './model/history.ts'
import { rateAt } from './model/producers.ts'
import { type PressureWorld, totalLost } from './model/world.ts'
import type { params } from './params/index.ts'

type PressureRunState = RunState<typeof params, PressureWorld>

const { flow, machine } = partRegistry.parts

/** A shorter wait changes with every item, too quickly to be read. */
const NOTABLE_WAIT: Millis = 1000

const items = (count: number): string => formatCount(count, 'items')
const wait = (count: number): string => `${items(count)} ${pluralize(count, 'is queued', 'are queued')}`

/** Describes the current state of the queue, and the overload behind it. */
export function caption(state: PressureRunState): Caption {
  const { tone, text } = describeQueue(state)
  const cause = describeOverload(state)
  return cause ? { tone: tone === 'fine' ? 'caution' : tone, text: `${text} ${cause}` } : { tone, text }
}

function describeOverload({ params, world }: PressureRunState): string | undefined {
  const consumers = pluralize(params.consumers, 'consumer', 'consumers')
  if (params.consumerState === 'stopped') return `The ${consumers} stopped.`
  if (totalBaseRate(params) <= serviceRateOf(params)) return undefined
  if (world.queue.fifo.size === 0)
    return `The full load is more than the ${totalSlowdown(params) > 1 ? 'slow ' : ''}${consumers} can sustain.`
  return totalSlowdown(params) > 1
    ? `The slow ${consumers} cannot keep up.`
    : `The load is too high for the ${consumers}.`
}

function describeQueue(state: PressureRunState): Caption {
  const { params, world } = state
  if (!params.bounded && world.queue.fifo.size > params.capacity) return unbounded(state)
  const buffers = params.system === 'queue' ? undefined : bufferCaption(state)
  switch (topLevelState(world.queue.state)) {
    case 'accepting':
      return buffers ?? addFailureNotice(accepting(state), state.now - world.lostAt, 'Items were just lost.')
    case 'pressuring':
      return pressuring(state)
    default:
      return rejecting(state)
  }
}

function unbounded({ now, params, world: { queue } }: PressureRunState): Caption {
  const waiting = `${wait(queue.fifo.size)}, the oldest for ${formatDuration(Math.round(now - arrivalTimeAt(queue.fifo, 0)))}`
  return queue.peakDepth < effectiveCapacity(params)
    ? { tone: 'caution', text: `The queue is **unbounded**: ${waiting}.` }
    : { tone: 'failed', text: `The queue ran **out of memory**, which would crash a real process: ${waiting}.` }
}

/** Explains what limits throughput while the queue is still accepting. */
function describeBottleneck({ params, world }: PressureRunState): string {
  const limit = currentLimit(world.limiter, limitConfigOf(params))
  if (world.queue.fifo.size > 0 && limit < params.consumers && world.busy >= limit)
    return ' The concurrency limit keeps consumers idle.'
  const spent =
    params.reaction === 'credit' &&
    world.producers.some(({ demand }, index) => demand < 1 && isCompliant(params, index))
  return spent ? ' Producers wait for credit.' : ''
}

function accepting(state: PressureRunState): Caption {
  const { now, params, world } = state
  const { queue, senders, totals } = world
  const depth = queue.fifo.size
  const head = depth > 0 ? formatDuration(Math.round(now - arrivalTimeAt(queue.fifo, 0))) : undefined
  const waited = head === undefined ? 'nothing is waiting' : `${wait(depth)}, the oldest for ${head}`
  const lost = formatNumber(totalLost(totals))
  if (params.overflow === 'codel' && queue.codel.state === 'dropping') {
    const why = `Queue delay stays above ${formatDuration(params.target)}`
    return { tone: 'failed', text: `${why}: CoDel **drops** at the head. ${capitalize(waited)}; ${lost} lost so far.` }
  }
  let backlog = 0
  for (const pending of senders.pending) backlog += pending
  const held = backlog > 0 ? ` Producers are holding back ${formatNumber(backlog)}.` : describeBottleneck(state)
  const isBacklog = depth > 0 && now - arrivalTimeAt(queue.fifo, 0) >= NOTABLE_WAIT
  const text = `The queue is **accepting** new items, and ${isBacklog ? `the oldest has waited ${head}` : wait(depth)}.${held}`
  return { tone: depth * 2 > params.capacity ? 'caution' : 'fine', text }
}

function pressuring(state: PressureRunState): Caption {
  const { params, world } = state
  const { episode, queue } = world
  const numbers = state.numbers(machine.presses)
  const mark = formatNumber(numbers['mark'] ?? NaN)
  const since = formatEventTime(episode.startedAt)
  if (params.system === 'inbound') {
    const pressing = `The queue crossed its watermark of ${mark} and has applied **backpressure** since ${since}`
    return { tone: 'caution', text: `${pressing}: the application has stopped reading.` }
  }
  if (params.reaction === 'ignore') {
    const lost = totalLost(world.totals) > 0 ? `, with ${formatNumber(totalLost(world.totals))} lost so far` : ''
    return { tone: 'caution', text: `${wait(queue.fifo.size)} and **nothing slows** the producers${lost}.` }
  }
  if (params.reaction === 'credit')
    return { tone: 'caution', text: `${wait(queue.fifo.size)}. Producers send only while they have **credit**.` }
  // One wording serves while the signal travels and after it, so that the rate on screen follows the picture.
  return {
    tone: 'caution',
    text:
      '**Backpressure** started, and its signal slows the producers once it reaches them. ' +
      `The producers now send ${rounded(sum(state))} items per second.`,
  }
}

const rounded = (rate: number): string => formatNumber(Math.round(rate * 10) / 10)

function sum({ params, world }: PressureRunState): number {
  let rate = 0
  for (const index of world.producers.keys()) rate += rateAt(world, params, index)
  return rate
}

function rejecting(state: PressureRunState): Caption {
  const { params, world } = state
  const { queue, totals } = world
  if (params.overflow === 'block') {
    const { size } = queue.blocked
    const blocked = `${formatNumber(size)} more ${pluralize(size, 'is', 'are')} blocked at the producers`
    return { tone: 'caution', text: `The queue is **full** at depth ${formatNumber(queue.fifo.size)}: ${blocked}.` }
  }

  const cause = sum(state) > 0 ? 'the producers are still sending' : 'the producers stopped too late'
  return {
    tone: 'failed',
    text: `The queue is **full** because ${cause}, with ${formatNumber(totalLost(totals))} lost so far.`,
  }
}

/** Describes the furthest upstream buffer that is applying backpressure, if any. */
function bufferCaption(state: PressureRunState): Caption | undefined {
  const { params, world } = state
  const { chain } = world
  const order: readonly BufferLayer[] =
    params.system === 'outbound' ? ['application', 'tcp', 'os'] : ['os', 'tcp', 'application']
  const layer = order.find((candidate) => chain.buffers[candidate].backpressured)
  if (layer === undefined) return undefined
  const full = formatQuantity(Math.round((bufferedCount(chain, layer) / params.bufferSize) * 100) / 100, 'share')
  return {
    tone: 'caution',
    text: `${bufferNames[layer]} is ${full} full and applies **backpressure**: ${describeUpstreamEffect(chain, params, layer)}.`,
  }
}

const bufferNames: Readonly<Record<BufferLayer, string>> = {
  application: 'The application buffer',
  tcp: 'The TCP buffer',
  os: 'The OS buffer',
}

/** Describes the upstream effect of a buffer's backpressure. */
function describeUpstreamEffect(
  chain: BufferChain,
  { obeys, system }: PressureRunState['params'],
  layer: BufferLayer,
): string {
  const reason = 'because “Propagate backpressure” is off'
  if (system === 'outbound') {
    if (!obeys)
      return (
        `${{ application: 'consumers keep', tcp: 'the application keeps', os: 'TCP keeps' }[layer]} sending ` +
        `${reason}`
      )
    return { application: 'consumers stop dequeuing', tcp: 'writes block', os: 'TCP waits' }[layer]
  }
  const ahead = formatNumber(bufferedCount(chain, 'os'))
  return {
    application: obeys ? 'the application stops reading its socket' : `the application keeps reading ${reason}`,
    tcp: 'the window is closed and producers stop',
    os: `${ahead} sent before the window closed`,
  }[layer]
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

/** Describes an event for the log. */
export function describeEvent(event: PressureEvent): string | undefined {
  switch (event.type) {
    case 'send':
      return `Producer ${event.source + 1} sent an item`
    case 'finish':
      return `Item ${event.item} finished processing`
    case 'hear':
      return `The ${event.signal} signal arrived`
    case 'window':
      return event.closed ? 'Producers saw the TCP window close' : 'Producers saw the TCP window open'
    case 'ask':
      return `Producer ${event.index + 1} received credit for ${event.amount} more items`
    case 'refuse':
      return `Producer ${event.index + 1} received a rejection`
    case 'period':
      return 'Producers adjusted their rates'
    case 'freed':
      return `Producer ${event.index + 1} was unblocked`
    case 'giveUp':
      return `The block timeout for item ${event.item} expired`
    case 'carry':
      return 'The network transmitted an item'
    case 'sendOne':
      return 'One item was sent by hand'
    case 'burst':
      return `A burst of ${formatCount(event.items, 'items')} arrived`
    case 'swing':
      return event.peak ? 'A load peak started' : 'A load peak ended'
  }
}
