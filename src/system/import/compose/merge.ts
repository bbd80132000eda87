import { type Fields, isFields } from '../../../formats/syntax/fields.ts'
import { itemsOf } from '../../../formats/syntax/source.ts'

export const MERGE_TAGS = ['!reset', '!override']

/** The keys of a service that Compose accepts both as a mapping and as a list of `name` or `name=value`. */
const MAPPINGS = ['environment', 'labels', 'depends_on', 'networks']
/** The lists that an override replaces. It appends to all others. */
const COMMANDS = ['command', 'entrypoint', 'test']

export const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''

/** Reads either form of a mapping. A name without a value maps to null. */
export function mappingOf(value: unknown): Fields {
  if (isFields(value)) return value
  return Object.fromEntries(
    itemsOf(value).map((item) => {
      const [name = '', ...rest] = textOf(item).split('=')
      return [name, rest.length > 0 ? rest.join('=') : null]
    }),
  )
}

export const mapValues = (fields: Fields, change: (value: unknown, key: string) => unknown): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, change(value, key)]))

const omit = (fields: Fields, matches: (key: string) => boolean): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([key]) => !matches(key)))

const hasTag = (value: unknown, tag: string): boolean => isFields(value) && tag in value

/** Writes a service's mappings in their long form, so that they merge by name. */
export const normalize = (service: Fields): Fields =>
  mapValues(service, (value, key) => (MAPPINGS.includes(key) ? mappingOf(value) : value))

/** Compose ignores the tags within an `!override`. */
function unwrap(value: unknown): unknown {
  if (!isFields(value)) return value
  const tag = MERGE_TAGS.find((own) => own in value)
  return tag ? unwrap(value[tag]) : mapValues(value, unwrap)
}

/** A repeated item keeps its first place. */
const distinct = (items: readonly unknown[]): readonly unknown[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
]

/** Returns what a file itself sets: without its `!reset` entries, and with the values of `!override`. */
export function untag(value: unknown): unknown {
  if (!isFields(value)) return value
  if ('!override' in value) return unwrap(value)
  return mapValues(
    omit(value, (key) => key === '!reset' || hasTag(value[key], '!reset')),
    untag,
  )
}

/** Removes from `base` what `tagged` resets or overrides. */
export function removeTagged(base: Fields, tagged: unknown): Fields {
  if (!isFields(tagged)) return base
  const kept = omit(base, (key) => MERGE_TAGS.some((tag) => tag in tagged || hasTag(tagged[key], tag)))
  return mapValues(kept, (value, key) => (isFields(value) ? removeTagged(value, tagged[key]) : value))
}

/** Merges settings by Compose's rules. `parent` is the key that holds them. */
export function merge(base: Fields, own: Fields, parent = ''): Fields {
  const merged = mapValues(own, (value, key) => {
    const old = Object.hasOwn(base, key) ? base[key] : undefined
    if (isFields(old) && isFields(value)) return merge(old, value, key)
    if (parent === 'environment' || COMMANDS.includes(key)) return value
    return Array.isArray(old) && Array.isArray(value) ? distinct([...old, ...value]) : (value ?? old ?? null)
  })
  return { ...base, ...merged }
}
