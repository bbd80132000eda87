import { describe, expect, test } from 'vitest'
import { type CacheRules, cacheProfiles } from '../../../src/engines/cache/profiles.ts'
import {
  claim,
  createRefreshers,
  dataChanged,
  finish,
  isGuarded,
  mayStore,
} from '../../../src/engines/cache/refreshers.ts'

const usual = {
  ...cacheProfiles.aside,
  ttlJitter: 0,
  pollJitter: 0,
  lockTtl: 10_000,
  poll: 50,
  ttl: 5000,
  beta: 1,
  refreshAfter: 4000,
}

/** How many of three readers in each of two processes recompute what they find at `now`; each is a run of its own. */
function readers(profile: keyof typeof cacheProfiles, found: 'nothing' | 'expired' | 'stale' | 'early', later = 0) {
  const rules: CacheRules = { ...usual, ...cacheProfiles[profile] }
  const refreshers = createRefreshers(2, 1)
  const claims = (first: number, now: number) =>
    [0, 0, 0, 1, 1, 1].filter((process, n) => claim(refreshers, rules, process, 0, first + n, found, now)).length
  const atOnce = claims(1, 0)
  return later > 0 ? [atOnce, claims(7, later)] : atOnce
}

describe('whose rules: who recomputes what has gone', () => {
  test('cache-aside and XFetch: everybody', () => {
    expect(readers('aside', 'nothing')).toBe(6)
    expect(readers('xfetch', 'nothing')).toBe(6)
  })

  test('x/sync singleflight.go, Do: one in each process, until it is done', () => {
    expect(readers('singleflight', 'nothing', 1e9)).toEqual([2, 0])
    expect(cacheProfiles.singleflight.sharesError).toBe(true)
  })

  test('Scaling Memcache at Facebook, 3.2.1: one lease a key every 10 s', () => {
    expect(readers('leases', 'nothing', 9999)).toEqual([1, 0])
    expect(readers('leases', 'nothing', 10_000)).toEqual([1, 1])
  })

  test('memcached, doc/protocol.txt: with N30 one reader wins, until the stub expires', () => {
    expect(readers('memcached', 'nothing', 30_000)).toEqual([1, 1])
  })

  test('Active Support, handle_expired_entry: one for an expired entry, everybody for an absent one', () => {
    expect(readers('rails', 'stale')).toBe(1)
    expect(readers('rails', 'expired')).toBe(6)
    expect(readers('rails', 'nothing')).toBe(6)
  })

  test('Symfony LockRegistry.php and Caffeine refreshIfNeeded: one on each host', () => {
    expect(readers('symfony', 'early')).toBe(2)
    expect(readers('caffeine', 'early')).toBe(2)
  })

  test('Varnish HSH_Lookup: a busy object keeps all others out', () => {
    expect(readers('varnish', 'stale')).toBe(1)
    expect(readers('varnish', 'nothing')).toBe(1)
  })

  test('nginx ngx_http_file_cache_open: the lock is asked only when there is no file, so not for an expired one', () => {
    expect(readers('nginx', 'nothing', 5000)).toEqual([1, 1])
    expect(readers('nginx', 'expired')).toBe(6)
    expect(readers('nginxStale', 'stale')).toBe(1)
  })
})

describe('leases', () => {
  const lease: CacheRules = { ...usual, ...cacheProfiles.leases }

  test('a change of the data voids a lease: its value is refused, and the next reader gets a new one', () => {
    const refreshers = createRefreshers(1, 1)
    claim(refreshers, lease, 0, 0, 1, 'nothing', 0)
    expect(mayStore(refreshers, lease, 0, 1, 101)).toBe(true)
    dataChanged(refreshers, lease, 0, 100)
    expect(mayStore(refreshers, lease, 0, 1, 101)).toBe(false)
    expect(claim(refreshers, lease, 0, 0, 2, 'nothing', 101)).toBe(true)
    expect([mayStore(refreshers, lease, 0, 1, 101), mayStore(refreshers, lease, 0, 2, 101)]).toEqual([false, true])
  })

  test('a lease that is over stores nothing, though nobody has asked for a new one', () => {
    const refreshers = createRefreshers(1, 1)
    claim(refreshers, lease, 0, 0, 1, 'nothing', 0)
    expect([9999, 10_000].map((now) => mayStore(refreshers, lease, 0, 1, now))).toEqual([true, false])
  })

  test('a lock knows nothing of the data: whoever holds it stores what was true when he began', () => {
    const lock: CacheRules = { ...lease, scope: 'shared' }
    const refreshers = createRefreshers(1, 1)
    claim(refreshers, lock, 0, 0, 1, 'nothing', 0)
    dataChanged(refreshers, lock, 0, 100)
    expect(mayStore(refreshers, lock, 0, 1, 101)).toBe(true)
    expect(claim(refreshers, lock, 0, 0, 2, 'nothing', 101)).toBe(false)
  })
})

test('a refresher whose lock is over does not release the lock of the next one', () => {
  const rules: CacheRules = { ...usual, ...cacheProfiles.varnish, lockTtl: 100 }
  const refreshers = createRefreshers(1, 1)
  expect(isGuarded(rules, 'stale')).toBe(true)
  claim(refreshers, rules, 0, 0, 1, 'stale', 0)
  claim(refreshers, rules, 0, 0, 2, 'stale', 100)
  finish(refreshers, 0, 0, 1, 150)
  expect(claim(refreshers, rules, 0, 0, 3, 'stale', 151)).toBe(false)
  finish(refreshers, 0, 0, 2, 152)
  expect(claim(refreshers, rules, 0, 0, 4, 'stale', 153)).toBe(true)
})
