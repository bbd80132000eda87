import { formatNumber } from '../base/units.ts'

/** Maximum number of characters quoted from untrusted text. */
const MAX_QUOTE_LENGTH = 24
/** Maximum number of errors listed individually. The rest are counted. */
const MAX_NAMED = 4

const words = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine', 'Ten']

/** Where a scenario came from, as named in notices. */
export type ScenarioSource = 'link' | 'file' | 'scenario'

/**
 * Formats an untrusted value for a message. Strings are quoted, truncated, and stripped of control and bidirectional
 * characters.
 */
export function quoteUntrusted(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (typeof value !== 'string') return value === null || value === undefined ? 'nothing' : 'a list or object'
  const plain = value.slice(0, 4 * MAX_QUOTE_LENGTH).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '')
  const characters = [...plain]
  const cut = characters.length > MAX_QUOTE_LENGTH || plain.length < value.length - MAX_QUOTE_LENGTH
  return `“${characters.slice(0, MAX_QUOTE_LENGTH).join('')}${cut ? '…' : ''}”`
}

/** Summarises validation errors. The first sentence gives their count and can serve as a title. */
export function validationNotice(errors: readonly string[], source: ScenarioSource): string {
  const count = errors.length
  const parts = count === 1 ? `part of this ${source} was` : `parts of this ${source} were`
  const title = `${words[count] ?? count} ${parts} not valid.`
  const named =
    count > MAX_NAMED
      ? [...errors.slice(0, MAX_NAMED - 1), `${count - MAX_NAMED + 1} more were corrected or ignored`]
      : errors
  const text = named.join('; ')
  return `${title} ${text.charAt(0).toUpperCase()}${text.slice(1)}. Everything else was loaded.`
}

/** Returns the notice for a scenario that was saved under another version of the lab's model (`semantics`). */
export const changedModelNotice = (source: ScenarioSource, isFromNewerModel: boolean): string =>
  `Results may differ from when this ${source} was created. ${
    isFromNewerModel
      ? 'It was created with a newer version of this lab.'
      : 'The model of this lab has been corrected since, as the changelog describes.'
  }`

/** Returns a warning that lists a file's unknown fields. */
export function ignoredFieldsNotice(names: readonly string[]): string {
  const listed = names.slice(0, MAX_NAMED).map(quoteUntrusted).join(', ')
  const rest = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : ''
  return `Ignored the unknown ${names.length === 1 ? 'field' : 'fields'} ${listed}${rest}.`
}

/** The notice for a scenario whose format is newer than this version supports. */
export const newerFormatNotice = (source: ScenarioSource): string =>
  `This ${source} comes from a newer version of Setpoint. Only the supported settings were loaded.`

/** The error for an input that exceeds a size limit, given in characters. */
export const sizeLimitNotice = (limit: number): string =>
  `The input is longer than the limit of ${formatNumber(limit)} characters.`
