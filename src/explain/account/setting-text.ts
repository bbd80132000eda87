import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Param, ParamValue } from '../../contract/param.ts'
import { type DecidingSetting, listChanged } from './setting.ts'

/** What stands between a setting's label and its value. */
const WORDS_BEFORE_VALUE: Partial<Record<Param['kind'], string>> = { number: 'at ', choice: 'set to ' }

/** Names a setting with a value, as it reads after "with". */
export function nameSetting(lab: AnyLab, name: string, value: ParamValue): string {
  const param: Param = lab.params[name]
  return `“${qualifiedLabel(param)}” ${WORDS_BEFORE_VALUE[param.kind] ?? ''}${formatParamValue(param, value)}`
}

/** Names the settings that decided, with the values at which a replay lacks most of the harm. */
export const nameReplayedSettings = (lab: AnyLab, { params, set }: DecidingSetting): string =>
  listChanged(params, set)
    .map((name) => nameSetting(lab, name, set[name]!))
    .join(' and ')
