import { formatCount } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { fillTemplate, formatParams } from '../contract/text.ts'

/** Says that results rest on guessed values, if they do. */
export function describeGuesses(lab: AnyLab, values: ParamValues): string | undefined {
  const count = lab.guesses?.(values as never).length ?? 0
  if (count === 0) return undefined
  return `These results rest on ${formatCount(count, 'guessed values')}, so they may not describe your system.`
}

function formatGuessWarning(lab: AnyLab, values: ParamValues): readonly string[] {
  const sentence = describeGuesses(lab, values)
  return sentence
    ? [`Warning: ${sentence} Replace each value, or remove it from “guessed” in the YAML to confirm it.`]
    : []
}

/** Returns the active misconfiguration warnings as text, for output that has no controls to attach them to. */
export const formatActiveWarnings = (lab: AnyLab, values: ParamValues): readonly string[] => [
  ...(lab.warnings ?? []).flatMap(({ param, text, when }) => {
    const { label, shownWhen } = (lab.params as Params)[param]!
    if (shownWhen?.(values) === false || !when(values as never)) return []
    return [`Warning for “${label}”: ${fillTemplate(text, formatParams(lab.params, values))}`]
  }),
  ...(lab.specWarnings?.(values as never) ?? []).map(({ line, message }) => `Warning on line ${line}: ${message}`),
  ...formatGuessWarning(lab, values),
]
