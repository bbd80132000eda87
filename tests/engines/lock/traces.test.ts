import { describe, expect, test } from 'vitest'
import * as clients from '../../../src/engines/lock/client.ts'
import * as election from '../../../src/engines/lock/election.ts'
import { createLeaseStore, etcdLease, hasCreateRevision, leasedLockOf } from '../../../src/engines/lock/lease.ts'
import { createLeaseObject, updateLease } from '../../../src/engines/lock/lease-object.ts'
import * as leases from '../../../src/engines/lock/lease-operations.ts'
import { lockOf, nextLockDeadline } from '../../../src/engines/lock/service.ts'
import { leaveQueue, resetLock } from '../../../src/engines/lock/service-operations.ts'
import { expectTrace } from '../steps.ts'
import { claim, LockDriver } from './driver.ts'

describe('a lock service', () => {
  test('checks the owner and token of every heartbeat', () => {
    const driver = new LockDriver()
    expectTrace(driver.service.trail, [
      [() => driver.acquire(2, 10), 'granted', 'acquires 2 1 1 100'],
      [() => driver.acquire(3, 15), 'held', ''],
      [() => driver.extend(2, 20, 1, 0), 'valid', 'checks 2 1 1 90, valid 2 1 1 90'],
      [() => driver.extend(2, 30, 7), 'notHolder', 'checks 2 1 7 80, refuses 2 1 7 1'],
      [() => driver.extend(2, 40, 1), 'extended', 'checks 2 1 1 70, extends 2 1 1 100'],
      [() => driver.extend(2, 50, 1, 0), 'valid', 'checksAgain 2 1 1 90, stillValid 2 1 1 90'],
      [() => driver.extend(3, 60, 1), 'notHolder', 'checksAgain 3 1 1 80, refusesAgain 3 1 1 1'],
      [() => driver.extend(2, 70, 1), 'extended', 'checksAgain 2 1 1 70, prolongs 2 1 1 100'],
      [() => driver.extend(2, 175, 1), 'notHolder', 'checksAgain 2 1 1 -5, invalid 2 1 1 5, reclaims 1 0 5'],
    ])
    expect(driver.service).toMatchObject({ granted: 1, denied: 1, extended: 2, expired: 1, staleRequests: 3 })
    expect(driver.lock.generation).toBe(5)
  })

  test('frees a lock by a release, a sweep or a restart', () => {
    const driver = new LockDriver({ releaseBy: 'anyone', sweepEvery: 50 })
    const due = () => nextLockDeadline(driver.config, driver.lock)
    expectTrace(driver.service.trail, [
      [() => driver.acquire(2, 10), 'granted', 'acquires 2 1 1 100'],
      [() => driver.release(2, 40), 'released', 'releases 2 1 1 30, frees 1'],
      [() => driver.release(2, 41), 'notHolder', ''],
      [() => driver.acquire(2, 50), 'granted', 'acquires 2 1 2 100'],
      [() => driver.release(3, 60), 'released', 'snatches 3 1 2 2, frees 1'],
      [() => driver.acquire(2, 70), 'granted', 'acquires 2 1 3 100'],
      [() => [driver.expire(169), due()], [false, 170], ''],
      [() => driver.extend(3, 180, 3), 'notHolder', 'expires 2 1 3 110'],
      [() => [driver.expire(199), due()], [false, 200], ''],
      [() => [driver.expire(200), due()], [true, Infinity], 'reclaims 1 0 30'],
      [() => driver.acquire(2, 210), 'granted', 'acquires 2 1 4 100'],
      [() => resetLock(driver.service, 0, 250), undefined, 'forgets 2 1 4 60'],
      [() => resetLock(driver.service, 0, 260), undefined, ''],
    ])
    expect(driver.service).toMatchObject({ released: 2, expired: 1 })
    expect(driver.lock).toMatchObject({ owner: 0, generation: 9 })
    expect(() => lockOf(driver.service, 1)).toThrow('no lock 1')
  })

  test.each([
    ['line', 'releases 1 1 1 50, frees 1 2, acquires 4 1 2 100'],
    ['herd', 'releases 1 1 1 50, frees 1 2'],
  ] as const)('whose clients wait in a %s skips those that left or timed out', (waiting, steps) => {
    const driver = new LockDriver({ waiting })
    const leave = (client: number) => leaveQueue(driver.service, 0, claim(client).owner)
    expectTrace(driver.service.trail, [
      [() => driver.acquire(1, 0), 'granted', 'acquires 1 1 1 100'],
      [() => driver.acquire(1, 5), 'held', ''],
      [() => [2, 3, 3].map((client) => driver.acquire(client, 10, 100, 1, 40)), ['queued', 'queued', 'queued'], ''],
      [() => driver.acquire(4, 10, 100, 1, 41), 'queued', ''],
      [() => [leave(2), leave(2)], [true, false], ''],
      [() => [driver.release(1, 50), [...driver.service.woken]], ['released', [4]], steps],
    ])
  })
})

