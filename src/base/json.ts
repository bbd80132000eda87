type Entries = Readonly<Record<string, unknown>>

export const isRecord = (value: unknown): value is Entries =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Parses JSON. Returns undefined if it is invalid. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown
  } catch {
    return undefined
  }
}

/** Whether two values have the same JSON, in any order of keys. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b || !a || !b || typeof a !== 'object' || typeof b !== 'object') return a === b
  return Object.keys({ ...a, ...b }).every((key) => isSameJson((a as Entries)[key], (b as Entries)[key]))
}

/** Three-way merge of one value: takes the copy that has changed since `base`, or `mine` if both have. */
export const pickChanged = <T>(mine: T, theirs: T, base: unknown): T => (isSameJson(mine, base) ? theirs : mine)

/** Three-way merge of nested records, field by field. `merge` resolves the fields that `theirs` has changed. */
export function mergeFields<T>(
  mine: T,
  theirs: T,
  base: unknown,
  merge: (mine: never, theirs: never, base: never) => unknown = mergeFields,
): T {
  if (isSameJson(theirs, base)) return mine
  if (!isRecord(mine) || !isRecord(theirs)) return pickChanged(mine, theirs, base) ?? theirs
  const entries = Object.keys({ ...theirs, ...mine }).map((key) => {
    // biome-ignore lint/plugin: Only the caller knows the type of the fields that its `merge` takes.
    const read = (copy: unknown) => (isRecord(copy) && Object.hasOwn(copy, key) ? copy[key] : undefined) as never
    return [key, isSameJson(read(theirs), read(base)) ? read(mine) : merge(read(mine), read(theirs), read(base))]
  })
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}
