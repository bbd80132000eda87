import { expect, test } from 'vitest'
import type { GraphData } from '../../../src/system/view-data.ts'
import { start } from '../run.ts'
import { caption, why } from './explained.ts'
import { findFixes } from './first-fix.ts'

const POOL = 'pools: { db: { size: 5, timeout: 1s } }'

const transactions = (api: string, db: string, pay: string, fault = ''): string => `traffic: { to: api, rate: 20 }
services:
  api: { calls: { begin: { to: db, transaction: begin }, pay: {}, commit: { to: db, transaction: commit } }, ${api} }
  db: { ${db} }
  pay: { serviceTime: ${pay}, distribution: constant }
faults: [${fault}]`

const pinned = (api: string, db: string, rate = 6): string => `traffic: { to: api, rate: ${rate}, timeout: 5s }
services:
  api: { calls: { db: { balancePer: connection } }, ${api} }
  db: { replicas: 4, serviceTime: 400ms, distribution: constant, ${db} }
faults: [{ at: 0s, for: 2s, service: db, crash: 3 }]`

const long = transactions(POOL, '', '480ms')
const slowed = transactions(POOL, '', '50ms', '{ at: 2s, service: pay, slow: 10 }')
const HELD = /Transactions of api hold \d connections to db while waiting for pay/
const UNEVEN = /stay on their connections, leaving 3 of 4 ready replicas underused/

function graphOf(text: string): GraphData {
  const { lab, simulation } = start(text).until(20_000)
  return lab.views![0]!.read(simulation.world, simulation.params, simulation.now) as GraphData
}

test.each([
  ['transactions that fill a pool', long, 'api: long transactions', HELD],
  ['transactions that fill a server', transactions('', 'maxConnections: 5', '480ms'), 'api: long transactions', HELD],
  ['a slow call in a transaction', slowed, 'pay: slow', HELD],
  ['a slow database', transactions(POOL, '', '50ms', '{ at: 2s, service: db, slow: 30 }'), 'db: slow', /db/],
  ['a pool on one replica', pinned(POOL, 'workers: 1'), 'api.calls.db: uneven connections', UNEVEN],
  ['a channel to one replica', pinned('', 'workers: 1'), 'api.calls.db: uneven connections', UNEVEN],
  ['a channel to one core', pinned('', 'cores: 1'), 'api.calls.db: uneven connections', UNEVEN],
  [
    'a load that fills every replica',
    pinned('pools: { db: { size: 500, idleTimeout: 1m } }', 'workers: 1', 20),
    'db: overloaded',
    /overloaded/,
  ],
])('the graph and the caption explain %s', (_, text, cause, sentence) => {
  const { calls, services } = graphOf(text)
  const causes = [...services, ...calls].filter(({ role }) => role.kind === 'cause')
  expect(causes.map(({ role, scope }) => `${scope}: ${role.text}`)).toEqual([cause])
  expect(caption(text, 20_000)).toMatch(sentence)
})

test('arrows show how their calls use connections', () => {
  const notes = [long, pinned('', '')].flatMap((text) => graphOf(text).calls.flatMap(({ note }) => note ?? []))
  expect(notes).toEqual(['BEGIN', 'COMMIT', 'per connection'])
})

test('Why follows a pool timeout through the transactions or the uneven connections', () => {
  expect(why(slowed, 10_000, 'api-begin-call.poolTimeout').join(' ')).toMatch(
    /while waiting for pay\. pay took 10×.*Injected fault/,
  )
  expect(why(pinned(POOL, 'workers: 1'), 10_000, 'api-db-call.poolTimeout').join(' ')).toContain(
    'stayed on their connections',
  )
})

test('Why follows an aborted transaction to the crash of its server', () => {
  const text = transactions(POOL, '', '480ms', '{ at: 2s, for: 100ms, service: db, crash: 1 }')
  expect(why(text, 3000, 'api-commit-call.aborted').join(' ')).toMatch(/had lost its connection.*Injected fault/)
})

test.each([
  ['Split the transaction of api on db', long],
  ['Balance each request to db', pinned('', 'workers: 1')],
])('“%s” is among the fixes', async (label, text) => {
  expect(JSON.stringify((await findFixes(text, { until: 30_000 })).fixes)).toContain(label)
})

test('a pool that replaces a single connection is not described as a limit', async () => {
  const text = `traffic: { to: web, rate: 4, timeout: 5s }
services:
  web: { calls: { api: { balancePer: connection, timeout: 3s } } }
  api: { replicas: 4, workers: 2, serviceTime: 250ms }
faults: [{ at: 20s, for: 60s, spike: 3 }]`
  const { fixes } = await findFixes(text, { until: 120_000 })
  expect(fixes.map(({ label, reason }) => `${label}: ${reason}`).join('\n')).toMatch(
    /Use a pool of \d+ connections from web to api, with a wait .*Several connections reach more replicas/,
  )
})
