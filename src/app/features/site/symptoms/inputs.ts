import { parseInShownUnit } from '../../../../base/quantity-text.ts'
import { formatSetting } from '../../../../base/units.ts'
import { describeLimit, roundToValid, validRange } from '../../../../contract/range.ts'
import type { Symptom, SymptomField, SymptomInputs } from './symptom.ts'

/** The raw text of each field, by name. */
type FieldTexts = Readonly<Record<string, string>>

/** Reads the fields from a query string. Missing fields get their defaults. */
export function readFieldTexts({ fields }: Symptom, query: string): FieldTexts {
  const values = new URLSearchParams(query)
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [name, values.get(name) ?? String(field.default)]),
  )
}

/** Encodes inputs as a query string. */
export const serializeInputs = (inputs: SymptomInputs): string =>
  Object.entries(inputs)
    .map(([name, value]) => `${name}=${value}`)
    .join('&')

/** Returns the typed number in the field's unit, or NaN. */
const readNumber = ({ suffix }: SymptomField, text = ''): number => parseInShownUnit(text, suffix).value ?? NaN

/** Returns an error message unless the text is a number in the field's valid range. */
export function validateField(field: SymptomField, text = ''): string | undefined {
  const { min, max, step } = validRange(field)
  const value = readNumber(field, text)
  if (roundToValid(field, value) !== undefined && (step !== 1 || Number.isInteger(value))) return undefined
  const { message } = parseInShownUnit(text, field.suffix)
  if (message && /^\s*\d/.test(text)) return message
  const range = `Enter a ${step === 1 ? 'whole number' : 'number'} from ${formatSetting(min, '')} to ${formatSetting(max, '')}`
  const [, reason] = value < min || value > max ? describeLimit(field, value).split(' because ') : []
  return reason ? `${range}, because ${reason}.` : `${range}.`
}

/** Returns a notice if the value falls between two of the field's steps. */
export function describeRounding(field: SymptomField, text: string): string | undefined {
  const typed = readNumber(field, text)
  const value = roundToValid(field, typed) ?? typed
  return Object.is(value, typed)
    ? undefined
    : `Simulated as ${formatSetting(value, '')}, the nearest multiple of ${validRange(field).step}.`
}

/** Parses all fields, or explains why they cannot be simulated. Out-of-range values are never clamped. */
export function parseInputs(
  symptom: Symptom,
  texts: FieldTexts,
): { readonly inputs?: SymptomInputs; readonly error?: string } {
  const fields = Object.entries(symptom.fields)
  for (const [name, field] of fields) {
    const error = validateField(field, texts[name])
    if (error) return { error: `${field.label}: ${error}` }
  }
  const inputs = Object.fromEntries(
    fields.map(([name, field]) => [name, roundToValid(field, readNumber(field, texts[name])) as number]),
  )
  const error = symptom.findConflict?.(inputs)
  return error ? { error } : { inputs }
}
