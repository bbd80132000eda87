import type { AnyLab } from '../lab.ts'
import type { Param, ParamValue, ParamValues } from '../param.ts'
import { formatParamValue } from './text.ts'

/** Returns a label as it reads within a sentence. An initialism such as TTL keeps its capitals. */
export const inSentence = (label: string): string => label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())

/** More changes than this do not fit in a title. */
const MAX_NAMED = 2

const VERBS: Readonly<Record<string, string>> = { switch: '', number: ' at' }

/** Names a setting with a value, as it reads after "with": "TTL at 6 s". */
export function describeSetting(lab: AnyLab, name: string, value: ParamValue): string {
  const param: Param = lab.params[name]
  return `${inSentence(param.label)}${VERBS[param.kind] ?? ' set to'} ${formatParamValue(param, value)}`
}

/** Titles a run with its values of the `changed` settings: "Before: TTL at 1.5 s". */
export function titleRun(
  lab: AnyLab,
  run: 'Before' | 'After',
  changed: readonly string[],
  params: ParamValues,
): string {
  const named = changed.slice(0, MAX_NAMED).map((name) => describeSetting(lab, name, params[name]!))
  const more = changed.length > MAX_NAMED ? ` and ${changed.length - MAX_NAMED} more` : ''
  return `${run}: ${named.join(', ')}${more}`
}
