// Incidents that a search for fixes can misjudge, by the mistake that each one guards against.

export const longJobs = `services: { encoder: { workers: 1, serviceTime: 5m, distribution: constant } }
queues: { videos: { consumer: encoder, rate: 18/h, arrivals: constant, visibilityTimeout: 1h } }`

export const killedJobs = `services:
  w: { workers: 2, replicas: 3, serviceTime: 90s, distribution: constant, terminationGracePeriod: 30s }
queues: { q: { consumer: w, rate: 3/min, visibilityTimeout: 1h } }
faults: [{ at: 2m, service: w, deploy: true }]`

export const duplicates = `services: { w: { workers: 8, serviceTime: 75s, distribution: constant } }
queues: { q: { consumer: w, rate: 1/min, visibilityTimeout: 30s } }`

export const stalledRollout = `traffic: { to: api, rate: 10, timeout: 5s }
services:
  api:
    replicas: 2
    startupTime: 45s
    startupProbe: false
    livenessProbe: { period: 10s }
    readinessProbe: {}
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
faults: [{ at: 10s, service: api, deploy: true }]`

export const deepLiveness = `traffic: { to: api, rate: 10 }
services:
  api: { replicas: 2, startupTime: 15s, calls: [db], livenessProbe: { period: 5s, checkDependencies: true } }
  db: { kind: database }
faults: [{ at: 10s, for: 2m, service: api, cut: db }]`

export const closedLoop = `traffic: { to: api, clients: 5, thinkTime: 500ms }
services: { api: { calls: [db] }, db: {} }
faults: [{ at: 10s, for: 60s, service: db, errors: 100% }]`

export const totalCrash = `traffic: { to: api, rate: 10, timeout: 2s }
services: { api: { calls: [db] }, db: { kind: database, replicas: 2 } }
faults: [{ at: 10s, for: 30s, service: db, crash: 2 }]`

export const slowAutoscaler = `traffic: { to: api, rate: 10, timeout: 2s }
services: { api: { replicas: 2, cores: 1, serviceTime: 100ms, startupTime: 90s, autoscaler: { max: 6 } } }
faults: [{ at: 10s, for: 60s, spike: 4 }]`

export const sharedWorkers = `traffic:
  - { to: web, operation: page, rate: 10 }
  - { to: web, operation: query, rate: 10 }
services:
  web: { workers: 100, pools: { db: { size: 4, timeout: 0 } }, operations: { page: {}, query: { calls: [db] } } }
  db: { workers: 4, serviceTime: 100ms }
faults: [{ at: 10s, for: 60s, service: db, slow: 50 }]`

export const eagerEjection = `traffic:
  to: app
  rate: 20
  outlierDetection: { consecutiveErrors: 1, baseEjectionTime: 10s, maxEjectionPercent: 100%, panicThreshold: 0 }
services: { app: { replicas: 2 } }
faults: [{ at: 10s, for: 500ms, service: app, errors: 100% }]`

export const eagerBreaker = `traffic: { to: api, rate: 10, timeout: 3s }
services:
  api: { calls: { db: { timeout: 500ms, breaker: { profile: gobreaker, failures: 1, openWait: 30s } } } }
  db: { errorRate: 15% }`

export const hiddenMessages = `services: { w: { workers: 8, serviceTime: 200ms, calls: [db] }, db: {} }
queues: { q: { consumer: w, rate: 5, visibilityTimeout: 12h } }
faults: [{ at: 10s, for: 60s, service: db, errors: 20% }]`

export const hangingCall = `traffic: { to: web, rate: 8 }
services:
  web: { workers: 64, queue: 100, calls: [db] }
  db: { workers: 64, queue: 100 }
faults: [{ at: 30s, for: 30s, service: web, cut: db }]`

export const reconnectHerd = `traffic: { to: api, clients: 100, thinkTime: 10s, thinkDistribution: constant }
services:
  api: { calls: [auth] }
  auth: { workers: 2, queue: 8, serviceTime: 50ms }
faults: [{ at: 10s, for: 10s, service: api, cut: auth }]`

export const scaledPools = `traffic: { to: api, rate: 20, timeout: 2s }
services:
  api: { replicas: 2, cores: 1, autoscaler: { min: 2, max: 8 }, pools: { db: { size: 40 } }, calls: [db] }
  db: { workers: 4, serviceTime: 50ms, maxConnections: 30 }
faults: [{ at: 5s, for: 3s, service: db, slow: 30 }]`

export const slowCall = `traffic: { to: web, rate: 5, timeout: 2s }
services:
  web: { workers: 16, calls: { ads: { optional: true } } }
  ads: { serviceTime: 800ms, distribution: constant }
faults: [{ at: 5s, for: 20s, service: web, cut: ads }]`

export const hiddenJobs = `services: { w: { workers: 16, serviceTime: 2m, distribution: constant } }
queues: { q: { consumer: w, rate: 4/min, visibilityTimeout: 6h } }
faults: [{ at: 2m, for: 5m, service: w, errors: 50% }]`
