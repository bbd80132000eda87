import { describe, expect, test } from 'vitest'
import { createDecision } from '../../../src/engines/rate-limit/decision.ts'
import {
  applyFailurePolicy,
  atomicWindow,
  countEntries,
  type DistributedConfig,
  reconfigureSharedStore,
  referenceWindow,
} from '../../../src/engines/rate-limit/distributed.ts'
import { createHybridConfig, createReferenceHybridConfig } from '../../../src/engines/rate-limit/hybrid.ts'
import type { LimiterConfig } from '../../../src/engines/rate-limit/limiter.ts'
import { createKeyedTiersConfig } from '../../../src/engines/rate-limit/multi-tier.ts'
import { addMember, createSortedSet, removeMember, removeRange } from '../../../src/engines/rate-limit/sorted-set.ts'
import { createTiers, decideByTiers, haveSameTiers, type TiersConfig } from '../../../src/engines/rate-limit/tiers.ts'
import { shared } from './gateways.ts'

const atomic = atomicWindow(3, 10)
const addFirst: DistributedConfig = { ...atomic, order: 'addThenRemove' }
const readFirst: DistributedConfig = { ...atomic, order: 'readThenAdd' }

describe('a shared window of 3 with requests at 1 and 2', () => {
  test.each([
    [atomic, 1, ['none', 0, 0], 'none', 3],
    [atomic, 2, ['limit', 1, 7], 'none', 2],
    [atomic, 3, ['limit', 1, 8], 'none', 2],
    [atomic, 4, ['cost', 1, Infinity], 'none', 2],
    [readFirst, 1, ['none', 0, 0], 'add', 2],
    [readFirst, 2, ['limit', 1, 7], 'none', 2],
    [addFirst, 1, ['none', 0, 0], 'none', 3],
    [addFirst, 2, ['limit', 1, NaN], 'remove', 4],
  ])('decides a request at 4 by its order and cost (row %#)', (config, cost, decision, followUp, entries) => {
    const gateway = shared(config)
    expect([gateway.at(1).remaining, gateway.at(2).remaining]).toEqual([2, 1])
    const begun = gateway.begin(4, 0, cost)
    const { allowed, reason, remaining, retryAfter } = begun.reported
    expect([reason, remaining, retryAfter]).toEqual(decision)
    expect([begun.next, countEntries(gateway.server, 1)]).toEqual([followUp, entries])
    expect(gateway.end(4, begun)).toBe(followUp === 'none' ? 0 : cost)
    expect(countEntries(gateway.server, 1)).toBe(allowed ? 3 : 2)
  })
})

test.each([
  ['unbounded', true],
  ['zero', false],
] as const)('with a lower bound of %s, a negative score expires while its key lives on: %s', (lowest, expires) => {
  const gateway = shared({ ...atomicWindow(2, 10), clock: 'gateway', lowest })
  gateway.at(0, -1)
  gateway.at(5)
  expect(gateway.at(9.5).allowed).toBe(expires)
})

test.each([
  ['the atomic window', atomicWindow(1, 10), 10],
  ['the naive window', referenceWindow(1, 10), 11],
])('a key of %s expires by its TTL, even if a gateway’s clock has put its entry in the future', (_, config, ttl) => {
  const allowedAt = (now: number) => {
    const gateway = shared({ ...config, clock: 'gateway' })
    gateway.at(0, 100)
    return gateway.at(now).allowed
  }
  expect([ttl - 0.5, ttl].map(allowedAt)).toEqual([false, true])
})

test.each([
  ['a longer window extends the TTL', atomicWindow(1, 10), 20, 25],
  ['the same window leaves the TTL', atomicWindow(1, 10), 10, 11],
  ['a key without a TTL gets none', referenceWindow(1, 10, true), 20, Infinity],
])('%s', (_, config, window, expires) => {
  const gateway = shared(config)
  gateway.at(1)
  reconfigureSharedStore(config, { ...config, window }, gateway.server, 5, 5)
  expect(gateway.server.sets.states[0]).toMatchObject({ count: 1, expires })
})

test.each([
  ['server', 1],
  ['gateway', 0],
] as const)('a change of the window expires entries by the %s’s clock', (clock, entries) => {
  const config = { ...atomic, clock }
  const gateway = shared(config)
  gateway.at(1)
  reconfigureSharedStore(config, { ...config, window: 20 }, gateway.server, 11, 5)
  expect(countEntries(gateway.server, 1)).toBe(entries)
})

test.each([atomic, referenceWindow(3, 10)])('a window whose order is $order fails closed by default', (config) => {
  const decision = createDecision()
  applyFailurePolicy(config, decision)
  expect(decision).toMatchObject({ allowed: false, reason: 'fault' })
})

test.each([
  [9, 3],
  [11, 2],
])('another key at %d of a shared window starts empty, and reuses only a key that has expired', (now, keys) => {
  const gateway = shared(atomic)
  gateway.at(1)
  gateway.at(8, 0, 1, 2)
  expect([gateway.at(now, 0, 1, 3).remaining, gateway.server.sets.states.length]).toEqual([2, keys])
})

test('a TTL that the server rejects fails the request, and leaves its key without one', () => {
  const gateway = shared({ ...atomic, ttl: 'refused' })
  const begun = gateway.begin(1)
  expect([begun.reported.reason, begun.next, gateway.server.sets.states[0]!.expires]).toEqual([
    'fault',
    'none',
    Infinity,
  ])
})

