import { formatCount } from '../../base/units.ts'
import type { AnyLab } from '../lab.ts'
import type { Param, ParamValues } from '../param.ts'
import { formatParamValue } from './text.ts'

/** Returns a label as it reads within a sentence. An initialism such as TTL keeps its capitals. */
export const inSentence = (label: string): string => label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())

/**
 * Says how the After run's settings differ from the Before run's, as it reads after "With": "TTL at 6 s instead of 1.5 s".
 * It gives the values of the setting in use. Empty if no setting differs.
 */
export function describeSettingChange(lab: AnyLab, after: ParamValues, before: ParamValues, inUse: string): string {
  const changed = Object.keys(before).filter((name) => before[name] !== after[name])
  const name = changed.includes(inUse) ? inUse : changed[0]
  if (name === undefined) return ''
  const param: Param = lab.params[name]
  const verb = param.kind === 'switch' ? '' : param.kind === 'number' ? ' at' : ' set to'
  const values = [after, before].map((settings) => formatParamValue(param, settings[name]!)).join(' instead of ')
  const others = changed.length > 1 ? ` and ${formatCount(changed.length - 1, 'other changes')}` : ''
  return `${inSentence(param.label)}${verb} ${values}${others}`
}
