import { formatDuration } from '../../../base/units.ts'
import { applicable, wholeDuration } from '../../../formats/export.ts'
import { consecutiveFailuresPerHost } from './per-host.ts'
import {
  type BreakerExportSettings,
  createExportSource,
  type ExportSource,
  failuresNeeded,
  isStreakRule,
} from './translation.ts'

/** Returns a limitation, or false if it does not apply to the settings. */
type Check = (source: ExportSource) => string | false

const totalCount: Check = ({ config }) =>
  config.trip === 'total' &&
  `A total failure count is not supported; ${failuresNeeded(config)} consecutive failures is the closest match.`

const timeWindow: Check = ({ config }) => {
  if (isStreakRule(config) || config.window !== 'time') return false
  if (config.windowTime === 0) return 'An unbounded window is not supported, so older results expire.'
  return (
    config.trip === 'count' &&
    'A failure count per time window is not supported. The exported rate needs more failures as traffic grows.'
  )
}

const tooFewCalls: Check = ({ config, params: { arrivalRate, attemptRate } }) => {
  if (attemptRate === undefined || config.trip !== 'rate' || config.window !== 'time') return false
  const calls = (attemptRate * config.windowTime) / 1000
  const retries = attemptRate > arrivalRate ? ' including retries' : ''
  return (
    calls < config.minimumCalls &&
    `The window of ${formatDuration(config.windowTime)} holds about ${Math.round(calls)} calls${retries}, but the ` +
      `breaker needs ${config.minimumCalls} to open. Lower the minimum or lengthen the window.`
  )
}

const streak: Check = ({ config }) =>
  isStreakRule(config) &&
  'Consecutive failures are not supported. This breaker opens later, once every call in its window has failed.'

const failureRate: Check = (source) =>
  !isStreakRule(source.config) &&
  `Istio has no sliding window. It ejects a host after ${consecutiveFailuresPerHost(source)} consecutive failures, so ` +
    'it can miss a partial outage, and a short burst of errors can eject a healthy host.'

const perHost: Check = ({ params: { hosts = 1 } }) =>
  hosts > 1 && `Each of the ${hosts} hosts is ejected separately, whereas the simulated breaker covers all of them.`

const rateLimited: Check = ({ params }) =>
  params.countsRateLimited === true &&
  'A 429 from the rate limit never counts as a failure here. Set rateLimitResponse to client-error to simulate that.'

const slowCalls: Check = ({ config, params }) =>
  config.slow &&
  config.slowAfter < params.callTimeout &&
  `Slow calls do not open this breaker. A timeout of ${wholeDuration(config.slowAfter)} would turn them into failures.`

const variableWait: Check = ({ config }) =>
  (config.openWaitGrowth > 1 || config.openWaitJitter > 0) &&
  'opossum’s resetTimeout supports neither backoff nor jitter.'

const jitteredBackoff: Check = ({ config }) =>
  config.openWaitGrowth > 1 &&
  config.openWaitJitter > 0 &&
  'Combining backoff with jitter requires an IntervalFunction in code. Jitter is omitted.'

const closeOnTimeout: Check = ({ config }) =>
  config.halfOpenThen === 'closed' &&
  config.halfOpenLongest > 0 &&
  'This file cannot close the breaker after the half-open timeout.'

const clientErrors: Check = ({ params }) =>
  params.countsClientErrors && params.clientErrors > 0 && '4xx responses never count as failures.'

const localErrors: Check = ({ params }) =>
  !(params.countsTimeouts && params.countsConnectionErrors) &&
  'Timeouts and connection errors always count as failures in this file.'

const combine =
  (...checks: readonly Check[]) =>
  (params: BreakerExportSettings): readonly string[] => {
    const source = createExportSource(params)
    return applicable(...[totalCount, closeOnTimeout, ...checks].map((check) => check(source)))
  }

/** For each export target, lists the settings that it cannot express. */
export const breakerLimitations = {
  resilience4j: combine(timeWindow, tooFewCalls, jitteredBackoff),
  polly: combine(timeWindow, tooFewCalls, streak, slowCalls),
  opossum: combine(timeWindow, tooFewCalls, streak, slowCalls, variableWait),
  envoy: combine(timeWindow, tooFewCalls, perHost, slowCalls, clientErrors, rateLimited, localErrors),
  istio: combine(failureRate, perHost, slowCalls, clientErrors, rateLimited, localErrors),
}
