import type { GenericSchema } from 'valibot'
import type { StoreApi } from 'zustand'
import { salvage, summarizeProblems } from '../../../base/salvage.ts'
import { downloadText } from '../../ui/clipboard.ts'
import { isEmbedded } from '../session/embedded.ts'
import { showNotice } from '../session/session.ts'

type Entries = Readonly<Record<string, unknown>>

const isRecord = (value: unknown): value is Entries =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Scopes a storage key to the site's path, because several deployments can share one origin. */
export const toScopedKey = (key: string): string => `${key} ${new URL('.', document.baseURI).pathname}`

const local = (): Storage => localStorage

let cleared = false

/** Returns true if user data was cleared and the page is about to reload. */
export const isUserDataCleared = (): boolean => cleared

const CLEAR_SIGNAL_KEY = 'setpoint.forget'

/** Deletes this deployment's user data and reloads all its tabs at the home page. */
export function clearUserData(): void {
  storeText(toScopedKey(CLEAR_SIGNAL_KEY), 'now')
  clearThisTab()
}

/** Clears this tab when another tab clears user data. Otherwise it would write its state back. */
export const listenForDataClear = (): void =>
  addEventListener(
    'storage',
    ({ key, newValue }) => key === toScopedKey(CLEAR_SIGNAL_KEY) && newValue !== null && clearThisTab(),
  )

function clearThisTab(): void {
  cleared = true
  const isOurs = (name: string): boolean => {
    const [key = '', folder] = name.split(' ')
    return key.startsWith('setpoint.') && (folder === undefined || `${key} ${folder}` === toScopedKey(key))
  }
  try {
    for (const storage of [localStorage, sessionStorage]) {
      for (const name of Object.keys(storage).filter(isOurs)) storage.removeItem(name)
    }
  } catch {
    // Storage is unavailable, so there is nothing to clear.
  }
  history.replaceState(null, '', '#/')
  location.reload()
}

/** Reads a stored string. Returns undefined if it is missing or storage is unavailable. */
export function readStoredText(name: string, storage = local): string | undefined {
  if (isEmbedded) return undefined
  try {
    return storage().getItem(name) ?? undefined
  } catch {
    return undefined
  }
}

/** Stores a string. Returns false if storage is full or unavailable. */
export function storeText(name: string, text: string, storage = local): boolean {
  if (isEmbedded || cleared) return false
  try {
    storage().setItem(name, text)
    return true
  } catch {
    return false
  }
}

/** Parses JSON. Returns undefined if it is invalid. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown
  } catch {
    return undefined
  }
}

/**
 * Loads the valid stored data into a store and persists later changes, without overwriting other tabs' changes. If
 * `follow` is set, it merges their changes into this tab as they happen. Returns a function that reports whether the
 * current state is saved.
 */
export function persistStore<T extends object>(
  store: StoreApi<T>,
  key: string,
  schema: GenericSchema<unknown, Partial<T>>,
  follow?: (mine: T, stored: Partial<T>) => Partial<T>,
): () => boolean {
  const name = toScopedKey(key)
  // Fall back to the unscoped key that earlier releases used.
  const found = readStoredText(name) ?? readStoredText(key)
  const { value = {}, problems } = salvage(schema, tryParseJson(found ?? '{}'))
  // Damaged data is overwritten only after it has been copied.
  const canOverwrite = (): boolean => found === undefined || problems.length === 0 || quarantine(name, found)
  if (found !== undefined) {
    store.setState(value)
    if (canOverwrite()) storeText(name, JSON.stringify(value))
    if (problems.length > 0) reportDamage(key, found, problems)
  }
  let written = store.getState()
  store.subscribe((state) => {
    if (state === written || !canOverwrite()) return
    const stored = tryParseJson(readStoredText(name) ?? '{}')
    if (storeText(name, JSON.stringify(applyDiff(stored, written, state)))) written = state
  })
  addEventListener('storage', (event) => {
    if (event.key !== name || event.newValue === null) return
    const stored = salvage(schema, tryParseJson(event.newValue)).value
    if (!stored || !follow || isEmbedded) return
    const mine = store.getState()
    // Mark the state as written, or the tabs would echo it back and forth.
    written = { ...mine, ...follow(mine, stored) }
    store.setState(written, true)
  })
  return () => written === store.getState()
}

/** Copies damaged data to a key of its own, next to any earlier copies. Returns false if storage is full. */
function quarantine(name: string, text: string, copy = 1): boolean {
  const key = copy === 1 ? `${name} damaged` : `${name} damaged ${copy}`
  const existing = readStoredText(key)
  if (existing === undefined) return storeText(key, text)
  return existing === text || quarantine(name, text, copy + 1)
}

function reportDamage(key: string, original: string, problems: readonly string[]): void {
  showNotice(
    `Some saved data in ${key} is damaged.`,
    [...summarizeProblems(problems), 'Everything else was loaded. The original data stays in this browser.'],
    [{ label: 'Download original data', run: () => downloadText(`${key}.damaged.txt`, original) }],
  )
}

/** Applies the difference between `before` and `after` to the stored value. */
function applyDiff(stored: unknown, before: unknown, after: unknown): unknown {
  if (!isRecord(stored) || !isRecord(after)) return after
  const was: Entries = isRecord(before) ? before : {}
  const names = Object.keys({ ...was, ...after }).filter((name) => was[name] !== after[name])
  return {
    ...stored,
    ...Object.fromEntries(names.map((name) => [name, applyDiff(stored[name], was[name], after[name])])),
  }
}
