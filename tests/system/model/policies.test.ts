import { describe, expect, test } from 'vitest'
import { readCaption } from '../../../src/explain/caption.ts'
import { start } from '../run.ts'
import { constant, pair } from '../small-systems.ts'

describe('services', () => {
  test('nothing is limited unless it is declared', () => {
    const run = start({ traffic: { to: 'a', rate: 200 }, services: { a: constant(100, { workers: 1 }) } }).until(60_000)
    expect(run.read('failed')).toBe(0)
    expect(run.read('a.queue')).toBeGreaterThan(11_000)
  })

  test('at the simulation’s limit, new requests are rejected and admitted ones still succeed', () => {
    const run = start(pair({}, constant(10, { workers: 1 }), { traffic: { rate: 5000 } }))
    expect(run.during(5000, 6000, 'succeeded', 'overLimit')).toEqual([100, 4900])
  })

  test('workers and queues are per replica', () => {
    const service = constant(60_000, { replicas: 3, workers: 2, queue: 4 })
    const run = start({ traffic: { to: 'a', rate: 10, arrivals: 'constant' }, services: { a: service } }).until(3000)
    expect(['a.busy', 'a.queue', 'a.rejected', 'failed'].map((probe) => run.read(probe))).toEqual([6, 12, 12, 12])
  })

  test.each([
    [false, 75],
    [true, 45],
  ])('with parallel: %s, calls of 30 ms and 40 ms after 5 ms of work take %i ms', (parallel, latency) => {
    const services = { a: constant(5, { parallel, calls: ['b', 'c'] }), b: constant(30), c: constant(40) }
    expect(
      start({ traffic: { to: 'a', rate: 10 }, services })
        .until(5000)
        .read('meanLatency'),
    ).toBeCloseTo(latency, 6)
  })

  test('a failed call skips the remaining calls and fails its caller, unless it is optional', () => {
    const services = { a: { calls: ['b', 'c'] }, b: { errorRate: 1 }, c: {} }
    const spec = { traffic: { to: 'a', rate: 10 }, services }
    const required = start(spec).until(5000)
    expect([required.read('succeeded'), required.read('c.requests')]).toEqual([0, 0])
    const optional = start(spec, { set: { 'a.calls.b.optional': true } }).until(5000)
    expect(optional.read('failed')).toBe(0)
    expect(optional.read('c.requests')).toBeGreaterThan(30)
  })

  test('CPU utilisation falls while workers are blocked on a slow dependency', () => {
    const a = constant(50, { workers: 2, cpuTime: '40ms', queue: 0 })
    const run = start(pair({}, constant(10), { a, faults: [{ at: '10s', service: 'b', slow: 333 }] }))
    expect(run.mean(1000, 9000, 'a.cpu')).toBeCloseTo(0.4, 6)
    expect(run.mean(20_000, 40_000, 'a.cpu')).toBeLessThan(0.05)
    expect(run.mean(40_000, 60_000, 'a.blocked')).toBeGreaterThan(1.5)
  })

  test('changing the cores does not distort the measurement', () => {
    const spec = pair({}, constant(30, { cpuTime: '20ms', cores: 0.5 }))
    const run = start(spec, { acts: [{ at: 5070, set: { 'b.cores': 4 } }] }).until(5000)
    expect([run.read('meanLatency'), run.read('b.cpu')]).toEqual([30, expect.closeTo(0.4, 6)])
    expect(run.until(6000).read('b.cpu')).toBeCloseTo((40 + (9 * 20) / 4) / 1000, 6)
    expect(run.until(7000).read('b.cpu')).toBeCloseTo(0.05, 6)
  })

  test('more workers start on the queue at once', () => {
    const run = start(pair({}, constant(60_000, { workers: 1 })), { acts: [{ at: 1050, set: { 'b.workers': 8 } }] })
    expect([run.until(1050).read('b.busy'), run.read('b.queue')]).toEqual([8, 2])
  })

  test('the rate limit allows its burst and then its rate, over all replicas', () => {
    const b = constant(1, { replicas: 3, rateLimit: { rate: 20, burst: 50 } })
    const run = start(pair({}, b, { traffic: { rate: 100 } }))
    expect(run.until(600).read('failed')).toBe(0)
    expect(run.during(2005, 12_005, 'succeeded', 'b.rejected')).toEqual([200, 800])
  })

  test.each([{ policy: 'max-wait', target: '100ms' }, { policy: 'codel', target: '50ms' }, { policy: 'deadline' }])(
    'load shedding by $policy keeps an overloaded service useful',
    (loadShedding) => {
      const succeeded = (b: object, propagateDeadline = false): number =>
        start(
          pair({ timeout: '1s', propagateDeadline }, constant(10, { workers: 1, ...b }), { traffic: { rate: 130 } }),
        ).during(30_000, 60_000, 'succeeded')[0]!
      expect(succeeded({})).toBe(0)
      expect(succeeded({ loadShedding }, loadShedding.policy === 'deadline')).toBeGreaterThan(2900)
    },
  )
})

