import { rememberLast } from '../base/remember.ts'
import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { MAX_RUN_DURATION } from './valid-values.ts'

/** A run of this many times a duration shows it elapse twice, with time left for the consequences. */
const CYCLES = 3

/** The page asks for these in every frame. */
const durationsOf = rememberLast((lab: AnyLab) =>
  Object.entries(lab.params as Params).flatMap(([name, param]) =>
    param.kind === 'number' && param.unit === 'ms' ? [[name, param] as const] : [],
  ),
)

/** Returns the longest duration in use that lies beyond its slider. A preset's run is too short for such a value. */
export function longestWideDuration(
  lab: AnyLab,
  params: ParamValues,
): { readonly name: string; readonly value: Millis } | undefined {
  const wide = durationsOf(lab).flatMap(([name, param]) => {
    const value = Number(params[name])
    return value > param.max && param.shownWhen?.(params) !== false ? [{ name, value }] : []
  })
  return wide.sort((a, b) => b.value - a.value)[0]
}

/** Returns the run length that the settings need, or 0 if every duration is within its slider. */
export const neededRunLength = (lab: AnyLab, params: ParamValues): Millis =>
  Math.min(MAX_RUN_DURATION, CYCLES * (longestWideDuration(lab, params)?.value ?? 0))
