import { formatEventTime } from '../../../../base/units.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import { formatFigure } from '../../../../contract/display/without-text.ts'
import type { Param } from '../../../../contract/param.ts'
import type { Effect } from '../../../../scenario/sweep/trade-off.ts'
import type { TradeOffState } from '../../../state/jobs/trade-off.ts'

/** Says how far a trade-off can be trusted, and which part of the run it covers. It never recommends a value. */
export function describeTradeOff({ request, points, effects, unconfirmed, failure }: TradeOffState): string {
  const time = formatEventTime(request.until)
  if (failure !== undefined) return `The trade-off could not be measured. ${failure}`
  if (!unconfirmed) return `Replaying your run up to ${time}: ${points.length} of ${request.values.length} values…`
  if (points.length < 2) return 'Your run is too large to replay at other values.'
  if (effects.length === 0) return `Up to ${time}, this setting makes no clear difference to your run.`
  const doubtful = effects.filter(({ key }) => unconfirmed.includes(key))
  if (doubtful.length === effects.length)
    return `Up to ${time}. These differences may be chance: other seeds do not repeat them.`
  if (doubtful[0]) return `Up to ${time}. The difference in “${doubtful[0].figure.label}” may be chance.`
  return effects.length === 1
    ? `Up to ${time}, this setting shows no trade-off. Another fault may reveal one.`
    : `Your run up to ${time}, at each value.`
}

/** Reads out an effect for those who cannot see its line. */
export const describePoints = (param: Param, { key, figure }: Effect, points: TradeOffState['points']): string =>
  `${figure.label}: ${points
    .map(({ value, figures }) => `${formatFigureValue(figure, figures[key])} at ${formatParamValue(param, value)}`)
    .join(', ')}.`

export const formatFigureValue = (figure: Effect['figure'], value = NaN): string =>
  Number.isFinite(value) ? formatFigure(figure, value) : '–'
