# Every key of the format, as of 0.3.0. Add another file for later keys instead of changing this one.
version: 1
title: Every mechanism
traffic:
  - to: web
    rate: 20
    arrivals: constant
    timeout: 3s
    cancelOnTimeout: true
    latency: 1ms
    balancer: random
    retry: { attempts: 2, backoff: 10ms, maxBackoff: 1s, jitter: equal, budget: 20% }
  - { to: orders, rate: 300/min }
services:
  web:
    label: Web tier
    replicas: 2
    workers: 16
    queue: 50
    serviceTime: 8ms
    distribution: lognormal
    variation: 2
    cpuTime: 2ms
    cores: 0.5
    errorRate: 1%
    parallel: true
    startupTime: 2s
    rateLimit: { rate: 100, burst: 20 }
    loadShedding: { policy: codel, target: 50ms, interval: 200ms }
    autoscaler: { min: 1, max: 4, metric: workers, target: 50%, period: 5s, scaleDownWindow: 1m }
    readinessProbe:
      period: 2s
      timeout: 500ms
      failureThreshold: 2
      successThreshold: 2
      initialDelay: 1s
      checkDependencies: true
    livenessProbe: { period: 3s, timeout: 2s, failureThreshold: 4, initialDelay: 5s, separatePort: true }
    rollingUpdate: { maxSurge: 1, maxUnavailable: 50% }
    calls:
      orders:
        timeout: 1s
        cancelOnTimeout: true
        latency: 2ms
        balancer: least-connections
        propagateDeadline: true
        retry: { attempts: 3, backoff: 20ms, maxBackoff: 200ms, jitter: full, budget: 0.1 }
        breaker: { profile: hystrix, failureRate: 40%, minimumCalls: 10, window: 5s, openWait: 2s }
      catalog:
        balancer: two-choices
        optional: true
        breaker: { profile: resilience4j, windowCalls: 20, probes: 3 }
        cache: { ttl: 30s, keys: 100, warm: true }
      db: { balancer: peak-ewma, breaker: { profile: gobreaker, failures: 3 } }
  orders:
    workers: 8
    distribution: pareto
    loadShedding: { policy: deadline }
    calls:
      catalog: { breaker: { profile: polly } }
      db: { breaker: { profile: opossum } }
  catalog: { workers: 4, distribution: constant, loadShedding: { policy: max-wait }, calls: [db] }
  db: { replicas: 2 }
faults:
  - { at: 1s, for: 1s, service: orders, slow: 3 }
  - { at: 2s, for: 1s, service: catalog, errors: 50% }
  - { at: 3s, for: 1s, service: db, crash: 1 }
  - { at: 4s, for: 1s, service: web, cut: orders }
  - { at: 5s, service: web, flush: catalog }
  - { at: 6s, for: 1s, spike: 2 }
  - { at: 7s, for: 2s, service: web, badRelease: true }
  - { at: 10s, service: orders, deploy: true }
