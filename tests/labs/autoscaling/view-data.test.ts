import { expect, test } from 'vitest'
import { readSystem } from '../../../src/labs/autoscaling/view/data/system.ts'
import { play } from './run.ts'

test('the system view reports desired and ready instances and recent changes', () => {
  const run = play(300_000, {
    loadShape: 'steady',
    rate: 1000,
    cooldownUp: 0,
    cooldownDown: 0,
    startUp: 60_000,
    startInstances: 5,
    maxInstances: 30,
  })
  const { actions, counts, desired, history, load } = readSystem(run.world, run.params, run.now)
  expect(load).toBe(1000)
  expect(counts.ready + counts.starting + counts.warming + counts.pending).toBe(desired)
  expect(history.slice(1).filter((count, step) => count !== history[step])).toHaveLength(actions)
  expect([history[0], history.at(-1)]).toEqual([5, desired])
})

test('a fixed fleet has no autoscaler, and its overload shows as late and failed requests', () => {
  const run = play(30_000, { loadShape: 'steady', rate: 1500, startInstances: 3, minInstances: 3, maxInstances: 3 })
  const system = readSystem(run.world, run.params, run.now)
  expect(system).toMatchObject({ canScale: false, isOverloaded: true, capacity: 750 })
  expect(system.late).toBeGreaterThan(system.queued / 2)
  expect(system.failed).toBeGreaterThan(10_000)
})

test('the picture keeps the CPU reading behind a recent action, as the caption does', () => {
  const run = play(25_000, { loadShape: 'steady', rate: 700, startInstances: 3, startUp: 1000, evaluatePeriod: 5000 })
  const { change, reading } = readSystem(run.world, run.params, run.now)
  expect(run.world.traffic.utilisation).toBeLessThan(0.8)
  expect([change, reading]).toEqual([1, expect.stringMatching(/^CPU 9\d%$/)])
})
