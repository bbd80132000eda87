// Systems that lose work while most of their requests or deliveries succeed.

export const smallSourceDown = `
traffic:
  - { to: shop, rate: 60 }
  - { to: checkout, rate: 0.3, arrivals: constant }
services: { shop: {}, checkout: {} }
faults: [{ at: 5s, service: checkout, crash: 1 }]
`

export const longJobs = (workers = 1): string => `
services: { encoder: { workers: ${workers}, serviceTime: 5m, distribution: constant } }
queues: { videos: { consumer: encoder, rate: 18/h, arrivals: constant, visibilityTimeout: 1h } }
`

export const killedJobs = (grace = '30s'): string => `
services: { w: { workers: 2, replicas: 3, serviceTime: 90s, distribution: constant, terminationGracePeriod: ${grace} } }
queues: { q: { consumer: w, rate: 3/min, visibilityTimeout: 1h } }
faults: [{ at: 2m, service: w, deploy: true }]
`

export const duplicatedJobs = (timeout = '30s'): string => `
services: { w: { workers: 8, serviceTime: 75s, distribution: constant } }
queues: { q: { consumer: w, rate: 1/min, visibilityTimeout: ${timeout} } }
`

export const stalledRollout = (startupProbe = 'false'): string => `
traffic: { to: api, rate: 10, timeout: 5s }
services:
  api:
    replicas: 2
    startupTime: 45s
    startupProbe: ${startupProbe}
    livenessProbe: { period: 10s }
    readinessProbe: {}
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
faults: [{ at: 10s, service: api, deploy: true }]
`

export const scaledInJobs = `services:
  w: { workers: 1, serviceTime: 10m, distribution: constant,
    autoscaler: { metric: backlog, max: 8, target: 2, scaleDownWindow: 1m } }
queues: { q: { consumer: w, visibilityTimeout: 15m } }
faults: [{ at: 10s, queue: q, burst: 11 }]`
