import type { Millis } from '../../../base/units.ts'

export type SpanKind = 'server' | 'client' | 'producer' | 'consumer' | 'internal'

export interface SpanReference {
  readonly trace: string
  readonly id: string
}

/** The values of the attributes that the import reads. All others are dropped when a file is read. */
export type Attributes = Record<string, string | undefined>

/** A span of any of the formats. */
export interface Span extends SpanReference {
  /** Empty for a root span. */
  readonly parent: string
  readonly service: string
  readonly namespace: string | undefined
  readonly name: string
  readonly kind: SpanKind
  /** Since the epoch, by the clock of its host. NaN if it was not recorded. */
  readonly start: Millis
  /** NaN if it was not recorded. */
  readonly duration: Millis
  readonly isError: boolean
  /** OpenTracing's FOLLOWS_FROM: its parent does not depend on its result. */
  readonly isFollower?: boolean
  readonly attributes: Readonly<Attributes>
  /** The spans that caused this one without being its parent. */
  readonly links: readonly SpanReference[]
}

export type JsonObject = Readonly<Record<string, unknown>>

/** A trace file that cannot be read. The message is for the user. */
export class TraceError extends Error {}

export const UNKNOWN_SERVICE = 'unknown_service'
export const NO_LINKS: readonly SpanReference[] = []

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const objectOf = (value: unknown): JsonObject => (isObject(value) ? value : {})

/** Returns the entries of a list that may be absent. `key` names it in the error. */
export function objectsOf(value: unknown, key: string): readonly JsonObject[] {
  if (value === undefined || value === null) return []
  if (Array.isArray(value) && value.every(isObject)) return value
  throw new TraceError(`“${key}” must be a list of objects.`)
}

export const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''

/** Hexadecimal ids ignore case and leading zeros, so an id of zeros is empty. Tempo's base64 ids stay as they are. */
export function idOf(value: unknown): string {
  const text = textOf(value)
  if (!/^0|[A-F]/.test(text)) return text
  return /^[\da-f]*$/i.test(text) ? text.replace(/^0+/, '').toLowerCase() : text
}

/** Reads an id that every span must have. */
export function requireId(value: unknown, key: string): string {
  if (textOf(value) === '') throw new TraceError(`A span has no “${key}”.`)
  return idOf(value)
}

/** Converts a number or decimal string with `perMilli` units in a millisecond. Returns NaN if it is absent. */
export function timeOf(value: unknown, perMilli: number, key: string): Millis {
  if (value === undefined || value === null || value === '') return Number.NaN
  const time = typeof value === 'string' || typeof value === 'number' ? Number(value) : Number.NaN
  if (Number.isFinite(time)) return time / perMilli
  throw new TraceError(`The “${key}” of a span must be a number of ${perMilli === 1000 ? 'micro' : 'nano'}seconds.`)
}

const KINDS: readonly SpanKind[] = ['server', 'client', 'producer', 'consumer']

/** Reads `client`, `CLIENT` or `SPAN_KIND_CLIENT`. */
export function kindOf(value: unknown): SpanKind {
  const text = textOf(value).toLowerCase()
  return KINDS.find((kind) => text.endsWith(kind)) ?? 'internal'
}
