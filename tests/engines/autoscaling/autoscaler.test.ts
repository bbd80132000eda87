import { describe, expect, test } from 'vitest'
import {
  type AutoscalerConfig,
  createAutoscaler,
  evaluateAutoscaler,
  type ScalingRule,
} from '../../../src/engines/autoscaling/autoscaler.ts'
import {
  advanceInstances,
  crashInstance,
  createFleet,
  isFleetConsistent,
  scaleTo,
} from '../../../src/engines/autoscaling/fleet.ts'
import { toPods } from '../../../src/engines/autoscaling/fleet-pods.ts'
import {
  createForecast,
  type ForecastConfig,
  predictLoad,
  recordLoadSample,
} from '../../../src/engines/autoscaling/forecast.ts'
import { aggregateReadings, createMetricHistory, recordReading } from '../../../src/engines/autoscaling/history.ts'
import { defaultControllerFlags } from '../../../src/engines/autoscaling/hpa/spec.ts'
import { defaultMatrixConfig } from '../../../src/engines/autoscaling/matrix.ts'
import type { MetricReading } from '../../../src/engines/autoscaling/reading.ts'
import { completeScalingAction, defaultScalerConfig, expireCooldown } from '../../../src/engines/autoscaling/scaler.ts'
import {
  createAlarms,
  createTargetTrackingState,
  startTrackingCooldown,
  stepProposal,
  trackingProposal,
} from '../../../src/engines/autoscaling/steps.ts'
import { Random, seededStreams } from '../../../src/sim/random.ts'
import { expectTrace } from '../steps.ts'
import { defaultStepConfig, defaultThresholdConfig, defaultTrackingConfig } from './default-configs.ts'
import { cpuTarget, free, LATER, podOf, pods, sampleOf } from './hpa-harness.ts'

const tracking = { ...defaultTrackingConfig, periodsHigh: 1, periodsLow: 1 }
const forecast: ForecastConfig = {
  method: 'trend',
  window: 60_000,
  season: 4000,
  buckets: 4,
  weight: 0.5,
  lead: 0,
  perInstance: 100,
  coversPresent: false,
}
const always = (instances: number) => ({ day: 1000, entries: [{ from: 0, instances }] })

const rules = {
  threshold: { kind: 'threshold', rule: defaultThresholdConfig },
  matrix: { kind: 'matrix', rule: defaultMatrixConfig },
  steps: { kind: 'steps', rule: defaultStepConfig, metric: 'cpu' },
  stepsByMemory: { kind: 'steps', rule: defaultStepConfig, metric: 'memory' },
  stepsByRequests: {
    kind: 'steps',
    rule: { ...defaultStepConfig, high: { threshold: 200, steps: [{ from: 0, change: 3 }] } },
    metric: 'requests',
  },
  tracking: { kind: 'tracking', rule: tracking, metric: 'cpu' },
  trackingRequests: { kind: 'tracking', rule: { ...tracking, target: 50 }, metric: 'requests' },
  forecast: { kind: 'forecast', rule: forecast },
  schedule: { kind: 'schedule', rule: always(11) },
  hpa: {
    kind: 'hpa',
    rule: { min: 1, max: 30, metrics: [cpuTarget(50)], behavior: free },
    flags: defaultControllerFlags,
  },
} satisfies Record<string, ScalingRule>

const BUSY: MetricReading = { cpu: 0.85, memory: 0.2, rps: 600 }

function createDriver(rule: keyof typeof rules, changes: Partial<AutoscalerConfig> = {}) {
  const config = { rule: rules[rule], scaler: defaultScalerConfig, ...changes }
  const autoscaler = createAutoscaler(config, LATER)
  function evaluate(current: number, elapsed: number, reading = BUSY, warming = 0) {
    const running = pods(current, 100 * reading.cpu)
    const measurements = [{ kind: 'perPod' as const, samples: running.map(sampleOf) }]
    const hpa = { existing: current, pods: running.map(podOf), measurements }
    return evaluateAutoscaler(autoscaler, config, { reading, current, warming, hpa }, LATER + elapsed)
  }
  return { scaler: autoscaler.scaler, evaluate }
}

