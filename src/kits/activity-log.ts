import { type CircularLog, createCircularLog, entryRow, oldest, push } from '../base/circular-log.ts'
import type { Millis } from '../base/units.ts'

/** A log of recent events, which lets views animate actual requests. */
export interface ActivityLog {
  readonly moves: CircularLog<{ readonly at: Float64Array; readonly what: Int32Array; readonly nth: Float64Array }>
  /** Number of events of each kind. */
  readonly counts: Float64Array
}

/** Maximum number of entries retained. */
const CAPACITY = 512
/** Default number of event kinds. */
const KINDS = 32
/** Views do not animate events older than this. */
const RECENT_WINDOW: Millis = 12_000

export const createActivityLog = (kinds = KINDS): ActivityLog => ({
  moves: createCircularLog({ at: new Float64Array(0), what: new Int32Array(0), nth: new Float64Array(0) }, CAPACITY),
  counts: new Float64Array(kinds),
})

/** Records an event. `kind` is a lab-defined code below the log's number of kinds. */
export function recordActivity({ counts, moves }: ActivityLog, kind: number, now: Millis): void {
  const row = push(moves)
  const nth = (counts[kind] as number) + 1
  counts[kind] = nth
  moves.at[row] = now
  moves.what[row] = kind
  moves.nth[row] = nth
}

/** Event kind, sequence number within that kind, and timestamp. */
export type ActivityEntry = readonly [what: number, nth: number, at: Millis]

/** Returns the entries of the last 12 s, newest first. */
export function recentActivity({ moves }: ActivityLog, now: Millis): readonly ActivityEntry[] {
  const found: ActivityEntry[] = []
  for (let index = moves.total - 1; index >= oldest(moves); index -= 1) {
    const row = entryRow(moves, index)
    const at = moves.at[row] as number
    if (now - at > RECENT_WINDOW) break
    found.push([moves.what[row] as number, moves.nth[row] as number, at])
  }
  return found
}

const SECOND: Millis = 1000

/** Returns the events per second of each kind, over the last second. `include` can exclude entries. */
export function measureActivityRates(
  { counts, moves }: ActivityLog,
  now: Millis,
  include: (kind: number, at: Millis) => boolean = () => true,
): Float64Array {
  const first = oldest(moves)
  // Under heavy load, the log holds less than a second.
  const held = first > 0 ? now - moves.at[entryRow(moves, first)]! : SECOND
  const weight = held > 0 && held < SECOND ? SECOND / held : 1
  const rates = new Float64Array(counts.length)
  for (let index = moves.total - 1; index >= first; index -= 1) {
    const row = entryRow(moves, index)
    if (now - moves.at[row]! >= SECOND) break
    if (include(moves.what[row]!, moves.at[row]!)) rates[moves.what[row]!]! += weight
  }
  return rates
}

/** A picture draws more events of one kind as a stream. */
const MAX_DRAWN_EVENTS = 48

/** Returns a function that gives one kind's events per second and its latest events, for a route in a picture. */
export function readFlows(log: ActivityLog, now: Millis) {
  const rates = measureActivityRates(log, now)
  const entries = recentActivity(log, now)
  return (kind: number) => ({
    rate: rates[kind]!,
    events: entries.filter(([what]) => what === kind).slice(0, MAX_DRAWN_EVENTS),
  })
}
