import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  countHolders,
  createVersionedReplicas,
  reconcile,
  reconcilePairs,
  updateItem,
} from '../../../src/engines/gossip/anti-entropy.ts'
import {
  createRumor,
  finishNodeCycle,
  isInfective,
  REMOVED,
  type Rumor,
  type RumorConfig,
  receiveRumor,
  recordTransmission,
  resetRumorState,
  runRumorCycle,
  shouldContactPeers,
} from '../../../src/engines/gossip/rumor.ts'
import { Random, seededStreams } from '../../../src/sim/random.ts'
import { getItemVersion } from './inspection.ts'

const table1: RumorConfig = {
  way: 'push',
  fanout: 1,
  response: 'feedback',
  interest: 'counter',
  k: 1,
  judged: 'cycleStart',
  counts: 'consecutive',
  moves: 'eachTime',
}
const rng = (seed: number) => new Random(seededStreams(seed, ['rumor']), 0)

/** Returns the mean residue and transmissions per node over complete runs with 1,000 nodes. */
function measureMeans(config: RumorConfig, runs: number) {
  const random = rng(5)
  let residue = 0
  let transmissions = 0
  for (let run = 0; run < runs; run += 1) {
    const rumor = createRumor(1000)
    receiveRumor(rumor, 0, 0)
    while (rumor.infective > 0) runRumorCycle(rumor, config, random)
    residue += (1 - rumor.informed / 1000) / runs
    transmissions += rumor.transmissions / 1000 / runs
  }
  return { residue, transmissions }
}

describe('alternative interpretations of the published tables', () => {
  test.each([
    ['judged at the instant, k = 1', { judged: 'instant' }, 0.202, 0.006],
    ['judged at the instant, k = 3', { k: 3, judged: 'instant' }, 0.014, 0.002],
    ['judged at the start of the cycle, k = 1', {}, 0.175, 0.006],
  ] as const)('residue when %s', (_, change, residue, tolerance) => {
    expect(Math.abs(measureMeans({ ...table1, ...change }, 100).residue - residue)).toBeLessThan(tolerance)
  })

  test('counting every duplicate pull response leaves far more than the published residue of 4e-6 at k = 3', () => {
    expect(measureMeans({ ...table1, way: 'pull', k: 3 }, 100).residue).toBeGreaterThan(0.0002)
  })

  test.each([
    ['a cumulative counter, k = 3', { k: 3, counts: 'cumulative' }, 4.15],
    ['a cumulative counter, k = 4', { k: 4, counts: 'cumulative' }, 5.2],
    ['a counter that is set back, k = 4', { k: 4 }, 5.637],
    ['a cumulative counter of pulls, k = 3', { way: 'pull', k: 3, counts: 'cumulative', moves: 'oncePerCycle' }, 5.95],
    ['blind tellers with a counter, k = 3', { k: 3, response: 'blind' }, 2.82],
  ] as const)('transmissions per node with %s', (_, change, transmissions) => {
    expect(measureMeans({ ...table1, ...change }, 60).transmissions).toBeCloseTo(transmissions, 1)
  })
})

test('informed and infective counts always match the node states', () => {
  const way = fc.constantFrom('push', 'pull', 'pushPull')
  const settings = fc.record({
    way,
    response: fc.constantFrom('feedback', 'blind'),
    interest: fc.constantFrom('coin', 'counter', 'kept'),
    judged: fc.constantFrom('cycleStart', 'instant'),
    counts: fc.constantFrom('consecutive', 'cumulative'),
    moves: fc.constantFrom('eachTime', 'oncePerCycle'),
    k: fc.integer({ min: 1, max: 3 }),
    fanout: fc.integer({ min: 1, max: 3 }),
  })
  fc.assert(
    fc.property(settings, fc.integer(), fc.array(fc.nat({ max: 11 }), { maxLength: 8 }), (config, seed, crashes) => {
      const rumor = createRumor(12)
      const random = rng(seed)
      receiveRumor(rumor, 3, 0)
      for (const node of crashes) {
        runRumorCycle(rumor, config as RumorConfig, random)
        resetRumorState(rumor, node)
        expectCounted(rumor)
      }
    }),
  )
})

function expectCounted(rumor: Rumor) {
  const states = [...rumor.state]
  expect(rumor.informed).toBe(states.filter((state) => state > 0).length)
  expect(rumor.infective).toBe(states.filter((_, node) => isInfective(rumor, node)).length)
  expect([...rumor.receivedAt].map((at) => at >= 0)).toEqual(states.map((state) => state > 0))
}

