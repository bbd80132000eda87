const frontEnd = `title: Capstone shop
traffic: { to: web, rate: 60, timeout: 3s }
services:
  web:
    replicas: 2
    workers: 50
    queue: 50
    serviceTime: 5ms
    calls:
      orders: { timeout: 2s }
      catalog: { timeout: 200ms, optional: true }
  catalog: { workers: 8, queue: 50, serviceTime: 10ms }
  orders:
    replicas: 2
    workers: 24
    queue: 50
    serviceTime: 10ms
`

/** The lesson's system at each stage of its construction. */
export const shop = {
  withoutDatabase: frontEnd,
  unconnected: `${frontEnd}  database: { kind: database }\n`,
  complete: `${frontEnd}    calls:
      database:
        timeout: 400ms
        retry: { attempts: 3 }
  database:
    kind: database
    # 100 queries per second. It also runs queries that have timed out.
    workers: 4
    queue: 200
    serviceTime: 40ms
`,
} as const
