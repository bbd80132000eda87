import { sum } from '../../../base/math.ts'
import {
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatPercent,
  type Millis,
  pluralize,
} from '../../../base/units.ts'
import {
  type CaptionOf,
  defineCaption,
  defineResponse,
  inPast,
  isCalm,
  joinCaptions,
} from '../../../contract/caption.ts'
import { findRecent, type Numbers, type RunState } from '../../../contract/run-state.ts'
import { bufferedCount } from '../../../engines/backpressure/chain/chain.ts'
import type { BufferLayer } from '../../../engines/backpressure/chain/config.ts'
import { arrivalTimeAt } from '../../../engines/backpressure/timed-queue.ts'
import { withFailureNotice } from '../../../kits/failure-notice.ts'
import { topLevelState } from '../../../machine/machine.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { countBacklog, longestWait } from '../model/backlog.ts'
import {
  effectiveCapacity,
  exceedsCapacity,
  isCompliant,
  serviceRateOf,
  totalBaseRate,
  totalSlowdown,
} from '../model/config.ts'
import { keepsConsumersIdle } from '../model/limit.ts'
import { rateAt } from '../model/producers.ts'
import { type FullReason, type PressureWorld, totalLost } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { describeStarvation, starved } from './starved.ts'

export type PressureRunState = RunState<typeof params, PressureWorld>

const { codel, flow, inbound, machine, outbound } = partRegistry.parts

const losses = [
  flow.loses,
  flow.givesUp,
  flow.tooLate,
  inbound.loses,
  inbound.tooMany,
  inbound.overloaded,
  outbound.tooMany,
  outbound.overloaded,
]

/** The wait from which the queue counts as unhealthy, unless it is shorter than `NOTABLE_TURNS` service times. */
const NOTABLE_WAIT: Millis = 1000
const NOTABLE_TURNS = 10
/** From this wait on, the depth alone understates the harm. */
const LONG_WAIT: Millis = 5000
/** Overflows and CoDel's drops recur, so the queue counts as losing items for this long after one. */
const LOSS_DURATION: Millis = 3000
/** Under overload, backpressure that started this recently counts as switching on and off. */
const CYCLE_DURATION: Millis = 10_000

/** Brief backpressure is reported for this long after it started. */
const BRIEF_DURATION: Millis = 3000

/** `oldestWait` is 0 for an empty queue. */
type Queue = Numbers<'depth' | 'oldestWait' | 'lost'>

const queued = (depth: number): string => `${formatCount(depth, 'items')} ${pluralize(depth, 'is', 'are')} queued`
const describeWait = ({ depth, oldestWait }: Queue): string =>
  depth === 0 ? 'nothing is waiting' : `${queued(depth)}, the oldest for ${formatDuration(Math.round(oldestWait))}`

export const stopped = defineCaption(
  'stopped',
  'failed',
  ({ consumers }: Numbers<'consumers'>) => `The ${pluralize(consumers, 'consumer', 'consumers')} stopped.`,
)

type Overload = Numbers<'consumers' | 'depth' | 'fullRate' | 'serviceRate'> & { readonly isSlow: boolean }

export const overload = defineCaption('overload', 'caution', ({ consumers, isSlow }: Overload) =>
  isSlow ? `The ${pluralize(consumers, 'consumer is', 'consumers are')} too slow.` : 'The full load exceeds capacity.',
)

export const slowNetwork = defineCaption('slowNetwork', 'caution', () => 'The network is too slow.')

export const unbounded = defineCaption(
  'unbounded',
  'caution',
  (queue: Queue) => `The queue is **unbounded**: ${describeWait(queue)}.`,
)

export const outOfMemory = defineCaption(
  'outOfMemory',
  'failed',
  (queue: Queue) => `The queue ran **out of memory**, which would crash a real process: ${describeWait(queue)}.`,
)

const dropping = inPast(
  defineResponse(
    'dropping',
    'failed',
    (data: Queue) =>
      'Queue delay stayed above its target, so CoDel **dropped** items at the head: ' +
      `${formatNumber(data.lost)} lost so far.`,
  ),
)

const bottlenecks = {
  limit: ' The concurrency limit keeps consumers idle.',
  credit: ' Producers wait for credit.',
  none: '',
} as const

