import { expect, test } from 'vitest'
import { start } from '../run.ts'

const constant = (serviceTime: string) => ({ serviceTime, distribution: 'constant' })
const begin = { to: 'db', transaction: 'begin' }
const commit = { to: 'db', transaction: 'commit' }
const pools = { db: { size: 5, timeout: '1s' } }

const shop = (api: object, db: object = {}, traffic: object = {}) => ({
  traffic: { to: 'api', rate: 20, arrivals: 'constant', ...traffic },
  services: {
    api: { ...constant('0ms'), pools, calls: { begin, pay: {}, commit }, ...api },
    db: { ...constant('10ms'), ...db },
    pay: constant('480ms'),
  },
})

test.each([
  ['from begin to commit', { begin, pay: {}, commit }, 10],
  ['across its own queries', { begin, db: { repeat: 50 }, pay: {}, commit }, 5],
  ['until the request ends, without a commit', { begin, db: {}, pay: {} }, 10],
  ['no longer than its commit', { begin, commit, pay: {} }, 20],
  ['only if it is declared', { db: {}, pay: {}, commit }, 20],
])('a transaction holds one of five connections %s', (_, calls, perSecond) => {
  expect(start(shop({ calls })).during(10_005, 20_005, 'succeeded')).toEqual([10 * perSecond])
})

test('without a pool, a transaction counts towards the connection limit', () => {
  const run = start(shop({ pools: {} }, { maxConnections: 5 }, { rate: 200 }))
  expect(run.during(5002, 10_002, 'succeeded')[0]).toBeCloseTo(50, -1)
})

test('all calls of a transaction go to one replica', () => {
  const spec = shop({ calls: { begin, db: { repeat: 4 }, commit } }, { replicas: 2 })
  const run = start({ ...spec, faults: [{ at: 0, service: 'db', errors: 1, replicas: 1 }] })
  expect(run.during(1005, 2005, 'succeeded', 'failed')).toEqual([10, 10])
})

test.each([
  ['fails', { do: 'pay.crash' }, {}],
  ['crashes', { do: 'api.crash' }, {}],
  ['is cancelled', { do: 'pay.slow' }, { timeout: '200ms', cancelOnTimeout: true }],
])('a request that %s returns its connection', (_, act, traffic) => {
  const run = start(shop({}, {}, { rate: 1, ...traffic }), { acts: [{ at: 1150, ...act }] })
  expect([1100, 1300].map((time) => run.until(time).read('api.pools.db.inUse'))).toEqual([1, 0])
})

test('a transaction does not survive a restart of its server', () => {
  const acts = [
    { at: 1100, do: 'db.crash' },
    { at: 1200, do: 'db.recover' },
  ]
  const run = start(shop({}, {}, { rate: 1 }), { acts }).until(2900)
  expect([run.read('failed'), run.read('succeeded'), run.read('db.connections')]).toEqual([1, 1, 5])
})

test('an attempt that timed out in a transaction is not repeated on another connection', () => {
  const calls = { begin, db: { timeout: '5ms', retry: { attempts: 3 } }, commit }
  const run = start(shop({ calls }, {}, { rate: 1 })).until(1900)
  expect([run.read('api.calls.db.requests'), run.read('api.calls.db.rejected')]).toEqual([1, 2])
})

test.each([
  ['closes its connection after an attempt timed out', '5ms', 0],
  ['leaves its connection open after a commit', '50ms', 1],
])('a transaction %s', (_, timeout, open) => {
  const api = { pools: { db: { size: 5, idleTimeout: '1m' } }, calls: { begin, db: { timeout }, commit } }
  const run = start(shop(api, {}, { rate: 1 }))
  expect([1005, 1900].map((time) => run.until(time).read('db.connections'))).toEqual([1, open])
})
