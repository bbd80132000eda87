// Incidents in which a change can look good in one run, or in the model only.

export const messageBurst = `traffic: { to: web, rate: 2, timeout: 2s }
services:
  web: { calls: [db] }
  worker: { workers: 50, calls: [db] }
  db: { kind: database, workers: 2, serviceTime: 100ms }
queues: { jobs: { consumer: worker, rate: 0.5 } }
faults: [{ at: 10s, queue: jobs, burst: 2000 }]`

export const stalledPages = `traffic:
  - { to: web, operation: page, rate: 5, timeout: 30s }
  - { to: web, operation: embed, rate: 0.4, timeout: 30s }
services:
  web: { workers: 8, operations: { page: {}, embed: { calls: [partner] } } }
  partner: { serviceTime: 200ms }
faults: [{ at: 10s, for: 3m, service: web, cut: partner }]`

export const hungDependency = `traffic: { to: api, rate: 5, timeout: 30s }
services: { api: { workers: 10, calls: [pay] }, pay: { serviceTime: 200ms } }
faults: [{ at: 10s, for: 2m, service: api, cut: pay }]`

export const deadLetters = `services: { mailer: { workers: 4, calls: [provider] }, provider: { serviceTime: 100ms } }
queues: { mail: { consumer: mailer, rate: 1, visibilityTimeout: 30s, maxDeliveries: 3 } }
faults: [{ at: 10s, for: 10m, service: provider, errors: 100% }]`

export const shortSpike = `traffic: { to: api, rate: 5, timeout: 2s }
services:
  api: { replicas: 2, cores: 1, serviceTime: 100ms, startupTime: 60s, autoscaler: { max: 10, target: 70% } }
faults: [{ at: 3m, for: 1m, spike: 8 }]`

export const deepReadiness = `traffic: { to: web, rate: 5, timeout: 10s }
services:
  web: { replicas: 2, readinessProbe: { checkDependencies: true }, calls: { flags: { optional: true, timeout: 2s } } }
  flags: {}
faults: [{ at: 20s, for: 2m, service: web, cut: flags }]`

export const recreatedReplica = `traffic: { to: api, rate: 5, timeout: 10s }
services:
  api:
    cores: 1
    serviceTime: 40ms
    startupTime: 30s
    autoscaler: { max: 3, target: 70% }
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
faults: [{ at: 20s, service: api, deploy: true }]`

export const slowQueries = `traffic:
  - { to: app, rate: 5, timeout: 60s }
  - { to: app, operation: search, rate: 1, timeout: 60s }
services:
  app: { calls: [db], operations: { search: { calls: { db: { operation: scan } } } } }
  db: { kind: database, maxConnections: 20, operations: { scan: { serviceTime: 500ms, distribution: constant } } }
faults: [{ at: 10s, for: 2m, service: db, operation: scan, slow: 140 }]`

export const busyCache = `traffic: { to: api, rate: 10, timeout: 3s }
services:
  api: { calls: { db: { cache: { server: redis, ttl: 10m, warm: true, timeout: 500ms } } } }
  redis: { kind: cache, workers: 1, serviceTime: 25ms }
  db: { kind: database, workers: 2, serviceTime: 100ms }
faults: [{ at: 10s, for: 60s, spike: 5 }]`

export const twoSlowCalls = `traffic: { to: web, rate: 10, timeout: 3s }
services:
  web:
    workers: 3
    calls: { ads: { optional: true }, reviews: { optional: true } }
  ads: { serviceTime: 5ms, distribution: constant }
  reviews: { serviceTime: 5ms, distribution: constant }
faults:
  - { at: 10s, for: 30s, service: ads, slow: 100 }
  - { at: 10s, for: 30s, service: reviews, slow: 100 }`
