import { Snail } from 'lucide-react'
import { formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Signal } from '../../../engines/backpressure/queue.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import { across, Route } from '../../../view/scene/Route.tsx'
import { type Box, Place, Scene } from '../../../view/scene/Scene.tsx'
import { useTraffic } from '../../../view/scene/traffic.ts'
import { Pile } from '../../../view/system/Pile.tsx'
import { growCapacity } from '../../../view/system/pile-cells.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import { Total } from '../../../view/Total.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import { usesWatermarks } from '../charts.ts'
import { Buffers } from './Buffers.tsx'
import { LATE_AFTER, type QueueViewData } from './data.ts'
import { Feedback } from './Feedback.tsx'
import { arrangeQueue, GRIP_ROOM, ITEM_PITCH, LEG, type QueueLayout } from './layout.ts'
import { formatRate, ProducerNodes, sumRates } from './ProducerNodes.tsx'
import './queue.css'

/** Tone and status label for each signal. */
export const signals: Readonly<Record<Signal, readonly [Tone, string]>> = {
  green: ['fine', 'accepting'],
  yellow: ['caution', 'pressuring'],
  red: ['failed', 'rejecting'],
}

/** Markers that represent the offered load. */
const MARKERS_AT_OFFERED_LOAD = 6
/** The number of items that a pile has room for at first. */
const MIN_PILE = 120
/** A lower place, in pixels, has room for only the count of served items. */
const MIN_SERVED_HEIGHT = 36

/** Draws the producers, the queue with its lost items, the consumers, and the feedback that slows the producers. */
export function QueueSystem({ compact, compared, data, params, speed }: LabViewProps) {
  const view = data as QueueViewData
  const { capacity, depth, flows, headWait, lost, now, reaction, signal } = view
  const other = (compared ?? view) as QueueViewData
  const [rate, desired] = sumRates(view)
  const place = useTraffic(now, speed, desired, Math.max(1, desired / MARKERS_AT_OFFERED_LOAD))
  const waits = `${formatNumber(depth)} of ${formatNumber(capacity)}`
  const first = Number.isNaN(headWait) ? 'nothing is waiting' : `the oldest for ${formatDuration(Math.round(headWait))}`
  const summary = `Producers send ${formatRate(rate)}. Queue state: ${signals[signal][1]}; ${waits} queued, ${first}.`
  const setting = reaction === 'credit' ? 'prefetch' : 'offered'
  const controls = (
    <>
      {view.system !== 'queue' && <Buffers view={view} />}
      {compact && <Gauge param={setting} />}
    </>
  )
  return (
    <Scene summary={summary} controls={controls}>
      {(size) => {
        const layout = arrangeQueue(size, capacity)
        const {
          consumer,
          floor,
          half,
          queue: [left, right],
          road,
        } = layout
        const heap = road + half + GRIP_ROOM
        return (
          <>
            {reaction !== 'ignore' && <Feedback view={view} layout={layout} place={place} speed={speed} />}
            <ProducerNodes view={view} layout={layout} place={place} />
            <Route points={across(right, consumer, road)} markers={place([LEG, LEG], flows.taken)} />
            <Route
              look="bare"
              points={[
                [left - 7, road],
                [left - 7, floor - 6],
              ]}
              markers={lost > 0 ? place([LEG, LEG], { ...flows.lost, tone: 'failed' }) : []}
            />
            <Place box={[left, road - half - 18, right - left, 2 * half + 18]} className="queue-box">
              <ItemQueue view={view} fullLength={Number(params['capacity'])} isNarrow={layout.isNarrow} />
            </Place>
            <Place box={[left, heap, right - left, floor - heap]} className="queue-lost" object="lost" tone="failed">
              <Pile groups={[['failed', lost]]} capacity={growCapacity(MIN_PILE, lost, other.lost)} />
              {lost > 0 && (
                <b>
                  <Total>{formatNumber(lost)}</Total> lost
                </b>
              )}
            </Place>
            <ConsumerNode view={view} layout={layout} scale={growCapacity(MIN_PILE, view.served, other.served)} />
          </>
        )
      }}
    </Scene>
  )
}

/** The track of a watermark's handle lies below the queue, clear of its items. `shift` moves it right, in pixels. */
const placeTrack = (shift: number) => ({ inset: `100% ${3 - shift}px -${GRIP_ROOM + 2}px ${3 + shift}px` })

interface ItemQueueProps {
  readonly fullLength: number
  readonly isNarrow: boolean
  readonly view: QueueViewData
}

