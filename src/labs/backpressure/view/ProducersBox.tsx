import { formatNumber } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Queue } from '../../../view/system/Queue.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { QueueViewData } from './data.ts'

/** Maximum number of producers whose rates are listed. */
const MAX_LISTED = 4

/** Returns the producers' combined actual and desired rates, in items per second. */
export const sumRates = ({ producers }: QueueViewData): readonly [rate: number, desired: number] => [
  producers.reduce((sum, { rate }) => sum + rate, 0),
  producers.reduce((sum, { desiredRate }) => sum + desiredRate, 0),
]

export const formatRate = (rate: number): string =>
  `${formatNumber(rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate))}/s`

function describeProducers(view: QueueViewData): readonly [Tone, string] | undefined {
  const [rate, desired] = sumRates(view)
  if (view.blocked > 0) return ['caution', 'blocked']
  if (view.reaction === 'credit' && view.credit < 1) return ['caution', 'no credit']
  if (rate >= desired * 0.999) return undefined
  return ['caution', rate === 0 ? 'paused' : 'slowed']
}

/** The producers' rate, their credit, and the items that they are holding back. */
export function ProducersBox({ view }: { readonly view: QueueViewData }) {
  const { blocked, credit, heldBack, maxCredit, producers, reaction } = view
  const [rate, desired] = sumRates(view)
  const held = heldBack + blocked
  const sending = rate < desired * 0.999 ? `${formatRate(rate)} of ${formatRate(desired)}` : `send ${formatRate(rate)}`
  const note =
    reaction === 'credit' ? (
      <span data-object="credit">
        credit {formatNumber(credit)} of {formatNumber(maxCredit)}
      </span>
    ) : (
      sending
    )
  return (
    <ServiceBox title="Producers" state={describeProducers(view)} note={note} object="producers">
      {reaction === 'credit' ? <Gauge param="prefetch" label="Credit each" /> : <Gauge param="offered" label="Offer" />}
      {held > 0 ? (
        <Queue
          label={`${formatNumber(held)} held back`}
          groups={[['waiting', held]]}
          capacity={Math.max(held, view.capacity)}
          object="held-back"
        />
      ) : (
        <ul className="queue-producers">
          {[...producers.slice(0, MAX_LISTED).entries()].map(([index, { desiredRate, rate: own, status }]) => (
            <li key={index} title={status} data-slowed={own < desiredRate * 0.999}>
              <span>Producer {index + 1}</span> {own === 0 && desiredRate > 0 ? 'waits' : formatRate(own)}
              <i style={{ width: `${Math.min(100, (100 * own) / (view.fastest || 1))}%` }} />
            </li>
          ))}
          {producers.length > MAX_LISTED && <li>+{formatNumber(producers.length - MAX_LISTED)}</li>}
        </ul>
      )}
    </ServiceBox>
  )
}