describe('4 instances at 85% CPU, 20% memory and 600 requests/s', () => {
  test.each([
    ['threshold', 5, 5],
    ['matrix', 6, 6],
    ['forecast', 6, 6],
    ['schedule', 11, 11],
    // These have cooldowns of their own, or none.
    ['steps', 6, 8],
    ['stepsByMemory', 3, 2],
    ['tracking', 7, 7],
    ['trackingRequests', 12, 12],
    ['hpa', 7, 12],
  ] as const)('by the rule %s become %i, and %i after the same readings a second later', (rule, first, second) => {
    const { evaluate, scaler } = createDriver(rule)
    expect(evaluate(4, 0)).toMatchObject({ kind: rule === 'hpa' ? 'hpa' : 'decision', desired: first })
    expect([evaluate(first, 1000).desired, scaler.evaluations]).toEqual([second, 2])
  })

  test('grow again within the cooldown of target tracking if the metric rises', () => {
    const { evaluate } = createDriver('tracking')
    expect(evaluate(evaluate(4, 0).desired, 1000, { ...BUSY, cpu: 1 }).desired).toBe(8)
  })

  test.each([
    [0, 4],
    [1, 6],
  ])('with %i warming up share the requests among the others, and become %i', (warming, desired) => {
    expect(createDriver('stepsByRequests').evaluate(4, 0, BUSY, warming).desired).toBe(desired)
  })
})

test.each([
  ['a schedule', 'threshold', { schedule: always(9) }, 600, 9],
  ['a schedule above the maximum', 'threshold', { schedule: always(99) }, 600, 20],
  ['an empty schedule', 'threshold', { schedule: { day: 1000, entries: [] } }, 600, 3],
  ['a forecast', 'threshold', { forecast }, 600, 6],
  ['a forecast without a sample', 'threshold', { forecast }, NaN, 3],
  ['the higher of both', 'threshold', { schedule: always(5), forecast }, 600, 6],
  ['a schedule above the HPA’s maximum', 'hpa', { schedule: always(99) }, 600, 30],
] as const)('the minimum that %s sets for 4 idle instances', (_, rule, floor, rps, desired) => {
  expect(createDriver(rule, { floor }).evaluate(4, 0, { cpu: 0.1, memory: 0.1, rps }).desired).toBe(desired)
})

test('a missing request rate leaves the forecast as it was', () => {
  const { evaluate } = createDriver('forecast', { scaler: { ...defaultScalerConfig, cooldownUp: 0 } })
  evaluate(4, 0)
  expect(evaluate(4, 1000, { ...BUSY, rps: NaN }).desired).toBe(6)
})

describe('the decision flowchart', () => {
  const scaler = { ...defaultScalerConfig, min: 2, max: 5, cooldownUp: 1000, cooldownDown: 0 }
  const at = (cpu: number): MetricReading => ({ cpu, memory: 1, rps: 2 })

  test('records the path of each evaluation', () => {
    const driver = createDriver('threshold', { scaler })
    const desire = (current: number, elapsed: number, cpu: number) => driver.evaluate(current, elapsed, at(cpu)).desired
    expectTrace(driver.scaler.decisionTrail, [
      [() => desire(4, 0, 0.5), 4, 'reads 1 0.5 1 2, between 1 0.5 0.8'],
      [
        () => desire(4, 100, 0.9),
        5,
        'reads 2 0.9 1 2, above 2 0.9 0.8, asksUp 2 4 5, free 2 100, applies 2 4 5, starts 2 1000',
      ],
      [() => desire(5, 400, 0.1), 5, 'reads 3 0.1 1 2, below 3 0.1 0.3, asksDown 3 5 4, skips 3 5 4 700'],
      [() => desire(7, 500, 0.9), 5, 'corrects 4 7 5'],
      [() => desire(5, 1101, 0.9), 5, 'reads 5 0.9 1 2, above 5 0.9 0.8, asksUp 5 5 6, free 5 1001, bounds 5 5 6'],
      [() => desire(5, 1200, 0.1), 4, 'reads 6 0.1 1 2, below 6 0.1 0.3, asksDown 6 5 4, free 6 1100, applies 6 5 4'],
    ])
    expect(driver.scaler).toMatchObject({ ups: 1, downs: 1, reversals: 1, generation: 5 })
    expect(driver.evaluate(4, 1300, at(0.5))).toMatchObject({ decision: { cooldownLeft: 0 } })
  })

  test('reports how long an action and its cooldown took', () => {
    const driver = createDriver('threshold', { scaler: { ...scaler, cooldownFrom: 'completion' } })
    expectTrace(driver.scaler.trail, [
      [() => driver.evaluate(4, 100, at(0.9)).desired, 5, 'exceeds 4 5'],
      [() => completeScalingAction(driver.scaler, LATER + 400), undefined, 'added 300 1000'],
      [() => expireCooldown(driver.scaler, LATER + 1500), true, 'expires 1100 1000'],
      [() => driver.evaluate(5, 2000, at(0.1)).desired, 4, 'underuses 5 4'],
      [() => completeScalingAction(driver.scaler, LATER + 2200), undefined, 'removedFreely 200'],
    ])
  })
})

