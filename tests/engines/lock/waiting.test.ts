import { expect, test } from 'vitest'
import { leaveQueue } from '../../../src/engines/lock/service-operations.ts'
import { claim, LockDriver } from './driver.ts'
import { watchedClient } from './inspection.ts'

const withQueue = () => {
  const driver = new LockDriver({ waiting: 'line' })
  driver.acquire(1, 0)
  for (const client of [2, 3, 4]) expect(driver.acquire(client, client)).toBe('queued')
  return driver
}

test('queued clients acquire in FIFO order, and only the next is woken', () => {
  const driver = withQueue()
  for (const client of [2, 3, 4]) {
    driver.release(client - 1, client * 10)
    expect(driver.service.woken).toEqual([client])
    expect(driver.lock).toMatchObject({ client, token: client })
  }
})

test('queued clients watch only their predecessor', () => {
  const { lock } = withQueue()
  expect([2, 3, 4].map((client) => watchedClient(lock, claim(client).owner))).toEqual([1, 2, 3])
  expect(watchedClient(lock, claim(5).owner)).toBe(0)
})

test('duplicate requests queue a client only once', () => {
  const driver = withQueue()
  driver.acquire(3, 9)
  expect(driver.lock.waiters.map(({ client }) => client)).toEqual([2, 3, 4])
})

test('a duplicate request does not queue the holder behind itself', () => {
  const driver = withQueue()
  expect(driver.acquire(1, 5)).toBe('held')
  expect(driver.lock.waiters.map(({ client }) => client)).toEqual([2, 3, 4])
})

test('when a waiter leaves, its successor watches its predecessor', () => {
  const driver = withQueue()
  expect(leaveQueue(driver.service, 0, claim(3).owner)).toBe(true)
  expect(leaveQueue(driver.service, 0, claim(3).owner)).toBe(false)
  expect(watchedClient(driver.lock, claim(4).owner)).toBe(2)
})

test('a release from a queued client only dequeues it', () => {
  const driver = withQueue()
  expect(driver.release(3, 100)).toBe('left')
  expect(driver.lock).toMatchObject({ client: 2 })
  expect(driver.lock.waiters.map(({ client }) => client)).toEqual([4])
})

test('queued clients are skipped once they time out', () => {
  const driver = new LockDriver({ waiting: 'line' })
  driver.acquire(1, 0)
  driver.acquire(2, 0, 100, 1, 40)
  driver.acquire(3, 0, 100, 1, 41)
  driver.release(1, 40)
  expect(driver.service.woken).toEqual([3])
})

test('the next queued client acquires the lock as soon as it expires', () => {
  const driver = withQueue()
  driver.expire(100)
  expect(driver.edges).toEqual(['expires', 'reclaims', 'acquires'])
  expect(driver.lock).toMatchObject({ client: 2, deadline: 200 })
})

test('herd mode wakes all waiters and leaves the lock free until one retries', () => {
  const driver = new LockDriver({ waiting: 'herd' })
  driver.acquire(1, 0)
  for (const client of [2, 3, 4]) driver.acquire(client, client)
  driver.release(1, 10)
  expect(driver.service.woken).toEqual([2, 3, 4])
  expect(driver.lock).toMatchObject({ state: 'available', waiters: [] })
})
