import type { Outcome } from '../../../kits/faults.ts'
import type { RequestEvent } from '../../../kits/requests/hooks.ts'

/** Request events plus the events specific to this lab. */
export type BreakerEvent =
  | RequestEvent
  /** A thread leaves the critical section. `job` encodes the call's row and the operation. */
  | { readonly type: 'leave'; readonly call: number; readonly job: number }
  | { readonly type: 'burst'; readonly calls: number }
  /** A manual call with an injected fault. */
  | { readonly type: 'single'; readonly fault: Outcome }
  /** A call whose path is recorded. */
  | { readonly type: 'tracked' }
  /** The breaker's timer and the manual overrides. */
  | { readonly type: 'timer' | 'reset' | 'force' | 'disable' }

/** Random streams. Retries use their own, so enabling them does not change first attempts. */
export const streams = [
  'arrivals',
  'service',
  'faults',
  'retries',
  'backoff',
  'retryService',
  'retryFaults',
  'recovery',
] as const

export type BreakerRandomStream = (typeof streams)[number]
