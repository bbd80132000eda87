traffic: { to: web, rate: 4, timeout: 2s }
services:
  web: { calls: { reviews: { timeout: 200ms, optional: true } } }
  reviews: {}
