# The keys that 0.7.0 added: failover between route entries, and facts that decide which fixes are possible.
platform: compose
traffic: { to: proxy, rate: 10, timeout: 2s }
services:
  proxy:
    hostPort: 8080
    route:
      web: { weight: 1, timeout: 500ms, failover: app }
      spare: { weight: 0, timeout: 500ms, failover: app }
  web: { unusedLimits: "--timeout 20", calls: [broker, payments] }
  spare: {}
  broker: { kind: broker }
  payments: { external: true }
faults:
  - { at: 2s, for: 3s, service: web, crash: 1 }
