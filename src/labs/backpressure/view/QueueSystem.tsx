import { formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Signal } from '../../../engines/backpressure/queue.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Pile } from '../../../view/system/Pile.tsx'
import { growCapacity } from '../../../view/system/pile-cells.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { Workers } from '../../../view/system/Workers.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { usesWatermarks } from '../charts.ts'
import { Buffers } from './Buffers.tsx'
import { LATE_AFTER, type QueueViewData } from './data.ts'
import { formatRate, ProducersBox, sumRates } from './ProducersBox.tsx'
import './queue.css'

/** Tone and status label for each signal. */
const signals: Readonly<Record<Signal, readonly [Tone, string]>> = {
  green: ['fine', 'accepting'],
  yellow: ['caution', 'backpressure'],
  red: ['failed', 'rejecting'],
}
/** The code of a green signal in transit. */
const GREEN = 0

/** Markers that represent the offered load. */
const MARKERS_AT_OFFERED_LOAD = 4
/** The number of served items that their pile has room for at first. */
const MIN_PILE = 960

/** Draws the producers, the queue with its lost items, the consumers, and the feedback that slows the producers. */
export function QueueSystem({ compared, data, params, speed }: LabViewProps) {
  const view = data as QueueViewData
  const { busy, capacity, depth, headWait, isLosing, late, lost, now, reaction, serviceRate, signal } = view
  const other = (compared ?? view) as QueueViewData
  const still = useReducedMotion()
  const [rate, desired] = sumRates(view)
  const phase = computeStreamPhase(now, speed, still)
  const stream = (items: number) => mixMarkers([{ rate: items }], Math.max(1, desired / MARKERS_AT_OFFERED_LOAD), phase)
  const usesSignal = usesWatermarks(view)
  const waits = `${formatNumber(depth)} of ${formatNumber(capacity)}`
  const first = Number.isNaN(headWait) ? 'nothing is waiting' : `the oldest for ${formatDuration(Math.round(headWait))}`
  const summary = `Producers send ${formatRate(rate)}. Queue state: ${signals[signal][1]}; ${waits} queued, ${first}.`
  return (
    <SystemLayout className="queue" summary={summary} dense>
      <ProducersBox view={view} />
      <Lane markers={stream(rate)} idle={rate === 0} />
      <Queue
        label={
          <>
            Queue: {depth >= capacity ? `full (${formatNumber(depth)})` : waits}
            <QueueKey look="late" count={late}>
              waited over {formatDuration(LATE_AFTER)}
            </QueueKey>
          </>
        }
        groups={[
          ['late', late],
          ['waiting', depth - late],
        ]}
        capacity={capacity}
        marks={usesSignal ? marksOf(view) : []}
        grips={(place) =>
          usesSignal &&
          !view.ignoresMarks && (
            <>
              <Grip
                param="high"
                label="Upper mark"
                place={(share) => place(share * Number(params['capacity']))}
                style={{ inset: '0 3px 50%' }}
              />
              <Grip
                param="low"
                label="Lower mark"
                place={(share) => place(share * Number(params['capacity']))}
                style={{ inset: '50% 3px 0' }}
              />
            </>
          )
        }
        tone={isLosing ? 'failed' : usesSignal && signal !== 'green' ? signals[signal][0] : undefined}
      />
      <Lane markers={stream(busy > 0 ? serviceRate : 0)} idle={busy === 0} />
      <ConsumersBox view={view} scale={growCapacity(MIN_PILE, view.served, other.served)} />
      {reaction !== 'ignore' && <Feedback view={view} still={still} />}
      <div className="queue-lost" data-object="lost">
        <Pile groups={[['failed', lost]]} capacity={growCapacity(MIN_PILE / 8, lost, other.lost)} />
        {lost > 0 && <b>{formatNumber(lost)} lost</b>}
      </div>
      {view.system !== 'queue' && <Buffers view={view} />}
    </SystemLayout>
  )
}

/** Says what the producers are being told, and whether the message has arrived. */
function describeFeedback({ reaction, signal, signalsInTransit, system, windowClosed }: QueueViewData): string {
  if (reaction === 'credit') return 'credit'
  if (system === 'inbound') return windowClosed ? 'window closed' : 'window open'
  const message = signal === 'green' ? 'send' : reaction === 'pause' ? 'pause' : 'slow down'
  return signalsInTransit.length > 0 ? `“${message}” on its way` : `signal: ${message}`
}

function Feedback({ still, view }: { readonly still: boolean; readonly view: QueueViewData }) {
  const inTransit = view.reaction === 'credit' ? [] : view.signalsInTransit
  useFrequentFrames(inTransit.length > 0)
  const markers = inTransit.map(({ number: key, signal, progress }) => ({
    key,
    at: still ? 0.5 : 1 - progress,
    isHeld: true,
    tone: signal === GREEN ? ('fine' as const) : ('caution' as const),
  }))
  return (
    <Lane direction="back" markers={markers} object="signal">
      {describeFeedback(view)}
    </Lane>
  )
}

function ConsumersBox({ scale, view }: { readonly scale: number; readonly view: QueueViewData }) {
  const { busy, consumers, consumerState, isStarved, served, serviceRate, utilization } = view
  const faults = { up: undefined, slow: ['caution', 'slow'], stopped: ['failed', 'stopped'] } as const
  return (
    <ServiceBox
      title={consumers === 1 ? 'Consumer' : 'Consumers'}
      state={isStarved ? ['failed', 'starved'] : faults[consumerState]}
      note={isStarved ? `idle ${formatPercent(1 - utilization)} of the time` : `can handle ${formatRate(serviceRate)}`}
      object="consumer"
    >
      {consumers > 1 && <Workers total={consumers} working={busy} />}
      <Pile groups={[['fine', served]]} capacity={scale} object="served" />
      <b>{formatNumber(served)} served</b>
      <Press
        object="consumer"
        name="Consumer"
        {...(consumerState === 'up'
          ? { act: 'slow', label: 'Slow down' }
          : view.hasSlowdown
            ? { act: 'heal', label: 'Restore' }
            : { param: 'consumerState', value: 'up', label: 'Restore' })}
      />
    </ServiceBox>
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
  return [[pressureAt, 'high'], ...(gap > 0 ? [[resumeAt, gap > LABEL_DISTANCE ? 'low' : ''] as const] : [])]
}