type Accepting = Queue &
  Numbers<'heldBack'> &
  Readonly<{ bottleneck: keyof typeof bottlenecks; isBehind: boolean; isCongested: boolean; isOverloaded: boolean }>

/** Whether a queue that accepts items holds many, or has held one for long. */
export const isBackedUp = (queue: Accepting | undefined): boolean => queue?.isCongested === true

export const accepting = defineCaption(
  'accepting',
  (data) => (isBackedUp(data) || data.isBehind ? 'caution' : 'fine'),
  ({ bottleneck, depth, heldBack, isOverloaded, oldestWait }: Accepting) =>
    `The queue ${isOverloaded ? '' : '**accepts** items and '}holds ${formatNumber(depth)}` +
    `${oldestWait >= LONG_WAIT ? `, the oldest for ${formatDuration(Math.round(oldestWait))}` : ''}.` +
    (heldBack > 0 ? ` Producers have a backlog of ${formatNumber(heldBack)}.` : bottlenecks[bottleneck]),
)

export const justLost = defineCaption('justLost', 'caution', () => 'Items were just lost.')

const notReading = defineResponse(
  'notReading',
  'caution',
  ({ mark, startedAt }: Numbers<'mark' | 'startedAt'>) =>
    `The queue crossed its watermark of ${formatNumber(mark)} and has applied ` +
    `**backpressure** since ${formatEventTime(startedAt)}: the application has stopped reading.`,
)

const ignored = defineCaption(
  'ignored',
  'caution',
  ({ depth, lost }: Queue) =>
    `${queued(depth)} and **nothing slows** the producers${lost > 0 ? `, with ${formatNumber(lost)} lost so far` : ''}.`,
)

export const onCredit = defineCaption(
  'onCredit',
  'caution',
  ({ depth }: Queue) => `${queued(depth)}. Producers send only while they have **credit**.`,
)

type Pressure = Numbers<'feedbackDelay' | 'sendRate'> & Readonly<Record<'isCycling' | 'isBrief', boolean>>

/** One wording serves while the signal travels and after it, so that the rate on screen follows the picture. */
const pressuring = inPast(
  defineResponse('pressuring', 'caution', ({ isBrief, isCycling, sendRate }: Pressure) =>
    isBrief
      ? 'The queue applied **backpressure** to slow the producers.'
      : `**Backpressure** ${isCycling ? 'switches on and off' : 'started'}, ` +
        `and producers now send ${formatNumber(Math.round(sendRate * 10) / 10)} per second.`,
  ),
  ({ isBrief }) => isBrief,
)

const blocking = defineResponse('blocking', 'caution', ({ depth, outside }: Numbers<'depth' | 'outside'>) =>
  depth + outside === 0
    ? 'The queue became **full** and blocked the producers, and has since run empty.'
    : `The queue became **full**. Its depth is ${formatNumber(depth)}, ` +
      `and ${formatNumber(outside)} more ${pluralize(outside, 'is', 'are')} blocked at the producers.`,
)

export const fullReasons: Readonly<Record<FullReason, string>> = {
  limit: 'the concurrency limit kept consumers idle',
  shrunk: 'its limit was lowered',
  unchecked: 'nothing slowed the producers',
  rogue: 'a rogue producer ignored backpressure',
  credit: 'the producers had credit for more than it holds',
  released: 'the producers resumed and released a held burst',
  unaware: 'the producers did not slow down in time',
  tooFast: 'the producers slowed down too little',
}

const full = inPast(
  defineCaption(
    'full',
    'failed',
    ({ isCycling, lost, reason }: Queue & Readonly<{ isFull: boolean; isCycling: boolean; reason: FullReason }>) =>
      (isCycling
        ? '**Backpressure** switches on and off, but the queue has overflowed'
        : `The queue became **full** because ${fullReasons[reason]}`) +
      `${lost > 0 ? `, with ${formatNumber(lost)} lost so far` : ''}.`,
  ),
  ({ isCycling }) => !isCycling,
)

const bufferNames = { application: 'The application buffer', tcp: 'The TCP buffer', os: 'The OS buffer' } as const