describe('calls', () => {
  test('after a timeout the called service keeps working, unless the attempt is cancelled', () => {
    const spec = pair({ timeout: '50ms' }, constant(1000))
    const run = start(spec).until(5075)
    expect([run.read('meanLatency'), run.read('succeeded'), run.read('b.busy'), run.read('b.wasted')]).toEqual([
      50, 0, 10, 40,
    ])
    const cancelled = start(spec, { set: { 'a.calls.b.cancelOnTimeout': true } }).until(5075)
    expect([cancelled.read('b.busy'), cancelled.read('b.wasted')]).toEqual([0, 0])
  })

  test('network latency applies in both directions, and does not delay a timeout', () => {
    expect(
      start(pair({ latency: '7ms' }, constant(10)))
        .until(1000)
        .read('meanLatency'),
    ).toBe(24)
    expect(
      start(pair({ latency: '70ms', timeout: '20ms' }, constant(10)))
        .until(1000)
        .read('meanLatency'),
    ).toBe(20)
  })

  test('a propagated deadline ends the call and its retries with the client’s timeout', () => {
    const call = { timeout: '300ms', retry: { attempts: 5 } }
    const spec = pair(call, constant(1000), { traffic: { timeout: '500ms', propagateDeadline: true } })
    expect(start(spec).during(5050, 6050, 'b.requests')).toEqual([50])
    expect(start(spec, { set: { 'a.calls.b.propagateDeadline': true } }).during(5050, 6050, 'b.requests')).toEqual([20])
  })

  test('retries multiply across layers, and client retries are not new requests', () => {
    const retry = { attempts: 3 }
    const run = start({
      traffic: { to: 'a', rate: 10, arrivals: 'constant', retry },
      services: {
        a: constant(0, { calls: { b: { retry } } }),
        b: constant(0, { calls: { c: { retry } } }),
        c: constant(0, { errorRate: 1 }),
      },
    }).until(1050)
    expect(['requests', 'failed', 'a.requests', 'b.requests', 'c.requests'].map((probe) => run.read(probe))).toEqual([
      10, 10, 30, 90, 270,
    ])
  })

  test.each([
    [{}, 100 + 200 + 400],
    [{ maxBackoff: '150ms' }, 100 + 150 + 150],
    [{ jitter: 'equal' }, 0.75 * 700],
    [{ jitter: 'full' }, 0.5 * 700],
  ])('backoff doubles from its base, with %o', (options, latency) => {
    const call = { retry: { attempts: 4, backoff: '100ms', ...options } }
    const run = start(pair(call, constant(0, { errorRate: 1 }))).until(200_000)
    expect(run.read('meanLatency') / latency).toBeCloseTo(1, 1)
  })

  test('a retry budget limits retries to its percentage of first attempts', () => {
    const spec = pair({ retry: { attempts: 5, budget: '20%' } }, constant(1, { errorRate: 1 }), {
      traffic: { rate: 100 },
    })
    const [requests, retries] = start(spec).during(20_005, 80_005, 'requests', 'a.calls.b.retries')
    expect(retries! / requests!).toBeCloseTo(0.2, 2)
  })

  test.each(['hystrix', 'resilience4j', 'polly', 'gobreaker', 'opossum'])(
    'a %s breaker shields a failing service and closes after it recovers',
    (profile) => {
      const faults = [{ at: '5s', for: '25s', service: 'b', errors: 1 }]
      const run = start(pair({ breaker: { profile, openWait: '4s' } }, constant(5), { traffic: { rate: 100 }, faults }))
      const [requests, reached] = run.during(15_000, 30_000, 'requests', 'b.requests')
      expect(reached).toBeGreaterThan(0)
      expect(reached).toBeLessThan(0.05 * requests!)
      expect(run.during(50_000, 60_000, 'failed')).toEqual([0])
      expect(run.count('a-b-breaker.closes')).toBeGreaterThan(0)
    },
  )

  test('round robin avoids collisions that random balancing causes, and load-aware balancers shorten queues', () => {
    const latency = (balancer: string): number =>
      start({
        traffic: { to: 'a', rate: 160, balancer },
        services: { a: { replicas: 4, workers: 1, serviceTime: '20ms' } },
      })
        .until(100_000)
        .read('meanLatency')
    const random = latency('random')
    const roundRobin = latency('round-robin')
    expect(roundRobin).toBeLessThan(0.8 * random)
    expect(latency('least-connections')).toBeLessThan(0.8 * roundRobin)
    expect(latency('two-choices')).toBeLessThan(0.6 * random)
    expect(latency('peak-ewma')).toBeLessThan(0.8 * random)
  })

  test('least request sends a hung replica the ninth of the calls that draw it twice, and two choices none', () => {
    const callsToHung = (balancer: string): number => {
      const run = start(`traffic: { to: a, rate: 90, timeout: 0, balancer: ${balancer} }
services: { a: { replicas: 3, serviceTime: 10ms, distribution: constant } }
faults: [{ at: 0, service: a, slow: 1000, replicas: 1 }]`).until(9000)
      return run.read('inFlight') / run.read('requests')
    }
    expect(callsToHung('least-request')).toBeCloseTo(1 / 9, 1)
    expect(callsToHung('two-choices')).toBeLessThan(0.01)
  })

  test('a cache misses once per key and TTL', () => {
    const spec = pair({ cache: { ttl: '10s', keys: 100 } }, constant(0), { traffic: { rate: 100 } })
    const [misses] = start(spec).during(50_000, 160_000, 'b.requests')
    // After a key expires, its next read comes 1 s later on average.
    expect(misses! / ((100 * 110) / 11)).toBeCloseTo(1, 1)
  })

  test('a warm cache starts with hits, a flush causes misses, and failures are not cached', () => {
    const cache = { ttl: '1h', keys: 50, warm: true }
    const faults = [
      { at: '5s', service: 'a', flush: 'b' },
      { at: '5s', for: '5s', service: 'b', errors: 1 },
    ]
    const run = start(pair({ cache }, constant(0), { traffic: { rate: 100 }, faults }))
    expect(run.during(0, 5000, 'b.requests')).toEqual([0])
    expect(run.during(5005, 9005, 'failed')).toEqual([400])
    expect(run.during(10_005, 30_000, 'b.requests')).toEqual([50])
  })
})

