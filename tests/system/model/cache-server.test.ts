import { describe, expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { removeService, removeValue, renameService } from '../../../src/system/format/edit.ts'
import { pathOf } from '../../../src/system/format/write.ts'
import { compile, start } from '../run.ts'

const constant = (serviceTime: string) => ({ serviceTime, distribution: 'constant' })
const CALL = 'web.calls.db'

const system = (cache: object, { db = {}, redis = {}, traffic = {}, web = {} } = {}) => ({
  traffic: { to: 'web', rate: 50, arrivals: 'constant', ...traffic },
  services: {
    web: { ...constant('0ms'), calls: { db: { cache: { server: 'redis', ttl: '1h', keys: 10, ...cache } } }, ...web },
    redis: { ...constant('1ms'), ...redis },
    db: { ...constant('10ms'), ...db },
  },
})

const crash = (at: number): PlannedAct[] => [
  { at, do: 'redis.crash' },
  { at: at + 1, do: 'redis.recover' },
]

describe('theory', () => {
  test.each([0, 1])('with skew %i, each key misses once per TTL plus the wait for its next read', (skew) => {
    const weights = Array.from({ length: 200 }, (_, key) => (key + 1) ** -skew)
    const total = weights.reduce((sum, weight) => sum + weight)
    const expected = weights.reduce((sum, weight) => sum + 1 / (2 + total / (200 * weight)), 0)
    const traffic = { rate: 200, arrivals: 'poisson' }
    const run = start(system({ keys: 200, ttl: '2s', skew }, { traffic, db: constant('0ms') }))
    const [queries] = run.during(10_000, 70_000, 'db.requests')
    expect(queries! / 60 / expected).toBeCloseTo(1, 1.3)
  })
})

describe('rules', () => {
  test('each lookup is a call to the server, and a miss takes both times', () => {
    const run = start(system({ keys: 1 })).until(35)
    expect(run.read('meanLatency')).toBe(11)
    expect(
      ['redis.requests', `${CALL}.cache.succeeded`, 'db.requests'].map((probe) => run.until(1010).read(probe)),
    ).toEqual([50, 50, 1])
  })

  test('a failed lookup is a miss whose response is not stored', () => {
    const run = start(system({}, { redis: { errorRate: 1 } }), { acts: [{ at: 1015, set: { 'redis.errorRate': 0 } }] })
    expect(['db.requests', 'failed'].map((probe) => run.until(1015).read(probe))).toEqual([50, 0])
    expect(run.until(5000).read('db.requests')).toBe(60)
  })

  test('a crash empties the cache, and one of two replicas takes half of the keys with it', () => {
    const misses = (replicas: number) =>
      start(system({ warm: true, ttl: '10h' }, { redis: { replicas } }), { acts: crash(1005) })
        .until(5000)
        .read('db.requests')
    expect([misses(1), misses(2)]).toEqual([10, 5])
  })

  test('lookups use the pool for the server', () => {
    const web = { pools: { redis: { size: 1, timeout: '5ms' } } }
    const run = start(system({ warm: true, keys: 1 }, { web, redis: constant('30ms') })).until(1010)
    expect([run.read('web.pools.redis.timeouts'), run.read('db.requests')]).toEqual([25, 25])
  })

  test('coalesced misses make one call per key and replica, and share its result', () => {
    const run = (coalesce: boolean, db: object = {}) =>
      start(system({ keys: 1, coalesce }, { db: { ...constant('990ms'), ...db }, web: { replicas: 2 } })).until(1015)
    expect([run(false).read('db.requests'), run(true).read('db.requests')]).toEqual([50, 2])
    expect(['succeeded', `${CALL}.coalesced`].map((probe) => run(true).read(probe))).toEqual([25, 24])
    expect(run(true, { errorRate: 1 }).read('failed')).toBe(25)
  })

  test('when the first miss is cancelled, the next one takes over', () => {
    const traffic = { timeout: '110ms', cancelOnTimeout: true }
    const run = start(system({ keys: 1, coalesce: true }, { db: constant('10s'), traffic }))
    expect([125, 135].map((time) => run.until(time).read('db.requests'))).toEqual([1, 2])
  })
})

describe('format', () => {
  const text = `traffic: { to: web, rate: 1 }
services:
  web:
    pools: { redis: {}, db: {} }
    calls:
      db: { cache: { ttl: 1s, server: redis, timeout: 5ms } }
  redis: {}
  db: {}
faults:
  - { at: 1s, service: web, cut: redis }
`

  test.each([
    ['server: redis', 'server: rediss', /6.*Unknown service “rediss”/],
    ['server: redis', 'server: db', /6.*cannot hold the cache of its own responses/],
    ['server: redis', 'server: web', /6.*cycle: web → web/],
    ['server: redis, ', '', /6.*“timeout” applies to the lookups of a cache server/],
  ])('replacing “%s” with “%s” is an error with its line', (from, to, message) => {
    expect(() => compile(text.replace(from, to))).toThrow(message)
  })

  test('edits keep references to a server and to pooled services valid', () => {
    expect(compile(renameService(text, 'redis', 'memo')).params).toHaveProperty(['web.pools.memo.size'])
    expect(removeService(text, 'redis')).not.toMatch(/redis|timeout/)
    expect(compile(removeValue(text, pathOf(`${CALL}.cache.server`))).plannedActs).toEqual([])
  })
})

test('while the server is unreachable for 2 min at 50 requests/s, the database gets 6,000 queries', () => {
  const faults = [{ at: '10s', for: '2m', service: 'web', cut: 'redis' }]
  const run = start({ ...system({ keys: 100, ttl: '30s', warm: true, timeout: '100ms' }), faults })
  const [queries, failed] = run.during(10_090, 130_090, 'db.requests', 'failed')
  expect(queries! / 6000).toBeCloseTo(1, 2)
  expect(failed).toBe(0)
})

test('a response is not stored while the link to the cache server is cut', () => {
  // The only request misses at 1 s and gets its response during the cut. The next one comes after the cut, at 2 s.
  const spec = system({ keys: 1 }, { traffic: { rate: 1 }, db: constant('500ms') })
  const faults = [{ at: '1200ms', for: '500ms', service: 'web', cut: 'redis' }]
  expect(
    start({ ...spec, faults })
      .until(2900)
      .read('db.requests'),
  ).toBe(2)
  expect(start(spec).until(2900).read('db.requests')).toBe(1)
})
