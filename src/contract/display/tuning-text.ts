import { formatCount } from '../../base/units.ts'
import type { AnyLab } from '../lab.ts'
import type { Param, ParamValues } from '../param.ts'
import { formatParamValue } from './text.ts'

/** Returns a label as it reads within a sentence. An initialism such as TTL keeps its capitals. */
const inSentence = (label: string): string => label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())

/**
 * Says how the After run's settings differ from the Before run's, as it reads after "With": "TTL at 6 s instead of 1.5 s".
 * Of several changes it names all or none, because any of them may cause the difference. Empty if no setting differs.
 */
export function describeSettingChange(lab: AnyLab, after: ParamValues, before: ParamValues): string {
  const changed = Object.keys(before).filter((name) => before[name] !== after[name])
  if (changed.length > 2) return `all ${formatCount(changed.length, 'changes')} to the settings`
  const phrases = changed.map((name) => {
    const param: Param = lab.params[name]
    const verb = param.kind === 'switch' ? '' : param.kind === 'number' ? ' at' : ' set to'
    const instead = changed.length === 1 ? ` instead of ${formatParamValue(param, before[name]!)}` : ''
    return `${inSentence(param.label)}${verb} ${formatParamValue(param, after[name]!)}${instead}`
  })
  return phrases.join(' and ')
}