describe('traffic and faults', () => {
  test('sources add up, follow their own parameters and all spike together', () => {
    const spec = {
      traffic: [10, 20].map((rate, i) => ({ to: 'ab'[i], rate, arrivals: 'constant' })),
      services: { a: {}, b: {} },
      faults: [{ at: '10s', for: '10s', spike: 5 }],
    }
    const run = start(spec, { acts: [{ at: 30_000, set: { 'traffic.1.rate': 0 } }] })
    const rates = (from: number) => run.during(from + 5, from + 1005, 'a.requests', 'b.requests')
    expect([0, 12_000, 22_000, 32_000].map(rates)).toEqual([
      [10, 20],
      [50, 100],
      [10, 20],
      [10, 0],
    ])
  })

  test('a cut link blocks workers until it is restored, or fails calls that have a timeout', () => {
    const spec = pair({}, constant(10), { faults: [{ at: '1050ms', for: '2s', service: 'a', cut: 'b' }] })
    const run = start(spec).until(3040)
    expect([run.read('a.blocked'), run.read('b.requests')]).toEqual([20, 10])
    expect([run.until(3090).read('succeeded'), run.read('failed')]).toEqual([30, 0])
    const timed = start(spec, { set: { 'a.calls.b.timeout': 500 } }).until(3090)
    expect([timed.read('succeeded'), timed.read('failed')]).toEqual([15, 15])
  })

  test('overlapping faults of one service end separately', () => {
    const faults = [
      { at: '1s', for: '2s', service: 'b', errors: 1 },
      { at: '2s', for: '8s', service: 'b', slow: 5 },
    ]
    const run = start(pair({}, constant(10), { faults }))
    expect([run.until(6000).read('b.latency'), run.read('recentSuccessRate')]).toEqual([50, 1])
    expect(run.until(12_000).read('b.latency')).toBe(10)
  })

  test('the status and caption follow an outage and name its cause', () => {
    const run = start(pair({}, constant(10), { faults: [{ at: '2s', for: '3s', service: 'b', errors: 1 }] }))
    const caption = () => readCaption(run.lab, run.simulation as never)
    expect(caption().tone).toBe('idle')
    run.until(4000)
    expect(caption()).toMatchObject({
      tone: 'failed',
      text: expect.stringContaining('Service b fails 100% of its requests.'),
    })
    run.until(8000)
    expect([caption().tone, run.count('status.fails'), run.count('status.recovers')]).toEqual(['fine', 1, 1])
  })

  test('adding a service does not change the random draws of the others', () => {
    const traffic = { to: 'a', rate: 50 }
    const a = { workers: 1, errorRate: 0.1 }
    const alone = start({ traffic, services: { a } }).until(20_000)
    const joined = start({ traffic: [traffic, { to: 'z', rate: 80 }], services: { z: {}, a } }).until(20_000)
    for (const probe of ['a.requests', 'a.failed', 'a.latency']) expect(joined.read(probe)).toBe(alone.read(probe))
  })
})
