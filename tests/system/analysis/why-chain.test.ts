import { describe, expect, test } from 'vitest'
import { concealFrame } from '../../../src/app/features/builder/drill/conceal.ts'
import { example } from '../../../src/system/examples/example.ts'
import { system } from '../../../src/system/lab.ts'
import { start } from '../run.ts'
import { askWhy, caption } from './explained.ts'

const chainOf = (text: string, seconds: number) => askWhy(text, 1000 * seconds).diagnosis
const link = (role: string, text: RegExp, setting?: string) => ({
  role,
  text: expect.stringMatching(text),
  ...(setting && { setting }),
})
const incident = (key: string): string => String(system.presets.find((preset) => preset.key === key).params.spec)
const SLOW_SHOP = `${example}faults: [{ at: 10s, service: database, slow: 10 }]`

describe('Why about a system’s caption', () => {
  test('leads from the cause through each caller to the users, with the settings at their limits', () => {
    expect(chainOf(SLOW_SHOP, 18)).toEqual([
      link('cause', /database is 10× slower/),
      link('effect', /used up its 8 workers/, 'database.workers'),
      link('effect', /from orders to database timed out/, 'orders.calls.database.timeout'),
      link('effect', /breaker from web to orders is open/),
      link('result', /^(\d+) of \1 requests failed/),
    ])
  })

  test('names the missing timeout of a call that blocks the workers', () => {
    const text = `traffic: { to: app, rate: 12 }
services: { app: { workers: 8, calls: [db] }, db: {} }
faults: [{ at: 2s, service: db, slow: 1000 }]`
    expect(chainOf(text, 20)).toEqual([
      link('cause', /db is 1,000× slower/),
      link('effect', /^8 of the 8 busy workers of app wait for db/, 'app.calls.db.timeout'),
      link('result', /requests are overdue/),
    ])
  })

  test.each([
    ['first', '{ orders: {}, catalog: { timeout: 100ms } }'],
    ['second', '{ catalog: { timeout: 100ms, probability: 20% }, orders: {} }'],
  ])('follows the %s call if it fills a queue, and not one that fails fewer requests', (_, calls) => {
    const text = `traffic: { to: web, rate: 100, timeout: 10s }
services:
  web: { workers: 16, queue: 20, calls: ${calls} }
  orders: { workers: 32, calls: [db] }
  catalog: { workers: 32, calls: { db: { probability: 40% } } }
  db: { workers: 4, serviceTime: 10ms }
faults: [{ at: 2s, service: db, slow: 10 }]`
    for (const seconds of [10, 15])
      expect(chainOf(text, seconds)).toContainEqual(
        link('effect', /of web wait for orders/, 'web.calls.orders.timeout'),
      )
  })

  test.each([
    ['probe-cascade', 69, link('cause', /liveness probes/, 'api.livenessProbe.failureThreshold')],
    ['cold-cache', 60, link('effect', /cache misses overload database/)],
    ['retry-amplification', 35, link('note', /Retries sustain/)],
    ['redelivery-backlog', 180, link('result', /invoices has a backlog/)],
  ])('in %s at %i s tells its own mechanism', (key, seconds, expected) => {
    expect(chainOf(incident(key), seconds)).toContainEqual(expected)
  })

  test('claims no cause while nothing is wrong', () => {
    expect(chainOf(SLOW_SHOP, 5)).toEqual([link('note', /^No harm reaches the users/)])
  })

  test('is left out of a drill’s frames', () => {
    const frame = concealFrame({ trigger: [] }, { why: askWhy(SLOW_SHOP, 18_000) })
    expect(JSON.stringify(frame)).not.toContain('database')
  })
})

describe('a service whose workers all wait for a call', () => {
  const withApp = (app: string, others: string): string =>
    `traffic: { to: app, rate: 14 }\nservices: { app: { ${app} }, ${others} }`
  const db = (settings: string): string => `db: { serviceTime: 200ms, ${settings} }`

  test.each([
    ['a small pool', 'workers: 4, pools: { db: { size: 2 } }, calls: [db]', db('workers: 16'), 'app.pools.db.size'],
    ['the called service’s workers', 'workers: 3, calls: [db]', db('workers: 2'), 'db.workers'],
    ['workers further down', 'workers: 3, calls: [mid]', `mid: { calls: [db] }, ${db('workers: 2')}`, 'db.workers'],
    ['the called service’s CPU', 'workers: 3, calls: [db]', db('workers: 16, cores: 2'), 'db.cores'],
    ['its own workers', 'workers: 2, pools: { db: { size: 8 } }, calls: [db]', db('workers: 16'), 'app.workers'],
  ])('is limited by %s', (_, app, others, setting) => {
    const text = withApp(app, others)
    expect(chainOf(text, 120)[0].setting).toBe(setting)
    expect(caption(text, 120_000).includes('too few workers')).toBe(setting === 'app.workers')
    const served = (spec: string): number => start(spec).until(60_000).simulation.world.clients.total.succeeded
    const gain = served(text.replace(/workers: \d/, 'workers: 64')) / served(text)
    expect(gain > 1.15, `more workers serve ${gain} times as much`).toBe(setting === 'app.workers')
  })

  test('names the operation that holds the workers which other requests need', () => {
    const text = `traffic: [{ to: app, operation: report, rate: 12 }, { to: app, operation: login, rate: 40 }]
services:
  app: { workers: 3, operations: { report: { calls: [db] }, login: { serviceTime: 2ms } } }
  ${db('workers: 2, distribution: constant')}`
    expect(caption(text, 60_000)).toContain('Service app is overloaded, because requests for report hold')
  })
})

test('an overload below one request per second has its real rates, in the caption and in the graph', () => {
  const text = `traffic: { to: api, rate: 0.1 }
services: { api: { calls: { llm: { timeout: 60s } } }, llm: { workers: 2, serviceTime: 40s } }`
  expect(caption(text, 1_200_000)).toContain('it receives about 0.1 requests per second and can process 0.05')
  const run = start(text)
  for (let time = 600_000; time <= 620_000; time += 1000) {
    const { now, params, world } = run.until(time).simulation
    const { calls, clients, services } = run.lab.views[0].read(world, params, now)
    for (const { rate } of [clients, ...services, ...calls]) expect(Math.abs(rate - 0.1)).toBeLessThan(0.05)
  }
})
