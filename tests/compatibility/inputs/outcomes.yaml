# Small systems whose results depend on one key each. Add entries instead of changing these.
queue:
  traffic: { to: web, rate: 60, timeout: 500ms }
  services: { web: { workers: 1, queue: 5, serviceTime: 20ms } }
rateLimit:
  traffic: { to: web, rate: 40 }
  services: { web: { rateLimit: { rate: 20 } } }
max-wait:
  traffic: { to: web, rate: 60, timeout: 500ms }
  services: { web: { workers: 1, serviceTime: 20ms, loadShedding: { policy: max-wait, target: 200ms } } }
codel:
  traffic: { to: web, rate: 60, timeout: 1s }
  services: { web: { workers: 1, serviceTime: 20ms, loadShedding: { policy: codel } } }
deadline of traffic:
  traffic: { to: web, rate: 120, timeout: 300ms }
  services: { web: { workers: 1, serviceTime: 10ms, loadShedding: { policy: deadline } } }
deadline of a call:
  traffic: { to: web, rate: 60 }
  services:
    web: { calls: { db: { timeout: 500ms } } }
    db: { workers: 1, serviceTime: 20ms, loadShedding: { policy: deadline } }
propagateDeadline:
  traffic: { to: web, rate: 60 }
  services:
    web: { calls: { db: { timeout: 500ms, propagateDeadline: true } } }
    db: { workers: 1, serviceTime: 20ms }
propagateDeadline behind traffic that sends none:
  traffic: { to: web, rate: 60, timeout: 500ms }
  services:
    web: { calls: { db: { propagateDeadline: true } } }
    db: { workers: 1, serviceTime: 20ms }
cancelOnTimeout:
  traffic: { to: web, rate: 60, timeout: 500ms, cancelOnTimeout: true }
  services: { web: { workers: 1, serviceTime: 20ms } }
retry:
  traffic: { to: web, rate: 30, retry: { attempts: 3, backoff: 10ms } }
  services: { web: { errorRate: 50% } }
retry budget:
  traffic: { to: web, rate: 30, retry: { attempts: 3, budget: 10% } }
  services: { web: { errorRate: 50% } }
breaker:
  traffic: { to: web, rate: 30 }
  services:
    web: { calls: { db: { breaker: { profile: gobreaker, failures: 3, openWait: 8s } } } }
    db: {}
  faults: [{ at: 2s, for: 1s, service: db, errors: 100% }]
cache:
  traffic: { to: web, rate: 30 }
  services: { web: { calls: { db: { cache: { ttl: 10s, keys: 10 } } } }, db: {} }
  faults: [{ at: 3s, service: db, errors: 100% }]
optional:
  traffic: { to: web, rate: 30, timeout: 1s }
  services: { web: { calls: { db: { optional: true, timeout: 200ms } } }, db: {} }
  faults: [{ at: 3s, service: web, cut: db }]
parallel:
  traffic: { to: web, rate: 30, timeout: 200ms }
  services: { web: { parallel: true, calls: [a, b] }, a: { serviceTime: 100ms }, b: { serviceTime: 100ms } }
cores:
  traffic: { to: web, rate: 60, timeout: 500ms }
  services: { web: { workers: 4, queue: 5, cores: 1, serviceTime: 25ms } }
autoscaler:
  traffic: { to: web, rate: 60 }
  services:
    web:
      { workers: 1, queue: 5, serviceTime: 40ms, startupTime: 1s, autoscaler: { max: 6, metric: workers, period: 2s } }
readinessProbe:
  traffic: { to: web, rate: 30 }
  services:
    web:
      {
        readinessProbe: { period: 1s, checkDependencies: true },
        calls: { db: { cache: { ttl: 1m, keys: 5 }, optional: true }, auth: {} },
      }
    db: {}
    auth: { errorRate: 30% }
crash:
  traffic: { to: web, rate: 30 }
  services: { web: { startupTime: 4s } }
  faults: [{ at: 3s, for: 4s, service: web, crash: 1 }]
