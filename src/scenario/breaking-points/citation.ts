// Says which keys and lines of the user's files a calculated result rests on. No citation is stored or put in a link.
import { formatList } from '../../base/word-list.ts'
import { inSentence } from '../../contract/display/setting-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Origins, SourceField, TextRange } from '../../contract/origin.ts'
import { applyDependentBounds, defaults, getParam, type ParamValues } from '../../contract/param.ts'
import { findLine } from '../../formats/syntax/line-number.ts'
import { PASTED_NAME } from '../../formats/syntax/project.ts'
import type { BreakingPointResult } from './result.ts'
import { withValues } from './test-run-plan.ts'

/** What one importer read. */
export interface Reading {
  readonly set: Partial<ParamValues>
  readonly origins?: Origins | undefined
  readonly assumed?: readonly string[]
  readonly names?: readonly string[]
  readonly wanted: string | undefined
}

/** A key of a configuration on which a result rests. */
export interface CitedField {
  /** The lab's setting that it gives. */
  readonly setting: string
  /** As the file spells it. For a value without a key, such as an argument, the setting's label. */
  readonly key: string
  /** Whether the file states the value, leaves it to its program's default, or the user has changed it since. */
  readonly source: 'file' | 'default' | 'user'
  /** Counts from 1. A default has none. */
  readonly line?: number
  /** Absent for a pasted text. */
  readonly file?: string
}

export interface Citation {
  readonly fields: readonly CitedField[]
  /** "Read from shop: periodSeconds (line 15). Left at the default: failureThreshold." */
  readonly text: string
}

/** Returns where a stated field is written. An anchor with further steps is a neighbor, or an option's directive. */
const locate = ({ anchor, value }: SourceField): TextRange | undefined =>
  anchor?.up === 0 && anchor.down.length === 0 ? anchor.key : (value ?? anchor?.key)

/** Bounds the search for a key before and after its place, because a minified file is one line. */
const MAX_KEY_DISTANCE = 80

/** Readers name keys in camelCase, whichever spelling the file has. */
function spell(key: string, { file, start }: TextRange): string {
  const pattern = new RegExp(key.replaceAll(/[\W_]/g, '').split('').join('[-_.]?'), 'i')
  return pattern.exec(file.text.slice(Math.max(0, start - MAX_KEY_DISTANCE), start + MAX_KEY_DISTANCE))?.[0] ?? key
}

/** The words of a command have their index as a key. */
const hasKey = ({ key }: SourceField): boolean => /[a-z]/i.test(key)

/** Returns the path at which each absent field belongs, leaving out one that only leads to another. */
function listPaths(fields: readonly SourceField[]): readonly string[] {
  const anchored = fields.filter(({ anchor }) => anchor)
  const paths = (anchored.length > 0 ? anchored : fields)
    .filter(hasKey)
    .map(({ anchor, key }) => anchor?.down.join('.') || key)
  return paths.filter((path) => !paths.some((other) => other.startsWith(`${path}.`)))
}

/** Whether a value is the imported one, also after another setting has capped it. */
const isImported = (lab: AnyLab, { set }: Reading, setting: string, value: unknown): boolean =>
  set[setting] === value || applyDependentBounds(lab.params, withValues(defaults(lab.params), set))[setting] === value

function citeSetting(lab: AnyLab, reading: Reading, setting: string, value: unknown): readonly CitedField[] {
  const param = getParam(lab, setting)
  const isNumber = param.kind === 'number'
  const isAssumed = reading.assumed?.includes(setting) === true
  const isChanged = !isAssumed && !isImported(lab, reading, setting, value)
  const fields = reading.origins?.[setting]?.() ?? []
  const stated = fields.filter((field) => field.isStated && (isNumber || locate(field)))
  const label = `“${param.label}”`
  if (stated.length > 0)
    return stated.map((field) => {
      const range = locate(field)
      return {
        setting,
        key: hasKey(field) ? (range ? spell(field.key, range) : field.key) : label,
        source: isChanged ? 'user' : 'file',
        ...(range && { line: findLine(range.file, range.start) }),
        ...(range && range.file.name !== PASTED_NAME && { file: range.file.name }),
      }
    })
  // A choice or a switch that no key states is a feature that the file does not use.
  if (isAssumed || !(isNumber || isChanged)) return []
  const keys = listPaths(fields)
  return (keys.length > 0 ? keys : [label]).map((key) => ({ setting, key, source: isChanged ? 'user' : 'default' }))
}

function describeFields(lab: AnyLab, fields: readonly CitedField[], entry: string | undefined): string {
  const files = [...new Set(fields.flatMap(({ file }) => file ?? []))]
  function name({ file, key, line, setting }: CitedField): string {
    if (line) return `${key} (line ${line}${files.length > 1 ? ` of ${file}` : ''})`
    const isAmbiguous = fields.some((other) => other.key === key && other.setting !== setting)
    return isAmbiguous ? `${key} (${inSentence(getParam(lab, setting).label)})` : key
  }
  const list = (wanted: CitedField['source']): string =>
    formatList(fields.filter(({ source }) => source === wanted).map(name))
  const subject = [entry, files.length === 1 && files[0]].filter(Boolean).join(' in ')
  const sentences = [
    [subject ? `Read from ${subject}` : 'Read from the file', list('file')],
    ['Left at the default', list('default')],
    ['Changed since the import', list('user')],
  ]
  return sentences.flatMap(([lead, keys]) => (keys ? `${lead}: ${keys}.` : [])).join(' ')
}

/** Cites the fields that gave a result's basis, in the order of their lines. A later reading overrides an earlier. */
export function citeResult(
  lab: AnyLab,
  { basis = {} }: BreakingPointResult,
  readings: readonly Reading[] = [],
): Citation | undefined {
  const cited = Object.entries(basis).flatMap(([setting, value]) => {
    const reading = readings.findLast(({ set }) => set[setting] !== undefined)
    return reading ? citeSetting(lab, reading, setting, value) : []
  })
  const files = cited.map(({ file }) => file ?? '').toSorted()
  const byPlace = Map.groupBy(cited, ({ file, key, line }) => JSON.stringify([file, line, key]))
  const fields = [...byPlace.values()]
    .map((same) => same.find(({ source }) => source === 'user') ?? same[0]!)
    .toSorted((a, b) => files.indexOf(a.file ?? '') - files.indexOf(b.file ?? '') || (a.line ?? 0) - (b.line ?? 0))
    .toSorted((a, b) => Number(!a.line) - Number(!b.line))
  return fields.length > 0 ? { fields, text: describeFields(lab, fields, nameEntry(readings)) } : undefined
}

/** Returns the name of the entry that a lab's importers read, if it has one. */
export const nameEntry = (readings: readonly Reading[]): string | undefined =>
  readings.map(({ names, wanted }) => wanted ?? names?.[0]).findLast((name) => name !== undefined)
