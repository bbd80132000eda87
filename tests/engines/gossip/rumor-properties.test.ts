import { describe, expect, test } from 'vitest'
import { createRumor, type RumorConfig, receiveRumor, runRumorCycle } from '../../../src/engines/gossip/rumor.ts'
import { Random, seededStreams } from '../../../src/sim/random.ts'
import { table1 } from './rumor-config.ts'

/** Returns the mean residue and transmissions per node over complete runs with 1,000 nodes. */
function measureMeans(config: RumorConfig, runs: number) {
  const random = new Random(seededStreams(5, ['rumor']), 0)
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
