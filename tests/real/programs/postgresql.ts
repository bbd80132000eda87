import { setTimeout as delay } from 'node:timers/promises'
import type { Pool, PoolClient } from 'pg'
import type { Millis } from '../../../src/base/units.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import type { CallSpec } from '../../../src/system/format/types.ts'
import { type Case, countOf, type Program, replaceRequired } from '../case.ts'
import { aptInstall, packageVersion } from '../installed.ts'
import { faultAt } from '../services.ts'
import { postgresVersion, startPostgres } from './postgresql-server.ts'

const slowQueries = `
traffic: { to: api, rate: 8 }
services:
  api: { replicas: 2, serviceTime: 0ms, pools: { db: { size: 3, timeout: 1s } }, calls: [db] }
  db: { maxConnections: 20, serviceTime: 400ms, distribution: constant }
faults:
  - { at: 8s, for: 14s, service: db, slow: 5 }
`

const tooManyClients = `
traffic: { to: api, rate: 8 }
services:
  api: { replicas: 3, serviceTime: 0ms, pools: { db: { size: 10, timeout: 2s, idleTimeout: 3s } }, calls: [db] }
  db: { maxConnections: 9, serviceTime: 400ms, distribution: constant }
faults:
  - { at: 8s, for: 14s, service: db, slow: 6 }
`

const transactions = `
traffic: { to: api, rate: 8 }
services:
  api:
    serviceTime: 0ms
    pools: { db: { size: 5, timeout: 1s } }
    calls: { begin: { to: db, transaction: begin }, pay: {}, commit: { to: db, transaction: commit } }
  db: { maxConnections: 20, serviceTime: 20ms, distribution: constant }
  pay: { serviceTime: 400ms, distribution: constant }
faults:
  - { at: 8s, for: 14s, service: pay, slow: 4 }
`

const TOO_MANY_CONNECTIONS = '53300'

/** Makes a request's calls in order. A query sleeps in the server, and a call to another service sleeps here. */
async function makeCalls(pool: Pool, calls: readonly CallSpec[], duration: (service: string) => Millis): Promise<void> {
  let held: PoolClient | undefined
  for (const { to, transaction } of calls) {
    if (to !== 'db') {
      await delay(duration(to))
      continue
    }
    const client = held ?? (await pool.connect())
    if (transaction === 'begin') {
      held = client
      await client.query('begin')
    }
    await client.query('select pg_sleep($1)', [duration(to) / 1000])
    if (transaction === 'commit') {
      await client.query('commit')
      held = undefined
    }
    if (!held) client.release()
  }
}

/** Runs a request, and returns its latency or how it failed. node-postgres gives its timeout no code. */
async function measure(request: () => Promise<void>): Promise<number | 'refused' | 'timeout'> {
  const sentAt = performance.now()
  try {
    await request()
    return performance.now() - sentAt
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === TOO_MANY_CONNECTIONS) return 'refused'
    if (message === 'timeout exceeded when trying to connect') return 'timeout'
    throw error
  }
}

const start: Case['start'] = async (run, sandbox) => {
  const { Pool } = await import('pg')
  const spec = parseSystem(run.text).spec!
  const { calls, pools: declared, replicas } = spec.services[0]!
  const { maxConnections } = spec.services[1]!
  const { idleTimeout, size, timeout } = declared![0]!
  const server = await startPostgres(sandbox, maxConnections!)
  const options = { ...server, max: size, connectionTimeoutMillis: timeout, idleTimeoutMillis: idleTimeout }
  const pools = Array.from({ length: replicas }, () => new Pool(options))
  // Stopping the server ends the idle connections, which a pool reports as errors.
  for (const pool of pools) sandbox.defer(() => pool.on('error', () => undefined))

  return async () => {
    const startedAt = performance.now()
    // A fault applies to the queries that begin while it lasts, so the time is chosen once a connection is free.
    const duration = (name: string): Millis =>
      spec.services.find((service) => service.name === name)!.serviceTime *
      (faultAt(spec, name, 'slow', performance.now() - startedAt) ?? 1)
    const results = await sandbox.replay(run.arrivals, (_, index) =>
      measure(() => makeCalls(pools[index % replicas]!, calls, duration)),
    )
    const latencies = results.filter((result) => typeof result === 'number')
    return {
      succeeded: latencies.length,
      'api.pools.db.timeouts': countOf(results, 'timeout'),
      'db.refusedConnections': countOf(results, 'refused'),
      meanSuccessLatency: Math.round(latencies.reduce((sum, latency) => sum + latency, 0) / latencies.length),
    }
  }
}

const pooled = {
  lab: 'system',
  duration: 30_000,
  load: { probe: 'requests', stop: { 'traffic.rate': 0 } },
  start,
} satisfies Partial<Case>

export const postgresql: Program = {
  name: 'PostgreSQL',
  install: aptInstall('postgresql'),
  version() {
    const version = postgresVersion()
    return version && `${version} with node-postgres ${packageVersion('pg')}`
  },
  cases: [
    {
      ...pooled,
      title: 'Slow queries exhaust two pools',
      set: { spec: slowQueries },
      compare: { 'api.pools.db.timeouts': 'system', succeeded: 'system', meanSuccessLatency: 'system' },
      control: { title: 'twice the pool size', edit: (text) => replaceRequired(text, 'size: 3', 'size: 6') },
    },
    {
      ...pooled,
      title: 'Three pools exceed `max_connections`',
      set: { spec: tooManyClients },
      compare: { 'db.refusedConnections': 'system', succeeded: 'system', meanSuccessLatency: 'system' },
      control: {
        title: 'a limit for each pool',
        edit: (text) => replaceRequired(text, 'maxConnections: 9', 'maxConnections: 27'),
      },
    },
    {
      ...pooled,
      title: 'Transactions wait for a slow service',
      set: { spec: transactions },
      compare: { 'api.pools.db.timeouts': 'system', succeeded: 'system', meanSuccessLatency: 'system' },
      control: { title: 'no transaction', edit: (text) => replaceRequired(text, /, transaction: \w+/g, '') },
    },
  ],
}
