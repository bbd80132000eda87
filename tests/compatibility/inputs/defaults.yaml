# Every mechanism with its defaults, as of 0.3.0. Add another file for later keys instead of changing this one.
traffic: { to: web, rate: 10, retry: {} }
services:
  web:
    cpuTime: 5ms
    rateLimit: { rate: 50 }
    loadShedding: {}
    autoscaler: { max: 3 }
    readinessProbe: {}
    livenessProbe: {}
    rollingUpdate: {}
    calls:
      db: { retry: {}, breaker: {}, cache: { ttl: 1s } }
  db: {}
