import { formatRoundedDuration } from '../../../../base/units.ts'
import { formatList } from '../../../../base/word-list.ts'
import { formatMean } from '../../../../contract/display/differences.ts'
import { describeSetting, inSentence } from '../../../../contract/display/tuning-text.ts'
import { describeLoss, isToldAsGap } from '../../../../contract/display/without-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import type { Figure } from '../../../../contract/without.ts'
import type { Incident } from '../../../../scenario/tune/incidents.ts'
import type { Catch, Price } from '../../../../scenario/tune/prices.ts'
import type { TradeOffChart } from '../../../../scenario/tune/trade-off.ts'

/** Names an incident by its control, as it reads after "with". */
function nameFault(lab: AnyLab, { fault, name }: Incident): string {
  if (name) return name
  if (!fault) return 'your load and faults'
  const [dial] = Object.entries(fault.set ?? {})
  return dial ? describeSetting(lab, ...dial) : `“${lab.acts[fault.do ?? '']?.label}”`
}

/** Also states the load where it is not the user's, because the same button can then have the opposite result. */
export const nameIncident = (lab: AnyLab, incident: Incident): string =>
  nameFault(lab, incident) + (incident.load ? ` and ${describeSetting(lab, ...incident.load)}` : '')

/** Names a chart's figure so that less is better. */
export const namePrice = ({ figure }: Price): string =>
  figure.isBenefit ? `Drop in ${inSentence(figure.label)}` : figure.label

/** Gives a chart's figures for Before and After in the form that the catch uses. */
export function describeChange(figure: Figure, { before, after, differs }: TradeOffChart): string {
  if (!Number.isFinite(after - before)) return ''
  if (!differs) return 'No clear change'
  if (!isToldAsGap(figure)) return `${formatMean(figure, before)} → ${formatMean(figure, after)}`
  return `${after > before ? 'Worse' : 'Better'} by ${formatMean(figure, Math.abs(after - before))}`
}

/** Says which incidents showed no price. */
export function describeTried(lab: AnyLab, tried: readonly Incident[]): string {
  if (tried.length === 0) return 'The incidents could not be simulated to their end. Try a lower load.'
  return `Tried: ${formatList(tried.map((incident) => nameFault(lab, incident)))}. Other faults or settings may show harm.`
}

/** Tells the price of After's settings as a heading and a sentence. It never recommends a value. */
export function describeCatch(lab: AnyLab, { price, tried }: Catch, after: ParamValues): readonly [string, string] {
  if (!price) return [tried.length > 0 ? 'No catch found.' : 'Not tested.', describeTried(lab, tried)]
  const loss = describeLoss(lab, price, after)
  const length = formatRoundedDuration(price.incident.until)
  const trial = price.incident.fault
    ? `With ${nameIncident(lab, price.incident)} (mean of three separate runs of ${length})`
    : `Over your whole incident and its recovery (mean of three runs of ${length})`
  return ['The catch:', `${trial}, ${loss}.`]
}
