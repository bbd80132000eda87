import { defaults } from '../../contract/param.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { createTrialRunner } from '../../kits/trial.ts'
import { partRegistry } from './diagrams/parts.ts'
import { CELL_COUNT, model } from './model/index.ts'
import { params } from './params.ts'

const defaultValue = defaults(params)
const UNTIL = 60_000
const trial = createTrialRunner(params, model, partRegistry)

const fixed = defineTheory({
  key: 'fixed',
  title: 'Throughput with static quotas',
  law: 'served = (3 × min(r, B ÷ 4) + min(r × m, B ÷ 4)) ÷ min(B, total load), for base load r, multiplier m, budget B',
  source: 'Derived: quota left unused by one cell is unavailable to the others',
  pitfall:
    'Once total load exceeds the budget, a larger hotspot changes nothing. The loss is the other cells’ unused quota.',
  x: { name: 'crowd', label: 'Hotspot multiplier', min: 1, max: 8 },
  y: { label: 'Fraction of achievable throughput' },
  expected({ crowd }) {
    const { budget, rate } = defaultValue
    const quarter = budget / CELL_COUNT
    const served = (CELL_COUNT - 1) * Math.min(rate, quarter) + Math.min(rate * crowd, quarter)
    return served / Math.min(budget, rate * (CELL_COUNT - 1 + crowd))
  },
  once({ crowd }, random) {
    const { possible, served } = trial(UNTIL, { crowd }, random).world
    return served.own / possible
  },
  replications: 2,
  rows: [
    { at: { crowd: 4 }, absolute: 0.02 },
    { at: { crowd: 7 }, absolute: 0.02 },
  ],
})

const messageOverhead = defineTheory({
  key: 'talk',
  title: 'Message overhead of leases',
  law: 'messages per second = 2 × cells ÷ report interval',
  source: 'Each renewal takes one report and one response',
  pitfall: 'The overhead is independent of traffic. Centralized limiting needs two messages per request.',
  x: { name: 'every', label: 'Report interval, in seconds', min: 0.5, max: 10 },
  y: { label: 'Messages per second' },
  expected: ({ every }) => (2 * CELL_COUNT) / every,
  once: ({ every }, random) => (2 * trial(UNTIL, { reportEvery: every * 1000 }, random).world.reports * 1000) / UNTIL,
  replications: 2,
  rows: [
    { at: { every: 1 }, relative: 0.02 },
    { at: { every: 5 }, relative: 0.1 },
  ],
})

const arrival = defineTheory({
  key: 'arrival',
  title: 'Time to rebalance',
  law: 'time ≈ 1.8 × report interval',
  source:
    'Measured rule of thumb: half an interval until the next report, plus a full interval to measure the new load',
  pitfall: 'This is an average. Rebalancing can take twice as long if the other cells happen to report higher demand.',
  x: { name: 'every', label: 'Report interval, in seconds', min: 0.5, max: 3 },
  y: { label: 'Seconds to reach 90% of the fair share' },
  expected: ({ every }) => 1.8 * every,
  once({ every }, random) {
    const reportEvery = every * 1000
    const at = (3 + random.uniform()) * reportEvery
    const run = trial(at, { reportEvery, moveEvery: UNTIL }, random, [{ at, event: { type: 'moved' } }])
    while (run.world.followed < 0) run.advance({ time: run.now + reportEvery, event: Infinity })
    return run.world.followed / 1000
  },
  replications: 40,
  rows: [
    { at: { every: 1 }, printed: 1.8, absolute: 0.3 },
    { at: { every: 2 }, printed: 3.6, absolute: 0.6 },
  ],
})

/** Theoretical results against which the simulation is checked. */
export const theory: readonly Theory[] = [fixed, messageOverhead, arrival]
