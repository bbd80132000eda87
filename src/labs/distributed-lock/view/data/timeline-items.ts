import type { Millis } from '../../../../base/units.ts'

/** An interval on a client's or lock's timeline. An ongoing span ends at the current time. */
export interface TimelineSpan {
  readonly kind: number
  readonly client: number
  readonly resource: number
  /** The fencing token, or 0 if there is none. */
  readonly token: number
  readonly from: Millis
  readonly to: Millis
  readonly ongoing: boolean
}

/** A write that reached the storage. */
export interface TimelineWrite {
  readonly client: number
  readonly resource: number
  readonly token: number
  readonly sentAt: Millis
  readonly at: Millis
  /** Bit flags from `model/spans.ts`, such as `STALE`. */
  readonly flags: number
}
