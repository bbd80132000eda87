traffic: { to: web, rate: 4, arrivals: constant, timeout: 2s }
services:
  web: { workers: 4, calls: { db: { timeout: 500ms, retry: { attempts: 2 } } } }
  db: { replicas: 2, workers: 2 }
