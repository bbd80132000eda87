import type { StateLifecycle } from './algorithm.ts'

/** A key limit that is effectively unlimited. */
export const UNLIMITED_KEYS = 2147483647
const NONE = -1
const INITIAL_CAPACITY = 8
/** Fibonacci hashing multiplier: an odd number near 2³² divided by the golden ratio. */
const HASH_MULTIPLIER = 0x9e3779b1

/**
 * An LRU map from 32-bit integer keys to limiter state, as plain data. A new key reuses the least recently used slot
 * if that state is idle, so memory tracks the number of active keys. At `limit` keys, that slot is evicted even if it
 * is active.
 */
export interface KeyedStore<State> {
  readonly limit: number
  /** Hash table with linear probing, at most half full. Each entry is a slot index + 1, or 0 if empty. */
  table: Int32Array
  /** Key and LRU list links of each slot. */
  keys: Int32Array
  older: Int32Array
  newer: Int32Array
  readonly states: State[]
  oldest: number
  newest: number
  /** Eviction counts. Evicting an active key restores its quota too early. */
  idleEvictions: number
  activeEvictions: number
}

/** Creates an empty store for up to `limit` keys (at least 1). */
export const createKeyedStore = <State>(limit = UNLIMITED_KEYS): KeyedStore<State> => ({
  limit,
  table: new Int32Array(INITIAL_CAPACITY * 2),
  keys: new Int32Array(INITIAL_CAPACITY),
  older: new Int32Array(INITIAL_CAPACITY),
  newer: new Int32Array(INITIAL_CAPACITY),
  states: [],
  oldest: NONE,
  newest: NONE,
  idleEvictions: 0,
  activeEvictions: 0,
})

/** Returns a key's state, if present, without creating it or updating the LRU order. */
export function peekState<State>(keyed: KeyedStore<State>, key: number): State | undefined {
  const slot = slotOf(keyed, key)
  return slot === NONE ? undefined : keyed.states[slot]
}

/** Returns a key's state, creating it if needed, and marks it most recently used. */
export function getOrCreateState<Config, State>(
  lifecycle: StateLifecycle<Config, State>,
  config: Config,
  keyed: KeyedStore<State>,
  key: number,
  now: number,
): State {
  const { newest, states } = keyed
  if (newest !== NONE && keyed.keys[newest] === key) return states[newest] as State
  return getAndTouch(keyed, key) ?? insertKey(lifecycle, config, keyed, key, now)
}

/** Looks up a key and marks it most recently used. The key must not already be the newest. */
function getAndTouch<State>(keyed: KeyedStore<State>, key: number): State | undefined {
  const slot = slotOf(keyed, key)
  if (slot === NONE) return undefined
  moveToNewest(keyed, slot)
  return keyed.states[slot]
}

const homeOf = (key: number, table: number): number => (Math.imul(key, HASH_MULTIPLIER) >>> 7) & (table - 1)

function slotOf(keyed: KeyedStore<unknown>, key: number): number {
  const { table, keys } = keyed
  const mask = table.length - 1
  for (let position = homeOf(key, table.length); ; position = (position + 1) & mask) {
    const slot = (table[position] as number) - 1
    if (slot === NONE || keys[slot] === key) return slot
  }
}

/** Inserts a new key into an evicted or newly allocated slot. */
function insertKey<Config, State>(
  lifecycle: StateLifecycle<Config, State>,
  config: Config,
  keyed: KeyedStore<State>,
  key: number,
  now: number,
): State {
  const { states, oldest } = keyed
  const idle = oldest !== NONE && lifecycle.isIdle(config, states[oldest] as State, now)
  if (!idle && states.length < keyed.limit) {
    if (states.length === keyed.keys.length) grow(keyed)
    states.push(lifecycle.create(config, now))
    return assignSlot(keyed, key, states.length - 1)
  }
  if (idle) keyed.idleEvictions += 1
  else keyed.activeEvictions += 1
  removeFromTable(keyed, oldest)
  unlinkOldest(keyed)
  lifecycle.reset(config, states[oldest] as State, now)
  return assignSlot(keyed, key, oldest)
}

function assignSlot<State>(keyed: KeyedStore<State>, key: number, slot: number): State {
  keyed.keys[slot] = key
  addToTable(keyed, slot)
  append(keyed, slot)
  return keyed.states[slot] as State
}

function addToTable(keyed: KeyedStore<unknown>, slot: number): void {
  const { table, keys } = keyed
  const mask = table.length - 1
  let position = homeOf(keys[slot] as number, table.length)
  while (table[position] !== 0) position = (position + 1) & mask
  table[position] = slot + 1
}

/** Removes a slot from the hash table using backward-shift deletion. */
function removeFromTable(keyed: KeyedStore<unknown>, slot: number): void {
  const { table, keys } = keyed
  const mask = table.length - 1
  let gap = homeOf(keys[slot] as number, table.length)
  while (table[gap] !== slot + 1) gap = (gap + 1) & mask
  for (let position = (gap + 1) & mask; table[position] !== 0; position = (position + 1) & mask) {
    const home = homeOf(keys[(table[position] as number) - 1] as number, table.length)
    if (((position - home) & mask) < ((position - gap) & mask)) continue
    table[gap] = table[position] as number
    gap = position
  }
  table[gap] = 0
}

/** Moves a slot, which must not already be the newest, to the end of the LRU list. */
function moveToNewest(keyed: KeyedStore<unknown>, slot: number): void {
  const { older, newer, newest } = keyed
  const before = older[slot] as number
  const after = newer[slot] as number
  if (before === NONE) keyed.oldest = after
  else newer[before] = after
  older[after] = before
  older[slot] = newest
  newer[slot] = NONE
  newer[newest] = slot
  keyed.newest = slot
}

function unlinkOldest(keyed: KeyedStore<unknown>): void {
  const after = keyed.newer[keyed.oldest] as number
  keyed.oldest = after
  if (after === NONE) keyed.newest = NONE
  else keyed.older[after] = NONE
}

function append(keyed: KeyedStore<unknown>, slot: number): void {
  const { older, newer, newest } = keyed
  older[slot] = newest
  newer[slot] = NONE
  if (newest === NONE) keyed.oldest = slot
  else newer[newest] = slot
  keyed.newest = slot
}

function grow(keyed: KeyedStore<unknown>): void {
  const larger = (old: Int32Array): Int32Array => {
    const array = new Int32Array(old.length * 2)
    array.set(old)
    return array
  }
  keyed.keys = larger(keyed.keys)
  keyed.older = larger(keyed.older)
  keyed.newer = larger(keyed.newer)
  keyed.table = new Int32Array(keyed.table.length * 2)
  for (let slot = 0; slot < keyed.states.length; slot += 1) addToTable(keyed, slot)
}
