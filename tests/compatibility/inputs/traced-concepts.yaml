traffic:
  to: web
  rate: 10
  timeout: 2s
  observed: { rate: 10, median: 20ms, p95: 60ms, mismatch: The median latency differs. }
services:
  web:
    replicas: 2
    warmup: { duration: 20s, slowdown: 4 }
    patterns: { hit: 9, miss: 1 }
    patternTimes: { miss: 3 }
    pools: { db: { size: 4 } }
    calls:
      begin: { to: db, transaction: begin }
      prices: { counts: { miss: 2 }, balancePer: connection }
      items: { to: prices, repeat: 4, batch: 2 }
      commit: { to: db, transaction: commit }
  prices: { replicas: 3, warmup: {} }
  db: { kind: database }
faults:
  - { at: 5s, service: web, deploy: true }
positions: { traffic: [0, 80], web: [240, 80], db: [480, -40] }
