import { formatParamValue } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { getParam, type ParamValues } from '../../../contract/param.ts'
import { listReplacedSettings } from '../../../scenario/replaced-settings.ts'
import { showNotice } from './session.ts'

/** Tells the user which of `params` a run with this code replaces. */
export function reportReplacedSettings(lab: AnyLab, params: ParamValues, design: string): void {
  const lines = listReplacedSettings(lab, params, design).map(({ name, from, to }) => {
    const param = getParam(lab, name)
    return `${param.label}: ${formatParamValue(param, to)} instead of ${formatParamValue(param, from)}.`
  })
  if (lines.length > 0) showNotice('Your code needs other settings.', lines)
}
