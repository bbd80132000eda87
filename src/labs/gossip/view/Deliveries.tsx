import { formatCount, formatNumber } from '../../../base/units.ts'
import type { PropagationFrame } from './data/propagation.ts'

const rows = [
  ['news', 'first deliveries'],
  ['known', 'duplicates'],
  ['lost', 'lost'],
] as const

/** Bars of the rumor messages so far by outcome, in the colours of their lines. A full bar is one message per node
 * and round, so that two runs can be compared. */
export function Deliveries({ frame: { comparisons, deliveries, round, up } }: { readonly frame: PropagationFrame }) {
  const scale = Math.max(1, up * round, ...Object.values(deliveries))
  return (
    <section className="gossip-deliveries" aria-label="Rumor messages" data-object="messages">
      <p>Rumors sent in {formatCount(round, 'rounds')}</p>
      {rows.map(([key, label]) => (
        <div key={key} data-line={key} data-object={key}>
          <span>{label}</span>
          <b>{formatNumber(deliveries[key])}</b>
          <i style={{ width: `${(100 * deliveries[key]) / scale}%` }} />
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
