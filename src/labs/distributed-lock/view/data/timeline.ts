import type { Millis } from '../../../../base/units.ts'
import { hasTokens } from '../../model/config.ts'
import {
  ASSUMED_HELD,
  GRANTED,
  OPEN,
  ringIndexes,
  type SpanLog,
  spanIndexes,
  type WriteLog,
} from '../../model/spans.ts'
import type { LockWorld } from '../../model/world.ts'
import type { LockParams } from '../../params/index.ts'
import { describeStaleWrite, findOrphanedSpans, findStoredValues, type StaleWrite } from './harm.ts'
import type { TimelineSpan, TimelineWrite } from './timeline-items.ts'

/** The spans and writes within a time window. */
export interface LockTimeline {
  readonly now: Millis
  readonly from: Millis
  readonly to: Millis
  readonly clients: readonly number[]
  readonly resources: number
  readonly tokens: boolean
  readonly spans: readonly TimelineSpan[]
  readonly writes: readonly TimelineWrite[]
}

/** The data of the Timeline view. `clients` and `locks` may be a selection. */
export interface HoldersTimeline extends LockTimeline {
  readonly locks: readonly number[]
  readonly clientCount: number
  /** Whose value the storage holds. Empty if there are several resources. */
  readonly values: readonly TimelineSpan[]
  readonly staleWrite: StaleWrite | undefined
}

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

/** Returns the spans that overlap a time window, oldest first. */
export function spansBetween(log: SpanLog, from: Millis, to: Millis, now: Millis): TimelineSpan[] {
  return spanIndexes(log).flatMap((at): TimelineSpan[] => {
    const goesOn = log.to[at] === OPEN
    const end = goesOn ? now : (log.to[at] as Millis)
    if (end < from || (log.from[at] as Millis) > to) return []
    return [
      {
        kind: log.kind[at] as number,
        client: log.client[at] as number,
        resource: log.resource[at] as number,
        token: log.token[at] as number,
        from: log.from[at] as Millis,
        to: end,
        ongoing: goesOn,
      },
    ]
  })
}

/** Returns the writes that were in flight during a time window, oldest first. */
export function writesBetween(log: WriteLog, from: Millis, to: Millis): TimelineWrite[] {
  return ringIndexes(log).flatMap((at): TimelineWrite[] => {
    if ((log.at[at] as Millis) < from || (log.sentAt[at] as Millis) > to) return []
    return [
      {
        client: log.client[at] as number,
        resource: log.resource[at] as number,
        token: log.token[at] as number,
        sentAt: log.sentAt[at] as Millis,
        at: log.at[at] as Millis,
        flags: log.flags[at] as number,
      },
    ]
  })
}

/** Builds the timeline of actual and assumed lock ownership. Of many clients, the latest holders come first. */
export function readHolders(world: LockWorld, params: LockParams, now: Millis): HoldersTimeline {
  const retained = spansBetween(world.spans, 0, now, now)
  const shown = holdersWindow(retained, params, now)
  const from = now > shown ? now - shown : 0
  const isShown = ({ to }: TimelineSpan): boolean => to >= from
  const spans = retained.filter(isShown)
  const writes = writesBetween(world.writes, 0, now)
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
    tokens: hasTokens(params) && params.fencing !== 'none',
    spans: [...spans, ...findOrphanedSpans(spans, retained)],
    values: world.unfenced.length === 1 ? findStoredValues(writes, now).filter(isShown) : [],
    staleWrite: describeStaleWrite(writes, from),
    writes: writes.filter(({ at, client }) => at >= from && clients.includes(client)),
  }
}
