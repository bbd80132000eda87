import type { Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { drawChecks, judgeCalls, type Requirement, requirement } from '../../../course/model/check.ts'
import { queueConfigOf } from '../model/config.ts'
import type { PressureParams, params } from '../params/index.ts'
import { findWrongResult, type Zone } from './coding-judge.ts'

/** A small queue whose consumer starts stopped. In the first second, only bursts arrive. */
const scripted: Partial<PressureParams> = {
  capacity: 10,
  high: 0.7,
  low: 0.3,
  producers: 1,
  offered: 1,
  arrivals: 'even',
  serviceDistribution: 'constant',
  serviceTime: 20,
  consumerState: 'stopped',
  feedbackDelay: 50,
}

const fill = (at: Millis, items: number): PlannedAct => ({ at, do: 'burst', with: { items } })
const drain: PlannedAct = { at: 200, do: 'heal' }

const allZones: readonly Zone[] = ['empty', 'low', 'rising', 'atHigh', 'high', 'full', 'falling', 'atLow']

interface Case {
  readonly acts: readonly PlannedAct[]
  /** Where the rule judges the state. */
  readonly zones?: readonly Zone[]
  readonly set?: Partial<PressureParams>
  readonly until?: Millis
}

const check = ({ acts, zones = [], set, until = 900 }: Case): Check<typeof params> => ({
  preset: 'slow-consumer',
  fixed: { ...scripted, ...set },
  acts,
  until,
  createJudge: judgeCalls<typeof params>((calls, values) => findWrongResult(calls, queueConfigOf(values), zones)),
})

const rule = (key: string, title: string, story: Case, ...drawn: readonly Check<typeof params>[]) =>
  requirement(key, title, check(story), ...drawn)

/** The queue overflows and drains twice. The first time, it is refilled while it drains. */
const drawn = drawChecks(3, (between, turn) => {
  const capacity = [between(5, 8), between(12, 20), between(40, 60)][turn]!
  const drainTime = 20 * capacity
  const refillAt = drain.at + Math.round((drainTime * between(30, 60)) / 100)
  const againAt = refillAt + drainTime + 100
  return check({
    set: { capacity, high: between(55, 75) / 100, low: between(15, 40) / 100, producers: 1 + turn, reaction: 'ignore' },
    acts: [
      fill(100, capacity + 2),
      drain,
      fill(refillAt, between(1, Math.ceil(capacity / 4))),
      fill(againAt, capacity + 3),
    ],
    zones: allZones,
    until: againAt + drainTime + 200,
  })
})

/** Fills the queue beyond its capacity at each of the times, and lets it drain. */
const overflows = (set: Partial<PressureParams> & { readonly capacity: number }, ...times: readonly Millis[]) =>
  check({
    set: { reaction: 'ignore', ...set },
    acts: [drain, ...times.map((at) => fill(at, set.capacity + 1))],
    zones: allZones,
  })

const extremes = [
  // One item takes it from empty to full, and back.
  overflows({ capacity: 1, high: 0.5, low: 0.5 }, 100, 300),
  // The item that starts backpressure also fills it.
  overflows({ capacity: 5, high: 0.8, low: 0.4 }, 100, 400),
  overflows({ capacity: 6, high: 0.5, low: 0.5 }, 100, 400),
  overflows({ capacity: 260, high: 0.15, low: 0.05, serviceTime: 2 }, 100),
]

export const rules: readonly Requirement<typeof params>[] = [
  rule('order', 'Items leave in the order of arrival', { acts: [fill(100, 3), drain] }),
  rule('bound', 'It rejects items exactly when it is full', {
    set: { reaction: 'ignore' },
    acts: [fill(100, 12), drain, fill(230, 4)],
  }),
  rule('high', 'Backpressure starts above the high watermark', {
    acts: [fill(100, 9)],
    zones: ['low', 'rising', 'atHigh', 'high'],
  }),
  rule('low', 'Backpressure ends below the low watermark', { acts: [fill(100, 9), drain], zones: ['atLow', 'low'] }),
  rule('hysteresis', 'Hysteresis holds between the watermarks', {
    acts: [fill(100, 9), drain, fill(600, 6)],
    zones: ['rising', 'falling'],
  }),
  rule('empty', 'An empty queue ends backpressure', {
    set: { low: 0 },
    acts: [fill(100, 9), drain],
    zones: ['empty', 'rising', 'falling'],
  }),
  rule('full', 'The state is “rejecting” while it is full', { acts: [fill(100, 11), drain], zones: allZones }),
  rule(
    'traffic',
    'It works in traffic, with any capacity and watermarks',
    {
      set: {
        capacity: 25,
        high: 0.9,
        low: 0.5,
        producers: 3,
        offered: 90,
        arrivals: 'poisson',
        serviceDistribution: 'exponential',
        consumerState: 'up',
        feedbackDelay: 200,
      },
      acts: [],
      zones: allZones,
      until: 8000,
    },
    ...drawn,
    ...extremes,
  ),
]
