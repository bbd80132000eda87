import type { TradeOffPoint } from '../../../../scenario/sweep/trade-off.ts'
import type { TradeOffState } from '../../../state/jobs/trade-off.ts'
import { formatFigureValue } from './trade-off-text.ts'

/** A trade-off, and where the Before and After runs are in it. */
export interface MarkedTradeOff {
  readonly state: TradeOffState
  readonly before: TradeOffPoint | undefined
  readonly after: TradeOffPoint | undefined
}

/** Names each figure, with its values in the Before and After runs. */
export function Legend({ state: { effects, unconfirmed }, before, after }: MarkedTradeOff) {
  return (
    <ul className="trade-off-legend">
      {effects.map(({ key, figure }, index) => (
        <li key={key} data-series={index} data-doubtful={unconfirmed?.includes(key) || undefined}>
          <span>{figure.label}</span>
          {before && after && key in before.figures && key in after.figures && (
            <b>
              {formatFigureValue(figure, before.figures[key])} <span aria-hidden>→</span>
              <span className="unseen">before, and after</span> {formatFigureValue(figure, after.figures[key])}
            </b>
          )}
        </li>
      ))}
    </ul>
  )
}
