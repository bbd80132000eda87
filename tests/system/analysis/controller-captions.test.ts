import { expect, test } from 'vitest'
import { caption } from './explained.ts'

const api = (rate: number, settings: string, rest = ''): string =>
  `traffic: { to: api, rate: ${rate}, timeout: 3s }\nservices:\n  api: { ${settings} }\n${rest}`

const release = 'faults: [{ at: 20s, service: api, deploy: true }]'
const busy = 'cores: 1, workers: 10, queue: 10, serviceTime: 100ms'
const blocked = 'replicas: 2, cores: 1, workers: 2, queue: 10, calls: [pay], autoscaler: { max: 10 }'

test.each([
  [
    'no ready replica, because a release stopped the old one before a new one was ready',
    api(
      5,
      'cores: 1, serviceTime: 40ms, startupTime: 30s, autoscaler: { max: 3, target: 70% }, ' +
        'rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }',
      release,
    ),
    40,
  ],
  ['refused connections, because a release replaced them', api(20, 'replicas: 2, endpointDelay: 20s', release), 30],
  [
    'no startup or readiness probe. A release has replaced the old replicas',
    api(20, 'startupTime: 30s, startupProbe: false', release),
    30,
  ],
  [
    'During its release, only 2 of 4 replicas are ready',
    api(30, `${busy}, replicas: 4, startupTime: 30s, rollingUpdate: { maxSurge: 0, maxUnavailable: 2 }`, release),
    40,
  ],
  [
    'In a release, api holds 20 with 4 replicas',
    api(20, 'replicas: 2, preStop: 25s, pools: { db: {} }, calls: [db]', `  db: { maxConnections: 20 }\n${release}`),
    30,
  ],
  [
    'out of CPU. The autoscaler of api is at its maximum of 2 replicas',
    api(30, `${busy}, autoscaler: { max: 2 }`),
    120,
  ],
  ['does not react, because it watches the CPU', api(15, blocked, '  pay: { serviceTime: 400ms }'), 120],
  [
    'api does not react, because it watches the CPU',
    api(15, blocked, '  pay: { serviceTime: 50ms }\nfaults: [{ at: 5s, service: pay, slow: 10 }]'),
    40,
  ],

  [
    'A release stopped busy replicas of api',
    `services: { api: { workers: 40, serviceTime: 2m, distribution: constant } }
queues: { jobs: { consumer: api, rate: 0.3, arrivals: constant, visibilityTimeout: 10m } }\n${release}`,
    55,
  ],
])('the caption names the controller: %s', (expected, spec, seconds) => {
  expect(caption(spec, 1000 * seconds)).toContain(expected)
})

test('a crash during a release is not blamed on the release', () => {
  const faults = 'faults: [{ at: 5s, service: api, deploy: true }, { at: 10s, service: api, crash: 1 }]'
  expect(caption(api(5, 'startupTime: 60s', faults), 20_000)).toContain('because of a crash')
})

test('the caption names an exhausted pool however few calls wait for it', () => {
  const spec = `traffic: { to: api, rate: 4.2, arrivals: constant, timeout: 2s }
services:
  api: { pools: { db: { size: 2, timeout: 30s } }, calls: [db] }
  db: { serviceTime: 500ms, distribution: constant }`
  expect(caption(spec, 40_000)).toMatch(/The connection pool from api to db is exhausted, and \d calls wait for it/)
})