type Buffer = Numbers<'bufferFill' | 'osItems'> & Readonly<{ layer: BufferLayer; isOutbound: boolean; obeys: boolean }>

function describeUpstreamEffect({ isOutbound, layer, obeys, osItems }: Buffer): string {
  const reason = 'because “Propagate backpressure” is off'
  if (isOutbound)
    return obeys
      ? { application: 'consumers stop dequeuing', tcp: 'writes block', os: 'TCP waits' }[layer]
      : `${{ application: 'consumers keep', tcp: 'the application keeps', os: 'TCP keeps' }[layer]} sending ${reason}`
  return {
    application: obeys ? 'the application stops reading its socket' : `the application keeps reading ${reason}`,
    tcp: 'the window is closed and producers stop',
    os: `${formatNumber(osItems)} sent before the window closed`,
  }[layer]
}

export const buffer = defineResponse(
  'buffer',
  'caution',
  (data: Buffer) =>
    `${bufferNames[data.layer]} is ${formatPercent(data.bufferFill)} full and applies **backpressure**: ` +
    `${describeUpstreamEffect(data)}.`,
)

const reachedClients = defineCaption(
  'reachedClients',
  'caution',
  ({ sendRate }: Numbers<'sendRate'>) =>
    `**Backpressure** has spread from the buffers to the clients, which send ${formatCount(sendRate, 'items')} per second.`,
)

export type PressureStatus = CaptionOf<
  | typeof accepting
  | typeof blocking
  | typeof buffer
  | typeof dropping
  | typeof full
  | typeof ignored
  | typeof justLost
  | typeof notReading
  | typeof onCredit
  | typeof outOfMemory
  | typeof overload
  | typeof pressuring
  | typeof reachedClients
  | typeof slowNetwork
  | typeof starved
  | typeof stopped
  | typeof unbounded
>

/** Describes the current state of the queue, and the overload behind it. */
export function status(run: PressureRunState): PressureStatus {
  const { consumers, consumerState, networkRate, system } = run.params
  const fullRate = totalBaseRate(run.params)
  const serviceRate = serviceRateOf(run.params)
  const isOverloaded = exceedsCapacity(run.params)
  const queue = describeQueue(run, isOverloaded)
  if (isCalm(queue) && system === 'outbound' && networkRate < Math.min(fullRate, serviceRate))
    return joinCaptions(queue, slowNetwork({}, queue.event))
  if (!isOverloaded || queue.kind === starved.kind) return queue
  const isSlow = totalSlowdown(run.params) > 1
  const data = { consumers, depth: run.world.queue.fifo.size, fullRate, serviceRate, isSlow }
  return joinCaptions(queue, (consumerState === 'stopped' ? stopped : overload)(data, queue.event))
}

