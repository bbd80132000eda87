import { expect, test } from 'vitest'
import { ASSUMED_HELD } from '../../../src/labs/distributed-lock/model/spans.ts'
import { readHolders } from '../../../src/labs/distributed-lock/view/data/timeline.ts'
import { runLab } from './run.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE

/** Two clients that poll once a minute for a lock that is never renewed. */
const job = (workTime: number, ttl: number) =>
  ({
    clients: 2,
    workTime,
    ttl,
    workDistribution: 'constant',
    heartbeat: 0,
    acquireTimeout: 0,
    thinkTime: MINUTE,
  }) as const

test.each([
  ['1 h', HOUR, 20 * MINUTE],
  ['2 days', 48 * HOUR, 12 * HOUR],
])('a job of %s runs twice unless its lock is longer or renewed', (_, work, ttl) => {
  const conflicts = (set: object) => runLab({ ...job(work, ttl), ...set }, [], 2.5 * work).world.totals.conflicts
  expect(conflicts({})).toBeGreaterThan(0)
  expect(conflicts({ ttl: 1.1 * work })).toBe(0)
  expect(conflicts({ heartbeat: ttl / 3 })).toBe(0)
})

test('the Holders view shows a long job although another client has retried thousands of times', () => {
  const { now, params, world } = runLab({ ...job(HOUR, 2 * HOUR), thinkTime: 900 }, [], 50 * MINUTE)
  const { from, spans, to } = readHolders(world, params, now)
  expect(world.totals.gaveUp).toBeGreaterThan(2000)
  expect(from).toBe(0)
  expect(to).toBeLessThan(1.5 * now)
  expect(spans.filter(({ kind }) => kind === ASSUMED_HELD)).toMatchObject([{ ongoing: true }])
})

test('with hundreds of clients, the Holders view shows the latest holders', () => {
  const { broken, now, params, world } = runLab({ clients: 400, thinkTime: 200_000 }, [], 20_000)
  const { clients, spans } = readHolders(world, params, now)
  const holders = spans.filter(({ kind }) => kind === ASSUMED_HELD).map(({ client }) => client)
  expect(broken).toEqual([])
  expect(Math.max(...holders)).toBeGreaterThan(255)
  expect(clients).toHaveLength(16)
  expect(clients).toContain(holders.at(-1))
})
