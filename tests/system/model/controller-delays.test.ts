import { describe, expect, test } from 'vitest'
import { system } from '../../../src/system/lab.ts'
import { exporterOf } from '../../labs/exporting.ts'
import { caption } from '../analysis/explained.ts'
import { observe } from '../observe.ts'
import { compile } from '../run.ts'

const api = (service: string, faults = '', rate = 20): string => `
traffic: { to: api, rate: ${rate}, arrivals: constant }
services:
  api: { distribution: constant, ${service} }
faults: [${faults}]`

const deploy = '{ at: 10010ms, service: api, deploy: true }'

describe('startup probes', () => {
  const slowStart = (probes: string): string => api(`replicas: 4, startupTime: 60s, ${probes}`, deploy, 4)

  test('without one, the liveness probe kills each new container after 20 to 30 s, and the release is an outage', () => {
    const spec = slowStart('startupProbe: false, livenessProbe: {}')
    const run = observe(spec, 200)
    const [first] = run.times('api-pods.livenessKills')
    expect(first).toBeGreaterThan(30)
    expect(first).toBeLessThan(40.01)
    expect(run.successRate(11, 200)).toBe(0)
    expect(caption(spec, 45_000)).toMatch(/liveness probe of api killed 4 replicas during startup/)
  })

  test('an absent key holds the liveness probe back, as a long enough startup probe does', () => {
    for (const startup of ['', 'startupProbe: { failureThreshold: 8 },']) {
      const run = observe(slowStart(`${startup} livenessProbe: {}`), 200)
      expect(['failed', 'api.restarts', 'api.outdated'].map((probe) => run.at(probe, 200))).toEqual([0, 0, 0])
    }
  })

  test('a replica gets traffic at the first startup probe after it listens', () => {
    const probe = 'startupProbe: { period: 1s, initialDelay: 8s }, readinessProbe: { period: 1min }'
    const run = observe(api(`startupTime: 5s, ${probe}`, deploy), 30)
    expect(run.times('api-pods.readies').map(Math.floor)).toEqual([18])
  })

  test('one that is too short restarts the new replicas, while the old ones serve', () => {
    const run = observe(slowStart('startupProbe: {}'), 200)
    expect(run.times('api-pods.startupKills').length).toBeGreaterThan(4)
    expect([run.at('failed', 200), run.at('api.ready', 200)]).toEqual([0, 3])
  })

  test('without any probe, a starting replica refuses its part of the traffic', () => {
    const spec = api('startupTime: 5s, startupProbe: false')
    const acts = [{ at: 10_010, set: { 'api.replicas': 2 } }]
    expect(observe(spec, 20, { acts }).at('failed', 20)).toBe((20 * 5) / 2)
    expect(caption(spec, 13_000, acts)).toMatch(/refused connections.*no startup or readiness probe/)
    expect(observe(spec.replace('false', 'false, readinessProbe: {}'), 30, { acts }).at('failed', 30)).toBe(0)
  })

  test('the export has the declared probe or none, and then warns', () => {
    const exported = (probes: string): string => exporterOf(compile(slowStart(probes)))('api.deployment').text
    expect(exported('startupProbe: { failureThreshold: 8 }')).toMatch(/startupProbe:[\s\S]*failureThreshold: 8/)
    expect(exported('startupProbe: false, livenessProbe: {}')).not.toContain('startupProbe:')
    expect(exported('startupProbe: false, livenessProbe: {}')).toMatch(/no pod will\W+start/)
  })

  test('`true` is an error', () => {
    expect(system.derive!(api('startupProbe: true')).diagnostics).toMatchObject([{ line: 4 }])
  })
})

describe('endpoint removal', () => {
  test('a crash loses rate × delay ÷ replicas requests', () => {
    const spec = api('replicas: 4, endpointDelay: 3s', '{ at: 10020ms, service: api, crash: 1 }')
    const run = observe(spec, 20)
    expect([run.at('api.ready', 11), run.at('failed', 20)]).toEqual([3, (20 * 3) / 4])
    expect(caption(spec, 12_500)).toContain('removing an endpoint takes 3 s')
  })

  test.each([
    [0, 20],
    [1, 10],
    [2, 0],
  ])(
    'with a delay of 2 s and a preStop sleep of %i s, removing one of two replicas loses %i requests',
    (sleep, lost) => {
      const acts = [{ at: 10_020, set: { 'api.replicas': 1 } }]
      expect(observe(api(`replicas: 2, endpointDelay: 2s, preStop: ${sleep}s`), 20, { acts }).at('failed', 20)).toBe(
        lost,
      )
    },
  )

  test('a new pod does not take over the address of a removed one', () => {
    const strategy = 'rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }'
    expect(observe(api(`endpointDelay: 2s, ${strategy}`, deploy.replace('10010', '10020')), 20).at('failed', 20)).toBe(
      20,
    )
  })

  test('a replica that is ready again within the delay keeps its traffic', () => {
    const run = observe(api('endpointDelay: 5s', '{ at: 10020ms, for: 1s, service: api, crash: 1 }'), 30)
    expect(run.at('failed', 30)).toBe(20)
  })
})

