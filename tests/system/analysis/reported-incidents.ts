// Incidents from operators' reports, each of which was once explained or fixed wrongly.

export const twoRoutes = `traffic:
  - { to: proxy, operation: export, rate: 0.2 }
  - { to: proxy, operation: list, rate: 10, timeout: 2s }
services:
  proxy:
    operations:
      export: { calls: { app: { operation: export, timeout: 5s, retry: { attempts: 4 } } } }
      list: { calls: { app: { timeout: 5s, retry: { attempts: 4 } } } }
  app: { workers: 5, operations: { export: { serviceTime: 3s, distribution: constant } } }
faults: [{ at: 10s, for: 2m, service: app, operation: export, slow: 3 }]`

export const proxyRetries = `traffic:
  - { to: nginx, operation: report, rate: 2/min }
  - { to: nginx, operation: get, rate: 10, timeout: 10s }
services:
  nginx:
    serviceTime: 1ms
    operations:
      report: { calls: { api: { operation: report, timeout: 60s, retry: { attempts: 4 } } } }
      get: { calls: { api: { timeout: 60s, retry: { attempts: 4 } } } }
  api:
    workers: 8
    serviceTime: 50ms
    operations: { report: { serviceTime: 30s, distribution: constant } }
faults: [{ at: 1m, for: 10m, service: api, operation: report, slow: 3 }]`

export const selfCall = `traffic: { to: app, operation: page, rate: 5, timeout: 30s }
services:
  app:
    workers: 4
    operations:
      page: { serviceTime: 30ms, calls: { app: { operation: api } } }
      api: { serviceTime: 50ms }
faults: [{ at: 20s, for: 10s, spike: 5 }]`

export const scaledDown = `traffic: { to: web, rate: 60, timeout: 5s }
services:
  web: { replicas: 4, workers: 4, serviceTime: 100ms, startupTime: 60s, autoscaler: { min: 4, max: 8 } }`

export const deadLetters = `services:
  enricher: { workers: 50, calls: [llm] }
  llm: { external: true, serviceTime: 200ms }
queues:
  outbox: { consumer: enricher, rate: 0.2, visibilityTimeout: 5m, maxDeliveries: 3 }
faults: [{ at: 10s, for: 1h, service: llm, errors: 100% }]`

export const slowDrain = `services:
  enricher: { workers: 8, serviceTime: 20ms, calls: { llm: { timeout: 30s } } }
  llm: { external: true, serviceTime: 2s }
queues:
  outbox: { consumer: enricher, rate: 1, visibilityTimeout: 5m, maxDeliveries: 3 }
faults: [{ at: 1m, for: 1h, service: llm, errors: 100% }]`
