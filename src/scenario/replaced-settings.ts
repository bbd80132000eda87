import { needsOf } from '../contract/derive.ts'
import { designOf } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { isCode, type ParamValue, type ParamValues } from '../contract/param.ts'

/** A setting that a user's class cannot run with. */
export interface ReplacedSetting {
  readonly name: string
  readonly from: ParamValue
  readonly to: ParamValue
}

/** Returns those of `params` that a run replaces, because the code in `design` needs another value. */
export function listReplacedSettings(lab: AnyLab, params: ParamValues, design = designOf(params)): ReplacedSetting[] {
  const needs = isCode(design) ? needsOf(lab, design) : {}
  return Object.entries(needs).flatMap(([name, to]) => {
    const from = params[name] ?? to
    return from === to ? [] : { name, from, to }
  })
}
