import type { Millis } from '../../../../base/units.ts'
import { OPEN, ringIndexes, type SpanLog, spanIndexes, type WriteLog } from '../../model/spans.ts'

/** Returns the spans that overlap a time window, oldest first. An ongoing span ends now. */
export const spansBetween = (log: SpanLog, from: Millis, to: Millis, now: Millis) =>
  spanIndexes(log)
    .filter((at) => (log.to[at] === OPEN ? now : log.to[at]!) >= from && log.from[at]! <= to)
    .map((at) => ({
      kind: log.kind[at]!,
      client: log.client[at]!,
      resource: log.resource[at]!,
      /** The fencing token, or 0 if there is none. */
      token: log.token[at]!,
      from: log.from[at]!,
      to: log.to[at] === OPEN ? now : log.to[at]!,
      ongoing: log.to[at] === OPEN,
    }))

/** Returns the retained writes that reached the storage, oldest first. */
export const listWrites = (log: WriteLog) =>
  ringIndexes(log).map((at) => ({
    client: log.client[at]!,
    resource: log.resource[at]!,
    token: log.token[at]!,
    sentAt: log.sentAt[at]!,
    at: log.at[at]!,
    /** Bit flags from `model/spans.ts`, such as `STALE`. */
    flags: log.flags[at]!,
  }))

export type TimelineSpan = ReturnType<typeof spansBetween>[number]
export type TimelineWrite = ReturnType<typeof listWrites>[number]