describe('an etcd lease', () => {
  function createStore() {
    const store = createLeaseStore(1, 5)
    for (const client of [7, 8]) leases.grantLease(store, etcdLease, client, 2000, 100)
    return store
  }

  test('hands its lock to the next key when it is deleted', () => {
    const store = createStore()
    const hasKey = (lease: number, revision: number) => hasCreateRevision(leasedLockOf(store, 0), lease, revision)
    expectTrace(store.trail, [
      [() => leases.createKey(store, 0, 1, 200), 'granted', 'acquires 7 1 5 1900'],
      [() => leases.createKey(store, 0, 2, 300), 'queued', ''],
      [() => [hasKey(1, 5), hasKey(2, 6), hasKey(1, 6)], [true, true, false], ''],
      [() => leases.keepAlive(store, etcdLease, 1, 400), 'renewed', 'checks 7 1 5 1700, extends 7 1 5 2000'],
      [() => leases.keepAlive(store, etcdLease, 1, 500), 'renewed', 'checksAgain 7 1 5 1900, prolongs 7 1 5 2000'],
      [() => leases.deleteKey(store, 0, 1, 600), true, 'releases 7 1 5 400, frees 1 1, acquires 8 1 6 1500'],
      [() => leases.deleteKey(store, 0, 1, 700), false, ''],
      [() => leases.revoke(store, 2, 800), true, 'releases 8 1 6 200, frees 1'],
      [() => leases.revoke(store, 2, 900), false, ''],
      [() => leases.keepAlive(store, etcdLease, 2, 900), 'noLease', ''],
      [() => leases.createKey(store, 0, 2, 900), 'noLease', ''],
    ])
    expect(store).toMatchObject({ revision: 8, granted: 2, released: 2, extended: 2, staleRequests: 2 })
    expect([store.locks[0]?.generation, store.leases[0]?.generation]).toEqual([4, 2])
    expect(() => leasedLockOf(store, 1)).toThrow('no lock 1')
  })

  test('that has expired waits for the sweep, and a new leader revives it', () => {
    const store = createStore()
    const expire = (lease: number, now: number) => leases.expireLease(store, etcdLease, lease, now)
    expectTrace(store.trail, [
      [() => expire(1, 2099), false, ''],
      [() => expire(1, 2100), true, ''],
      [() => leases.createKey(store, 0, 1, 2200), 'granted', 'acquires 7 1 5 -100, expires 7 1 5'],
      [() => leases.keepAlive(store, etcdLease, 1, 2499), 'waits', ''],
      [() => leases.loseLeader(store), undefined, ''],
      [() => [expire(2, 2600), leases.keepAlive(store, etcdLease, 2, 2600)], [false, 'waits'], ''],
      [() => leases.promote(store, etcdLease, 3100), undefined, 'revives 7 1 5 3000'],
      [() => expire(1, 6099), false, ''],
      [() => expire(1, 6100), true, 'expires 7 1 5 3900'],
      [() => leases.keepAlive(store, etcdLease, 1, 6500), 'noLease', 'reclaims 1 0 400'],
      [() => expire(1, 6600), false, ''],
    ])
    expect(store).toMatchObject({ term: 2, expired: 2, released: 0, leases: [{ id: 2, generation: 1 }] })
    expire(2, 6100)
    expect(store.leases[0]?.generation).toBe(2)
  })
})

