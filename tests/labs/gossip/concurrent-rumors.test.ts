import { expect, test } from 'vitest'
import { gossip } from '../../../src/labs/gossip/lab.ts'
import type { GossipParams } from '../../../src/labs/gossip/params/index.ts'
import { play, read } from './run.ts'

const busy: Partial<GossipParams> = { ...gossip.presets.find(({ key }) => key === 'play')?.params, rumorRate: 60 }

test.each([1, 2, 3])('at one rumor per second, each reaches all nodes at its full cost, with seed %i', (seed) => {
  const run = play(40_000, busy, [{ at: 20_500, set: { rumorRate: 0 } }], seed)
  const { missedNodes, totals } = run.world
  expect(run.world.concurrent).toEqual([])
  expect(missedNodes).toBe(0)
  // Each of the 21 rumors informs 11 nodes, and each of the 12 sends it ten times.
  expect(totals).toMatchObject({ news: 21 * 11, transmissions: 21 * 12 * 10 })
})

test('the rumor that is drawn converges before the next one takes its place', () => {
  const run = play(0, busy)
  const converged = new Set<number>()
  for (let time = 100; time <= 20_000; time += 100) {
    run.advance({ time, event: Infinity })
    if (read(run, 'informed') === 1) converged.add(run.world.number)
  }
  expect(run.world.number).toBeGreaterThan(4)
  expect(converged.size).toBeGreaterThanOrEqual(run.world.number - 1)
})

test('a rumor that is not drawn counts the nodes that a partition hid from it', () => {
  const acts = [
    { at: 0, do: 'partition' },
    { at: 5500, set: { rumorRate: 0 } },
    { at: 30_000, do: 'rumor' },
  ]
  const { incompleteRumors, missedNodes, totals } = play(30_000, { ...busy, watch: 'off' }, acts).world
  expect(incompleteRumors).toBe(6)
  expect(missedNodes).toBe(6 * 11 - totals.news)
})

test('anti-entropy repairs every rumor after a partition has healed', () => {
  const acts = [
    { at: 0, do: 'partition' },
    { at: 5500, set: { rumorRate: 0 } },
    { at: 15_000, do: 'heal' },
  ]
  const { concurrent, missedNodes, totals } = play(40_000, { ...busy, watch: 'off', antiEntropy: 1000 }, acts).world
  expect([concurrent.length, missedNodes, totals.news]).toEqual([0, 0, 6 * 11])
})

test('a cluster that holds too many rumors starts no more, and erases none', () => {
  const { concurrent, missedNodes } = play(50_000, { ...busy, interest: 'kept' }, [{ at: 0, do: 'partition' }]).world
  expect([concurrent.length, missedNodes]).toEqual([32, 0])
})
