import type { Millis } from '../../../base/units.ts'
import { fileText, formatComments, formatPreciseSeconds } from '../../../formats/export.ts'
import {
  addressLimitOf,
  allLimitsOf,
  burstSize,
  divisionNote,
  hasBucket,
  hasWindow,
  type LimiterSettings,
  roundSignificant,
  toUnitLimit,
} from './settings.ts'

/** The shortest fill interval that the filter accepts. */
const MIN_FILL_INTERVAL: Millis = 50

/** Envoy's local rate limit: one token bucket in each process. */
export function exportEnvoyLocal(settings: LimiterSettings, name = 'http_local_rate_limiter'): string {
  const bucket = bucketOf(settings)
  const everything = ['    default_value:', '      numerator: 100', '      denominator: HUNDRED']
  return fileText([
    '# Envoy HTTP filter',
    ...formatComments('#', localNotes(settings)),
    'name: envoy.filters.http.local_ratelimit',
    'typed_config:',
    '  "@type": type.googleapis.com/envoy.extensions.filters.http.local_ratelimit.v3.LocalRateLimit',
    `  stat_prefix: ${name}`,
    '  token_bucket:',
    `    max_tokens: ${bucket.depth}`,
    `    tokens_per_fill: ${bucket.fill}`,
    `    fill_interval: ${formatPreciseSeconds(bucket.interval)}`,
    '  filter_enabled:',
    '    runtime_key: local_rate_limit_enabled',
    ...everything,
    '  filter_enforced: # requests outside this percentage are only counted',
    '    runtime_key: local_rate_limit_enforced',
    ...everything,
  ])
}

function bucketOf(settings: LimiterSettings): { depth: number; fill: number; interval: Millis } {
  if (!hasBucket(settings)) {
    const limit = Math.max(1, Math.floor(settings.limit))
    return { depth: limit, fill: limit, interval: Math.max(MIN_FILL_INTERVAL, settings.window) }
  }
  const rate = settings.ratePerSecond
  const fill = Math.max(1, Math.ceil((rate * MIN_FILL_INTERVAL) / 1000))
  return { depth: burstSize(settings), fill, interval: rate > 0 ? roundSignificant((fill * 1000) / rate) : 86_400_000 }
}

const localNotes = (settings: LimiterSettings): readonly (string | undefined)[] => [
  divisionNote(settings) ?? 'Each process has its own bucket, so n replicas allow n times the limit.',
  'Envoy refills on demand (envoyproxy/envoy#35207, 2024). Older versions refill every fill_interval (at least 50 ms).',
  settings.ratePerSecond === 0 && hasBucket(settings)
    ? 'A rate of 0 is not supported, so one token per day is used.'
    : undefined,
]

/** Exports Envoy's global rate limit service config and the route actions that call it. */
export function exportEnvoyGlobal(settings: LimiterSettings): string {
  const limits = allLimitsOf(settings).flatMap(descriptorsOf)
  return fileText([
    '# The rate limit service (github.com/envoyproxy/ratelimit)',
    ...formatComments('#', globalNotes(limits)),
    'domain: gateway',
    'descriptors:',
    ...limits.flatMap(({ key, value, unit, requests }) => [
      `  - key: ${key}`,
      value === undefined ? undefined : `    value: ${value}`,
      '    rate_limit:',
      `      unit: ${unit}`,
      `      requests_per_unit: ${requests}`,
    ]),
    '---',
    '# Envoy route: one descriptor per limit; exceeding any rejects. Requests without the header skip the user limit.',
    'rate_limits:',
    ...limits.flatMap(({ action }) => ['  - actions:', ...action.map((line) => `      ${line}`)]),
  ])
}

interface Descriptor {
  readonly key: string
  readonly value?: string
  readonly unit: string
  readonly requests: number
  readonly exact: boolean
  readonly rounded: boolean
  readonly action: readonly string[]
}

const descriptorKeys = {
  user: { key: 'user', action: ['- request_headers:', '    header_name: x-user', '    descriptor_key: user'] },
  address: { key: 'remote_address', action: ['- remote_address: {}'] },
  everyone: { key: 'generic_key', value: 'all', action: ['- generic_key:', '    descriptor_value: all'] },
}

function descriptorsOf(settings: LimiterSettings): readonly Descriptor[] {
  const user = hasWindow(settings)
    ? toUnitLimit(settings.limit, settings.window)
    : toUnitLimit(settings.ratePerSecond, 1000)
  const address = addressLimitOf(settings)
  const all = settings.globalPerSecond
  return [
    { ...descriptorKeys[settings.countBy ?? 'user'], ...user },
    ...(address ? [{ ...descriptorKeys.address, ...toUnitLimit(address.limit, address.window) }] : []),
    ...(all === undefined ? [] : [{ ...descriptorKeys.everyone, ...toUnitLimit(all, 1000) }]),
  ]
}

const globalNotes = (limits: readonly Descriptor[]): readonly (string | undefined)[] => [
  'The service uses fixed windows shared by all gateways, so up to twice the limit can pass around a boundary.',
  limits.some(({ exact }) => !exact)
    ? 'Limits are scaled to a supported unit: second, minute, hour or day.'
    : undefined,
  limits.some(({ rounded }) => rounded) ? 'Request counts were rounded to whole numbers.' : undefined,
  'If the service is unreachable, the filter fails open unless failure_mode_deny is true.',
  'Set shadow_mode: true on a descriptor to count requests without rejecting them.',
]
