import type { Millis } from '../../../base/units.ts'
import { failureThreshold, minCallsToTrip } from '../../../engines/circuit-breaker/policy.ts'
import { type ExportSource, failuresNeeded, toTimeWindowRule, windowFor } from './translation.ts'

// A breaker counts the calls to all hosts together, but outlier detection counts each host separately.

/** Envoy's and Istio's default number of consecutive errors. Fewer would eject hosts for background errors. */
const MIN_FAILURES = 5
/** The accepted probability that a request ejects a host that fails at half the threshold rate. */
const FALSE_EJECTIONS = 1e-6

/** Translates the trip rule to a number of consecutive failures of one host. */
export function consecutiveFailuresPerHost({ config, params }: ExportSource): number {
  if (config.trip !== 'rate') return failuresNeeded(config)
  const { arrivalRate, hosts = 1 } = params
  const inWindow = config.window === 'calls' ? config.windowCalls : (arrivalRate * config.windowTime) / 1000
  // In a total outage, this many calls fail before the simulated breaker opens.
  const total = failureThreshold(config, Math.max(minCallsToTrip(config), Math.round(inWindow)))
  let unlikely = 0
  for (let chance = 1; chance > FALSE_EJECTIONS; chance *= config.failureRateToOpen / 2) unlikely += 1
  return Math.max(MIN_FAILURES, unlikely, Math.ceil(total / hosts))
}

/**
 * Divides the minimum volume among the hosts. A host needs at least `MIN_FAILURES` failures to be ejected, and the
 * interval grows until each host receives twice the volume that this takes.
 */
export function volumePerHost(source: ExportSource): { readonly volume: number; readonly interval: Millis } {
  const { arrivalRate, hosts = 1 } = source.params
  const { needed, share, time } = toTimeWindowRule(source)
  if (hosts === 1) return { volume: needed, interval: time }
  const divided = Math.ceil(needed / hosts)
  const least = Math.ceil(MIN_FAILURES / share)
  if (divided >= least) return { volume: divided, interval: time }
  return { volume: least, interval: Math.max(time, windowFor(2 * least, arrivalRate / hosts)) }
}
