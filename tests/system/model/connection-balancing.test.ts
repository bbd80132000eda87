import { describe, expect, test } from 'vitest'
import { start } from '../run.ts'

const call = { to: 'b', balancePer: 'connection' }
const pools = { b: { size: 8, timeout: '1s' } }
const lateReplicas = [{ at: '0s', for: '10s', service: 'b', crash: 3 }]

/** Six requests per second go to four replicas, each of which serves 2.5. */
const system = (a: object, b: object = {}, faults: readonly object[] = []) => ({
  traffic: { to: 'a', rate: 6, arrivals: 'constant' },
  services: {
    a: { serviceTime: '0ms', calls: { b: call }, ...a },
    b: { replicas: 4, workers: 1, serviceTime: '400ms', distribution: 'constant', ...b },
  },
  faults,
})

const throughput = (spec: object): number => start(spec).during(20_010, 60_010, 'succeeded')[0]! / 40

describe('with a pool', () => {
  test('replicas that start after the pool has filled get no request', () => {
    expect(throughput(system({ pools }, {}, lateReplicas))).toBe(2.5)
    expect(throughput(system({ pools, calls: ['b'] }, {}, lateReplicas))).toBe(6)
  })

  test.each([0, '1m'])('new connections are spread over the replicas, with an idle timeout of %s', (idleTimeout) => {
    expect(throughput(system({ pools: { b: { ...pools.b, idleTimeout } } }))).toBeCloseTo(6, 1)
  })

  test('connections that timeouts close are replaced by ones to other replicas', () => {
    const calls = { b: { ...call, timeout: '2s', cancelOnTimeout: true } }
    expect(throughput(system({ pools, calls }, {}, lateReplicas))).toBeGreaterThan(4.9)
  })
})

describe('without a pool', () => {
  test('all calls of a replica share one connection', () => {
    const run = start(system({ parallel: true, calls: { b: call, again: call } }, { maxConnections: 1 }))
    expect(run.during(2010, 12_010, 'b.succeeded', 'failed')).toEqual([25, 0])
    expect(run.read('b.connections')).toBe(1)
  })

  test.each(['a', 'b'])('a release of %s moves the connection without a failure', (service) => {
    const run = start(system({}, { workers: 10, maxConnections: 5 }, [{ at: '1s', service, deploy: true }])).until(
      10_000,
    )
    expect(['failed', `${service}.outdated`, 'b.connections'].map((probe) => run.read(probe))).toEqual([0, 0, 1])
  })

  test('a replica that fails its readiness probe keeps its connection', () => {
    const spec = system({}, { readinessProbe: { period: '1s' } })
    expect([start(spec).until(20_000).read('b.ready'), throughput(spec)]).toEqual([3, 2.5])
  })
})
