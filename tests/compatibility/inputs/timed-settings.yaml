# The keys that 0.8.0 added: faults that change a setting, a proxy, Envoy's balancer, and a note on guessed workers.
traffic: { to: proxy, rate: 10, timeout: 2s }
services:
  proxy: { kind: proxy, calls: { web: { balancer: least-request } } }
  web: { replicas: 3, workers: 4, guessed: { workers: 4 }, workersNote: gunicorn.conf.py }
faults:
  - { at: 2s, set: { web.replicas: 1, traffic.rate: 20 } }
