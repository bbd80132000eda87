import { completeParams, labOf, SPEC } from '../../contract/derive.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'

interface HasFixed {
  readonly fixed: object
}

const scopesOf = ({ params }: AnyLab): string =>
  [...new Set(Object.values(params as Params).map(({ scope }) => scope))].sort().join()

/**
 * Whether a challenge can grade this lab. A challenge that fixes a system accepts edits of it, such as added
 * mechanisms, as long as they keep its services, calls and fixed settings.
 */
export function canGrade(lab: AnyLab, { fixed }: HasFixed): boolean {
  if (!lab.derive || !(SPEC in fixed)) return true
  const original = labOf(lab, fixed as ParamValues)
  return scopesOf(lab) === scopesOf(original) && Object.keys(fixed).every((name) => Object.hasOwn(lab.params, name))
}

/** Returns the user's settings with the challenge's fixed ones on top. Settings of an unrelated system are ignored. */
export function challengeParams(lab: AnyLab, challenge: HasFixed, settings: ParamValues): ParamValues {
  const fixed = challenge.fixed as ParamValues
  const own = settings[SPEC]
  if (own === undefined) return completeParams(lab, { ...settings, ...fixed })
  return completeParams(lab, canGrade(labOf(lab, settings), challenge) ? { ...settings, ...fixed, [SPEC]: own } : fixed)
}
