import { expect, test } from 'vitest'
import { specOf } from '../../../src/contract/derive.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { system } from '../../../src/system/lab.ts'
import { compile } from '../run.ts'
import { caption, why } from './explained.ts'

const incident = (key: string): string => specOf(system.presets.find((each) => each.key === key)!.params as ParamValues)

const smallPool = `traffic: { to: web, rate: 100 }
services:
  web: { pools: { db: { size: 2, timeout: 1s } }, calls: [db] }
  db: { serviceTime: 50ms }
`

test('pool timeouts are blamed on the pool while the database has no queue', () => {
  expect(caption(smallPool, 5000)).toContain(
    'timed out waiting for the connection pool from web to db, which has a size of 2',
  )
  const path = why(smallPool, 5000, 'web-db-call.poolTimeout')
  expect(path[0]).toBe('The call from web to db got no connection from its pool within 1 s.')
  expect(path[1]).toMatch(/\(2 per replica\) was exhausted, with \d+ calls waiting, although db had no queue/)
})

test('refused connections are traced to the idle pools of a rolling update', () => {
  const text = incident('connection-exhaustion')
  expect(caption(text, 17_000)).toMatch(
    /refused connections at its limit of 237. In a release, api holds 237 with 20 replicas/,
  )
  const path = why(text, 17_000, 'api-database-call.refused')
  expect(path.slice(1)).toEqual([
    expect.stringMatching(/at its limit of 237 connections.*of them idle/),
    expect.stringContaining('rolling update of api'),
    expect.stringMatching(/^Injected fault/),
  ])
})

test('the caption names terminating replicas, and says when their connections have closed', () => {
  const text = incident('connection-exhaustion')
  expect(caption(text, 25_000)).toContain('Its terminating replicas still hold 180.')
  expect(caption(text, 35_000)).toContain('limit of 237, but some have closed since, and it now has 180 open.')
})

test('a service with a connection limit shows its connections first', () => {
  const { charts } = compile(incident('connection-exhaustion'))
  expect(charts.find(({ scope }) => scope === 'database')?.key).toBe('database.connections')
})

test('the failures of a service without a cache are traced to the crash of another’s cache server', () => {
  const text = incident('cache-server-failure')
  expect(caption(text, 15_000)).toContain('Lookups in redis fail, so 100% of the reads fall back to database.')
  expect(why(text, 15_000, 'checkout-database-call.timesOut').slice(-2)).toEqual([
    'Lookups in redis were failing, so 100% of the reads fell back to database.',
    expect.stringMatching(/^Injected fault/),
  ])
})

test('a pool that nothing uses and an idle timeout without a pool get warnings', () => {
  const lab = compile('traffic: { to: a, rate: 1 }\nservices:\n  a: { idleTimeout: 5s, pools: { b: {} } }\n  b: {}')
  expect(lab.specWarnings!({}).map(({ message }) => message)).toEqual([
    expect.stringContaining('“idleTimeout” has no effect'),
    expect.stringContaining('No request uses the pool for b'),
    expect.stringContaining('No traffic reaches b'),
  ])
})
