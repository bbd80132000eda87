import { applicable, formatPreciseSeconds } from '../../../formats/export.ts'
import { burstyLimitations } from './rate-limiter-flexible.ts'
import { addressLimitOf, burstSize, hasBucket, hasWindow, type LimiterSettings, maxQueuedRequests } from './settings.ts'

/** Returns a limitation, or false if it does not apply to the settings. */
type Check = (settings: LimiterSettings) => string | false

const windows: Check = (settings) =>
  hasWindow(settings) &&
  'Windows are not supported. A bucket with the same limit and mean rate can allow up to twice the limit per window.'

const sustained: Check = ({ algorithm, limit, window }) =>
  algorithm === 'hybrid' && `The sustained limit of ${limit} per ${formatPreciseSeconds(window)} is omitted.`

const singleBucket: Check = (settings) => sustained(settings) || windows(settings)

const sliding: Check = (settings) =>
  hasWindow(settings) &&
  settings.algorithm !== 'fixedWindow' &&
  'Sliding windows are not supported. Up to twice the limit can pass around a window boundary.'

const burst: Check = (settings) =>
  hasBucket(settings) && `A burst of ${burstSize(settings)} is not supported; only the rate is exported.`

const refill: Check = (settings) =>
  hasBucket(settings) && 'resilience4j restores all permits once per period instead of refilling continuously.'

const queueing: Check = (settings) =>
  (settings.algorithm === 'leakyQueue' || maxQueuedRequests(settings) > 0) &&
  'Envoy does not queue: requests over the limit are rejected immediately.'

const tiers: Check = (settings) =>
  addressLimitOf(settings) !== undefined &&
  'The per-IP and global limits are omitted. They require additional limiters.'

const sharedCount: Check = ({ algorithm }) =>
  algorithm === 'distributed' && 'Gateways do not share this count, so n gateways allow n times the limit.'

const separateCounts: Check = ({ replicas }) =>
  replicas !== undefined && 'All gateways share one count here, unlike in the lab.'

const perKey: Check = ({ countBy }) =>
  countBy !== 'everyone' && 'This filter has one bucket for all users, so one user can exhaust it for everyone.'

const combine =
  (...checks: readonly Check[]) =>
  (settings: LimiterSettings): readonly string[] =>
    applicable(...checks.map((check) => check(settings)))

const kong = (settings: LimiterSettings): readonly string[] =>
  applicable(
    burst(settings),
    settings.algorithm === 'slidingLog' && 'Kong approximates the sliding log with a two-window counter.',
    settings.algorithm === 'leakyQueue' && 'Kong does not release queued requests at a constant rate.',
    hasWindow(settings) && settings.window < 1000 && 'Kong’s minimum window is one second.',
    settings.globalPerSecond !== undefined &&
      `Both plugins are in use, so enforce the global limit of ${settings.globalPerSecond}/s in front of Kong.`,
  )

/** For each export target, lists the settings that it cannot express. */
export const limiterLimitations = {
  nginx: combine(windows, sharedCount),
  envoyLocal: combine(perKey, singleBucket, queueing, tiers, sharedCount),
  envoyGlobal: combine(burst, sliding, queueing, separateCounts),
  kong,
  rateLimiterFlexible: (settings: LimiterSettings) => applicable(sliding(settings), ...burstyLimitations(settings)),
  bucket4j: combine(singleBucket, tiers, sharedCount),
  goRate: combine(singleBucket, tiers, sharedCount),
  resilience4j: combine((settings) => sustained(settings) || sliding(settings), refill, tiers, sharedCount),
}
