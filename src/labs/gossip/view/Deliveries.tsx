import { formatCount, formatNumber } from '../../../base/units.ts'
import type { PropagationFrame } from './data/propagation.ts'

const rows = [
  ['news', 'first deliveries'],
  ['known', 'duplicates'],
  ['lost', 'lost messages'],
] as const

interface DeliveriesProps {
  readonly frame: PropagationFrame
  /** The run that is drawn beside this one. Both use one scale. */
  readonly compared?: PropagationFrame | undefined
}

/** A full bar is at least one message per node and round. */
const findScale = ({ deliveries, round, up }: PropagationFrame): number =>
  Math.max(1, up * round, ...Object.values(deliveries))

/** Bars of the rumor messages so far by outcome, in the colours of their lines. */
export function Deliveries({ frame, compared = frame }: DeliveriesProps) {
  const { comparisons, deliveries, round } = frame
  const scale = Math.max(findScale(frame), findScale(compared))
  return (
    <section className="gossip-deliveries" aria-label="Rumor messages" data-object="messages">
      <p>Sent in {formatCount(round, 'rounds')}</p>
      {rows.map(([key, label]) => (
        <div key={key} data-line={key} data-object={key}>
          <span>{label}</span>
          <b>{formatNumber(deliveries[key])}</b>
          <i style={{ width: `${(100 * deliveries[key]) / scale}%`, minWidth: deliveries[key] && 2 }} />
        </div>
      ))}
      {comparisons > 0 && (
        <div>
          <span>anti-entropy</span>
          <b>{formatNumber(comparisons)}</b>
        </div>
      )}
    </section>
  )
}
