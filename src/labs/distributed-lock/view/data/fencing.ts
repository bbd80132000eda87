import type { Millis } from '../../../../base/units.ts'
import { isHolding } from '../../../../engines/lock/client.ts'
import type { FencingRule } from '../../../../engines/lock/storage.ts'
import { hasTokens } from '../../model/config.ts'
import { ASSUMED_HELD, ringIndexes, STALE, spanIndexes, type WriteLog } from '../../model/spans.ts'
import type { LockWorld } from '../../model/world.ts'
import type { LockParams } from '../../params/index.ts'
import { fitAxis, type LockTimeline, longHoldTime, spansBetween, writesBetween } from './timeline.ts'

/** The timeline excerpt that compares fenced and unfenced storage. */
export interface FencingTimeline extends LockTimeline {
  readonly rule: FencingRule
  readonly ttl: Millis
  /** Whether the excerpt shows a paused holder, a stale write or neither. */
  readonly incident: 'none' | 'paused' | 'staleWrite'
  readonly resource: number
}

/** The minimum duration of the excerpt. */
const WINDOW: Millis = 5000
/** The minimum time for which a stale write stays on screen. */
const RETENTION: Millis = 12_000
const LEAD_IN: Millis = 300
const LEAD_OUT: Millis = 700
/** The maximum number of clients shown. Those involved in the incident come first. */
const MAX_ROWS = 3

/** Returns the buffer index of the latest stale write within `retention`, or −1. */
function lastStale(log: WriteLog, now: Millis, retention: Millis): number {
  return (
    ringIndexes(log).findLast(
      (at) => ((log.flags[at] as number) & STALE) !== 0 && now - (log.at[at] as Millis) < retention,
    ) ?? -1
  )
}

/** When the client last started holding a lock with this token, at or before `until`. */
function holdingSince(world: LockWorld, client: number, token: number, until: Millis): Millis {
  const { spans } = world
  const found = spanIndexes(spans).findLast(
    (at) =>
      spans.kind[at] === ASSUMED_HELD &&
      spans.client[at] === client &&
      spans.token[at] === token &&
      (spans.from[at] as Millis) <= until,
  )
  return found === undefined ? until - WINDOW : (spans.from[found] as Millis)
}

/** Selects the timeline around a paused holder or recent stale write, or else the last few seconds. */
export function readFencing(world: LockWorld, params: LockParams, now: Millis): FencingTimeline {
  const { writes, actors } = world
  const stale = lastStale(writes, now, Math.max(RETENTION, 3 * longHoldTime(params)))
  const waits = actors.find(({ lock, pausedUntil }) => isHolding(lock) && now < pausedUntil)
  const common = {
    now,
    resources: world.unfenced.length,
    tokens: hasTokens(params),
    rule: params.fencing,
    ttl: params.service === 'election' ? params.leaseDuration : params.ttl,
  }
  const recent = Math.max(WINDOW, Math.min(fitAxis(now), longHoldTime(params)))
  let from = now > recent ? now - recent : 0
  let to = from + recent
  let incident: FencingTimeline['incident'] = 'none'
  let first = 0
  let resource = 0
  if (waits) {
    const { number, token } = waits.lock
    incident = 'paused'
    first = number
    resource = waits.lock.resource
    from = holdingSince(world, number, token, now) - LEAD_IN
    to = Math.max(waits.pausedUntil + LEAD_OUT, from + WINDOW)
  } else if (stale >= 0) {
    incident = 'staleWrite'
    first = writes.client[stale] as number
    resource = writes.resource[stale] as number
    from = holdingSince(world, first, writes.token[stale] as number, writes.sentAt[stale] as Millis) - LEAD_IN
    to = Math.max((writes.at[stale] as Millis) + LEAD_OUT, from + WINDOW)
  }
  const end = to < now ? to : now
  const spans = spansBetween(world.spans, from, end, now).filter((span) => span.resource === resource)
  const written = writesBetween(writes, from, end).filter((write) => write.resource === resource)
  const busy = [
    first,
    ...spans
      .filter(({ kind }) => kind === ASSUMED_HELD)
      .map(({ client }) => client)
      .reverse(),
  ]
  const others = actors.map(({ lock }) => lock.number)
  const clients = [...new Set([...busy, ...others])].filter((client) => client > 0).slice(0, MAX_ROWS)
  return { ...common, from, to, incident, resource, clients, spans, writes: written }
}