describe('a lock client', () => {
  const config = { backoff: 'fixed', backoffBase: 100, backoffLongest: 1000, acquireTimeout: 250, margin: 10 } as const

  test('retries until its deadline', () => {
    const client = clients.createClient(2)
    expectTrace(client.trail, [
      [() => clients.beginAcquire(client, config, 0, 21, 1000), undefined, 'asks 2 250'],
      [() => clients.handleDenial(client, config, 'held', 0.5, 1010), 'waits', 'denied 2 1 100'],
      [() => clients.scheduleRetry(client, 1110), undefined, 'retries 2 2 110'],
      [() => clients.handleDenial(client, config, 'silent', 0.5, 1200), 'waits', 'silent 2 2 50'],
      [() => clients.scheduleRetry(client, 1250), undefined, 'retries 2 3 250'],
      [() => clients.handleDenial(client, config, 'held', 0.5, 1250), 'givesUp', 'givesUp 2 3 250'],
      [() => clients.beginAcquire(client, config, 0, 22, 2000), undefined, 'asks 2 250'],
      [() => clients.markQueued(client), undefined, 'lines 2 1'],
      [() => clients.giveUp(client, 2250), undefined, 'givesUp 2 1 250'],
    ])
    expect(client).toMatchObject({ gaveUp: 2, owner: 0, generation: 9 })
  })

  function createHolder() {
    const client = clients.createClient(2)
    clients.beginAcquire(client, config, 0, 21, 1000)
    clients.acceptGrant(client, config, 21, 7, 500, 1000, 1020)
    return client
  }

  test('counts its validity from the time of each request', () => {
    const client = clients.createClient(2)
    const accept = (owner: number, now: number) => clients.acceptGrant(client, config, owner, 7, 500, 1000, now)
    const renew = (owner: number, sentAt: number, now: number) =>
      clients.completeRenewal(client, config, owner, 500, sentAt, now)
    expectTrace(client.trail, [
      [() => clients.beginAcquire(client, config, 0, 21, 1000), undefined, 'asks 2 250'],
      [() => [accept(20, 1020), accept(21, 1490)], ['stray', 'stray'], ''],
      [() => accept(21, 1020), 'holds', 'obtains 2 7 470 20'],
      [() => clients.failRenewal(client, 1050), undefined, ''],
      [() => clients.beginRenewal(client, 1100), true, 'renews 2 7 390'],
      [() => clients.beginRenewal(client, 1110), false, ''],
      [() => renew(20, 1100, 1120), undefined, ''],
      [() => clients.failRenewal(client, 1150), undefined, 'unanswered 2 7 340'],
      [() => renew(21, 1100, 1160), undefined, ''],
      [() => clients.beginRenewal(client, 1200), true, 'renews 2 7 390'],
      [() => renew(21, 1000, 1220), undefined, 'renewed 2 7 370'],
      [() => [1589, 1590].map((now) => clients.isLocallyValid(client, now)), [true, false], 'renewed 2 7 370'],
      [() => clients.finishWork(client, 1300), undefined, 'releases 2 7 280'],
    ])
    expect(client.acquired).toBe(1)
  })

  test.each([
    ['refused', 'refused 2 7 480'],
    ['lapses', 'lapses 2 7 10'],
  ] as const)('loses its lock once: %s', (reason, steps) => {
    const client = createHolder()
    expectTrace(client.trail, [
      [() => clients.markLost(client, reason, 1500), undefined, steps],
      [() => clients.markLost(client, reason, 1510), undefined, ''],
      [() => clients.stopWork(client), undefined, 'stops 2'],
    ])
    expect(client).toMatchObject({ lost: 1, owner: 0 })
  })

  test('forgets its lock in a crash', () => {
    const client = createHolder()
    expectTrace(client.trail, [
      [() => clients.crashClient(client), undefined, 'crashes 2 7'],
      [() => clients.restartClient(client), undefined, 'restarts 2'],
    ])
    expect(client.owner).toBe(0)
  })
})

