import type { Millis } from '../../base/units.ts'
import { timeoutAt } from '../../engines/deadline.ts'
import { type CallSettings, hasRetries, resolveCallSettings, retryDelay, retryLimit } from './settings.ts'

/** Settings for a chain of `depth` services. `patience` is the user's timeout. */
export interface ChainSettings extends CallSettings {
  readonly rules: string
  readonly depth: number
  readonly patience: Millis
}

/** A service's worst-case duration over all attempts, compared with its caller's timeout. */
export interface WorstCaseDuration {
  readonly name: string
  readonly attempts: number
  readonly timeout: Millis
  readonly worst: Millis
  readonly allowed: Millis
  /**
   * Whether the worst case ends before the caller times out. A tie counts only with deadline propagation, because the
   * caller's timer starts first.
   */
  readonly fits: boolean
}

/** Names the services A, B and C. Longer chains use B1, B2 and so on. */
export const serviceName = (service: number, depth: number): string =>
  service === 0 ? 'A' : service === depth - 1 ? 'C' : depth > 3 ? `B${service}` : 'B'

/** Computes each calling service's worst case: every attempt times out, with maximum backoff in between. */
export function computeWorstCaseDurations(params: ChainSettings): readonly WorstCaseDuration[] {
  const rules = resolveCallSettings(params)
  return Array.from({ length: params.depth - 1 }, (_, service) => {
    const retries = hasRetries(rules) ? retryLimit(rules, service, params.depth - 1) : 0
    const timeout = timeoutAt(rules, service)
    let waits = 0
    for (let retry = 1; retry <= retries; retry += 1) waits += retryDelay(rules, retry, 0)
    // If timeouts are not retried, other failures can still arrive just before each timeout.
    const worst = rules.perAttempt ? Math.min(rules.totalTimeout || Infinity, (retries + 1) * timeout + waits) : timeout
    const allowed = service === 0 ? params.patience : timeoutAt(rules, service - 1)
    return {
      name: serviceName(service, params.depth),
      attempts: retries + 1,
      timeout,
      worst,
      allowed,
      fits: worst < allowed || (worst === allowed && rules.passesDeadline),
    }
  })
}
