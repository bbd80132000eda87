import { fileText, formatComments } from '../../../formats/export.ts'
import {
  addressLimitOf,
  allLimitsOf,
  hasBucket,
  hasWindow,
  type LimiterSettings,
  maxQueuedRequests,
  replicasNote,
  roundSignificant,
  secondsIn,
  toUnitLimit,
} from './settings.ts'

const identifiers = { user: 'consumer', address: 'ip', everyone: 'service' }

/**
 * Exports Kong plugins. The open-source plugin uses fixed windows and the Enterprise plugin uses sliding windows. Each
 * can appear once per scope, so user and IP limits use different plugins.
 */
export function exportKong(settings: LimiterSettings): string {
  const address = addressLimitOf(settings)
  const fixed = settings.algorithm === 'fixedWindow'
  const key = identifiers[settings.countBy ?? 'user']
  const plugins = fixed
    ? [counting(allLimitsOf(settings), key)]
    : [sliding(settings, allLimitsOf(settings).flatMap(limitsOf), key)]
  if (address) {
    const seconds = roundSignificant(Math.max(1, address.window / 1000))
    const other = fixed ? sliding(settings, [{ limit: address.limit, seconds }], 'ip') : counting([address], 'ip')
    plugins.push(other)
  }
  return fileText([
    '# kong.yaml',
    ...formatComments('#', notesOf(settings)),
    '_format_version: "3.0"',
    'plugins:',
    ...plugins.flat(),
  ])
}

interface Limit {
  readonly limit: number
  readonly seconds: number
}

function limitsOf(settings: LimiterSettings): readonly Limit[] {
  const limits: Limit[] = []
  if (hasBucket(settings)) {
    const { unit, requests } = toUnitLimit(settings.ratePerSecond, 1000)
    limits.push({ limit: requests, seconds: secondsIn(unit) })
  }
  if (hasWindow(settings))
    limits.push({ limit: settings.limit, seconds: roundSignificant(Math.max(1, settings.window / 1000)) })
  return limits
}

function counting(windows: readonly Pick<LimiterSettings, 'limit' | 'window'>[], by: string): readonly string[] {
  const limits = windows.map(({ limit, window }) => toUnitLimit(limit, window))
  return [
    '  - name: rate-limiting',
    '    config:',
    ...limits.map(({ unit, requests }) => `      ${unit}: ${requests}`),
    `      limit_by: ${by}`,
    '      policy: local # redis: one count for all nodes',
    '      fault_tolerant: true # fail open when the store is unreachable',
  ]
}

const sliding = (settings: LimiterSettings, limits: readonly Limit[], identifier: string): readonly string[] => [
  '  - name: rate-limiting-advanced',
  '    config:',
  '      limit:',
  ...limits.map(({ limit }) => `        - ${limit}`),
  '      window_size: # seconds',
  ...limits.map(({ seconds }) => `        - ${seconds}`),
  '      window_type: sliding',
  `      identifier: ${identifier}`,
  `      namespace: by-${identifier}`,
  '      disable_penalty: true # do not count rejected requests',
  ...(maxQueuedRequests(settings) > 0 ? throttling(settings) : []),
  ...(settings.algorithm === 'distributed'
    ? [
        '      strategy: redis',
        '      redis:',
        '        host: redis # and port, password …',
        '      sync_rate: 0 # sync on every request; otherwise the sync interval in seconds',
      ]
    : ['      strategy: local']),
]

/** Since Kong 3.12, a request over the limit can be queued and retried at whole-second intervals. */
const throttling = (settings: LimiterSettings): readonly string[] => [
  '      throttling: # since Kong 3.12',
  '        enabled: true',
  '        interval: 1 # seconds between retries',
  `        retry_times: ${Math.ceil((settings.longestWait ?? 0) / 1000)}`,
  `        queue_limit: ${maxQueuedRequests(settings)}`,
]

const scaled = 'Limits are scaled to a supported unit: second, minute, hour or day.'
const rounded = 'Request counts were rounded to whole numbers.'

function notesOf(settings: LimiterSettings): readonly (string | undefined)[] {
  const address = addressLimitOf(settings)
  const fixed = settings.algorithm === 'fixedWindow'
  const counted = fixed ? settings : address
  const written = [
    ...(counted ? [toUnitLimit(counted.limit, counted.window)] : []),
    ...(hasBucket(settings) ? [toUnitLimit(settings.ratePerSecond, 1000)] : []),
  ]
  return [
    !fixed || address
      ? 'rate-limiting-advanced is part of Kong Enterprise; other editions reject this file.'
      : undefined,
    'Without authentication there is no consumer: the client’s IP is counted instead.',
    replicasNote(settings),
    counted && !toUnitLimit(counted.limit, counted.window).exact ? scaled : undefined,
    written.some((limit) => limit.rounded) ? rounded : undefined,
  ]
}
