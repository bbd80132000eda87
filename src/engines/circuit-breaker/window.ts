import type { Millis } from '../../base/units.ts'
import type { BreakerConfig } from './policy.ts'

const FAILED = 1
const SLOW = 2
/** Counters per time bucket: calls, failures and slow calls. */
const COUNTS = 3
/** Start time of an unused bucket. It is finite so that the window remains serialisable. */
const NOT_STARTED: Millis = -Number.MAX_VALUE

/** Sliding window of call results: a ring buffer if count-based, or per-bucket counters if time-based. */
export interface ResultWindow {
  kind: 'calls' | 'time'
  /** Number of calls or buckets. `span` is the total duration of the buckets. */
  size: number
  span: Millis
  /** Totals over the whole window. */
  calls: number
  failures: number
  slow: number
  /** Count-based only: one byte of flags per result. Once full, the oldest is at `head`. */
  ring: Uint8Array
  head: number
  /** Time-based only: calls, failures and slow calls per bucket. Bucket n is stored at n modulo `size`. */
  buckets: Int32Array
  /** Duration of a bucket; 0 means a single bucket that never expires. */
  bucketLength: Millis
  /** Start time of bucket 0. Bucket n starts n lengths later, except with `withResult` alignment. */
  origin: Millis
  /** Start time of each bucket with `withResult` alignment; otherwise empty. */
  began: Millis[]
  /** Index of the newest bucket, which covers the time from `from` to `until`. */
  newest: number
  from: Millis
  until: Millis
}

const bucketAt = (window: ResultWindow, time: Millis): number =>
  window.bucketLength > 0 ? Math.floor((time - window.origin) / window.bucketLength) : 0

/** An empty window of the configured kind and size. */
export function createWindow(config: BreakerConfig, now: Millis): ResultWindow {
  const calls = config.window === 'calls'
  const buckets = calls ? 0 : config.windowBuckets
  const window: ResultWindow = {
    kind: config.window,
    size: calls ? config.windowCalls : buckets,
    span: calls ? 0 : config.windowTime,
    calls: 0,
    failures: 0,
    slow: 0,
    ring: new Uint8Array(calls ? config.windowCalls : 0),
    head: 0,
    buckets: new Int32Array(buckets * COUNTS),
    bucketLength: !calls && config.windowTime > 0 ? config.windowTime / config.windowBuckets : 0,
    origin: 0,
    began: new Array<Millis>(config.bucketAlignment === 'withResult' ? buckets : 0).fill(NOT_STARTED),
    newest: 0,
    from: 0,
    until: 0,
  }
  clearWindow(window, config, now)
  return window
}

function begin(window: ResultWindow, bucket: number): void {
  const endless = window.bucketLength === 0
  window.newest = bucket
  window.from = endless ? NOT_STARTED : window.origin + bucket * window.bucketLength
  window.until = endless ? Number.MAX_VALUE : window.origin + (bucket + 1) * window.bucketLength
}

/** Clears the window and realigns its buckets to `now` unless they are clock-aligned. */
export function clearWindow(window: ResultWindow, config: BreakerConfig, now: Millis): void {
  empty(window)
  window.head = 0
  if (window.kind === 'calls') return
  if (config.bucketAlignment !== 'onClock') window.origin = now
  begin(window, bucketAt(window, now))
  window.began.fill(NOT_STARTED)
  // With multiple buckets, the first starts at the first result. A single bucket starts now.
  if (window.began.length > 1) window.until = NOT_STARTED
  else if (window.began.length === 1) window.began[0] = now
}

function empty(window: ResultWindow): void {
  window.calls = 0
  window.failures = 0
  window.slow = 0
  window.buckets.fill(0)
}

/** Whether the window still matches the config, which can change during a run. */
const isCurrentShape = (window: ResultWindow, config: BreakerConfig): boolean =>
  window.kind === config.window &&
  (config.window === 'calls'
    ? window.size === config.windowCalls
    : window.size === config.windowBuckets &&
      window.span === config.windowTime &&
      window.began.length > 0 === (config.bucketAlignment === 'withResult'))

/**
 * Rebuilds the window for a new config. A count-based window retains its latest results; a time-based one starts empty.
 */
function resizeWindow(window: ResultWindow, config: BreakerConfig, now: Millis): void {
  const old = window.ring
  const oldest = window.calls === old.length ? window.head : 0
  const held = window.kind === 'calls' && config.window === 'calls' ? window.calls : 0
  Object.assign(window, createWindow(config, now))
  for (let i = Math.max(0, held - config.windowCalls); i < held; i += 1) {
    push(window, old[(oldest + i) % old.length] as number)
  }
}

