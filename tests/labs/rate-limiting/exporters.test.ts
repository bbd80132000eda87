import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { limiterExporters } from '../../../src/kits/exporters/limiter/index.ts'
import { limiterLimitations } from '../../../src/kits/exporters/limiter/limitations.ts'
import { type LimiterSettings, toUnitLimit } from '../../../src/kits/exporters/limiter/settings.ts'
import { limiterSettingsOf } from '../../../src/labs/rate-limiting/exporters.ts'
import { rateLimiting as coreRateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const rateLimiting = await withTools(coreRateLimiting)

const base: LimiterSettings = {
  algorithm: 'tokenBucket',
  ratePerSecond: 10,
  capacity: 20,
  limit: 100,
  window: 60_000,
}

const textOf = (key: string, numbers: Partial<LimiterSettings> = {}): string => {
  const target = limiterExporters.find((one) => one.key === key)
  if (!target) throw new Error(`no export ${key}`)
  return target.text({ ...base, ...numbers })
}

const limitationsOf = (key: keyof typeof limiterLimitations, numbers: Partial<LimiterSettings> = {}): string =>
  limiterLimitations[key]({ ...base, ...numbers }).join(' ')

test('NGINX: a bucket of 20 is burst=19 nodelay, and a queue of 20 is burst=20', () => {
  expect(textOf('nginx')).toContain('rate=10r/s;')
  expect(textOf('nginx')).toContain('limit_req zone=user burst=19 nodelay;')
  expect(textOf('nginx', { algorithm: 'leakyQueue' })).toContain('limit_req zone=user burst=20;')
})

test('NGINX: fractional rates are written per minute, with a note if rounded', () => {
  expect(textOf('nginx', { ratePerSecond: 2.5 })).toContain('rate=150r/m;')
  expect(textOf('nginx', { ratePerSecond: 2.5 })).not.toContain('rounded')
  expect(textOf('nginx', { ratePerSecond: 1 / 7 })).toContain('rate=9r/m;')
  expect(textOf('nginx', { ratePerSecond: 1 / 7 })).toContain('# The rate was rounded to whole requests per minute')
})

test('NGINX: each tier has its own zone', () => {
  const text = textOf('nginx', { algorithm: 'multiTier', addressLimit: 100, addressWindow: 1000, globalPerSecond: 500 })
  expect(text.match(/^limit_req zone=\w+/gm)).toEqual([
    'limit_req zone=user',
    'limit_req zone=address',
    'limit_req zone=all',
  ])
})

test('Envoy local: tokens and interval give the rate, never below the shortest interval it accepts', () => {
  for (const ratePerSecond of [0.3, 2.5, 10, 19, 77, 1000, 12_345]) {
    const text = textOf('envoyLocal', { ratePerSecond })
    const fill = Number(/tokens_per_fill: (\d+)/.exec(text)?.[1])
    const interval = Number(/fill_interval: ([\d.]+)s/.exec(text)?.[1])
    expect(interval).toBeGreaterThanOrEqual(0.05)
    expect(fill / interval / ratePerSecond).toBeCloseTo(1, 4)
  }
  expect(textOf('envoyLocal')).toContain('max_tokens: 20')
})

test('Envoy global: limits are whole requests per unit, with notes on approximations', () => {
  expect(textOf('envoyGlobal', { algorithm: 'fixedWindow' })).toContain('unit: minute\n      requests_per_unit: 100')
  expect(textOf('envoyGlobal', { ratePerSecond: 2.5 })).toContain('unit: minute\n      requests_per_unit: 150')
  expect(limitationsOf('envoyGlobal')).toContain('A burst of 20 is not supported')
  expect(limitationsOf('envoyGlobal', { algorithm: 'slidingLog' })).toContain('Sliding windows are not supported.')
})

test('Kong: fixed and sliding windows use different plugins, and rejections are not counted', () => {
  expect(textOf('kong', { algorithm: 'fixedWindow' })).toContain(
    '- name: rate-limiting\n    config:\n      minute: 100',
  )
  const sliding = textOf('kong', { algorithm: 'slidingCounter' })
  expect(sliding).toContain('window_type: sliding')
  expect(sliding).toContain('disable_penalty: true')
  expect(textOf('kong', { algorithm: 'distributed' })).toContain('strategy: redis')
})

test('Kong: the Enterprise note appears only with the advanced plugin', () => {
  expect(textOf('kong', { algorithm: 'slidingCounter' })).toContain('part of Kong Enterprise')
  expect(textOf('kong', { algorithm: 'fixedWindow' })).not.toContain('Enterprise')
})

test('Kong: user and IP limits use different plugins', () => {
  const text = textOf('kong', { algorithm: 'hybrid', addressLimit: 100, addressWindow: 60_000 })
  expect(text.match(/- name: \S+/g)).toEqual(['- name: rate-limiting-advanced', '- name: rate-limiting'])
})

test('rate-limiter-flexible: every limit is consumed with its own key', () => {
  expect(textOf('rateLimiterFlexible', { algorithm: 'fixedWindow' })).toContain('points: 100, duration: 60 })')
  const text = textOf('rateLimiterFlexible', {
    algorithm: 'hybrid',
    addressLimit: 100,
    addressWindow: 60_000,
  })
  expect(text).toContain('Promise.all([perUser.consume(userId), sustained.consume(userId), perAddress.consume(ip)])')
  expect(textOf('rateLimiterFlexible', { algorithm: 'leakyQueue' })).toContain('maxQueueSize: 20')
})

test('a limit converts to the same unit, a shorter one, or a longer one with an integer count', () => {
  expect(toUnitLimit(100, 60_000)).toEqual({ unit: 'minute', requests: 100, exact: true, rounded: false })
  expect(toUnitLimit(100, 5000)).toEqual({ unit: 'second', requests: 20, exact: false, rounded: false })
  expect(toUnitLimit(30, 90_000)).toEqual({ unit: 'minute', requests: 20, exact: false, rounded: false })
  expect(toUnitLimit(2.5, 1000)).toEqual({ unit: 'minute', requests: 150, exact: false, rounded: false })
  expect(toUnitLimit(1 / 7, 1000)).toEqual({ unit: 'minute', requests: 8, exact: false, rounded: true })
  expect(toUnitLimit(0, 1000)).toEqual({ unit: 'day', requests: 1, exact: false, rounded: true })
})

const algorithms = [
  'tokenBucket',
  'gcra',
  'leakyMeter',
  'leakyQueue',
  'fixedWindow',
  'slidingLog',
  'slidingCounter',
  'distributed',
  'hybrid',
  'multiTier',
] as const

test.each(limiterExporters)('$label: every algorithm exports valid values for extreme settings', ({ text }) => {
  const extremes = [
    {},
    { ratePerSecond: 0, capacity: 0, limit: 1, window: 10 },
    { ratePerSecond: 0.001, capacity: 0.5, limit: 1, window: 3_600_000 },
    { ratePerSecond: 99_999.5, capacity: 1e6, limit: 1e6, window: 86_400_000 },
    { addressLimit: 7, addressWindow: 1234, globalPerSecond: 3.5 },
  ]
  for (const algorithm of algorithms) {
    for (const numbers of extremes) {
      const file = text({ ...base, algorithm, ...numbers })
      expect(file).not.toMatch(/NaN|Infinity|undefined|e[+-]\d/)
      expect(file.endsWith('\n')).toBe(true)
    }
  }
})

test('every export reports rounding', () => {
  expect(textOf('nginx', { algorithm: 'slidingLog', limit: 8, window: 6000 })).toContain(
    'rate=80r/m;\nlimit_req_status',
  )
  expect(textOf('nginx', { algorithm: 'slidingLog', limit: 8, window: 6000 })).toContain('thousandths')
  expect(textOf('nginx')).not.toContain('thousandths')
  for (const key of ['kong', 'envoyGlobal']) {
    expect(textOf(key, { ratePerSecond: 1 / 7 })).toContain('were rounded to whole numbers.')
    expect(textOf(key, { ratePerSecond: 2.5 })).not.toContain('rounded')
  }
  const shared = { algorithm: 'distributed', window: 2500 } as const
  expect(textOf('rateLimiterFlexible', shared)).toContain('the window is rounded up')
  expect(textOf('rateLimiterFlexible', shared)).toContain('duration: 3 })')
})

test('rate-limiter-flexible: the sustained throughput of the approximation is reported', () => {
  const text = textOf('rateLimiterFlexible')
  expect(text).toContain("'rate', points: 10, duration: 1 })")
  expect(text).toContain("'burst', points: 10, duration: 2 })")
  expect(limitationsOf('rateLimiterFlexible')).toContain('both are used, so 15 requests per second pass instead of 10.')
})

test('exports mention limit bypasses: a missing header, a missing consumer or a store failure', () => {
  expect(textOf('nginx')).toContain('a request without it is not limited')
  expect(textOf('envoyGlobal')).toContain('Requests without the header skip the user limit')
  expect(textOf('kong')).toContain('the client’s IP is counted instead')
  expect(textOf('rateLimiterFlexible')).toContain('if (rejection instanceof Error) throw rejection')
})

const waiting = { ratePerSecond: 5, capacity: 10, longestWait: 2000 } as const

test('each export configures token waiting or notes that it is unsupported', () => {
  // 10 pass immediately and 2 s · 5/s more wait. NGINX delays requests above `delay` and rejects those above `burst`.
  expect(textOf('nginx', waiting)).toContain('limit_req zone=user burst=19 delay=9;')
  expect(textOf('nginx', { ...waiting, capacity: 1 })).toContain('limit_req zone=user burst=10;')
  expect(textOf('kong', waiting)).toContain('        retry_times: 2\n        queue_limit: 10')
  expect(textOf('rateLimiterFlexible', waiting)).toContain('new RateLimiterQueue(bucket, { maxQueueSize: 10 })')
  for (const key of ['envoyLocal', 'envoyGlobal'] as const)
    expect(limitationsOf(key, waiting)).toContain('Envoy does not queue')
  expect(textOf('bucket4j', waiting)).toContain('asBlocking().tryConsume(1, Duration.ofMillis(2000))')
  expect(textOf('goRate', waiting)).toContain('WithTimeout(r.Context(), 2000*time.Millisecond)')
  expect(textOf('resilience4j', waiting)).toContain('limitRefreshPeriod: 2000ms\n      timeoutDuration: 2000ms')
})

test('a maximum wait of 0 disables waiting', () => {
  expect(textOf('bucket4j')).toContain('if (!bucket.tryConsume(1)) {')
  expect(textOf('goRate')).toContain('if !limiter.Allow() {')
  expect(textOf('kong')).not.toContain('throttling')
})

test('libraries with buckets get the rate exactly, by the second, minute or hour', () => {
  for (const [ratePerSecond, refill] of [
    [10, 'refillGreedy(10, Duration.ofSeconds(1))'],
    [0.05, 'refillGreedy(3, Duration.ofSeconds(60))'],
    [0.01, 'refillGreedy(36, Duration.ofSeconds(3600))'],
  ] as const) {
    expect(textOf('bucket4j', { ratePerSecond })).toContain(refill)
  }
  expect(textOf('goRate', { ratePerSecond: 0.05 })).toContain('rate.NewLimiter(0.05, 20)')
})

test('a leaky queue exports as a bucket of capacity 1 with waiting', () => {
  const queue = { algorithm: 'leakyQueue', ratePerSecond: 10, capacity: 20 } as const
  expect(textOf('goRate', queue)).toContain('rate.NewLimiter(10, 1)')
  expect(textOf('goRate', queue)).toContain('2000*time.Millisecond')
})

test('a limit in each replica is exported as such, with its factor', () => {
  const numbers = limiterSettingsOf({
    ...defaults(rateLimiting.params),
    focus: 'distributed',
    order: 'alone',
    gateways: 4,
  })
  for (const key of ['nginx', 'kong', 'rateLimiterFlexible']) {
    expect(textOf(key, numbers)).toContain('Each replica counts independently, so 4 replicas allow 4 times the limit.')
  }
  expect(textOf('rateLimiterFlexible', numbers)).toContain('RateLimiterMemory')
})

const exported = exporterOf(rateLimiting)

test.each([
  ['nginx', 'limit_req_zone $binary_remote_addr zone=login:'],
  ['kong', 'limit_by: ip'],
  ['envoyGlobal', '- key: remote_address'],
  ['rateLimiterFlexible', 'consume(ip)'],
])('%s keys a per-IP limit by address', (key, line) => {
  expect(exported(key, { countBy: 'address' }, 'zone login').text).toContain(line)
})

test('a token bucket is exact in NGINX, but Envoy’s local filter has no per-user buckets', () => {
  const bucket = { focus: 'tokenBucket', countBy: 'user' }
  expect(exported('nginx', bucket).limitations).toEqual([])
  expect(exported('envoyLocal', bucket).limitations).toEqual([expect.stringContaining('one bucket for all users')])
  expect(exported('nginx', { ...bucket, cost: 2 }).limitations).toEqual([expect.stringContaining('instead of 2')])
})

test('resilience4j: a period below a millisecond keeps the rate', () => {
  expect(textOf('resilience4j', { capacity: 1, ratePerSecond: 5000 })).toContain('limitRefreshPeriod: 200us')
})
