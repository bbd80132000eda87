import type { Millis } from '../../base/units.ts'

/** NGINX's passive health check (`ngx_http_upstream_round_robin.c`). Its clock counts whole seconds. */
export interface PeerFailuresConfig {
  /** `max_fails`: failures that mark a server unavailable. At least 1. */
  readonly maxFails: number
  readonly failTimeout: Millis
}

/** Failure state of one upstream server. Failures do not expire; only a successful trial request clears them. */
export interface PeerFailures {
  fails: number
  /** Time of the last failure, truncated to seconds. */
  accessed: Millis
  /** Time of the last failure or trial request, truncated to seconds. */
  checked: Millis
}

export const createPeerFailures = (): PeerFailures => ({ fails: 0, accessed: 0, checked: 0 })

const second = (now: Millis): Millis => Math.floor(now / 1000) * 1000

/** A server is skipped while fails ≥ `max_fails` and now − checked ≤ `fail_timeout`. */
export const isPeerUnavailable = (peer: PeerFailures, config: PeerFailuresConfig, now: Millis): boolean =>
  peer.fails >= config.maxFails && second(now) - peer.checked <= config.failTimeout

/** The first whole second at which `fail_timeout` has passed. */
export const peerAvailableAt = (peer: PeerFailures, config: PeerFailuresConfig): Millis =>
  second(peer.checked + config.failTimeout) + 1000

/** Whether a trial was sent since the last failure. */
export const hasSentTrialRequest = (peer: PeerFailures): boolean => peer.accessed < peer.checked

/** Records a request. Once `fail_timeout` has passed, it counts as a trial and restarts the timeout. */
export function recordPeerRequest(peer: PeerFailures, config: PeerFailuresConfig, now: Millis): void {
  if (second(now) - peer.checked > config.failTimeout) peer.checked = second(now)
}

/** Counts a failure, or clears the count on a success that follows a trial request. */
export function recordPeerResult(peer: PeerFailures, failed: boolean, now: Millis): void {
  if (failed) {
    peer.fails += 1
    peer.accessed = second(now)
    peer.checked = second(now)
  } else if (hasSentTrialRequest(peer)) peer.fails = 0
}
