import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { getParam, type ParamValues } from '../contract/param.ts'
import { isTunable } from './scenario.ts'
import { differingFrom } from './setting-changes.ts'

/** Returns the longest of the mechanism's durations that `params` have changed from `usual`, or 0. */
export function findLongestTimer(lab: AnyLab, params: ParamValues, usual: ParamValues): Millis {
  const timers = Object.keys(differingFrom(params, usual)).filter((name) => {
    // A design is a setting, but none of the lab's parameters.
    if (!isTunable(lab, name)) return false
    const param = getParam(lab, name)
    return param.kind === 'number' && param.unit === 'ms' && param.shownWhen?.(params) !== false
  })
  return Math.max(0, ...timers.map((name) => Number(params[name])))
}