/** The queue with its watermarks, which are fractions of `fullLength`. */
function ItemQueue({ fullLength, isNarrow, view }: ItemQueueProps) {
  const { capacity, depth, isLosing, late, signal } = view
  const usesSignal = usesWatermarks(view)
  const signalTone = signal === 'green' ? undefined : signals[signal][0]
  // The handles of close watermarks stand side by side.
  const shift = (view.pressureAt - view.resumeAt) / capacity <= LABEL_DISTANCE ? 12 : 0
  return (
    <Queue
      label={
        <>
          <span>
            <span className="scene-name">Queue</span>:{' '}
            {depth >= capacity
              ? `full (${formatNumber(depth)})`
              : `${formatNumber(depth)} of ${formatNumber(capacity)}`}
          </span>
          <QueueKey look="late" count={late}>
            {isNarrow ? 'late' : `older than ${formatDuration(LATE_AFTER)}`}
          </QueueKey>
        </>
      }
      groups={[
        ['late', late],
        ['waiting', depth - late],
      ]}
      capacity={capacity}
      maxPitch={ITEM_PITCH}
      marks={usesSignal ? marksOf(view) : []}
      grips={(place) =>
        usesSignal &&
        !view.ignoresMarks && (
          <>
            <Grip param="high" place={(share) => place(share * fullLength)} style={placeTrack(-shift)} />
            <Grip param="low" place={(share) => place(share * fullLength)} style={placeTrack(shift)} />
          </>
        )
      }
      tone={(usesSignal && signalTone) || (isLosing && (!usesSignal || depth >= capacity) ? 'failed' : undefined)}
    />
  )
}

interface ConsumerNodeProps {
  readonly view: QueueViewData
  readonly layout: QueueLayout
  /** The number of served items that fills their pile. */
  readonly scale: number
}

/** The consumers, filled as far as they are busy, and the items that they have served. */
function ConsumerNode({ layout: { consumer: x, floor, isNarrow, road, width }, scale, view }: ConsumerNodeProps) {
  const { busy, consumers, consumerState, hasSlowdown, isStarved, served, serviceRate, utilization } = view
  const tones = { up: 'fine', slow: 'caution', stopped: 'failed' } as const
  const restore = hasSlowdown ? { act: 'heal' } : { param: 'consumerState', value: 'up' }
  const capacity = consumerState === 'stopped' ? 'stopped' : `up to ${formatRate(serviceRate)}`
  const pile: Required<Box> = isNarrow
    ? [x - 38, road + 46, 76, floor - road - 46]
    : [x + 50, road - 60, width - x - 48, 108]
  return (
    <>
      <Node
        at={[x, road]}
        size={isNarrow ? 42 : 56}
        name={consumers === 1 ? 'Consumer' : 'Consumers'}
        object="consumer"
        note={isStarved ? `${formatPercent(1 - utilization)} idle` : capacity}
        tone={isStarved ? 'failed' : tones[consumerState]}
        state={consumerState === 'stopped' ? 'down' : undefined}
        level={busy / consumers}
        badge={consumers > 1 && <Chip>×{formatNumber(consumers)}</Chip>}
        press={{
          object: 'consumer',
          quiet: false,
          ...(consumerState === 'up' ? { act: 'slow', label: 'Slow down' } : { ...restore, label: 'Restore' }),
        }}
      >
        {consumerState === 'slow' ? <Snail size={28} /> : undefined}
      </Node>
      <Place box={pile} object="served">
        {pile[3] >= MIN_SERVED_HEIGHT && <Pile groups={[['fine', served]]} capacity={scale} />}
        <b>
          <Total>{formatNumber(served)}</Total> served
        </b>
      </Place>
    </>
  )
}

/** Watermarks closer than this fraction of the capacity share one label. */
const LABEL_DISTANCE = 0.15

/** Returns the high and low watermarks, or the thresholds of the user's diagram. */
function marksOf(view: QueueViewData): readonly (readonly [number, string])[] {
  const { capacity, ignoresMarks, ownMarks, pressureAt, rejectAt, resumeAt } = view
  if (ignoresMarks)
    return ownMarks.map(({ size, label }, index) => {
      const hasRoom = ((ownMarks[index + 1]?.size ?? Infinity) - size) / capacity > LABEL_DISTANCE
      return [size, hasRoom ? label : '']
    })
  if (pressureAt >= rejectAt) return []
  const gap = (pressureAt - 1 - resumeAt) / capacity
  // The state changes one item beyond each watermark.
  if (resumeAt + 1 >= pressureAt - 1) return [[pressureAt - 1, view.hasLowMark ? 'high = low' : 'high']]
  return [
    [pressureAt - 1, 'high'],
    [resumeAt + 1, gap > LABEL_DISTANCE ? 'low' : ''],
  ]
}