describe('the grace period', () => {
  test.each([
    ['that listens waits for its preStop sleep', 'workers: 1, queue: 0, serviceTime: 8s', '', 10],
    ['that is still starting does not wait for its preStop sleep', 'startupTime: 1m, startupProbe: false', deploy, 0],
  ])('after a liveness failure, a container %s', (_, service, faults, wait) => {
    const stopping = 'preStop: 10s, terminationGracePeriod: 30s, livenessProbe: { period: 2s, failureThreshold: 1 }'
    const run = observe(api(`${service}, ${stopping}`, faults, 0.05), 40)
    const [killed = NaN] = run.times('api-pods.livenessKills')
    expect(run.times('api-pods.stops').find((time) => time >= killed) - killed).toBeCloseTo(wait)
  })

  test('limits how long a removed replica works, including its preStop sleep', () => {
    const spec = api('replicas: 2, serviceTime: 100s, preStop: 4s, terminationGracePeriod: 10s', '', 1)
    const run = observe(spec, 25, { acts: [{ at: 10_500, set: { 'api.replicas': 1 } }] })
    expect(run.between('failed', 20, 21)).toEqual([0, 5])
  })

  test.each([
    [60, 0],
    [1, 1],
  ])('of %i s after a liveness failure loses %i requests in progress', (grace, lost) => {
    const probe = 'livenessProbe: { period: 2s, failureThreshold: 1 }'
    const spec = api(`workers: 1, queue: 0, serviceTime: 8s, terminationGracePeriod: ${grace}s, ${probe}`, '', 0.05)
    const run = observe(spec, 35)
    const [killed = NaN] = run.times('api-pods.livenessKills')
    const [stopped = NaN] = run.times('api-pods.stops')
    expect(run.at('failed', Math.ceil(stopped))).toBe(lost)
    expect(lost ? stopped - killed : Math.floor(stopped % 20)).toBeCloseTo(lost ? grace : 8)
  })
})

// The load doubles from 40% to 80% at 30 s, and a sample is the mean of the 15 s that ended one delay ago.
test.each([
  [0, 45, 0.8],
  [5, 45, 0.67],
  [15, 60, 0.8],
  [40, 75, 0.53],
])('with a metric delay of %i s, the autoscaler first sees a spike at %i s, as %d', (delay, at, value) => {
  const scaler = `autoscaler: { max: 4, target: 45%, metricDelay: ${delay}s }`
  const run = observe(api(`replicas: 2, cores: 1, serviceTime: 40ms, ${scaler}`, '{ at: 30s, spike: 2 }'), at)
  expect(run.between('api.replicas', at - 1, at).map((count) => count > 2)).toEqual([false, true])
  expect(Math.abs(run.at('api.utilisation', at) - value)).toBeLessThan(0.02)
})

test('a consumer takes no message while it starts or after SIGTERM, although it counts as ready', () => {
  const spec = `
services: { api: { workers: 1, serviceTime: 10ms, startupTime: 5s, startupProbe: false, endpointDelay: 2s } }
queues: { jobs: { consumer: api, rate: 20 } }
faults: [${deploy}]`
  const run = observe(spec, 60)
  expect([run.increase('jobs.processed', 11, 15), run.at('jobs.redelivered', 60)]).toEqual([0, 0])
  expect(run.at('jobs.backlog', 20)).toBeLessThan(3)
})

test('a consumer that has failed its liveness probe finishes its message and takes no other', () => {
  const probe = 'terminationGracePeriod: 1min, livenessProbe: { period: 2s, failureThreshold: 1 }'
  const spec = `
services: { api: { workers: 1, serviceTime: 8s, distribution: constant, ${probe} } }
queues: { jobs: { consumer: api } }
faults: [{ at: 0s, queue: jobs, burst: 10 }]`
  expect(observe(spec, 10).times('api-pods.stops').map(Math.floor)).toEqual([8])
})
