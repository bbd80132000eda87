import { formatCount } from '../base/units.ts'
import { fillTemplate, formatParams } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { asSystem } from '../contract/system/lab.ts'

const NAMED_MISMATCHES = 2

function describeGuessedValues(lab: AnyLab, values: ParamValues): string | undefined {
  const count = asSystem(lab)?.guesses(values).length ?? 0
  if (count === 0) return undefined
  return `These results rest on ${formatCount(count, 'guessed values')}, so they may not describe your system.`
}

function describeMismatches(lab: AnyLab): string | undefined {
  const mismatches = asSystem(lab)?.mismatches ?? []
  if (mismatches.length === 0) return undefined
  const subject =
    mismatches.length > NAMED_MISMATCHES ? `${mismatches.length} entry operations` : mismatches.join(' and ')
  return `Results for ${subject} rest on a model that did not match its traces.`
}

/** Says that results rest on guessed values or on a mismatch with imported traces, if they do. */
export const describeGuesses = (lab: AnyLab, values: ParamValues): string | undefined =>
  [describeGuessedValues(lab, values), describeMismatches(lab)].filter(Boolean).join(' ') || undefined

const formatGuessWarning = (lab: AnyLab, values: ParamValues): readonly string[] =>
  [
    [describeGuessedValues(lab, values), 'Replace each value, or remove it from “guessed” in the YAML to confirm it.'],
    [
      describeMismatches(lab),
      '“mismatch” in the YAML says what differs. Correct the calls or service times that it names, then remove it.',
    ],
  ].flatMap(([sentence, advice]) => (sentence ? `Warning: ${sentence} ${advice}` : []))

/** Returns the active misconfiguration warnings as text, for output that has no controls to attach them to. */
export const formatActiveWarnings = (lab: AnyLab, values: ParamValues): readonly string[] => [
  ...(lab.warnings ?? []).flatMap(({ param, text, when }) => {
    const { label, shownWhen } = (lab.params as Params)[param]!
    if (shownWhen?.(values) === false || !when(values)) return []
    return [`Warning for “${label}”: ${fillTemplate(text, formatParams(lab.params, values))}`]
  }),
  ...(asSystem(lab)?.specWarnings?.(values) ?? []).map(({ line, message }) => `Warning on line ${line}: ${message}`),
  ...formatGuessWarning(lab, values),
]
