import { describe, expect, test } from 'vitest'
import {
  createLeaseStore,
  etcdLease,
  hasCreateRevision,
  holderKey,
  leasedLockOf,
  nextLeaseDeadline,
  revokedAt,
} from '../../../src/engines/lock/lease.ts'
import {
  createKey,
  deleteKey,
  expireLease,
  grantLease,
  keepAlive,
  loseLeader,
  promote,
  revoke,
} from '../../../src/engines/lock/lease-operations.ts'
import { predecessorKey } from './inspection.ts'

const edges = (store: ReturnType<typeof createLeaseStore>) => store.trail.edges.slice(0, store.trail.count)

/** Gives each client a 3 s lease and a key for the same lock. */
function contended(clients: number) {
  const store = createLeaseStore(1)
  const leases = Array.from({ length: clients }, (_, i) => grantLease(store, etcdLease, i + 1, 3000, 0))
  const answers = leases.map((lease) => createKey(store, 0, lease.id, 0))
  return {
    store,
    leases,
    answers,
    lock: leasedLockOf(store, 0),
    lease: (client: number) => leases[client - 1]?.id ?? 0,
  }
}

test('the oldest key holds the lock; its creation revision is the token', () => {
  const { answers, lock } = contended(3)
  expect(answers).toEqual(['granted', 'queued', 'queued'])
  expect(holderKey(lock)).toMatchObject({ client: 1, createRevision: 1 })
  expect(lock.keys.map(({ createRevision }) => createRevision)).toEqual([1, 2, 3])
})

test('each waiter watches the key created last before its own', () => {
  const { lock, lease } = contended(3)
  expect(predecessorKey(lock, lease(3))?.client).toBe(2)
  expect(predecessorKey(lock, lease(2))?.client).toBe(1)
  expect(predecessorKey(lock, lease(1))).toBeUndefined()
})

test('a release wakes only the next client and grants it the lock', () => {
  const { store, lock, lease } = contended(3)
  expect(deleteKey(store, 0, lease(1), 100)).toBe(true)
  expect(edges(store)).toEqual(['releases', 'frees', 'acquires'])
  expect(store.woken).toEqual([2])
  expect(holderKey(lock)).toMatchObject({ client: 2, createRevision: 2 })
})

test('a waiter can leave the queue without changing the holder', () => {
  const { store, lock, lease } = contended(3)
  expect(deleteKey(store, 0, lease(2), 100)).toBe(true)
  expect(edges(store)).toEqual([])
  expect(store.woken).toEqual([3])
  expect(holderKey(lock)?.client).toBe(1)
  expect(predecessorKey(lock, lease(3))?.client).toBe(1)
})

test('a repeated request reuses the key', () => {
  const { store, lock, lease } = contended(2)
  expect(createKey(store, 0, lease(1), 10)).toBe('granted')
  expect(createKey(store, 0, lease(2), 10)).toBe('queued')
  expect(lock.keys).toHaveLength(2)
})

describe('an expired lease', () => {
  test('holds the lock until the next sweep revokes it', () => {
    const { store, leases, lock, lease } = contended(2)
    keepAlive(store, etcdLease, lease(2), 2000)
    keepAlive(store, etcdLease, lease(1), 100)
    expect(edges(store)).toEqual(['checks', 'extends'])
    const first = leases[0]
    if (!first) throw new Error('no lease')
    expect(nextLeaseDeadline(etcdLease, first)).toBe(3100)
    expect(expireLease(store, etcdLease, first.id, 3099)).toBe(false)
    expect(expireLease(store, etcdLease, first.id, 3100)).toBe(true)
    expect([lock.state, holderKey(lock)?.client]).toEqual(['expired', 1])
    expect(nextLeaseDeadline(etcdLease, first)).toBe(3500)
    expireLease(store, etcdLease, first.id, 3500)
    expect(edges(store)).toEqual(['reclaims', 'acquires'])
    expect([lock.state, holderKey(lock)?.client, store.woken]).toEqual(['acquired.active', 2, [2]])
  })

  test('cannot be renewed at its deadline: the keep-alive blocks and then fails', () => {
    const { store, lease } = contended(1)
    expect(keepAlive(store, etcdLease, lease(1), 2999.9)).toBe('renewed')
    expect(keepAlive(store, etcdLease, lease(1), 5999.9)).toBe('waits')
    expect(keepAlive(store, etcdLease, lease(1), 6000)).toBe('noLease')
    expect(store.staleRequests).toBe(1)
  })

  test('is removed from the wait queue', () => {
    const { store, lock, lease } = contended(3)
    keepAlive(store, etcdLease, lease(1), 1000)
    keepAlive(store, etcdLease, lease(3), 1000)
    expireLease(store, etcdLease, lease(2), 3000)
    expect(lock.keys.map(({ client }) => client)).toEqual([1, 3])
    expect(store.woken).toEqual([3])
  })
})

