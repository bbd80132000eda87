import type { Millis } from '../../base/units.ts'

/** Envoy's outlier detection: passive health checking based on responses to real traffic. */
export interface OutlierConfig {
  /** Consecutive errors that eject a host (`consecutive_5xx`). 0 disables ejection. */
  readonly errorsInRow: number
  /** Time between sweeps for expired ejections. */
  readonly interval: Millis
  /** Minimum duration of the first ejection. The nth ejection lasts n times as long. */
  readonly baseEjection: Millis
  readonly maxEjectionTime: Millis
  /** Maximum fraction of hosts ejected at once, rounded to a whole percentage (`max_ejection_percent`). */
  readonly maxEjectionRatio: number
  /** Allows one ejection regardless of the maximum percentage (`always_eject_one_host`). */
  readonly alwaysOne: boolean
}

/**
 * Envoy's defaults since 1.28, which never eject from a cluster of fewer than ten hosts. Earlier versions always
 * allowed one ejection.
 */
export const outlierDefaults: OutlierConfig = {
  errorsInRow: 5,
  interval: 10_000,
  baseEjection: 30_000,
  maxEjectionTime: 300_000,
  maxEjectionRatio: 0.1,
  alwaysOne: false,
}

/** Outlier detection state of one cluster. The arrays are indexed by host. */
export interface OutlierDetector {
  readonly errors: Int32Array
  readonly ejected: Uint8Array
  /**
   * Ejection time multiplier. Grows with each ejection until the maximum time is reached, and drops by one per sweep
   * once the host has been back for a full interval.
   */
  readonly multiplier: Int32Array
  /** When each host was last ejected or readmitted. */
  readonly since: Float64Array
  /** Number of currently ejected hosts. */
  active: number
  ejections: number
  /** Number of ejections prevented by the maximum percentage. */
  overflows: number
  returns: number
}

export const createOutlierDetector = (hosts: number): OutlierDetector => ({
  errors: new Int32Array(hosts),
  ejected: new Uint8Array(hosts),
  multiplier: new Int32Array(hosts),
  since: new Float64Array(hosts),
  active: 0,
  ejections: 0,
  overflows: 0,
  returns: 0,
})

/** Whether one more host may be ejected. `hosts` is the size of the cluster, if not every index is in use. */
export const canEject = (
  { active, ejected }: OutlierDetector,
  config: OutlierConfig,
  hosts = ejected.length,
): boolean =>
  100 * (active + 1) <= Math.round(100 * config.maxEjectionRatio) * hosts || (config.alwaysOne && active === 0)

/** Records a host's response and returns true if it causes an ejection. Responses from ejected hosts are ignored. */
export function recordHostResponse(
  outliers: OutlierDetector,
  config: OutlierConfig,
  host: number,
  succeeded: boolean,
  now: Millis,
  hosts = outliers.ejected.length,
): boolean {
  if (outliers.ejected[host] === 1) return false
  const errors = succeeded ? 0 : (outliers.errors[host] as number) + 1
  outliers.errors[host] = errors
  if (config.errorsInRow === 0 || errors < config.errorsInRow) return false
  outliers.errors[host] = 0
  if (!canEject(outliers, config, hosts)) {
    outliers.overflows += 1
    return false
  }
  outliers.ejected[host] = 1
  outliers.since[host] = now
  const times = outliers.multiplier[host] as number
  if (times * config.baseEjection < config.maxEjectionTime + config.baseEjection) outliers.multiplier[host] = times + 1
  outliers.active += 1
  outliers.ejections += 1
  return true
}

/** Returns the minimum duration of a host's current ejection. */
export const ejectionTime = (outliers: OutlierDetector, config: OutlierConfig, host: number): Millis =>
  Math.min(config.maxEjectionTime, config.baseEjection * (outliers.multiplier[host] as number))

/**
 * Readmits hosts whose ejection has expired and decays the multipliers of the others (Envoy's `onIntervalTimer`).
 * Returns the number readmitted.
 */
export function sweepEjections(outliers: OutlierDetector, config: OutlierConfig, now: Millis): number {
  let back = 0
  for (let host = 0; host < outliers.ejected.length; host += 1) {
    const since = outliers.since[host] as number
    if (outliers.ejected[host] === 0) {
      if (now >= since + config.interval) {
        outliers.multiplier[host] = Math.max(0, (outliers.multiplier[host] as number) - 1)
      }
    } else if (now - since >= ejectionTime(outliers, config, host)) {
      uneject(outliers, host, now)
      back += 1
    }
  }
  return back
}

/** Ends an ejection early, as Envoy does when an active health check passes. Returns true if the host was ejected. */
export function readmitHost(outliers: OutlierDetector, host: number, now: Millis): boolean {
  if (outliers.ejected[host] === 0) return false
  uneject(outliers, host, now)
  return true
}

/** Clears a host's ejection and error history, for example after it is replaced. */
export function resetHost(outliers: OutlierDetector, host: number, now: Millis): void {
  if (outliers.ejected[host] === 1) uneject(outliers, host, now)
  outliers.multiplier[host] = 0
  outliers.errors[host] = 0
}

function uneject(outliers: OutlierDetector, host: number, now: Millis): void {
  outliers.ejected[host] = 0
  outliers.since[host] = now
  outliers.errors[host] = 0
  outliers.active -= 1
  outliers.returns += 1
}
