import type { Millis } from '../../base/units.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { createTrialRunner } from '../../kits/trial.ts'
import type { Random } from '../../sim/random.ts'
import { partRegistry } from './diagrams/parts.ts'
import { backlogSeconds, model, NOMINAL_CAPACITY } from './model/index.ts'
import { type FeedbackParams, params } from './params.ts'

const trial = createTrialRunner(params, model, partRegistry)

/** Runs a simulation to the end of a pause that starts at 3 s. */
const paused = (set: Partial<FeedbackParams>, lasts: Millis, random: Random) =>
  trial(3000 + lasts, set, random, [{ at: 3000, event: { type: 'pauses', lasts } }])

const drains = defineTheory({
  key: 'drains',
  title: 'Queue drain time after a pause',
  law: 'time = pause × load ÷ (capacity − load), without retries',
  source: 'Fluid model: only spare capacity drains the backlog',
  pitfall: 'At two-thirds utilization, draining takes twice as long as the pause. At 90%, it takes nine times as long.',
  x: { name: 'load', label: 'Requests per second', min: 60, max: 260 },
  y: { label: 'Seconds until the queue is empty' },
  curves: [{ pause: 2 }, { pause: 5 }],
  expected: ({ load, pause }) => (pause * load) / (NOMINAL_CAPACITY - load),
  once({ load, pause }, random) {
    const run = paused({ arrivalRate: load, late: 'none' }, pause * 1000, random)
    const from = run.now
    while (backlogSeconds(run.world) > 0) run.advance({ time: run.now + 20, event: Infinity })
    return (run.now - from) / 1000
  },
  replications: 8,
  rows: [
    { at: { load: 150, pause: 5 }, relative: 0.15 },
    { at: { load: 200, pause: 5 }, relative: 0.15 },
  ],
})

const storm = defineTheory({
  key: 'storm',
  title: 'Load amplification in a retry storm',
  law: 'attempts per second = load × (1 + retries)',
  source: 'Every attempt times out, so each client uses all of its retries',
  pitfall:
    'The storm persists while this exceeds the capacity, regardless of the trigger (Bronson et al., HotOS 2021).',
  x: { name: 'load', label: 'Requests per second', min: 180, max: 290 },
  y: { label: 'Attempts per second' },
  curves: [{ tries: 1 }, { tries: 2 }],
  expected: ({ load, tries }) => load * (1 + tries),
  once({ load, tries }, random) {
    const run = paused({ arrivalRate: load, tries }, 5000, random)
    run.advance({ time: 20_000, event: Infinity })
    const before = run.world.users + run.world.repeated
    run.advance({ time: 40_000, event: Infinity })
    return (run.world.users + run.world.repeated - before) / 20
  },
  replications: 2,
  rows: [
    { at: { load: 200, tries: 1 }, relative: 0.04 },
    { at: { load: 250, tries: 2 }, relative: 0.04 },
  ],
})

const tipping = defineTheory({
  key: 'tipping',
  title: 'Longest recoverable pause with one retry',
  law: 'pause = timeout × (1 + capacity ÷ load) ÷ 2',
  source: 'Fluid model: the backlog and its retries must drain within one timeout',
  pitfall: 'This applies above 50% utilization. Below that, the service recovers from any pause.',
  x: { name: 'load', label: 'Requests per second', min: 170, max: 270 },
  y: { label: 'Seconds of pause, at a timeout of 1 s' },
  expected: ({ load }) => (1 + NOMINAL_CAPACITY / load) / 2,
  once({ load }, random) {
    let pause = 1400
    for (let step = 400; step >= 25; step /= 2) {
      const run = paused({ arrivalRate: load }, pause, random)
      run.advance({ time: 15_000, event: Infinity })
      pause += run.world.state === 'collapsed' ? -step : step
    }
    return pause / 1000
  },
  replications: 4,
  rows: [
    { at: { load: 200 }, printed: 1.25, relative: 0.08 },
    { at: { load: 250 }, relative: 0.08 },
  ],
})

/** Theoretical results against which the simulation is checked. */
export const theory: readonly Theory[] = [drains, storm, tipping]
