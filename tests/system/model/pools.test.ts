import { describe, expect, test } from 'vitest'
import { compile, estimate, start } from '../run.ts'

const constant = (serviceTime: string) => ({ serviceTime, distribution: 'constant' })

/** Ten requests per second pass through `web`, which takes no time, to `db`. */
const system = (pool: object | undefined, db: object, call: object = {}, web: object = {}, traffic: object = {}) => ({
  traffic: { to: 'web', rate: 10, arrivals: 'constant', ...traffic },
  services: { web: { ...constant('0ms'), calls: { db: call }, ...(pool && { pools: { db: pool } }), ...web }, db },
})

describe('theory', () => {
  test('a pool in front of an unlimited server is an M/M/c queue', () => {
    // Erlang C for 4 connections at an offered load of 3.
    const waits = 13.5 / (1 + 3 + 4.5 + 4.5 + 13.5)
    const run = start(
      system({ size: 4, timeout: 0 }, { serviceTime: '30ms' }, {}, {}, { rate: 100, arrivals: 'poisson' }),
    )
    const batches = Array.from({ length: 20 }, (_, i) => {
      const before = run.count('web-db-call.waits')
      const [requests] = run.during(i * 20_000, (i + 1) * 20_000, 'requests')
      return (run.count('web-db-call.waits') - before) / requests!
    })
    const { error, mean } = estimate(batches)
    expect(Math.abs(mean - waits)).toBeLessThan(3 * error)
    expect(run.read('meanLatency') / (30 + (waits * 30) / (4 - 3))).toBeCloseTo(1, 1)
  })

  test('a connection limit without pools refuses the Erlang B share', () => {
    const db = { serviceTime: '30ms', maxConnections: 4 }
    const run = start(system(undefined, db, {}, {}, { rate: 100, arrivals: 'poisson' })).until(150_000)
    expect(run.read('db.refusedConnections')).toBe(run.read('failed'))
    expect(run.read('failed') / run.read('requests')).toBeCloseTo(3.375 / (1 + 3 + 4.5 + 4.5 + 3.375), 1.7)
  })

  test('resets hit the requests that arrive in the last round trip before the server’s idle timeout', () => {
    const traffic = { rate: 2, arrivals: 'poisson' }
    const db = { ...constant('0ms'), idleTimeout: '500ms' }
    const resets = (idleTimeout: string) =>
      start(system({ size: 1, idleTimeout }, db, { latency: '25ms' }, {}, traffic)).until(3_000_000)
    const run = resets('60s')
    // A connection is returned after every attempt but a reset, and is not idle if a call waits for it.
    const idlePeriods = run.count('web-db-pool.returned') - run.count('web-db-call.waits')
    const expected = idlePeriods * (Math.exp(-2 * 0.45) - Math.exp(-2 * 0.5))
    expect(Math.abs(run.read('web.pools.db.resets') - expected)).toBeLessThan(3 * Math.sqrt(expected))
    expect(run.read('failed')).toBe(run.read('web.pools.db.resets'))
    expect(resets('400ms').read('failed')).toBe(0)
  })
})

