import { formatDuration, formatNumber } from '../../../base/units.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import type { QueueViewData } from './data.ts'
import { SignalIndicator } from './SignalIndicator.tsx'

const MAX_DRAWN = 8

const signals = ['green', 'yellow', 'red'] as const

/** Describes the delivery status of the latest signal. */
function state({ signalsInTransit, producers, signal, system, windowClosed }: QueueViewData): string {
  const next = signalsInTransit[0]
  if (next) return `arrives in ${formatDuration(Math.ceil(next.left))}`
  const sentSignal = windowClosed ? 'red' : system === 'inbound' ? 'green' : signal
  const listening = producers.filter(({ lastSignal }) => lastSignal !== undefined)
  const received = listening.filter(({ lastSignal }) => lastSignal === sentSignal).length
  return listening.length === 0
    ? 'ignored by all producers'
    : `received by ${formatNumber(received)} of ${formatNumber(listening.length)}`
}

/** Shows signals in transit to the producers. */
export function SignalPath({ view }: { readonly view: QueueViewData }) {
  useFrequentFrames()
  const { signalsInTransit, signal, system, windowClosed } = view
  const sentSignal = system !== 'inbound' ? signal : windowClosed ? 'red' : 'green'
  const name = system !== 'inbound' ? signal : windowClosed ? 'window closed' : 'window open'
  return (
    <section className="pressure-signal" aria-label="Signal">
      <p>
        <SignalIndicator signal={sentSignal} /> <b>{name}</b>, {state(view)}
      </p>
      <div className="pressure-way" aria-hidden>
        {signalsInTransit.slice(-MAX_DRAWN).map(({ number: key, signal: sent, progress }) => (
          <span key={key} style={{ insetInlineEnd: `${progress * 100}%` }}>
            <SignalIndicator signal={signals[sent]} />
          </span>
        ))}
      </div>
    </section>
  )
}
