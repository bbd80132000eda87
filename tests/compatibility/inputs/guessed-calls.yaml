# Guesses about a call, which 0.6.0 added: one of a written value, and one of a default.
traffic: { to: web, rate: 4, timeout: 2s }
services:
  web:
    calls:
      db: { timeout: 500ms, guessed: { timeout: 500ms } }
      ads: { guessed: { optional: false } }
  db: {}
  ads: {}
faults:
  - { at: 10s, service: db, slow: 2 }
