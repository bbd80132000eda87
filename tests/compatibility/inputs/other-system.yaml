traffic: { to: web, rate: 4, arrivals: constant, timeout: 2s }
services:
  web: { workers: 4, errorRate: 100% }
