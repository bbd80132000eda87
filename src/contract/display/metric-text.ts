import { formatNumber } from '../../base/units.ts'
import { type Metric, UNFINISHED } from '../chart.ts'
import type { AnyLab } from '../lab.ts'
import type { Params, ParamValues } from '../param.ts'
import { fillTemplate, formatParams, formatProbes, mentionedIn } from './text.ts'

const NOUN_FORMS = /\[(\w+)\|(\w+)\]/

/** Returns the headline metrics that are visible with these settings, with formatted values and notes. */
export function formatMetrics(
  lab: AnyLab,
  params: ParamValues,
  readings: Readonly<Record<string, number>>,
  overdue = 0,
): readonly (Metric<Params> & { readonly value: string })[] {
  const templates = lab.metrics.map(({ note, phrase = '', probe }) => `{${probe}} ${note} ${phrase}`).join()
  const texts = {
    ...formatParams(mentionedIn(templates, lab.params), params),
    ...formatProbes(mentionedIn(templates, lab.probes), readings),
  }
  return (lab.metrics as readonly Metric<Params>[])
    .filter(({ shownWhen }) => shownWhen?.(params) ?? true)
    .map((metric) => {
      const isUnfinished = readings[metric.probe] === UNFINISHED
      const value = isUnfinished && metric.optional ? '–' : (texts[metric.probe] ?? '–')
      if (isUnfinished && !metric.optional) return { ...metric, value, note: '', phrase: undefined }
      // A text follows the value, so they are filled together to make a leading noun agree with it.
      const fill = (text: string): string =>
        fillTemplate(`{value} ${text}`, { ...texts, value }).slice(value.length + 1)
      const phrase =
        value === '–'
          ? undefined
          : metric.phrase && fill(metric.phrase).replace(NOUN_FORMS, value === '1' ? '$1' : '$2')
      if (overdue > 0 && lab.overdue?.worstCases[metric.probe]) {
        const note = `excluding ${formatNumber(overdue)} overdue`
        return { ...metric, value, note, phrase: phrase && `${phrase.replace(/ \(.*/, '')}, ${note}` }
      }
      return { ...metric, value, note: value === '–' ? (metric.none ?? '') : fill(metric.note), phrase }
    })
}
