// Incidents whose harm comes late, or whose weakness is not the fault that the user wrote.

export const autoRefresh = `traffic:
  - { to: web, operation: page, rate: 5, timeout: 60s }
  - { to: web, operation: chart, rate: 1/min, arrivals: constant }
services:
  web:
    workers: 150
    queue: 100
    operations:
      page: { serviceTime: 100ms, calls: [backend] }
      chart: { serviceTime: 20ms, calls: { backend: { operation: results } } }
  backend:
    workers: 80
    serviceTime: 200ms
    operations: { results: { serviceTime: 10h, distribution: constant } }`

export const badRelease = `traffic: { to: api, rate: 40, timeout: 5s }
services:
  api: { replicas: 3, startupTime: 40s, readinessProbe: {}, rollingUpdate: { maxUnavailable: 0 } }
faults: [{ at: 60s, service: api, badRelease: true }]`

export const burst = `queues:
  jobs: { consumer: worker, rate: 15, visibilityTimeout: 5m }
services:
  worker:
    replicas: 2
    workers: 1
    cores: 1
    serviceTime: 27ms
    startupTime: 30s
    autoscaler: { min: 2, max: 10, metric: cpu, target: 70% }
    calls: { redis: { repeat: 5, latency: 7ms } }
  redis: { workers: 1, serviceTime: 0.6ms }
faults:
  - { at: 60s, queue: jobs, burst: 5000 }`

export const hungHost = `traffic: { to: proxy, clients: 80, thinkTime: 10ms }
services:
  proxy:
    serviceTime: 1ms
    calls: { backend: { balancer: least-request, timeout: 30s } }
  backend: { replicas: 3, serviceTime: 100ms }
faults: [{ at: 20s, for: 1m, service: backend, slow: 1000, replicas: 1 }]`

export const longRequests = `traffic: { to: api, rate: 2 }
services:
  api:
    replicas: 4
    startupTime: 10s
    terminationGracePeriod: 30s
    readinessProbe: {}
    rollingUpdate: {}
    calls: { query: { timeout: 5m } }
  query: { serviceTime: 40s }
faults:
  - { at: 3m, service: api, deploy: true }`

export const pileUp = `traffic:
  - { to: web, operation: page, rate: 1, timeout: 30s }
  - { to: web, operation: chart, rate: 2/min, arrivals: constant }
services:
  web:
    workers: 30
    queue: 20
    operations:
      page: { calls: [backend] }
      chart: { calls: { backend: { operation: results } } }
  backend:
    workers: 16
    operations: { results: { serviceTime: 4s, distribution: constant } }
faults: [{ at: 10s, service: backend, operation: results, slow: 1000 }]`

export const scaledDown = `traffic: { to: web, rate: 60, timeout: 5s }
services:
  web: { replicas: 4, workers: 4, serviceTime: 100ms, startupTime: 60s, autoscaler: { min: 4, max: 8 } }
faults: [{ at: 30s, set: { web.replicas: 1 } }]`

export const shortTtl = `traffic: { to: api, rate: 40, timeout: 5s }
services:
  api:
    replicas: 3
    readinessProbe: { checkDependencies: true }
    calls: { db: { probability: 100%, cache: { ttl: 10m, warm: true, keys: 200 } } }
  db: { workers: 1, serviceTime: 100ms }
faults: [{ at: 60s, set: { api.calls.db.cache.ttl: 1s } }]`

export const smallPool = `traffic: { to: api, rate: 30, timeout: 30s }
services:
  api:
    pools: { db: { size: 5, timeout: 1s } }
    calls: [db]
  db: { workers: 100, serviceTime: 80ms }
faults: [{ at: 20s, for: 1m, service: db, slow: 4 }]`

export const tightTimeout = `traffic: { to: api, rate: 30, timeout: 30s }
services:
  api:
    calls: { auth: { timeout: 200ms } }
  auth: { serviceTime: 100ms, distribution: constant }
faults: [{ at: 20s, for: 1m, service: auth, slow: 2.2 }]`

/** Old replicas stop before their endpoints are removed. Without a startup time, they only do so sooner. */
export const earlyStop = `traffic: { to: web, rate: 20, timeout: 30s }
services:
  web: { replicas: 2, calls: [api] }
  api: { replicas: 3, serviceTime: 50ms, startupTime: 15s, endpointDelay: 20s, preStop: 5s,
    readinessProbe: {}, rollingUpdate: {} }
faults: [{ at: 30s, service: api, deploy: true }]`

/** A burst is throttled, and its messages stay hidden for 15 min before they are dead-lettered. */
export const throttled = `queues:
  audits: { consumer: poller, rate: 0.2, visibilityTimeout: 15m, maxDeliveries: 1 }
services:
  poller: { workers: 50, calls: [lambda] }
  lambda: { workers: 10, queue: 0, serviceTime: 10s }
faults: [{ at: 1m, queue: audits, burst: 30 }]`
