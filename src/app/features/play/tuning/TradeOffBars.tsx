import { capitalize } from '../../../../base/units.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { Param } from '../../../../contract/param.ts'
import type { TradeOffPoint } from '../../../../scenario/sweep/trade-off.ts'
import { Legend, type MarkedTradeOff } from './Legend.tsx'
import { formatFigureValue } from './trade-off-text.ts'

/** One pair of bars for each option. */
export function TradeOffBars({ param, ...marked }: MarkedTradeOff & { readonly param: Param }) {
  const { state, before, after } = marked
  const { effects, points, unconfirmed } = state
  const highestOf = (key: string): number => Math.max(...points.map(({ figures }) => figures[key] || 0))
  // A Before run that differs in other settings too is not one of the rows.
  const isBefore = ({ value, figures }: TradeOffPoint): boolean =>
    value === before?.value && effects.every(({ key }) => Object.is(figures[key], before.figures[key]))
  if (effects.length === 0) return null
  return (
    <>
      <table className="trade-off-bars">
        <thead className="unseen">
          <tr>
            <th scope="col">{param.label}</th>
            {effects.map(({ key, figure }) => (
              <th key={key} scope="col">
                {figure.label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map(({ value, figures }) => (
            <tr key={String(value)} aria-current={value === after?.value}>
              <th scope="row">
                {capitalize(formatParamValue(param, value))}{' '}
                <small>{value === after?.value ? 'After' : isBefore({ value, figures }) && 'Before'}</small>
              </th>
              {effects.map(({ key, figure }, index) => (
                <td key={key} data-series={index} data-doubtful={unconfirmed?.includes(key) || undefined}>
                  {formatFigureValue(figure, figures[key])}
                  <i style={{ width: `${100 * Math.max(0, figures[key]! / highestOf(key) || 0)}%` }} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Legend {...marked} />
    </>
  )
}
