import { formatParamValue } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { getParam, type ParamValues } from '../../../contract/param.ts'

/** Lists the settings in use whose values differ from the `imported` ones. */
export const listChangedSettings = (lab: AnyLab, imported: ParamValues, current: ParamValues): readonly string[] =>
  Object.keys(imported).filter(
    (key) =>
      key in lab.params &&
      key in current &&
      current[key] !== imported[key] &&
      getParam(lab, key).shownWhen?.(current) !== false,
  )

/** Describes one change for the user: “Recovery timeout” from 10 s to 30 s. */
export function describeChange(lab: AnyLab, key: string, imported: ParamValues, current: ParamValues): string {
  const param = getParam(lab, key)
  return `“${param.label}” from ${formatParamValue(param, imported[key]!)} to ${formatParamValue(param, current[key]!)}`
}