function push(window: ResultWindow, flags: number): void {
  const { ring, head, size } = window
  if (window.calls === size) {
    const leaving = ring[head] as number
    window.failures -= leaving & FAILED
    window.slow -= leaving >> 1
  } else window.calls += 1
  ring[head] = flags
  window.failures += flags & FAILED
  window.slow += flags >> 1
  window.head = head + 1 === size ? 0 : head + 1
}

/** Advances a time-based window to `now` and subtracts the counts of expired buckets. */
export function rollWindow(window: ResultWindow, config: BreakerConfig, now: Millis): void {
  if (!isCurrentShape(window, config)) resizeWindow(window, config, now)
  if (window.kind === 'calls') return
  if (config.bucketAlignment === 'withResult') rollWithResult(window, now)
  else if (now < window.until) return
  else if (isInterval(window, config)) {
    if (now > window.until) clearWindow(window, config, now)
  } else roll(window, bucketAt(window, now))
}

function roll(window: ResultWindow, target: number): void {
  if (target <= window.newest) return
  const count = window.size
  const passed = target - window.newest
  begin(window, target)
  if (passed >= count) empty(window)
  else for (let i = 0; i < passed; i += 1) drop(window, (target - i) % count)
}

/** Expires buckets that are at least `span` old, and starts a new bucket once the newest has ended. */
function rollWithResult(window: ResultWindow, now: Millis): void {
  const { began, bucketLength, size, span } = window
  for (let slot = 0; slot < size; slot += 1) {
    if (now - (began[slot] as number) < span) continue
    drop(window, slot)
    began[slot] = NOT_STARTED
  }
  if (now < window.until) return
  window.newest += 1
  window.from = now
  window.until = now + bucketLength
  began[window.newest % size] = now
}

/**
 * Whether the window is a gobreaker-style interval, which restarts on first use after it ends (never, if its length is
 * 0).
 */
export const isInterval = (window: ResultWindow, config: BreakerConfig): boolean =>
  config.bucketAlignment === 'onClosing' && window.size === 1

/** Whether an interval has ended before `now`, so that the next use begins another. */
export const hasIntervalExpired = (window: ResultWindow, config: BreakerConfig, now: Millis): boolean =>
  window.kind === 'time' && isCurrentShape(window, config) && isInterval(window, config) && now > window.until

/** Whether `time` falls inside the window as last advanced. */
export function isInWindow(window: ResultWindow, time: Millis): boolean {
  if (window.began.length > 0) return window.began.some((began) => began > NOT_STARTED && time >= began)
  return bucketAt(window, time) > window.newest - window.size
}

function drop(window: ResultWindow, slot: number): void {
  const { buckets } = window
  const at = slot * COUNTS
  window.calls -= buckets[at] as number
  window.failures -= buckets[at + 1] as number
  window.slow -= buckets[at + 2] as number
  buckets[at] = 0
  buckets[at + 1] = 0
  buckets[at + 2] = 0
}

/** Counts an arriving call for rates whose denominator is arrivals. Requires a time-based window. */
export function addArrival(window: ResultWindow, config: BreakerConfig, now: Millis): void {
  rollWindow(window, config, now)
  add(window, now, 1, 0, 0)
}

/** Adds a result to the window, unless it belongs to a time bucket that has already expired. */
export function addResult(
  window: ResultWindow,
  config: BreakerConfig,
  admitted: Millis,
  now: Millis,
  failed: boolean,
  slow: boolean,
): void {
  rollWindow(window, config, now)
  if (window.kind === 'calls') push(window, (failed ? FAILED : 0) + (slow ? SLOW : 0))
  else {
    const calls = config.rateOver === 'results' ? 1 : 0
    add(window, config.bucketOf === 'admission' ? admitted : now, calls, failed ? 1 : 0, slow ? 1 : 0)
  }
}

function add(window: ResultWindow, time: Millis, calls: number, failures: number, slow: number): void {
  const { buckets, size: count, newest } = window
  const bucket = time >= window.from ? newest : bucketAt(window, time)
  if (bucket <= newest - count || bucket < 0) return
  const at = (bucket % count) * COUNTS
  buckets[at] = (buckets[at] as number) + calls
  buckets[at + 1] = (buckets[at + 1] as number) + failures
  buckets[at + 2] = (buckets[at + 2] as number) + slow
  window.calls += calls
  window.failures += failures
  window.slow += slow
}
