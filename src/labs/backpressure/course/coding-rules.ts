import type { Millis } from '../../../base/units.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { judgeCalls, type Requirement, requirement } from '../../../course/model/check.ts'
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

const rule = (key: string, title: string, { acts, zones = [], set, until = 900 }: Case): Requirement<typeof params> =>
  requirement(key, title, {
    preset: 'slow-consumer',
    fixed: { ...scripted, ...set },
    acts,
    until,
    createJudge: judgeCalls<typeof params>((calls, values) => findWrongResult(calls, queueConfigOf(values), zones)),
  })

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
  rule('traffic', 'It works in traffic with other settings', {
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
  }),
]