describe('rules', () => {
  test('an attempt waits up to the pool’s timeout, and the call’s own timeout starts after that', () => {
    const run = start(system({ size: 1, timeout: '450ms' }, constant('1s'), { timeout: '1s' })).until(1050)
    expect([run.read('web.pools.db.timeouts'), run.read('web.pools.db.waiting')]).toEqual([5, 4])
    expect([run.until(10_050).read('succeeded'), run.read('web.calls.db.timeouts')]).toEqual([9, 0])
  })

  test('a pool timeout is retried and opens the breaker', () => {
    const call = { retry: { attempts: 2 }, breaker: { profile: 'gobreaker' } }
    const run = start(system({ size: 1, timeout: '10ms' }, constant('10s'), call)).until(2000)
    expect([run.read('web.pools.db.timeouts'), run.count('web-db-call.retries')]).toEqual([6, 3])
    expect(run.read('web.calls.db.openBreakers')).toBe(1)
  })

  test('a propagated deadline ends the wait early', () => {
    const deadline = { propagateDeadline: true }
    const { services, traffic } = system({ size: 1 }, constant('10s'), deadline)
    // The first request has no deadline, so it holds the connection. Each later one waits for 500 ms.
    const run = start(
      {
        services,
        traffic: [
          { ...traffic, rate: 0 },
          { ...traffic, timeout: '500ms', ...deadline },
        ],
      },
      {
        acts: [
          { at: 0, set: { 'traffic.rate': 100 } },
          { at: 15, set: { 'traffic.rate': 0 } },
        ],
      },
    ).until(4550)
    expect([run.read('web.pools.db.waiting'), run.read('web.pools.db.timeouts')]).toEqual([5, 40])
  })

  test('a connection whose attempt timed out is closed, not reused', () => {
    const run = start(system({ size: 1 }, constant('1s'), { timeout: '50ms' })).until(1080)
    expect([run.count('web-db-pool.breaks'), run.count('web-db-pool.returned')]).toEqual([10, 0])
  })

  test('a cancelled request leaves the pool’s queue', () => {
    const waiting = (cancelOnTimeout: boolean) =>
      start(system({ size: 1 }, constant('10s'), {}, {}, { timeout: '150ms', cancelOnTimeout }))
        .until(1020)
        .read('web.pools.db.waiting')
    expect([waiting(false), waiting(true)]).toEqual([9, 1])
  })

  test('each replica keeps its size open, unless an idle timeout closes what it does not use', () => {
    const open = (pool: object) => start(system(pool, constant('10ms'), {}, { replicas: 2 })).until(5050)
    expect(open({ size: 5 }).read('db.connections')).toBe(10)
    expect(open({ size: 5, idleTimeout: '1s' }).read('db.connections')).toBe(2)
    expect(open({ size: 5, idleTimeout: '20ms' }).read('db.connections')).toBe(0)
  })

  test('a crash of the caller frees its connections and waiting calls', () => {
    const run = start(system({ size: 2 }, constant('10s')), { acts: [{ at: 1050, do: 'web.crash' }] }).until(2000)
    expect(['db.connections', 'web.pools.db.waiting', 'inFlight'].map((probe) => run.read(probe))).toEqual([0, 0, 0])
  })

  test('a pool reconnects after its server has restarted', () => {
    const acts = [
      { at: 1000, do: 'db.crash' },
      { at: 3000, do: 'db.recover' },
    ]
    const run = start(system({ size: 5 }, constant('10ms')), { acts })
    expect([2000, 5000].map((time) => run.until(time).read('db.connections'))).toEqual([0, 5])
  })

  test('the limit is per replica, and pools that fit it exactly are never refused', () => {
    const db = { serviceTime: '200ms', replicas: 2, maxConnections: 5 }
    const run = start(system({ size: 5 }, db, { balancer: 'random' }, { replicas: 2 })).until(20_000)
    expect([run.read('db.connections'), run.read('db.refusedConnections')]).toEqual([10, 0])
  })

  test('calls wait in a pool that the server keeps below its size, unless it connects on demand', () => {
    const db = { ...constant('500ms'), maxConnections: 12 }
    const failed = (pool: object): number =>
      start(system({ size: 30, ...pool }, db, {}, {}, { rate: 20, arrivals: 'poisson' }))
        .until(60_000)
        .read('failed')
    expect([failed({}), failed({ timeout: '2s' })]).toEqual([0, 0])
    expect(failed({ idleTimeout: '10s' })).toBeGreaterThan(100)
  })

  test('those calls are served as soon as the pool can grow', () => {
    const acts = [{ at: 1500, set: { 'db.maxConnections': 30 } }]
    const run = start(system({ size: 30 }, { ...constant('10s'), maxConnections: 2 }), { acts })
    expect([1450, 2050].map((time) => run.until(time).read('web.pools.db.waiting'))).toEqual([12, 0])
  })

  test('a larger size serves the waiting calls at once, and a smaller one closes connections', () => {
    const acts = [
      { at: 1010, set: { 'web.pools.db.size': 30 } },
      { at: 5000, set: { 'web.pools.db.size': 3 } },
    ]
    const run = start(system({ size: 1 }, constant('2s')), { acts })
    expect([1005, 1015].map((time) => run.until(time).read('web.pools.db.waiting'))).toEqual([9, 0])
    expect(run.until(8000).read('db.connections')).toBe(3)
  })

  test('a pool for an unknown service is an error with its line', () => {
    const text = 'traffic: { to: web, rate: 1 }\nservices:\n  web:\n    pools:\n      dbb: {}\n  db: {}'
    expect(() => compile(text)).toThrow(/5.*Unknown service “dbb”.*“db”/)
  })
})

describe('incidents', () => {
  test('requests and health checks time out in a pool of 5 while the database is idle, and 20 cures it', () => {
    const run = (size: number) => {
      const web = { replicas: 2, readinessProbe: { period: '2s', timeout: '500ms', checkDependencies: true } }
      const db = { serviceTime: '100ms', cpuTime: '2ms', cores: 4 }
      return start(system({ size, timeout: '1s' }, db, {}, web, { rate: 130, arrivals: 'poisson' })).until(30_000)
    }
    const small = run(5)
    expect(small.read('web.pools.db.timeouts')).toBeGreaterThan(50)
    expect(small.read('web.probeFailures')).toBeGreaterThan(5)
    expect(small.read('db.cpu')).toBeLessThan(0.1)
    const large = run(20)
    expect([large.read('failed'), large.read('web.probeFailures')]).toEqual([0, 0])
  })

  test('a replica without any connection fails requests, unless a startup probe keeps it out of the rollout', () => {
    const run = (web: object) =>
      start(system({ size: 5 }, { maxConnections: 5 }, {}, { preStop: '20s', ...web }), {
        acts: [{ at: 1000, do: 'web.deploy' }],
      }).until(15_000)
    expect(run({}).read('failed')).toBeGreaterThan(100)
    const probed = run({ startupProbe: { period: '1s', checkDependencies: true } })
    expect([probed.read('failed'), probed.read('web.outdated')]).toEqual([0, 1])
  })

  test('a surge of 100% needs 360 of 237 connections with pools of 18, and fits with pools of 8', () => {
    const run = (size: number) => {
      const web = { replicas: 10, startupTime: '20s', rollingUpdate: { maxSurge: '100%', maxUnavailable: 0 } }
      return start(system({ size }, { maxConnections: 237 }, {}, web), { acts: [{ at: 5000, do: 'web.deploy' }] })
    }
    const large = run(18)
    expect([4000, 15_000, 40_000].map((time) => large.until(time).read('db.connections'))).toEqual([180, 237, 180])
    expect(large.read('db.refusedConnections')).toBeGreaterThan(100)
    const small = run(8).until(15_000)
    expect([small.read('db.connections'), small.until(40_000).read('db.refusedConnections')]).toEqual([160, 0])
  })
})
