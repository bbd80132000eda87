import type { Millis } from '../../../base/units.ts'
import { measureActivityRates } from '../../../kits/activity-log.ts'
import { OK, TIMEOUT } from '../../../kits/faults.ts'
import { HELD_BY_CALLER, HELD_BY_SERVICE, PROCESSING, QUEUED } from '../../../kits/requests/calls.ts'
import { type BreakerWorld, FALLBACK, REJECTED_BY_BREAKER, RETRIED, SENT } from '../model/world.ts'

/** Calls per second over the last second. `sent` counts the calls that passed the breaker. */
export type Traffic = Record<'sent' | 'retried' | 'succeeded' | 'timedOut' | 'failed' | 'fallback' | 'rejected', number>

const kinds: Readonly<Record<number, keyof Traffic>> = {
  [SENT]: 'sent',
  [RETRIED]: 'retried',
  [OK]: 'succeeded',
  [TIMEOUT]: 'timedOut',
  [FALLBACK]: 'fallback',
  [REJECTED_BY_BREAKER]: 'rejected',
}

/** Classifies a code of the activity log. */
export const kindOf = (code: number): keyof Traffic => kinds[code] ?? 'failed'

/** Measures the current traffic. It omits admissions and rejections that the breaker's new state would not make. */
export function measureTraffic({ audit, breaker, passing }: BreakerWorld, now: Millis): Traffic {
  const allows = audit.state === 'closed' || audit.state === 'disabled'
  const isOutdated = (what: number): boolean =>
    allows ? what === FALLBACK || what === REJECTED_BY_BREAKER : what === SENT
  const rates = measureActivityRates(passing, now, (what, at) => at >= breaker.since || !isOutdated(what))
  const traffic: Traffic = { sent: 0, retried: 0, succeeded: 0, timedOut: 0, failed: 0, fallback: 0, rejected: 0 }
  for (const [what, rate] of rates.entries()) traffic[kindOf(what)] += rate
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
