import { parseWithUnit } from '../base/unit-text.ts'
import type { Setting } from '../contract/param.ts'
import { roundToValid } from '../contract/range.ts'

/** Rounding by less than this ratio gets no notice. */
const NEGLIGIBLE = 0.005

/** Converts a rate such as `100/min`, which is seldom a round number per second, to the nearest valid value. */
export function readRate(
  param: Setting | undefined,
  input: unknown,
): { readonly value: number; readonly notices: readonly string[] } | undefined {
  if (param?.kind !== 'number' || typeof input !== 'string' || !(param.rateUnit || param.unit === '/s'))
    return undefined
  const unit = param.rateUnit ?? param.unit
  const exact = parseWithUnit(input, unit)
  if (exact === undefined) return undefined
  const value = roundToValid(param, exact)
  // Rounding to 0 would switch the load off.
  if (value === undefined || (value === 0 && exact > 0)) return undefined
  const isClose = Math.abs(value - exact) <= NEGLIGIBLE * exact
  return { value, notices: isClose ? [] : [`${param.label}: ${input} was rounded to ${value}${unit}.`] }
}
