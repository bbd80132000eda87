import { isFields } from './fields.ts'
import type { Notice } from './notice.ts'

/** Normalises a snake_case, kebab-case or PascalCase key. */
export const camelCase = (key: string): string =>
  /^[A-Z]|[_-]/.test(key)
    ? key
        .replace(/[_-](\w)/g, (_, letter: string) => letter.toUpperCase())
        .replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())
    : key

/** `read` covers a scalar or a list of scalars, but not an object's fields. `handled` covers everything below a key. */
type Usage = 'read' | 'handled'
type Ledger = Map<object, Map<string, Usage>>

/** The ledger of the running `trackReads` call. Readers are synchronous, so imports cannot interleave. */
let ledger: Ledger | undefined

/** Records that a reader used a field. The key is in camelCase. */
export function recordUsage(holder: unknown, key: string, usage: Usage): void {
  if (!ledger || !isFields(holder)) return
  const keys = ledger.get(holder) ?? new Map<string, Usage>()
  if (keys.get(key) !== 'handled') keys.set(key, usage)
  ledger.set(holder, keys)
}

/** Keys that identify or select an entry instead of configuring it. */
const IDENTITY = new Set('name kind apiVersion @type metadata labels match matches domains host hosts paths'.split(' '))

const isNested = (value: unknown): boolean => isFields(value) || (Array.isArray(value) && value.some(isNested))

/** Lists the outermost paths that no reader used. List indices are omitted. */
function unreadPaths(value: unknown, prefix: string, used: Ledger): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => unreadPaths(item, prefix, used))
  if (!isFields(value)) return []
  return Object.entries(value).flatMap(([key, item]) => {
    const usage = used.get(value)?.get(camelCase(key))
    if (item === null || item === undefined || usage === 'handled' || IDENTITY.has(camelCase(key))) return []
    const path = prefix + key.slice(0, 60)
    if (!isNested(item)) return usage ? [] : [path]
    return usage || isEntered(item, used) ? unreadPaths(item, `${path}.`, used) : [path]
  })
}

const isEntered = (value: unknown, used: Ledger): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (used.has(value) || Object.values(value).some((item) => isEntered(item, used)))

/** Real scopes have fewer unread keys than this. The limit only bounds the length of a notice. */
export const MAX_LISTED_KEYS = 40

/** Returns the notice that lists the ignored keys of a scope, if there are any. */
export function describeIgnored(scope: string, keys: readonly string[]): readonly Notice[] {
  const all = [...new Set(keys)]
  const rest = all.length > MAX_LISTED_KEYS ? ` and ${all.length - MAX_LISTED_KEYS} more` : ''
  const text = `Ignored in ${scope}: ${all.slice(0, MAX_LISTED_KEYS).join(', ')}${rest}.`
  return all.length === 0 ? [] : [{ kind: 'ignored', text }]
}

/** The parts of a document that hold for one entry, by the name that notices use for them. */
export type Scopes = Readonly<Record<string, unknown>>

/** Runs a reader and lists the fields in `scopes` that it did not consume with `fieldOf` or a `FieldReader`. */
export function trackReads<T>(
  scopes: Scopes,
  read: () => T,
): { readonly result: T; readonly unread: readonly Notice[] } {
  const outer = ledger
  const used: Ledger = new Map()
  ledger = used
  try {
    const result = read()
    const unread = Object.entries(scopes).flatMap(([name, scope]) =>
      describeIgnored(name, unreadPaths(scope, '', used)),
    )
    return { result, unread }
  } finally {
    ledger = outer
  }
}

type Entry = { readonly notices: readonly Notice[] } | { readonly failed: string }

/** Runs a reader and adds the fields that it did not consume to the notices of each entry that it returns. */
export function accountFor<T extends Entry>(scopes: Scopes, read: () => readonly T[]): readonly T[] {
  const { result, unread } = trackReads(scopes, read)
  return result.map((entry) => ('notices' in entry ? { ...entry, notices: [...entry.notices, ...unread] } : entry))
}