describe('message by message', () => {
  test('only the first delivery makes a node infective', () => {
    const rumor = createRumor(4)
    expect(receiveRumor(rumor, 2, 70)).toBe(true)
    expect(receiveRumor(rumor, 2, 80)).toBe(false)
    expect([isInfective(rumor, 2), rumor.receivedAt[2], rumor.informed]).toEqual([true, 70, 1])
    expect(shouldContactPeers(rumor, table1, 1)).toBe(false)
    expect(shouldContactPeers(rumor, { ...table1, way: 'pull' }, 1)).toBe(true)
  })

  test('a useful transmission resets a consecutive counter but not a cumulative one', () => {
    const spreads = (counts: RumorConfig['counts']) => {
      const rumor = createRumor(4)
      receiveRumor(rumor, 0, 0)
      for (const useful of [false, true, false])
        recordTransmission(rumor, { ...table1, k: 2, counts }, 0, useful, rng(1))
      return isInfective(rumor, 0)
    }
    expect([spreads('consecutive'), spreads('cumulative')]).toEqual([true, false])
  })

  test('a per-cycle counter updates at the end of the cycle and resets if any transmission was useful', () => {
    const config: RumorConfig = { ...table1, moves: 'oncePerCycle', k: 2 }
    const rumor = createRumor(4)
    receiveRumor(rumor, 0, 0)
    const cycleOf = (...useful: boolean[]) => {
      for (const each of useful) recordTransmission(rumor, config, 0, each, rng(1))
      finishNodeCycle(rumor, config, 0, rng(1))
      return rumor.count[0]
    }
    expect([cycleOf(false, false, false), cycleOf(), cycleOf(false, true), cycleOf(false)]).toEqual([1, 1, 0, 1])
    expect(cycleOf(false)).toBe(2)
    expect(rumor.state[0]).toBe(REMOVED)
  })

  test('a blind sender stops despite useful transmissions, and one without a stop rule never stops', () => {
    const rumor = createRumor(4)
    receiveRumor(rumor, 0, 0)
    recordTransmission(rumor, { ...table1, interest: 'kept' }, 0, false, rng(1))
    expect(isInfective(rumor, 0)).toBe(true)
    recordTransmission(rumor, { ...table1, response: 'blind' }, 0, true, rng(1))
    expect([isInfective(rumor, 0), rumor.transmissions]).toEqual([false, 2])
  })
})

describe('example schedule: A→C, B→D; C→B, D→A; A→B, C→D', () => {
  const [A, B, C, D] = [0, 1, 2, 3] as const
  const rounds = [
    [
      [A, C],
      [B, D],
    ],
    [
      [C, B],
      [D, A],
    ],
    [
      [A, B],
      [C, D],
    ],
  ] as const

  /** Each node's items after each round. "AC" means the updates from A and C. */
  const known = (exchange: 'push' | 'pushPull') => {
    const replicas = createVersionedReplicas(4, 4)
    for (const node of [A, B, C, D]) updateItem(replicas, node, node)
    return rounds.map((pairs) => {
      reconcilePairs(replicas, exchange, pairs)
      return [A, B, C, D].map((node) =>
        ['A', 'B', 'C', 'D'].filter((_, item) => getItemVersion(replicas, node, item) > 0).join(''),
      )
    })
  }

  test('with push, only A’s update reaches every node in three rounds', () => {
    expect(known('push')).toEqual([
      ['A', 'B', 'AC', 'BD'],
      ['ABD', 'ABC', 'AC', 'BD'],
      ['ABD', 'ABCD', 'AC', 'ABCD'],
    ])
  })

  test('push-pull converges in two rounds', () => {
    expect(known('pushPull')[0]).toEqual(['AC', 'BD', 'AC', 'BD'])
    expect(known('pushPull')[1]).toEqual(['ABCD', 'ABCD', 'ABCD', 'ABCD'])
  })
})

test('an exchange transfers only missing items', () => {
  const replicas = createVersionedReplicas(2, 3)
  updateItem(replicas, 0, 1)
  updateItem(replicas, 0, 1)
  updateItem(replicas, 1, 2)
  expect(reconcile(replicas, 'push', 1, 0)).toBe(true)
  expect([getItemVersion(replicas, 0, 2), getItemVersion(replicas, 1, 1)]).toEqual([1, 0])
  expect(reconcile(replicas, 'pull', 1, 0)).toBe(true)
  expect([countHolders(replicas, 1, 2), countHolders(replicas, 0, 1)]).toEqual([2, 0])
  expect(reconcile(replicas, 'pushPull', 0, 1)).toBe(false)
  expect([replicas.exchanges, replicas.sent]).toEqual([3, 2])
})
