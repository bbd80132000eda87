import { formatRoundedDuration } from '../../../../base/units.ts'
import { formatList } from '../../../../base/word-list.ts'
import { describeSetting, inSentence } from '../../../../contract/display/tuning-text.ts'
import { describeLoss } from '../../../../contract/display/without-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import type { Incident } from '../../../../scenario/sweep/incidents.ts'
import type { Catch, Price } from '../../../../scenario/sweep/prices.ts'

/** Names an incident by its control, as it reads after "with". */
export function nameIncident(lab: AnyLab, { fault }: Incident): string {
  if (!fault) return 'your load and faults'
  const [dial] = Object.entries(fault.set ?? {})
  return dial ? describeSetting(lab, ...dial) : `“${lab.acts[fault.do ?? '']?.label}”`
}

/** Names a chart's figure so that less is better. */
export const namePrice = ({ figure }: Price): string =>
  figure.isBenefit ? `Shortfall in ${inSentence(figure.label)}` : figure.label

/** Says which incidents showed no price. */
export function describeTried(lab: AnyLab, tried: readonly Incident[]): string {
  if (tried.length === 0) return 'The incidents could not be simulated to their end. Try a lower load.'
  return `Tried: ${formatList(tried.map((incident) => nameIncident(lab, incident)))}. Another fault may show one.`
}

/** Tells the price of After's settings as a heading and a sentence. It never recommends a value. */
export function describeCatch(
  lab: AnyLab,
  { example, price, tried }: Catch,
  after: ParamValues,
): readonly [string, string] {
  if (!price) return [tried.length > 0 ? 'No catch found.' : 'Not tested.', describeTried(lab, tried)]
  const loss = describeLoss(lab, price, after)
  const length = formatRoundedDuration(example?.until ?? price.incident.until)
  const trial = price.incident.fault
    ? `In a separate run of ${length} with ${nameIncident(lab, price.incident)}`
    : `When your incident was replayed through its recovery (${length})`
  return ['The catch:', `${trial}, ${loss}.`]
}