function describeQueue(run: PressureRunState, isOverloaded: boolean): PressureStatus {
  const { last, latest, now, params: values, world } = run
  const { fifo, peakDepth } = world.queue
  const queue = {
    depth: fifo.size,
    oldestWait: fifo.size > 0 ? now - arrivalTimeAt(fifo, 0) : 0,
    lost: totalLost(world.totals),
  }
  const state = topLevelState(world.queue.state)
  const arrival = latest(flow.green, flow.yellow, flow.red)
  if (!values.bounded && fifo.size > values.capacity)
    return (peakDepth < effectiveCapacity(values) ? unbounded : outOfMemory)(queue, arrival)
  const canCycle = isOverloaded && values.system === 'queue' && values.consumerState !== 'stopped'
  // Backpressure that ended before the settings changed says nothing about the present load.
  const isCycling = canCycle && now - last(machine.relaxes) < Math.min(CYCLE_DURATION, now - world.averages.since)
  // An overflow that recurs with every cycle is one lasting status, until a setting changes.
  const recurs = isCycling && ['unaware', 'tooFast'].includes(world.episode.fullBecause)
  const overflow =
    findRecent(run, LOSS_DURATION, flow.loses, flow.waitsOutside) ??
    (recurs ? findRecent(run, Math.min(CYCLE_DURATION, now - world.averages.since), flow.loses) : undefined)
  if (state === 'rejecting' || overflow) {
    const event = overflow ?? latest(machine.fillsUp)
    const blocks = overflow ? overflow.part === flow.waitsOutside : values.overflow === 'block'
    if (blocks) return blocking({ depth: fifo.size, outside: world.queue.blocked.size }, event)
    return full(
      { ...queue, isFull: state === 'rejecting', isCycling: recurs, reason: world.episode.fullBecause },
      event,
    )
  }
  const drop = findRecent(run, LOSS_DURATION, codel.begins, codel.drops)
  if (drop) return dropping(queue, drop)
  // Sending a backlog can restart backpressure at once, so keep the caption during the short gaps.
  const isRecent = values.keepsBacklog && !isOverloaded && now - last(machine.presses) < BRIEF_DURATION
  if (state === 'pressuring' || isCycling || isRecent) return describePressure(run, queue, isCycling)
  const notice = () => justLost({}, latest(...losses))
  const heldBack = countBacklog(world.senders.backlogs)
  const isHalfFull = fifo.size * 2 > values.capacity
  const data = {
    ...queue,
    isCongested: isHalfFull || queue.oldestWait >= Math.max(NOTABLE_WAIT, NOTABLE_TURNS * values.serviceTime),
    isOverloaded,
    isBehind: values.keepsBacklog && longestWait(world.senders.backlogs, now) >= NOTABLE_WAIT,
    heldBack,
    bottleneck: findBottleneck(run),
  }
  const summary = withFailureNotice(accepting(data, arrival), now - world.lostAt, notice, values.offered)
  const hasRoom = !isHalfFull && data.bottleneck !== 'limit'
  return describeBuffers(run) ?? (hasRoom ? describeStarvation(run) : undefined) ?? summary
}

function describePressure(
  { latest, params: values, world }: PressureRunState,
  queue: Queue,
  isCycling: boolean,
): PressureStatus {
  const event = latest(machine.presses)
  if (values.system === 'inbound' && values.obeys)
    return notReading({ mark: event?.values.mark ?? 0, startedAt: world.episode.startedAt }, event)
  if (values.system === 'inbound' || values.reaction === 'ignore') return ignored(queue, event)
  if (values.reaction === 'credit') return onCredit(queue, event)
  const sendRate = sum(world.producers.map((_, index) => rateAt(world, values, index)))
  if (values.system === 'outbound' && world.chain.buffers.application.backpressured)
    return reachedClients({ sendRate }, event)
  // Consumers that keep up end the pressure as soon as they have drained the queue.
  const drainTime = (1000 * queue.depth) / serviceRateOf(values)
  const isBrief = !exceedsCapacity(values) && drainTime < LONG_WAIT
  return pressuring({ isBrief, isCycling, feedbackDelay: values.feedbackDelay, sendRate }, event)
}

/** Names what limits throughput while the queue is still accepting. */
function findBottleneck({ params: values, world }: PressureRunState): keyof typeof bottlenecks {
  if (keepsConsumersIdle(world, values)) return 'limit'
  const isSpent =
    values.reaction === 'credit' &&
    world.producers.some(({ demand }, index) => demand < 1 && isCompliant(values, index))
  return isSpent ? 'credit' : 'none'
}

/** The arrows by which each buffer starts backpressure, furthest upstream first. */
const bufferSignals = {
  queue: [],
  outbound: [
    ['application', outbound.slowsDown],
    ['tcp', outbound.tcpSignals],
    ['os', outbound.osSignals],
  ],
  inbound: [
    ['os', inbound.osSignals],
    ['tcp', inbound.window],
    ['application', inbound.applicationSignals],
  ],
} as const

/** Describes the furthest upstream buffer that is applying backpressure, if any. */
function describeBuffers({
  latest,
  params: { bufferSize, obeys, system },
  world: { chain },
}: PressureRunState): PressureStatus | undefined {
  const [layer, part] = bufferSignals[system].find(([each]) => chain.buffers[each].backpressured) ?? []
  if (!layer) return undefined
  const fill = { bufferFill: bufferedCount(chain, layer) / bufferSize, osItems: bufferedCount(chain, 'os') }
  return buffer({ ...fill, layer, obeys, isOutbound: system === 'outbound' }, latest(part!))
}