test('keep-alives extend the deadline and move the lock to Extended', () => {
  const { store, lock, lease } = contended(1)
  keepAlive(store, etcdLease, lease(1), 1000)
  expect(edges(store)).toEqual(['checks', 'extends'])
  keepAlive(store, etcdLease, lease(1), 2000)
  expect(edges(store)).toEqual(['checksAgain', 'prolongs'])
  expect(lock.state).toBe('extended.active')
})

test('a guard on the creation revision holds until the key is deleted, and never again', () => {
  const { store, lock, lease } = contended(2)
  expect(hasCreateRevision(lock, lease(1), 1)).toBe(true)
  deleteKey(store, 0, lease(1), 10)
  createKey(store, 0, lease(1), 20)
  expect(hasCreateRevision(lock, lease(1), 1)).toBe(false)
  expect(lock.keys.map(({ createRevision }) => createRevision)).toEqual([2, 4])
})

test.each([
  [500, 1000, 2000],
  [3001, 1000, 4000],
  [500, 5000, 8000],
])('etcd, MinLeaseTTL: requesting %i ms with an election timeout of %i ms grants %i ms', (asked, timeout, ttl) => {
  const store = createLeaseStore(1)
  const config = { ...etcdLease, electionTimeout: timeout }
  expect(grantLease(store, config, 1, asked, 0)).toMatchObject({ ttl, deadline: ttl })
})

test('revoking a lease deletes its keys exactly once', () => {
  const store = createLeaseStore(2)
  const { id } = grantLease(store, etcdLease, 1, 3000, 0)
  createKey(store, 0, id, 0)
  createKey(store, 1, id, 0)
  expect(revoke(store, id, 10)).toBe(true)
  expect(store.locks.map(({ state }) => state)).toEqual(['available', 'available'])
  expect(revoke(store, id, 10)).toBe(false)
  expect(createKey(store, 0, id, 11)).toBe('noLease')
  expect(deleteKey(store, 0, id, 11)).toBe(false)
})

describe('a new leader', () => {
  test('etcd, Promote: gives each lease a full TTL plus an election timeout', () => {
    const { store, leases } = contended(1)
    promote(store, etcdLease, 2900)
    expect(leases[0]?.deadline).toBe(6900)
  })

  test('etcd, Promote: restarts an expired lease that was not yet revoked, and its holder keeps the lock', () => {
    const { store, leases, lock, lease } = contended(2)
    keepAlive(store, etcdLease, lease(1), 100)
    expireLease(store, etcdLease, lease(1), 3100)
    expect(lock.state).toBe('expired')
    promote(store, etcdLease, 3200)
    expect(edges(store)).toEqual(['revives'])
    expect([leases[0]?.deadline, leases[0]?.expired, lock.state]).toEqual([7200, false, 'extended.active'])
    expect(keepAlive(store, etcdLease, lease(1), 7000)).toBe('renewed')
  })

  test('etcd, Demote: expiry and keep-alives wait for the election', () => {
    const { store, lease } = contended(1)
    loseLeader(store)
    expect(expireLease(store, etcdLease, lease(1), 9000)).toBe(false)
    expect(keepAlive(store, etcdLease, lease(1), 9000)).toBe('waits')
    promote(store, etcdLease, 9000)
    expect(keepAlive(store, etcdLease, lease(1), 9000)).toBe('renewed')
  })
})

test('a sweep exactly at the deadline revokes at once', () => {
  const { store, leases } = contended(1)
  const [lease] = leases
  if (!lease) throw new Error('no lease')
  expect(revokedAt(etcdLease, lease)).toBe(3000)
  expireLease(store, etcdLease, lease.id, 3000)
  expect(edges(store)).toEqual(['expires', 'reclaims'])
})
