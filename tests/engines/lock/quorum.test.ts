import { describe, expect, test } from 'vitest'
import {
  driftAllowance,
  majority,
  recordResponse,
  redlock,
  redlockNode,
  remainingValidity,
  startRound,
  timeOutRound,
} from '../../../src/engines/lock/quorum.ts'
import { createService } from '../../../src/engines/lock/service.ts'
import { acquire } from '../../../src/engines/lock/service-operations.ts'
import { majorityHolder } from './inspection.ts'

/** Feeds node responses, 1 ms apart, to a round with a 1 s TTL. */
const rounds = (answers: string, ttl = 1000) => {
  const round = startRound(redlock, ttl, 0)
  const verdicts = [...answers].map((response, node) =>
    recordResponse(round, redlock, node, response === '+', node + 1),
  )
  return { round, verdicts }
}

test('more than half must agree', () => {
  expect([1, 2, 3, 4, 5, 7].map(majority)).toEqual([1, 2, 2, 3, 3, 4])
})

test.each([
  [10_000, 50, 9848],
  [10_000, 500, 9398],
  [200, 5, 191],
])('a TTL of %i ms after %i ms leaves %i ms of validity', (ttl, elapsed, left) => {
  expect(remainingValidity(redlock, ttl, elapsed)).toBeCloseTo(left, 9)
})

describe('a round', () => {
  test('is won on the third grant of five, with validity measured from its start', () => {
    const { round, verdicts } = rounds('+++')
    expect(verdicts).toEqual(['open', 'open', 'won'])
    expect(round.validUntil).toBeCloseTo(1000 - driftAllowance(redlock, 1000), 9)
    expect(round.decidedAt).toBe(3)
  })

  test('is lost on the third denial and ignores later responses', () => {
    const { round, verdicts } = rounds('--+-+')
    expect(verdicts).toEqual(['open', 'open', 'open', 'lost', 'lost'])
    expect(round).toMatchObject({ granted: 1, denied: 3, decidedAt: 4 })
  })

  test('is lost if no validity remains when the majority is reached', () => {
    const round = startRound(redlock, 100, 0)
    for (const node of [0, 1]) recordResponse(round, redlock, node, true, 1)
    expect(recordResponse(round, redlock, 2, true, 97)).toBe('lost')
  })

  test('ignores duplicate responses', () => {
    const round = startRound(redlock, 100, 0)
    for (let i = 0; i < 9; i += 1) recordResponse(round, redlock, 4, true, 1)
    expect(round).toMatchObject({ granted: 1, status: 'open' })
  })

  test('is lost if it times out before reaching a majority', () => {
    const { round } = rounds('++')
    expect(timeOutRound(round, 50)).toBe('lost')
    expect(timeOutRound(rounds('+++').round, 50)).toBe('won')
  })
})

/** Requests the lock from these nodes at their local times and counts the grants. */
const ask = (
  nodes: ReturnType<typeof createService>[],
  client: number,
  places: readonly number[],
  readings: number[],
) =>
  places.filter((node) => {
    const service = nodes[node]
    const claim = { client, owner: client }
    return service && acquire(service, redlockNode, 0, claim, 1000, readings[node] ?? 0) === 'granted'
  }).length

const five = () => Array.from({ length: 5 }, () => createService(1))

describe('a clock that jumps on two of five nodes', () => {
  const before = [0, 0, 0, 0, 0]
  const jumped = [1500, 1500, 100, 100, 100]

  test('gives a second client a majority if one node missed the first request', () => {
    const nodes = five()
    expect(ask(nodes, 1, [0, 1, 2, 3], before)).toBe(4)
    expect(majorityHolder(nodes, redlockNode, 0, before)).toBe(1)
    expect(ask(nodes, 2, [0, 1, 2, 3, 4], jumped)).toBe(majority(5))
    expect(majorityHolder(nodes, redlockNode, 0, jumped)).toBe(2)
  })

  test('is harmless if all five nodes granted the lock', () => {
    const nodes = five()
    expect(ask(nodes, 1, [0, 1, 2, 3, 4], before)).toBe(5)
    expect(ask(nodes, 2, [0, 1, 2, 3, 4], jumped)).toBe(2)
    expect(majorityHolder(nodes, redlockNode, 0, jumped)).toBe(1)
  })
})

test('there is no majority holder after a split vote or expiry', () => {
  const nodes = five()
  const readings = [0, 0, 0, 0, 0]
  ask(nodes, 1, [0, 1], readings)
  ask(nodes, 2, [2, 3], readings)
  expect(majorityHolder(nodes, redlockNode, 0, readings)).toBe(0)
  ask(nodes, 1, [4], readings)
  expect(majorityHolder(nodes, redlockNode, 0, readings)).toBe(1)
  expect(majorityHolder(nodes, redlockNode, 0, [1001, 0, 0, 0, 0])).toBe(0)
})
