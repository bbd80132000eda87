import type { Wording } from '../../contract/beats.ts'
import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import { describeDifference } from '../../contract/display/without-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Param, ParamValue } from '../../contract/param.ts'
import { fitsBeat } from '../beats/action-beat.ts'
import type { DecidingSetting } from './setting.ts'

/** What stands between a setting's label and its value. */
const WORDS_BEFORE_VALUE: Partial<Record<Param['kind'], string>> = { number: 'at ', choice: 'set to ' }

/** Names a setting with a value, as it reads after "with". */
export function nameSetting(lab: AnyLab, name: string, value: ParamValue): string {
  const param: Param = lab.params[name]
  return `“${qualifiedLabel(param)}” ${WORDS_BEFORE_VALUE[param.kind] ?? ''}${formatParamValue(param, value)}`
}

/** Returns the name and the replayed value of the setting that decided. */
export const findDecidingChange = ({ params, set }: DecidingSetting): readonly [string, ParamValue] =>
  Object.entries(set).find(([each]) => set[each] !== params[each]) ?? Object.entries(set)[0]!

/** Names the setting that decided, in the lab's words or else with the result of its replay. */
export function tellSetting(lab: AnyLab, setting: DecidingSetting): Wording {
  const { difference, params, text } = setting
  const [name, value] = findDecidingChange(setting)
  const param: Param = lab.params[name]
  const label = `“${qualifiedLabel(param)}”`
  const opening = `In a replay ${difference ? '' : 'of the last part '}with ${nameSetting(lab, name, value)}`
  const amounts =
    difference && describeDifference(lab, { ...difference, own: difference.other, other: difference.own }, params)
  const tested = amounts && `${opening}, ${amounts}.`
  const sentence = [text && tested && `${text} ${tested}`, text, tested].find((each) => each && fitsBeat(each))
  return [`The cause was the setting ${label}.`, sentence ?? `${opening}, most of the harm was avoided.`]
}