test.each([
  [4, 8],
  [3, 16],
])('a full sorted set of 8 without its first %i members makes room in %i slots', (removed, slots) => {
  const set = createSortedSet()
  for (let score = 0; score < 8; score += 1) addMember(set, score, score)
  removeRange(set, -Infinity, removed - 1)
  expect([set.head, set.scores.length]).toEqual([removed, 8])
  addMember(set, 6.5, 9)
  expect([set.head, set.scores.length, set.members.length]).toEqual([0, slots, slots])
  expect([...set.members.slice(set.count - 3, set.count)]).toEqual([6, 9, 7])
})

describe('a sorted set with the scores 1, 2, 2 and 3', () => {
  function createSet() {
    const set = createSortedSet()
    for (const [member, score] of [1, 2, 2, 3].entries()) addMember(set, score, member)
    return set
  }
  const membersOf = ({ members, head, count }: ReturnType<typeof createSet>) => [...members.slice(head, head + count)]

  test.each([
    [0, 0.5, [0, 1, 2, 3]],
    [1, 1, [1, 2, 3]],
    [2, 2, [0, 3]],
    [2.5, 2.6, [0, 1, 2, 3]],
    [3, 1, [0, 1, 2, 3]],
  ])('ZREMRANGEBYSCORE %d %d leaves the members %j', (lowest, highest, left) => {
    const set = createSet()
    expect([removeRange(set, lowest, highest), membersOf(set)]).toEqual([4 - left.length, left])
  })

  test.each([
    [0, [9, 0, 1, 2, 3]],
    [2, [0, 1, 2, 9, 3]],
    [3, [0, 1, 2, 3, 9]],
  ])('ZADD at score %d gives the members %j', (score, members) => {
    const set = createSet()
    addMember(set, score, 9)
    expect([membersOf(set), [...set.scores.slice(0, 5)]]).toEqual([members, [1, 2, 2, 3, score].sort()])
  })

  test.each([
    [2, 2, [0, 1, 3]],
    [2, 3, [0, 1, 2, 3]],
  ])('ZREM at score %d of member %d leaves the members %j', (score, member, left) => {
    const set = createSet()
    expect([removeMember(set, score, member), membersOf(set)]).toEqual([4 - left.length, left])
  })
})

/** Returns the decision for the last of some requests at time 0, each given as its user and address. */
function decideLast(config: TiersConfig, requests: readonly (readonly [number, number])[]) {
  const tiers = createTiers(config)
  const decision = createDecision()
  for (const [user, address] of requests) decideByTiers(config, tiers, 0, user, address, 1, decision)
  return decision
}

const window = (limit: number, length: number): LimiterConfig => ({
  kind: 'slidingLog',
  limit,
  window: length,
  edge: 'halfOpen',
})
const queue: LimiterConfig = { kind: 'leakyQueue', rate: 2, capacity: 5 }
const tiersOf = (user: LimiterConfig, address: LimiterConfig) =>
  createKeyedTiersConfig([
    { by: 'user', limit: user },
    { by: 'address', limit: address },
  ])

test.each([
  ['the least quota and the latest reset', window(3, 10), window(9, 20), { remaining: 1, resetAfter: 20 }],
  ['those in either order', window(9, 20), window(3, 10), { remaining: 1, resetAfter: 20 }],
  ['the delay of a later queue', window(9, 20), queue, { allowed: true, delay: 0.5 }],
  ['the delay of an earlier queue', queue, window(9, 20), { allowed: true, delay: 0.5 }],
  ['the longer retry delay', window(1, 10), window(1, 20), { reason: 'address', retryAfter: 20 }],
  ['the first of equal retry delays', window(1, 10), window(1, 10), { reason: 'user', retryAfter: 10 }],
  ['a cost that can never fit', window(9, 10), window(0, 10), { reason: 'cost', retryAfter: Infinity }],
])('a second request through two limits reports %s', (_, user, address, decision) => {
  expect(
    decideLast(tiersOf(user, address), [
      [1, 1],
      [1, 1],
    ]),
  ).toMatchObject(decision)
})

describe.each([
  ['the hybrid limiter', createHybridConfig],
  ['the naive hybrid limiter', createReferenceHybridConfig],
])('%s', (_, createConfig) => {
  const roomy = { burstRate: 1, burstCapacity: 9, userLimit: 9, userWindow: 10, addressLimit: 9, addressWindow: 10 }

  test.each([
    ['burstCapacity', 'burst', 'none'],
    ['userLimit', 'sustained', 'none'],
    ['addressLimit', 'none', 'address'],
  ])('with a %s of 1, gives the same user %s and the same address %s', (setting, sameUser, sameAddress) => {
    const config = createConfig({ ...roomy, [setting]: 1 })
    expect(
      decideLast(config, [
        [1, 1],
        [1, 2],
      ]).reason,
    ).toBe(sameUser)
    expect(
      decideLast(config, [
        [1, 1],
        [2, 1],
      ]).reason,
    ).toBe(sameAddress)
  })
})

test.each([
  [
    'other numbers',
    [
      { by: 'user', limit: window(1, 1) },
      { by: 'address', limit: queue },
    ],
    true,
  ],
  [
    'another algorithm',
    [
      { by: 'user', limit: queue },
      { by: 'address', limit: queue },
    ],
    false,
  ],
  [
    'another key',
    [
      { by: 'user', limit: window(3, 10) },
      { by: 'everyone', limit: queue },
    ],
    false,
  ],
  ['a limit less', [{ by: 'user', limit: window(3, 10) }], false],
] as const)('whether limits with %s can keep their state', (_, limits, isSame) => {
  const before = tiersOf(window(3, 10), queue)
  const after = createKeyedTiersConfig(limits)
  expect([haveSameTiers(before, after), haveSameTiers(after, before)]).toEqual([isSame, isSame])
})
