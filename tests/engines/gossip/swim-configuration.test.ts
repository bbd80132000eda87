import { describe, expect, test } from 'vitest'
import {
  minSuspicionTimeout,
  neededConfirmations,
  retransmitLimit,
  scalePushPullInterval,
  suspicionTimeout,
  swimProfiles,
} from '../../../src/engines/gossip/swim-config.ts'
import { exp, log } from '../../../src/sim/exact.ts'

const math = { log, exp }

describe('limits and timeouts as memberlist computes them', () => {
  test.each([
    [0, 0],
    [1, 4],
    [9, 4],
    [10, 8],
    [99, 8],
    [100, 12],
    [1000, 16],
  ])('an update in a cluster of %i is sent %i times with multiplier 4', (members, limit) => {
    expect(retransmitLimit(4, members)).toBe(limit)
  })

  test.each([
    [3, 4000],
    [30, 5908],
    [50, 6792],
    [100, 8000],
    [1000, 12_000],
  ])('the minimum suspicion timeout for %i members is %i ms with multiplier 4 and a 1 s interval', (members, wait) => {
    expect(minSuspicionTimeout(4, members, 1000, math)).toBe(wait)
  })

  test.each([
    [0, 30_000],
    [1, 16_000],
    [2, 7810],
    [3, 2000],
    [4, 2000],
    [5, 2000],
  ])('suspicion_test.go: after %i confirmations of 3, a suspicion of 30 to 2 s lasts %i ms', (confirmations, wait) => {
    expect(suspicionTimeout(2000, 30_000, 3, confirmations, math)).toBe(wait)
  })

  test('newSuspicion: the minimum timeout applies if no confirmation is needed', () => {
    expect(suspicionTimeout(5000, 30_000, 0, 0, math)).toBe(5000)
  })

  test('multiplier − 2 confirmations are needed, or none in a small cluster', () => {
    expect([1, 2, 3, 4, 6, 12].map((multiplier) => neededConfirmations(multiplier, 100, 5))).toEqual([0, 0, 1, 2, 4, 5])
    expect([2, 3, 4, 5].map((members) => neededConfirmations(4, members, 5))).toEqual([0, 0, 2, 2])
  })

  test('the push/pull interval grows with each doubling above 32 members', () => {
    expect([8, 32, 33, 64, 65, 10_000].map((members) => scalePushPullInterval(30, members) / 30)).toEqual([
      1, 1, 2, 2, 3, 10,
    ])
  })

  test('profiles stay within the engine’s limits', () => {
    for (const config of Object.values(swimProfiles)) {
      expect(config.probeTimeout).toBeLessThanOrEqual(config.probeInterval)
      expect(config.indirectProbes).toBeLessThanOrEqual(16)
      expect(config.piggyback).toBeLessThanOrEqual(15)
    }
  })
})
