import type { Millis } from '../../../base/units.ts'
import { fileText, formatComments } from '../../../formats/export.ts'
import {
  addressLimitOf,
  burstSize,
  hasBucket,
  hasWindow,
  type LimiterSettings,
  maxQueuedRequests,
  replicasNote,
  roundSignificant,
} from './settings.ts'

/** Exports Node.js code for rate-limiter-flexible, whose fixed windows start at each key's first request. */
export function exportRateLimiterFlexible(settings: LimiterSettings): string {
  const limits = limitsOf(settings)
  const classes = [...new Set(limits.flatMap((limit) => limit.classes))].sort()
  const redis = ["import { Redis } from 'ioredis'", '', 'const storeClient = new Redis({ enableOfflineQueue: false })']
  return fileText([
    ...formatComments('//', notesOf(settings, limits)),
    `import { ${classes.join(', ')} } from 'rate-limiter-flexible'`,
    ...(settings.algorithm === 'distributed' ? redis : []),
    '',
    ...limits.flatMap(({ lines }) => lines),
    '',
    ...(settings.algorithm === 'leakyQueue' || maxQueuedRequests(settings) > 0 ? waiting(settings) : consuming(limits)),
  ])
}

const keyOf = ({ countBy = 'user' }: LimiterSettings): string =>
  ({ user: 'userId', address: 'ip', everyone: "'all'" })[countBy]

interface Limit {
  readonly name: string
  /** The key expression in the generated code. */
  readonly key: string
  readonly classes: readonly string[]
  readonly lines: readonly string[]
}

function limitsOf(settings: LimiterSettings): readonly Limit[] {
  const limits: Limit[] = []
  const add = (name: string, key: string, points: number, duration: Millis) => {
    const made = counted(settings, name, points, duration)
    limits.push({ name, key, classes: [made.store], lines: [`const ${name} = ${made.code}`] })
  }
  if (settings.algorithm === 'leakyQueue') limits.push(queue(settings))
  else if (hasBucket(settings)) limits.push(bursty(settings))
  if (hasWindow(settings))
    add(limits.length > 0 ? 'sustained' : 'perUser', keyOf(settings), settings.limit, settings.window)
  const address = addressLimitOf(settings)
  if (address) add('perAddress', 'ip', address.limit, address.window)
  if (settings.globalPerSecond !== undefined) add('together', "'all'", settings.globalPerSecond, 1000)
  return limits
}

/** Generates a fixed window limiter. Durations are in seconds and must be integers with Redis. */
function counted(settings: LimiterSettings, name: string, points: number, duration: Millis) {
  const shared = settings.algorithm === 'distributed'
  const store = shared ? 'RateLimiterRedis' : 'RateLimiterMemory'
  const seconds = shared ? Math.ceil(duration / 1000) : roundSignificant(duration / 1000)
  const options = `keyPrefix: '${name}', points: ${Math.max(1, Math.floor(points))}, duration: ${seconds}`
  return { store, code: `new ${store}({ ${shared ? 'storeClient, ' : ''}${options} })` }
}

/** One day approximates an infinite interval. */
const NEVER: Millis = 86_400_000

/** Expresses a rate as a whole number of requests per short interval. */
function interval(perSecond: number): { readonly rate: number; readonly time: Millis } {
  if (perSecond >= 1)
    return { rate: Math.floor(perSecond), time: roundSignificant((Math.floor(perSecond) * 1000) / perSecond) }
  return { rate: 1, time: perSecond > 0 ? roundSignificant(1000 / perSecond) : NEVER }
}

/** Returns the burst allowance above the rate, and its reset period: the time that the bucket takes to fill. */
function burstOn(settings: LimiterSettings): { readonly extra: number; readonly fill: Millis } {
  const { capacity, ratePerSecond } = settings
  const extra = Math.max(1, burstSize(settings) - interval(ratePerSecond).rate)
  return { extra, fill: ratePerSecond > 0 ? roundSignificant((capacity * 1000) / ratePerSecond) : NEVER }
}

/** Approximates a token bucket with two windows: one for the rate and one for the burst allowance. */
function bursty(settings: LimiterSettings): Limit {
  const { rate, time } = interval(settings.ratePerSecond)
  const { extra, fill } = burstOn(settings)
  const queued = maxQueuedRequests(settings)
  const name = queued > 0 ? 'bucket' : 'perUser'
  return {
    name: 'perUser',
    key: keyOf(settings),
    classes: ['BurstyRateLimiter', 'RateLimiterMemory', ...(queued > 0 ? ['RateLimiterQueue'] : [])],
    lines: [
      `const ${name} = new BurstyRateLimiter(`,
      `  ${counted(settings, 'rate', rate, time).code},`,
      `  ${counted(settings, 'burst', extra, fill).code},`,
      ')',
      ...(queued > 0 ? [`const perUser = new RateLimiterQueue(bucket, { maxQueueSize: ${queued} })`] : []),
    ],
  }
}

function queue(settings: LimiterSettings): Limit {
  const gap = settings.ratePerSecond > 0 ? roundSignificant(1000 / settings.ratePerSecond) : NEVER
  return {
    name: 'perUser',
    key: keyOf(settings),
    classes: ['RateLimiterMemory', 'RateLimiterQueue'],
    lines: [
      `const perUser = new RateLimiterQueue(${counted(settings, 'gap', 1, gap).code}, {`,
      `  maxQueueSize: ${Math.floor(settings.capacity)},`,
      '})',
    ],
  }
}

/** Explains the approximation's sustained throughput, which is the sum of both windows. */
export function burstyLimitations(settings: LimiterSettings): readonly string[] {
  if (!hasBucket(settings) || settings.algorithm === 'leakyQueue') return []
  const { ratePerSecond: rate } = settings
  const note = 'Two windows approximate the token bucket: one for the rate and one for the burst allowance.'
  if (!(rate > 0)) return [note]
  const { extra, fill } = burstOn(settings)
  const both = roundSignificant(rate + (extra * 1000) / fill)
  return [
    note,
    `Under sustained overload both are used, so ${both} requests per second pass instead of ${roundSignificant(rate)}.`,
  ]
}

const waiting = (settings: LimiterSettings): readonly string[] => [
  '// Waits for a token; rejects when the queue is full',
  `await perUser.removeTokens(1, ${keyOf(settings)})`,
]

const consuming = (limits: readonly Limit[]): readonly string[] => [
  'try {',
  ...(limits.length === 1
    ? limits.map(({ name, key }) => `  await ${name}.consume(${key})`)
    : [`  await Promise.all([${limits.map(({ name, key }) => `${name}.consume(${key})`).join(', ')}])`]),
  '} catch (rejection) {',
  '  if (rejection instanceof Error) throw rejection // store failure: fail open or closed here',
  "  response.setHeader('Retry-After', Math.ceil(rejection.msBeforeNext / 1000))",
  '  response.status(429).end()',
  '}',
]

const notesOf = (settings: LimiterSettings, limits: readonly Limit[]): readonly (string | undefined)[] => [
  'This library uses fixed windows that start at each key’s first request.',
  replicasNote(settings),
  settings.algorithm === 'distributed' ? 'Counting in Redis is atomic; several processes share it.' : undefined,
  settings.algorithm === 'distributed' && settings.window % 1000 !== 0
    ? 'The Redis store uses whole seconds, so the window is rounded up.'
    : undefined,
  limits.length > 1 ? 'Each limit is charged even when another one rejects the request.' : undefined,
]