badRelease:
  traffic: { to: web, rate: 30 }
  services: { web: { replicas: 4, startupTime: 2s, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }
  faults: [{ at: 2s, service: web, badRelease: true }]
pools:
  traffic: { to: web, rate: 60 }
  services: { web: { pools: { db: { size: 2, timeout: 100ms } }, calls: [db] }, db: { serviceTime: 50ms } }
maxConnections:
  traffic: { to: web, rate: 60 }
  services: { web: { calls: [db] }, db: { maxConnections: 2, serviceTime: 50ms } }
outlierDetection:
  traffic: { to: web, rate: 30, outlierDetection: { maxEjectionPercent: 50% } }
  services: { web: { replicas: 2 } }
  faults: [{ at: 2s, service: web, errors: 100%, replicas: 1 }]
memory:
  traffic: { to: web, rate: 30 }
  services: { web: { memory: { limit: 100Mi, perRequest: 5Mi } } }
  faults: [{ at: 5s, for: 3s, service: web, slow: 200 }]
endpointDelay:
  traffic: { to: web, rate: 30 }
  services: { web: { replicas: 2, endpointDelay: 8s } }
  faults: [{ at: 2s, service: web, crash: 1 }]
route:
  traffic: { to: web, rate: 30 }
  services: { web: { route: { a: { weight: 3 }, b: { weight: 1 } } }, a: {}, b: { errorRate: 100% } }
operations:
  traffic: { to: web, operation: list, rate: 30 }
  services:
    { web: { operations: { list: { calls: { db: { repeat: 4, probability: 50% } } } } }, db: { errorRate: 20% } }
clients:
  traffic: { to: web, clients: 10, thinkTime: 200ms }
  services: { web: { workers: 1, queue: 1, serviceTime: 30ms } }
capacity:
  traffic: { to: web, rate: 30 }
  services: { web: { publishes: [jobs] }, worker: { workers: 1, serviceTime: 100ms } }
  queues: { jobs: { consumer: worker, capacity: 50 } }
patterns:
  traffic: { to: web, rate: 30 }
  services: { web: { patterns: { hit: 1, miss: 1 }, calls: { db: { counts: { miss: 2 } } } }, db: { errorRate: 50% } }
patternTimes:
  traffic: { to: web, rate: 30, timeout: 150ms }
  services:
    { web: { serviceTime: 100ms, distribution: constant, patterns: { hit: 3, miss: 1 }, patternTimes: { miss: 5 } } }
batch:
  traffic: { to: web, rate: 30, timeout: 120ms }
  services: { web: { calls: { db: { repeat: 6, batch: 3 } } }, db: { serviceTime: 30ms } }
transaction:
  traffic: { to: web, rate: 30 }
  services:
    web: { pools: { db: { size: 2, timeout: 100ms } }, calls: { db: { transaction: begin }, pay: {} } }
    db: {}
    pay: { serviceTime: 120ms }
balancePer:
  traffic: { to: web, rate: 30 }
  services:
    web: { calls: { api: { balancePer: connection } } }
    api: { replicas: 4, workers: 1, queue: 2, serviceTime: 60ms }
warmup:
  traffic: { to: web, rate: 30, timeout: 100ms }
  services: { web: { warmup: { duration: 10s, slowdown: 30 } } }
  faults: [{ at: 2s, for: 1s, service: web, crash: 1 }]
failover:
  traffic: { to: proxy, rate: 30 }
  services:
    proxy: { route: { web: { weight: 1, failover: app }, spare: { weight: 0, failover: app } } }
    web: {}
    spare: { errorRate: 20% }
  faults: [{ at: 2s, service: web, crash: 1 }]
leastRequest:
  traffic: { to: web, rate: 60, balancer: least-request }
  services: { web: { replicas: 4, workers: 1, queue: 1, serviceTime: 60ms } }
set:
  traffic: { to: web, rate: 30 }
  services: { web: { replicas: 4, workers: 1, queue: 2, serviceTime: 60ms } }
  faults: [{ at: 2s, set: { web.replicas: 1 } }]