const specOf = (client: number, transitions: number) => ({ holder: 10 * client, client, duration: 15_000, transitions })

test('a Kubernetes Lease accepts any update of its current version', () => {
  const lease = createLeaseObject()
  expectTrace(lease.trail, [
    [() => updateLease(lease, specOf(0, 0), 1, 50), true, ''],
    [() => updateLease(lease, specOf(2, 1), 2, 100), true, 'acquires 2 1 1 15000'],
    [() => updateLease(lease, specOf(3, 2), 2, 150), false, ''],
    [() => updateLease(lease, specOf(2, 1), 3, 200), true, 'checks 2 1 1 15000, extends 2 1 1 15000'],
    [() => updateLease(lease, specOf(2, 1), 4, 300), true, 'checksAgain 2 1 1 15000, prolongs 2 1 1 15000'],
    [() => updateLease(lease, specOf(3, 2), 5, 400), true, 'expires 2 1 1 300, reclaims 1, acquires 3 1 2 15000'],
    [() => updateLease(lease, specOf(0, 2), 6, 450), true, 'releases 3 1 2 50, frees 1'],
  ])
  expect(lease.conflicts).toBe(1)
})

describe('a candidate of client-go', () => {
  function createDriver(releaseOnCancel = false) {
    const config = { ...election.kubernetesElection, releaseOnCancel }
    const candidate = election.createCandidate(2)
    const withWait = (action: string) => (action === 'wait' ? `wait ${candidate.wait}` : action)
    return {
      candidate,
      start: (now: number) => election.startCandidate(candidate, 20, now),
      attempt: (now: number) => election.tryAcquireOrRenew(candidate, config, now),
      read: (holder: number, version: number, now: number) =>
        withWait(election.handleLeaseRead(candidate, config, { spec: specOf(holder, 4), version }, 0.5, now)),
      updated: (version: number, now: number) =>
        withWait(election.handleLeaseUpdated(candidate, config, { spec: specOf(2, 5), version }, now)),
      fail: (reason: 'conflict' | 'silent', now: number) =>
        withWait(election.handleRequestFailure(candidate, config, reason, 0.5, now)),
      checkDeadline: (now: number) => election.checkRenewDeadline(candidate, config, now),
      shutDown: () => election.shutDown(candidate, config),
    }
  }

  /** It renewed at 1 s, and began another renewal at 3 s, whose deadline is at 13 s. */
  function createLeader(releaseOnCancel = false) {
    const driver = createDriver(releaseOnCancel)
    driver.start(1000)
    driver.read(0, 1, 1000)
    driver.updated(2, 1000)
    driver.updated(3, 1000)
    driver.attempt(3000)
    return driver
  }
  type Driver = ReturnType<typeof createDriver>

  test('waits with jitter until the Lease has not changed for its duration', () => {
    const { candidate, start, attempt, read, updated, fail, checkDeadline } = createDriver()
    expectTrace(candidate.trail, [
      [() => start(1000), 'read', 'starts 2'],
      [() => read(1, 7, 1100), 'wait 3200', 'follows 2 1 0 15000'],
      [() => attempt(5000), 'read', 'retries 2 4000'],
      [() => fail('silent', 10_000), 'wait 3200', 'unheard 2 5000'],
      [() => checkDeadline(Infinity), 'wait', ''],
      [() => attempt(16_100), 'read', 'retries 2 11100'],
      [() => read(1, 7, 16_200), 'update', 'claims 2 1 15000 15000'],
      [() => fail('conflict', 16_300), 'wait 3200', 'beaten 2 7'],
      [() => attempt(20_000), 'read', 'retries 2 3900'],
      [() => read(0, 9, 20_100), 'update', 'claims 2 0 0 15000'],
      [() => updated(10, 20_200), 'update', 'wins 2 5, renews 2 10000'],
      [() => updated(11, 20_300), 'wait 2000', 'renewed 2 2000'],
    ])
    expect(candidate.generation).toBe(12)
  })

  test('that leads reads the Lease after a failed update, and retries one period after each attempt began', () => {
    const { candidate, attempt, read, updated, fail } = createLeader()
    expectTrace(candidate.trail, [
      [() => fail('conflict', 3100), 'read', 'checks 2 9900'],
      [() => read(2, 4, 3200), 'update', 'renews 2 9800'],
      [() => fail('silent', 3300), 'wait 1700', 'fails 2 9700'],
      [() => attempt(5000), 'update', 'renews 2 8000'],
      [() => updated(5, 5100), 'wait 2000', 'renewed 2 2000'],
      [() => attempt(20_100), 'read', 'checks 2 10000'],
      [() => read(3, 6, 23_000), 'wait 0', 'replaced 2 3 7100'],
      [() => attempt(23_000), 'read', 'checks 2 7100'],
      [() => fail('silent', 23_500), 'wait 1500', 'fails 2 6600'],
    ])
  })

  test.each([
    ['an attempt', ({ attempt }: Driver) => attempt(13_000)],
    ['a read', ({ read }: Driver) => read(2, 3, 13_000)],
    ['an update', ({ updated }: Driver) => updated(4, 13_000)],
    ['a failure', ({ fail }: Driver) => fail('silent', 13_000)],
    ['its timer', ({ checkDeadline }: Driver) => checkDeadline(13_000)],
  ])('stops leading when %s comes at its renew deadline', (_, operation) => {
    const stopping = createLeader()
    const releasing = createLeader(true)
    expectTrace(stopping.candidate.trail, [
      [() => stopping.checkDeadline(12_999), 'wait', ''],
      [() => operation(stopping), 'end', 'stops 2 10000 10000'],
    ])
    expectTrace(releasing.candidate.trail, [[() => operation(releasing), 'read', 'gives 2 10000']])
  })

  test.each([
    ['its update succeeds', ({ updated }: Driver) => updated(4, 3400)],
    ['the server does not respond', ({ fail }: Driver) => fail('silent', 3400)],
  ])('that releases its Lease retries a conflict, and exits when %s', (_, operation) => {
    const driver = createLeader(true)
    expectTrace(driver.candidate.trail, [
      [driver.shutDown, 'read', 'gives 2'],
      [() => [driver.shutDown(), driver.checkDeadline(13_000)], ['wait', 'wait'], ''],
      [() => driver.read(2, 3, 3200), 'update', ''],
      [() => driver.fail('conflict', 3300), 'read', ''],
      [() => operation(driver), 'end', 'leaves 2'],
      [driver.shutDown, 'end', ''],
    ])
  })

  test('exits at once if it has nothing to release, and crashes only while it runs', () => {
    const { candidate, start, shutDown } = createDriver(true)
    expectTrace(candidate.trail, [
      [() => start(0), 'read', 'starts 2'],
      [shutDown, 'end', 'leaves 2'],
      [() => election.crashCandidate(candidate), undefined, ''],
      [() => start(0), 'read', 'starts 2'],
      [() => election.crashCandidate(candidate), undefined, 'crashes 2'],
    ])
  })
})

test('a queued client accepts the grant that wakes it', () => {
  const config = { backoff: 'fixed', backoffBase: 1, backoffLongest: 1, acquireTimeout: 250, margin: 0 } as const
  const client = clients.createClient(2)
  clients.beginAcquire(client, config, 0, 21, 0)
  clients.markQueued(client)
  expect(clients.acceptGrant(client, config, 21, 7, 500, 0, 20)).toBe('holds')
})
