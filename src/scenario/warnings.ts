import type { AnyLab } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { fillTemplate, formatParams } from '../contract/text.ts'

/** Returns the active misconfiguration warnings as text, for output that has no controls to attach them to. */
export const formatActiveWarnings = (lab: AnyLab, values: ParamValues): readonly string[] => [
  ...(lab.warnings ?? []).flatMap(({ param, text, when }) => {
    const { label, shownWhen } = (lab.params as Params)[param]!
    if (shownWhen?.(values) === false || !when(values as never)) return []
    return [`Warning for “${label}”: ${fillTemplate(text, formatParams(lab.params, values))}`]
  }),
  ...(lab.specWarnings?.(values as never) ?? []).map(({ line, message }) => `Warning on line ${line}: ${message}`),
]
