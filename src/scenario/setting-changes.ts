import type { AnyLab } from '../contract/lab.ts'
import {
  applyDependentBounds,
  getParam,
  type ParamValue,
  type ParamValues,
  paramsImpliedBy,
  withImpliedChanges,
} from '../contract/param.ts'

/** Returns the values whose names pass a test. */
export const pick = (values: ParamValues, isWanted: (name: string) => boolean): ParamValues =>
  Object.fromEntries(Object.entries(values).filter(([name]) => isWanted(name)))

/** Returns the values that differ from the others. */
export const differingFrom = (values: ParamValues, others: ParamValues): ParamValues =>
  pick(values, (name) => values[name] !== others[name])

/** Returns all settings after one has been moved, including those that it implies or limits. */
export function withSettingAt(lab: AnyLab, values: ParamValues, name: string, value: ParamValue): ParamValues {
  if (values[name] === value) return values
  const param = getParam(lab, name)
  const implied = param.kind === 'choice' && paramsImpliedBy(param, String(value), values)
  const change = withImpliedChanges(lab.params, name, value, values)
  return applyDependentBounds(lab.params, { ...values, ...implied, ...change })
}