test.each([
  [0.29, 100, 129],
  [0.1, 5, 6],
  [0, 5, 5],
])('an AWS step of %d, as a share of %i instances, gives %i', (change, current, wanted) => {
  const config = {
    ...defaultStepConfig,
    adjusts: 'share' as const,
    high: { threshold: 0.7, steps: [{ from: 0, change }] },
  }
  expect(stepProposal(config, createAlarms(), 0.8, current, 0).wanted).toBe(wanted)
})

test.each([
  ['rounds up to the same count', 0.4, 4, 4, 'between', 4],
  ['is not blocked by a decision that changed nothing', 0.25, 4, 4, 'below', 2],
  ['is blocked by an earlier scale-in', 0.25, 5, 4, 'noScaleIn', 4],
  ['is blocked by an earlier scale-out', 0.25, 3, 4, 'noScaleIn', 4],
])('a scale-in of target tracking %s', (_, metric, from, to, reason, wanted) => {
  const state = createTargetTrackingState()
  startTrackingCooldown(tracking, state, from, to, 0)
  expect(trackingProposal(tracking, state, metric, to, 1000)).toMatchObject({ reason, wanted, bound: 0.45 })
})

test.each([
  [6000, 100],
  [7000, 200],
  [8000, 300],
  [9000, 400],
  [10_000, 500],
  [11_000, 300],
])('a season of 6 s with samples only at 0 s and 4 s predicts, at %i ms, a load of %i', (now, load) => {
  const config = { ...forecast, method: 'season' as const, season: 6000, buckets: 6 }
  const state = createForecast(config)
  for (const [at, sample] of [
    [0, 100],
    [4000, 500],
    [6000, 100],
  ] as const)
    recordLoadSample(state, config, sample, at)
  expect(predictLoad(state, config, now)).toBe(load)
})

test.each([
  ['mean', { cpu: 2, memory: 6, rps: 20 }],
  ['max', { cpu: 3, memory: 8, rps: 30 }],
  ['last', { cpu: 3, memory: 4, rps: 30 }],
] as const)('smoothing by %s applies to every metric', (smoothing, reading) => {
  const history = createMetricHistory()
  recordReading(history, { cpu: 1, memory: 8, rps: 10 }, 1000, 0)
  recordReading(history, { cpu: 3, memory: 4, rps: 30 }, 1000, 1000)
  expect(aggregateReadings(history, smoothing, 2000, 0, 1000)).toEqual(reading)
})

describe('a fleet', () => {
  const config = { startUp: 100, warmUp: 50, termination: 1000, startUpSpread: 0, clusterCapacity: 2 }
  const requests = { cpu: 1000, memory: 1000 }
  const random = () => new Random(seededStreams(1, ['fleet']), 0)

  test('looks like pods to the HPA in each phase', () => {
    const fleet = createFleet(1, 0)
    const rng = random()
    const pod = { phase: 'running', deleted: false, requests, started: 10 }
    scaleTo(fleet, config, 3, 10, rng)
    expect(toPods(fleet, requests).slice(1)).toEqual([
      { ...pod, ready: false, readyChanged: 10 },
      { ...pod, phase: 'pending', ready: false, readyChanged: 10, started: undefined },
    ])
    advanceInstances(fleet, config, 200, rng)
    expect(toPods(fleet, requests)[1]).toEqual({ ...pod, ready: true, readyChanged: 110 })
    scaleTo(fleet, config, 1, 300, rng)
    expect(toPods(fleet, requests)[1]).toEqual({ ...pod, deleted: true, ready: false, readyChanged: 300 })
  })

  test.each([
    [{}, true],
    [{ desired: 1 }, false],
    [{ launched: 9 }, false],
  ])('with the changes %j after a crash and a scale-in is consistent: %s', (changes, isConsistent) => {
    const fleet = createFleet(3, 0)
    const rng = random()
    crashInstance(fleet, config, 0, 10, rng)
    scaleTo(fleet, config, 2, 20, rng)
    expect(isFleetConsistent({ ...fleet, ...changes })).toBe(isConsistent)
  })
})
