import { describe, expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { autoscaling } from '../../../src/labs/autoscaling/lab.ts'
import type { ScalingParams } from '../../../src/labs/autoscaling/params/index.ts'
import { play, read, type ScalingRun } from './run.ts'

const runState = (run: ScalingRun) => createRunState(autoscaling as never, run as never) as never
const caption = (run: ScalingRun): string => selectCaption(autoscaling, runState(run)).text.replaceAll('**', '')

type Case = readonly [
  name: string,
  at: number,
  set: Partial<ScalingParams>,
  expected: string,
  acts?: readonly PlannedAct[],
]

const steadyLoad = { loadShape: 'steady', arrivals: 'even', metricNoise: 0, startInstances: 4 } as const

/** Captions should name the same metrics and reasons as HPA conditions and events. */
const hpa: readonly Case[] = [
  ['pods that are pending', 200_000, { rate: 1800, places: 4 }, '4 pending because the cluster is full'],
  [
    'the metric that recommended more, not CPU',
    20_000,
    { rate: 5, hpaOnMemory: true, hpaMemory: 0.5, hpaBehavior: false, memoryAtRest: 0.8, memoryPerRequest: 0 },
    'scaled up from 4 to 7 after reading memory 80% (target 50%)',
  ],
  [
    'requests of each pod',
    16_000,
    { rate: 950, hpaOnCpu: false, hpaOnRequests: true, hpaRequests: 200 },
    'scaled up from 4 to 5 after reading 238/s per pod (target 200/s)',
  ],
  [
    'an average value',
    16_000,
    { rate: 950, hpaCpuBy: 'value', hpaCpuValue: 0.6 },
    'scaled up from 4 to 7 after reading 0.95 CPUs per pod (target 0.6 CPUs)',
  ],
  [
    'ScaleDownStabilized',
    90_000,
    { rate: 100 },
    '1 instance is recommended; stabilization holds 4, the highest recommendation in 5 min (ScaleDownStabilized)',
  ],
  [
    'ScaleUpStabilized',
    46_000,
    { rate: 900, hpaUpWindow: 120_000 },
    '8 instances are recommended; stabilization holds 4, the lowest recommendation in 2 min (ScaleUpStabilized)',
  ],
  [
    'ScaleUpLimit',
    16_000,
    { rate: 900, hpaUpPods: 1, hpaUpPercent: 0 },
    'with 8 recommended but limited by the scale-up policies (ScaleUpLimit)',
  ],
  [
    'TooManyReplicas',
    60_000,
    { rate: 900, maxInstances: 4 },
    '8 instances are recommended; 4 is the maximum (TooManyReplicas)',
  ],
  [
    'TooFewReplicas',
    400_000,
    { rate: 100, minInstances: 4 },
    '1 instance is recommended; 4 is the minimum (TooFewReplicas)',
  ],
  [
    'the tolerance',
    60_000,
    { rate: 520 },
    '4 instances: its last reading was CPU 52% (target 50%), within the tolerance',
  ],
  [
    'pods that are not ready',
    46_000,
    { rate: 900, startUp: 120_000 },
    'with the 4 not ready assumed idle, the HPA does not scale',
  ],
  [
    'a metric that cannot be read',
    60_000,
    { rate: 200, startInstances: 1, missingPods: 0.9, metricPeriod: 60_000 },
    'CPU cannot be read from any ready pod',
  ],
  [
    'an out-of-range count',
    40_000,
    { rate: 400 },
    '4 was outside the limits of 7 to 20 and became 7',
    [{ at: 20_000, set: { minInstances: 7 } }],
  ],
]

const others: readonly Case[] = [
  ['a threshold', 16_000, { rate: 900 }, 'scaled up from 4 to 5 after reading CPU 90%, above 80%'],
  ['a cooldown', 61_000, { rate: 1020 }, 'above 80%, but scaling was skipped during the cooldown'],
  ['the maximum', 61_000, { rate: 900, maxInstances: 4 }, '5 instances are recommended, but 4 is the maximum'],
  [
    'consecutive alarm breaches',
    61_000,
    { rate: 900, policy: 'steps', alarmPeriods: 9 },
    'CPU 90%, above 70%, 4 times in a row: the alarm needs 9',
  ],
  [
    'all three of the matrix',
    16_000,
    { rate: 950, policy: 'matrix', memoryAtRest: 0.9 },
    'scaled up from 4 to 7 after reading CPU 95%, memory 100%, high request rate',
  ],
  ['the load forecast', 16_000, { rate: 950, policy: 'predictive' }, 'scaled up from 4 to 6 to match the forecast'],
  ['the plan', 16_000, { rate: 950, policy: 'scheduled' }, 'scaled down from 4 to 3 as scheduled'],
]

describe('the caption names the deciding metric and reason', () => {
  for (const [name, at, set, expected, acts] of hpa) {
    test(`of the HPA: ${name}`, () => {
      expect(caption(play(at, { ...steadyLoad, policy: 'hpa', ...set }, acts))).toContain(expected)
    })
  }

  for (const [name, at, set, expected] of others) {
    test(`of the other rules: ${name}`, () => {
      expect(caption(play(at, { ...steadyLoad, ...set }))).toContain(expected)
    })
  }
})

test('the Why panel names the deciding metric', () => {
  const run = play(20_000, {
    ...steadyLoad,
    policy: 'hpa',
    rate: 5,
    hpaOnMemory: true,
    hpaMemory: 0.5,
    memoryAtRest: 0.8,
    memoryPerRequest: 0,
  })
  const { applies } = autoscaling.partRegistry.parts.hpa
  const explanation = autoscaling.explanations!.find(({ parts }) => parts?.includes(applies))!
  const evidence = explanation.evidence!(undefined as never, runState(run))
  expect(evidence?.items.map(({ label }) => label)).toEqual(['memory 80%'])
})

test('does not report readiness while an instance is starting', () => {
  const run = play(1, { policy: 'hpa', startUp: 47_000 })
  for (let time = 1000; time < 600_000; time += 1000) {
    run.advance({ time, event: Infinity })
    if (read(run, 'starting') + read(run, 'pending') > 0) expect(caption(run)).not.toMatch(/(is|are) ready/)
  }
})
