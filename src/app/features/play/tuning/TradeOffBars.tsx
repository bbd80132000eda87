import { capitalize } from '../../../../base/units.ts'
import { formatMean } from '../../../../contract/display/differences.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { Param, ParamValue } from '../../../../contract/param.ts'
import type { PlotProps } from './TradeOffLine.tsx'

/** One bar for each option. */
export function TradeOffBars({ param, change: { setting, before, after }, chart, figure }: PlotProps<Param>) {
  const highest = Math.max(...chart.points.map(({ mean }) => mean || 0))
  function nameRun(value: ParamValue, mean: number): string {
    if (value === after[setting]) return 'After'
    // A Before run that differs in other settings too is not one of the rows.
    return value === before[setting] && Object.is(mean, chart.before) ? 'Before' : ''
  }
  return (
    <table className="trade-off-bars" aria-label={figure.label}>
      <tbody>
        {chart.points.map(({ value, mean }) => (
          <tr key={String(value)} aria-current={value === after[setting]}>
            <th scope="row">
              {capitalize(formatParamValue(param, value))} <small>{nameRun(value, mean)}</small>
            </th>
            <td>
              <i style={{ width: `${60 * (mean / highest || 0)}%` }} /> {formatMean(figure, mean)}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
