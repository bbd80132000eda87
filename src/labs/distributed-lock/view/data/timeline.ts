import type { Millis } from '../../../../base/units.ts'
import { hasTokens } from '../../model/config.ts'
import { ASSUMED_HELD, GRANTED } from '../../model/spans.ts'
import type { LockWorld } from '../../model/world.ts'
import type { LockParams } from '../../params/index.ts'
import { describeStaleWrite, findOrphanedSpans, findStoredValues, isWithheld } from './harm.ts'
import { listWrites, spansBetween, type TimelineSpan } from './timeline-items.ts'

/** The usual time window of the Timeline view, the step in which it grows, and its maximum number of rows. */
const WINDOW: Millis = 12_000
const WINDOW_STEP: Millis = 4000
const MAX_CLIENT_ROWS = 16
const MAX_LOCK_ROWS = 4

/** The longer of the TTL and the work time if it does not fit in the usual window, otherwise 0. */
export function longHoldTime({ leaseDuration, service, ttl, workTime }: LockParams): Millis {
  const time = service === 'election' ? leaseDuration : Math.max(ttl, workTime)
  return time > WINDOW ? time : 0
}

/** Rounds a duration up in steps, so that an axis that follows it changes rarely. */
export function fitAxis(duration: Millis): Millis {
  let length = WINDOW_STEP
  while (length < duration) length += Math.max(WINDOW_STEP, length / 2)
  return length
}

/** The time window of the Timeline view. It grows to show a long hold whole, and is never much longer than the run. */
function holdersWindow(spans: readonly TimelineSpan[], params: LockParams, now: Millis): Millis {
  if (params.service === 'election') return Math.min(fitAxis(now), 4 * params.leaseDuration)
  const recent = spans.filter(({ from, kind, to }) => kind === GRANTED && now - to <= to - from)
  return fitAxis(Math.min(now, Math.max(WINDOW, ...recent.map(({ from, to }) => 2 * (to - from)))))
}

/** Builds the timeline of actual and assumed lock ownership. Of many clients, the latest holders come first. */
export function readHolders(world: LockWorld, params: LockParams, now: Millis) {
  const retained = spansBetween(world.spans, 0, now, now)
  const shown = holdersWindow(retained, params, now)
  const from = now > shown ? now - shown : 0
  const isShown = ({ to }: TimelineSpan): boolean => to >= from
  const spans = retained.filter(isShown)
  const writes = listWrites(world.writes)
  const holders = spans.filter(({ kind, resource }) => kind === ASSUMED_HELD && resource < MAX_LOCK_ROWS)
  const all = world.actors.map(({ lock }) => lock.number)
  const latest = [...new Set(holders.map(({ client }) => client).reverse())].slice(0, MAX_CLIENT_ROWS)
  const first = all.length > MAX_CLIENT_ROWS ? latest.sort((a, b) => a - b) : []
  const clients = [...new Set([...first, ...all])].slice(0, MAX_CLIENT_ROWS)
  return {
    now,
    from,
    to: from + shown,
    clients,
    clientCount: world.actors.length,
    locks: world.unfenced.slice(0, MAX_LOCK_ROWS).map((_, resource) => resource),
    resources: world.unfenced.length,
    isWithheld: isWithheld(world),
    tokens: hasTokens(params) && params.fencing !== 'none',
    spans: [...spans, ...findOrphanedSpans(spans, retained)],
    /** Whose value the storage holds. Empty if there are several resources. */
    values: world.unfenced.length === 1 ? findStoredValues(writes, now).filter(isShown) : [],
    staleWrite: describeStaleWrite(writes, from),
    writes: writes.filter(({ at, client }) => at >= from && clients.includes(client)),
  }
}

/** The spans and writes within a time window. `clients` and `locks` may be a selection. */
export type LockTimeline = ReturnType<typeof readHolders>
