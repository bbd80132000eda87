import { formatDuration, formatNumber } from '../../../base/units.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import type { QueueViewData } from './data.ts'
import { formatRate } from './ProducerNodes.tsx'
import { signals } from './QueueSystem.tsx'

/** Names the latest signal, and says how far it has got. */
function describeSignal({ signalsInTransit: [next], producers, signal, system, windowClosed }: QueueViewData): string {
  const sent = system !== 'inbound' ? signal : windowClosed ? 'red' : 'green'
  const name = system !== 'inbound' ? signal : windowClosed ? 'window closed' : 'window open'
  if (next) return `${name}, arrives in ${formatDuration(Math.ceil(next.left))}`
  const listening = producers.filter(({ lastSignal }) => lastSignal !== undefined)
  const received = listening.filter(({ lastSignal }) => lastSignal === sent).length
  return listening.length === 0
    ? `${name}, ignored by all producers`
    : `${name}, received by ${formatNumber(received)} of ${formatNumber(listening.length)}`
}

/** Lists the figures for which the picture has no room. */
export function Figures({ view }: { readonly view: QueueViewData }) {
  const { blocked, busy, consumers, headWait, limit, peakDepth, pressureAt, rejectAt, resumeAt } = view
  const figures = {
    Signal: describeSignal(view),
    Depth: `pause at ${formatNumber(pressureAt)}, resume at ${formatNumber(resumeAt)}, reject at ${formatNumber(rejectAt)}`,
    'Peak depth': formatNumber(peakDepth),
    'Wait of the oldest item': formatDuration(Math.round(headWait || 0)),
    'Blocked items': formatNumber(blocked),
    'Busy consumers': `${formatNumber(busy)} of ${formatNumber(consumers)}`,
    'Concurrency limit': Number.isNaN(limit) ? 'none' : formatNumber(limit),
  }
  return (
    <div className="queue-figures">
      <ul aria-label="Producers">
        {[...view.producers.entries()].map(([index, { desiredRate, lastSignal, rate, status }]) => (
          <li key={index}>
            <ToneShape tone={lastSignal ? signals[lastSignal][0] : 'idle'} /> Producer {index + 1}:{' '}
            <b>{formatRate(rate)}</b> of {formatRate(desiredRate)}, {status}
            {lastSignal && ` (last signal: ${lastSignal})`}
          </li>
        ))}
      </ul>
      <ul aria-label="Queue and consumers">
        {Object.entries(figures).map(([name, value]) => (
          <li key={name}>
            {name}: <b>{value}</b>
          </li>
        ))}
      </ul>
    </div>
  )
}
