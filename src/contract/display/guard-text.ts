import type { PartText } from '../../machine/part.ts'
import type { AnyLab } from '../lab.ts'
import type { Params, ParamValues } from '../param.ts'
import { fillComparison, fillTemplate, PLACEHOLDER, parseValueDeclaration } from './text.ts'

/**
 * Formats a part's guard with the values of one occurrence, and a formula also with the names of its operands. A guard
 * in words, such as "{failed} of {total} requests failed" or "token {token} > {highest}", already says what its values
 * are.
 */
export function formatGuard(
  lab: AnyLab,
  part: PartText,
  values: ArrayLike<number>,
  params: ParamValues,
): { readonly names?: string; readonly numbers: string } | undefined {
  if (!part.rule) return undefined
  const numbers = fillComparison(lab, part, part.rule, values, params)
  const isFormula = /[<>=≤≥≠]/.test(part.rule) && !/^[a-z]+ /.test(part.rule)
  if (!isFormula && /[a-z]{4}/i.test(part.rule.replace(PLACEHOLDER, ''))) return { numbers }
  const labels = Object.entries(lab.params as Params).map(([name, { label }]) => [name, label.toLowerCase()])
  const operands = (part.numbers ?? [])
    .map(parseValueDeclaration)
    .map(({ name }) => [name, name.replace(/([A-Z])/g, ' $1').toLowerCase()])
  return {
    // A template such as "{failures} failures" would otherwise repeat the word.
    names: fillTemplate(part.rule, Object.fromEntries([...labels, ...operands])).replace(
      /\b(\w+(?: \w+)*) \1\b/g,
      '$1',
    ),
    numbers,
  }
}
