import type { Millis } from '../../../base/units.ts'
import { recentActivity } from '../../../kits/activity-log.ts'
import { OK, TIMEOUT } from '../../../kits/faults.ts'
import { HELD_BY_CALLER, HELD_BY_SERVICE, PROCESSING, QUEUED } from '../../../kits/requests/calls.ts'
import { type BreakerWorld, FALLBACK, REJECTED_BY_BREAKER, RETRIED, SENT } from '../model/world.ts'

/** Calls per second over the last second. `sent` counts the calls that passed the breaker. */
export type Traffic = Record<'sent' | 'retried' | 'succeeded' | 'timedOut' | 'failed' | 'fallback' | 'rejected', number>

const WINDOW: Millis = 1000

const kinds: Readonly<Record<number, keyof Traffic>> = {
  [SENT]: 'sent',
  [RETRIED]: 'retried',
  [OK]: 'succeeded',
  [TIMEOUT]: 'timedOut',
  [FALLBACK]: 'fallback',
  [REJECTED_BY_BREAKER]: 'rejected',
}

/** Measures the current traffic. It omits admissions and rejections that the breaker's new state would not make. */
export function measureTraffic({ audit, breaker, passing }: BreakerWorld, now: Millis): Traffic {
  const entries = recentActivity(passing, now)
  const oldest = entries.at(-1)?.[2] ?? now
  // Under heavy load, the log holds less than a second.
  const isTruncated = passing.moves.total > entries.length && entries.length === passing.moves.capacity
  const span = isTruncated ? Math.max(1, Math.min(WINDOW, now - oldest)) : WINDOW
  const allows = audit.state === 'closed' || audit.state === 'disabled'
  const traffic: Traffic = { sent: 0, retried: 0, succeeded: 0, timedOut: 0, failed: 0, fallback: 0, rejected: 0 }
  for (const [what, , at] of entries) {
    if (now - at >= WINDOW) break
    const kind = kinds[what] ?? 'failed'
    const isOutdated = at < breaker.since && (allows ? kind === 'fallback' || kind === 'rejected' : kind === 'sent')
    if (!isOutdated) traffic[kind] += WINDOW / span
  }
  return traffic
}

/** Work at the backend that no caller will use. */
export interface WastedWork {
  /** Queued calls whose callers have timed out. */
  readonly expired: number
  /** Busy workers that will finish after their caller's timeout. */
  readonly wasted: number
}

export function countWastedWork({ requests: { calls } }: BreakerWorld): WastedWork {
  let expired = 0
  let wasted = 0
  for (let row = 0; row < calls.generation.length; row += 1) {
    const held = calls.held[row]!
    if ((held & HELD_BY_SERVICE) === 0) continue
    if (calls.phase[row] === QUEUED && (held & HELD_BY_CALLER) === 0) expired += 1
    if (calls.phase[row] === PROCESSING && calls.responseAt[row]! > calls.deadline[row]!) wasted += 1
  }
  return { expired, wasted }
}
