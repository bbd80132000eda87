// Validates the four fields in which a link or file can state the run to compare with, and converts them to one
// `OtherRun`.
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { roundToValid } from '../contract/range.ts'
import type { RawScenario } from './migration.ts'
import { quoteUntrusted } from './notice.ts'
import { isTunable, type OtherRun } from './scenario.ts'
import { type ErrorReporter, IGNORED, MAX_RUN_DURATION } from './valid-values.ts'

export interface CheckedOtherRun {
  readonly otherRun?: OtherRun | undefined
  /** Warnings about fields that were ignored but are not errors. */
  readonly warnings: readonly string[]
}

type Fields = Readonly<Record<string, unknown>>

/** A field with a wrong value. */
interface BadField {
  readonly name: string
  /** What it must be, as in "true or false". */
  readonly expected: string
}

const BAD_EPISODE: BadField = { name: 'episode', expected: 'an action’s key and number, such as “kill 1”' }

function readAction({ episode, onlyEnd = false }: Fields): OtherRun | BadField {
  if (typeof episode !== 'string') return BAD_EPISODE
  if (typeof onlyEnd !== 'boolean') return { name: 'onlyEnd', expected: 'true or false' }
  return { kind: 'action', episode, ...(onlyEnd && { onlyEnd }) }
}

function readWithout({ part, from }: Fields, parts: readonly string[]): OtherRun | BadField {
  const known = parts.find((key) => key === part)
  if (part !== known) return { name: 'part', expected: ['absent', ...parts.map(quoteUntrusted)].join(' or ') }
  const whole = { kind: 'without', ...(known !== undefined && { part: known }) } as const
  if (from === undefined) return whole
  if (typeof from === 'number' && from >= 0 && from <= MAX_RUN_DURATION) return { ...whole, from }
  return { name: 'from', expected: `a time from 0 to ${MAX_RUN_DURATION} ms` }
}

function readResized({ argument, episode, value }: Fields, { acts }: AnyLab): OtherRun | BadField {
  if (typeof episode !== 'string') return BAD_EPISODE
  if (argument === undefined) {
    const isLength = typeof value === 'number' && value > 0 && value <= MAX_RUN_DURATION
    return isLength ? { kind: 'resized', episode, value } : { name: 'value', expected: 'a length in ms' }
  }
  const declared = Object.entries(acts[episode.replace(/ \d+$/, '')]?.args ?? {})
  const [name, param] = declared.find(([key]) => key === argument) ?? []
  if (name === undefined || !param)
    return { name: 'argument', expected: ['absent', ...declared.map(([key]) => quoteUntrusted(key))].join(' or ') }
  const valid = typeof value === 'number' ? roundToValid(param, value) : undefined
  if (valid === undefined) return { name: 'value', expected: `a valid value of ${quoteUntrusted(name)}` }
  return { kind: 'resized', episode, argument: name, value: valid }
}

function readFields(fields: Fields, lab: AnyLab, parts: readonly string[]): OtherRun | BadField {
  if (fields['kind'] === 'restored') return { kind: 'restored' }
  if (fields['kind'] === 'action') return readAction(fields)
  if (fields['kind'] === 'without') return readWithout(fields, parts)
  if (fields['kind'] === 'resized') return readResized(fields, lab)
  return { name: 'kind', expected: 'without, restored, action or resized' }
}

/** Returns the other run, unless one of its fields has a wrong value. Each message names its field. */
function checkOtherRun(raw: unknown, lab: AnyLab, report: ErrorReporter): CheckedOtherRun {
  const { play } = lab
  if (raw === undefined) return { warnings: [] }
  if (!play) {
    report('this lab has no other run for “otherRun” to show', IGNORED)
    return { warnings: [] }
  }
  const fields: Fields = typeof raw === 'object' ? { ...raw } : {}
  const read = readFields(fields, lab, Object.keys(play.without.furtherGains ?? {}))
  if ('kind' in read) {
    const unused = Object.keys(fields).find((name) => !Object.hasOwn(read, name) && fields[name] !== false)
    const warning = `Ignored the field ${quoteUntrusted(unused)}, which an “otherRun” of the kind ${read.kind} does not have.`
    return { otherRun: read, warnings: unused === undefined ? [] : [warning] }
  }
  const problem = `“${read.name}” in “otherRun” must be ${read.expected}, not ${quoteUntrusted(fields[read.name])}`
  report(problem, ', so the comparison was ignored')
  return { warnings: [] }
}

function validTradeOffSetting(raw: unknown, lab: AnyLab, versus: unknown, report: ErrorReporter): string | undefined {
  if (raw === undefined) return undefined
  if (typeof raw !== 'string' || !lab.play || !isTunable(lab, raw))
    report(`“tuning” must name a setting of the lab’s mechanism, not ${quoteUntrusted(raw)}`, IGNORED)
  else if (!versus) report('“tuning” needs the settings of the other run in “versus”', IGNORED)
  else return raw
  return undefined
}

function validWithout(raw: unknown, lab: AnyLab, report: ErrorReporter): boolean {
  if (raw === undefined || raw === false) return false
  if (raw !== true) report(`“without” must be true or false, not ${quoteUntrusted(raw)}`, IGNORED)
  else if (!lab.play?.without) report('this lab has no run without its mechanism for “without” to show', IGNORED)
  return raw === true && lab.play?.without !== undefined
}

/**
 * Reads which second run a link or scenario file shows beside its own. Three fields can name one, and the first wins:
 * `versus` (other settings, passed here as `overrides`), `otherRun`, and `without` (the mechanism switched off). Every
 * field is validated, even one that is overruled.
 */
export function readOtherRun(
  raw: RawScenario,
  overrides: ParamValues | undefined,
  lab: AnyLab,
  report: ErrorReporter,
): CheckedOtherRun {
  const isWithout = validWithout(raw.without, lab, report)
  const setting = validTradeOffSetting(raw.tuning, lab, overrides, report)
  const { otherRun, warnings } = checkOtherRun(raw.otherRun, lab, report)
  if (overrides) return { otherRun: { kind: 'settings', overrides, ...(setting && { setting }) }, warnings }
  return { otherRun: otherRun ?? (isWithout ? { kind: 'without' } : undefined), warnings }
}
