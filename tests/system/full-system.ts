import type { AnyLab } from '../../src/contract/lab.ts'
import { compile } from './run.ts'

const EVERY_MECHANISM = `
traffic: { to: web, rate: 50, timeout: 2s, retry: { budget: 20% } }
services:
  web:
    workers: 8
    rateLimit: { rate: 100 }
    pools: { api: {} }
    calls:
      api: { transaction: begin, timeout: 500ms, retry: { backoff: 10ms, budget: 20% }, breaker: {}, cache: { ttl: 1s } }
      search: { balancePer: connection, breaker: { profile: resilience4j } }
      mail: { breaker: { profile: gobreaker } }
  api:
    replicas: 2
    workers: 4
    queue: 20
    distribution: lognormal
    cpuTime: 5ms
    cores: 1
    errorRate: 20%
    loadShedding: { policy: codel }
    autoscaler: { max: 4, period: 1s }
    readinessProbe: { period: 1s }
    livenessProbe: { period: 1s }
    rollingUpdate: { maxSurge: 1, maxUnavailable: 25% }
    warmup: { duration: 2s, slowdown: 2 }
  search: {}
  mail: { publishes: [outbox] }
  sender: { workers: 2, errorRate: 20%, autoscaler: { metric: backlog, target: 5, max: 3, period: 1s } }
queues:
  outbox: { consumer: sender, visibilityTimeout: 1s, maxDeliveries: 2, capacity: 200 }
`

const lab = compile(EVERY_MECHANISM)
const shows = { by: 5000, parts: { 'web-request.completes': 1, 'web-api-call.retries': 1 } }

/** The builder's parameters depend on the system, so its only preset here is the system that has all of them. */
export const fullSystem: AnyLab = {
  ...lab,
  presets: [{ ...lab.presets[0]!, params: { spec: EVERY_MECHANISM }, acts: [], shows } as never],
  challenges: [],
}
