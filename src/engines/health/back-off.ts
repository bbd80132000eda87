import type { Millis } from '../../base/units.ts'

export interface BackOffConfig {
  /** Delay before the second restart. The first restart is immediate, and each later delay doubles. */
  readonly initial: Millis
  readonly max: Millis
}

/** The kubelet's CrashLoopBackOff: 10 s doubling up to 5 min, reset after 10 min of uptime. */
export const backOffDefaults: BackOffConfig = { initial: 10_000, max: 300_000 }

/** Restart backoff state of a container. */
export interface BackOff {
  /** Current delay; 0 before the first restart. */
  wait: Millis
  /** Time of the last restart. */
  since: Millis
}

export const createBackOff = (now: Millis): BackOff => ({ wait: 0, since: now })

/** The uptime after which the kubelet resets the backoff, whatever its maximum (`HasExpiredFunc` in `kubelet.go`). */
const RESET_AFTER: Millis = 600_000

const hasExpired = ({ since }: BackOff, exited: Millis): boolean => exited - since > RESET_AFTER

/** Returns how long after its exit a container may restart. */
export const getRestartDelay = (backOff: BackOff, exited: Millis): Millis =>
  hasExpired(backOff, exited) ? 0 : backOff.wait

/** Records a restart and computes the delay for the next one. */
export function recordRestart(backOff: BackOff, config: BackOffConfig, exited: Millis, now: Millis): void {
  const reset = backOff.wait === 0 || hasExpired(backOff, exited)
  backOff.wait = Math.min(config.max, reset ? config.initial : 2 * backOff.wait)
  backOff.since = now
}
