import { tryParseJson } from '../../base/json.ts'
import { isBookmark } from './bookmark.ts'
import { compressText, decompressText } from './packing.ts'
import { MAX_BOOKMARKS, type Sequence, UNTITLED } from './sequence.ts'

const VERSION = 1

/** The readable portion of a sequence, with one message per error. */
export interface SequenceReadResult {
  readonly sequence: Sequence
  readonly errors: readonly string[]
}

/** Validates a sequence from a file, link or storage. Returns undefined if the value is not a sequence. */
export function parseSequence(value: unknown): SequenceReadResult | undefined {
  const { title, moments } = (value ?? {}) as Readonly<Record<string, unknown>>
  const hasTitle = typeof title === 'string'
  if (!Array.isArray(moments) || !(hasTitle || moments.some(isBookmark))) return undefined
  const read: readonly unknown[] = moments.slice(0, MAX_BOOKMARKS)
  const errors = read.flatMap((item, index) =>
    isBookmark(item) ? [] : [`Bookmark ${index + 1} is damaged and was skipped.`],
  )
  if (moments.length > MAX_BOOKMARKS) errors.push(`Only the first ${MAX_BOOKMARKS} bookmarks were read.`)
  if (!hasTitle) errors.push('The title is damaged and was replaced.')
  return { sequence: { title: hasTitle ? title : UNTITLED, moments: read.filter(isBookmark) }, errors }
}

/** A sequence as a JSON file. */
export const serializeSequenceFile = (sequence: Sequence): string =>
  `${JSON.stringify({ setpointSequence: VERSION, ...sequence }, undefined, 2)}\n`

/** Parses the output of `serializeSequenceFile`. Returns undefined for other text. */
export function readSequenceFile(text: string): SequenceReadResult | undefined {
  const file = (tryParseJson(text) ?? {}) as Readonly<Record<string, unknown>>
  return file['setpointSequence'] === VERSION ? parseSequence(file) : undefined
}

/** Encodes a sequence as a URL fragment. Each bookmark is one ASCII line, so the first ones survive truncation. */
export function encodeSequenceLink({ title, moments }: Sequence): string {
  const lines = [title, ...moments].map((part) => JSON.stringify(part)).join('\n')
  const ascii = lines.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
  return `/present?sequence=${compressText(ascii)}`
}

/** Parses the output of `encodeSequenceLink`. Returns undefined if nothing is recoverable. Never throws. */
export function readSequenceLink(link: string): SequenceReadResult | undefined {
  const { text, whole } = decompressText(/[?&]sequence=([\w-]*)/.exec(link)?.[1] ?? '')
  const [title, ...moments] = text.split('\n').map(tryParseJson)
  const read = parseSequence({ title, moments })
  return read && !whole ? { ...read, errors: [...read.errors, 'The end of the link is missing.'] } : read
}
