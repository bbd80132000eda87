import { describe, expect, test } from 'vitest'
import {
  type AutoscalerConfig,
  createAutoscaler,
  evaluateAutoscaler,
  type ScalingRule,
} from '../../../src/engines/autoscaling/autoscaler.ts'
import {
  advanceInstances,
  countByPhase,
  crashInstance,
  createFleet,
  isFleetConsistent,
  scaleTo,
} from '../../../src/engines/autoscaling/fleet.ts'
import { toPods } from '../../../src/engines/autoscaling/fleet-pods.ts'
import {
  createForecast,
  type ForecastConfig,
  forecastProposal,
  predictLoad,
  recordLoadSample,
} from '../../../src/engines/autoscaling/forecast.ts'
import { aggregateReadings, createMetricHistory, recordReading } from '../../../src/engines/autoscaling/history.ts'
import { defaultControllerFlags } from '../../../src/engines/autoscaling/hpa/spec.ts'
import { defaultMatrixConfig } from '../../../src/engines/autoscaling/matrix.ts'
import type { MetricReading } from '../../../src/engines/autoscaling/reading.ts'
import {
  completeScalingAction,
  cooldownEnd,
  cooldownLeft,
  defaultScalerConfig,
  expireCooldown,
  isIgnoringMetrics,
  recordExternalDecision,
} from '../../../src/engines/autoscaling/scaler.ts'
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
  [
    'the last entry of yesterday’s schedule',
    'threshold',
    { schedule: { day: 1000, entries: [5, 6, 7].map((instances) => ({ from: instances, instances })) } },
    600,
    7,
  ],
  ['an empty schedule', 'threshold', { schedule: { day: 1000, entries: [] } }, 600, 3],
  ['a forecast', 'threshold', { forecast }, 600, 6],
  ['a forecast without a sample', 'threshold', { forecast }, NaN, 3],
  ['the higher of both', 'threshold', { schedule: always(5), forecast }, 600, 6],
  ['a schedule above the HPA’s maximum', 'hpa', { schedule: always(99) }, 600, 30],
] as const)('the minimum that %s sets for 4 idle instances', (_, rule, floor, rps, desired) => {
  expect(createDriver(rule, { floor }).evaluate(4, 0, { cpu: 0.1, memory: 0.1, rps }).desired).toBe(desired)
})

test.each<[keyof typeof rules, Partial<MetricReading>, string, string, number, number]>([
  ['threshold', { cpu: 0.9 }, 'up', 'above', 0.9, 0.8],
  ['threshold', { cpu: 0.8 }, 'hold', 'between', 0.8, 0.8],
  ['threshold', { cpu: 0.2 }, 'down', 'below', 0.2, 0.3],
  ['threshold', { cpu: NaN }, 'hold', 'noMetric', NaN, 0.8],
  ['matrix', { cpu: 0.9, memory: 0.8, rps: 800 }, 'up', 'overloaded', 0.9, 0.8],
  ['matrix', { cpu: 0.9, memory: 0.8, rps: 799 }, 'up', 'busy', 0.9, 0.8],
  ['matrix', { cpu: 0.4, memory: 0.3, rps: 399 }, 'down', 'quiet', 0.4, 0.4],
  ['matrix', { cpu: 0.4, memory: 0.3, rps: 400 }, 'hold', 'between', 0.4, 0.8],
  ['matrix', { cpu: 0.2 }, 'down', 'idle', 0.2, 0.3],
  ['matrix', { cpu: NaN }, 'hold', 'noMetric', NaN, NaN],
  ['steps', { cpu: 0.7 }, 'up', 'above', 0.7, 0.7],
  ['steps', { cpu: 0.5 }, 'hold', 'between', 0.5, 0.7],
  ['steps', { cpu: 0.3 }, 'down', 'below', 0.3, 0.3],
  ['steps', { cpu: NaN }, 'hold', 'noMetric', NaN, NaN],
  ['tracking', { cpu: 0.6 }, 'up', 'above', 0.6, 0.5],
  ['tracking', { cpu: 0.5 }, 'hold', 'between', 0.5, 0.5],
  ['tracking', { cpu: 0.45 }, 'hold', 'between', 0.45, 0.5],
  ['tracking', { cpu: 0.2 }, 'down', 'below', 0.2, 0.45],
  ['tracking', { cpu: NaN }, 'hold', 'noMetric', NaN, 0.5],
  ['forecast', { rps: 401 }, 'up', 'forecast', 401, 400],
  ['forecast', { rps: 400 }, 'hold', 'forecast', 400, 400],
  ['forecast', { rps: NaN }, 'hold', 'noMetric', NaN, NaN],
  ['schedule', {}, 'up', 'schedule', 11, 4],
])(
  'the rule %s, at %j with 4 instances, proposes %s because of %s',
  (rule, reading, direction, reason, measured, bound) => {
    expect(createDriver(rule).evaluate(4, 0, { ...BUSY, ...reading })).toMatchObject({
      decision: { proposal: { direction, reason, measured, bound } },
    })
  },
)

test.each([
  [false, 'forecast', 100],
  [true, 'present', 200],
])('a falling trend that covers the present (%s) is decided by the %s', (coversPresent, reason, measured) => {
  const config = { ...forecast, lead: 1000, coversPresent }
  const state = createForecast(config)
  recordLoadSample(state, config, 300, 0)
  recordLoadSample(state, config, 200, 1000)
  expect(forecastProposal(state, config, 4, 1000)).toMatchObject({ reason, measured })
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

  test.each([
    ['no action', 'decision', 0.5, 0, Infinity, 0, false],
    ['an action in progress', 'completion', 0.9, 5000, Infinity, Infinity, true],
    ['the last instant of a cooldown', 'decision', 0.9, 1000, LATER + 1000, 0, true],
    ['a cooldown that has passed', 'decision', 0.9, 1001, LATER + 1000, -1, false],
  ] as const)(
    'ignores the metrics only while it cannot scale: %s',
    (_, cooldownFrom, cpu, elapsed, end, left, isIgnoring) => {
      const config = { ...scaler, cooldownFrom, inCooldown: 'ignores' as const }
      const { scaler: state, evaluate } = createDriver('threshold', { scaler: config })
      evaluate(4, 0, at(cpu))
      const now = LATER + elapsed
      expect([cooldownEnd(state), cooldownLeft(state, now), isIgnoringMetrics(state, config, now)]).toEqual([
        end,
        left,
        isIgnoring,
      ])
      expect(evaluate(5, elapsed, at(0.5))).toMatchObject({ decision: { outcome: isIgnoring ? 'ignored' : 'held' } })
      expect(state.decisionTrail.edges[0]).toBe(isIgnoring ? 'ignores' : 'reads')
    },
  )

  test.each([
    ['decision', 5, 'expires 300'],
    ['completion', 5, 'addedFreely 300'],
    ['decision', 6, 'expires 300, exceeds 5 6, addedFreely'],
    ['decision', 3, 'expires 300, underuses 5 3, removedFreely'],
  ] as const)('ends a cooldown from the %s when the HPA decides on %i', (cooldownFrom, desired, steps) => {
    const driver = createDriver('threshold', { scaler: { ...scaler, cooldownFrom } })
    driver.evaluate(4, 0, at(0.9))
    expectTrace(driver.scaler.trail, [
      [() => recordExternalDecision(driver.scaler, 5, desired, LATER + 300), undefined, steps],
    ])
    expect([driver.scaler.decisionTrail.count, driver.scaler.reversals]).toEqual([0, Number(desired < 5)])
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
  [0.75, 0, 'between', 0.7],
  [0.75, 1, 'onTheWay', 0.7],
  [0.25, 0, 'between', 0.3],
  [0.25, 1, 'noScaleIn', 0.3],
])(
  'an AWS alarm at %d that reaches no step, with %i warming up, holds because of %s',
  (metric, warming, reason, bound) => {
    const steps = [{ from: 0.1, change: 1 }]
    const config = { ...defaultStepConfig, high: { threshold: 0.7, steps }, low: { threshold: 0.3, steps } }
    expect(stepProposal(config, createAlarms(), metric, 4, warming)).toMatchObject({ wanted: 4, reason, bound })
  },
)

test.each([
  [0.9, 'notYet above above'],
  [0.1, 'notYet notYet below'],
  [0.48, 'between between between'],
])('AWS alarms that need 2 high or 3 low periods give, at %d, %s', (metric, reasons) => {
  const periods = { periodsHigh: 2, periodsLow: 3 }
  const alarms = createAlarms()
  const state = createTargetTrackingState()
  const repeat = (propose: () => { reason: string }): string => [1, 2, 3].map(() => propose().reason).join(' ')
  expect(repeat(() => stepProposal({ ...defaultStepConfig, ...periods }, alarms, metric, 4, 0))).toBe(reasons)
  expect(repeat(() => trackingProposal({ ...tracking, ...periods }, state, metric, 4, 0))).toBe(reasons)
})

test.each([
  [2, 4, 299_999, 1, 'onTheWay', 2],
  [2, 4, 300_000, 1, 'above', 4],
  [2, 4, 299_999, 0.1, 'noScaleIn', 2],
  [2, 4, 300_000, 0.1, 'below', 4],
  [5, 4, 299_999, 0.1, 'noScaleIn', 4],
  [5, 4, 300_000, 0.1, 'below', 4],
])(
  'target tracking, after going from %i to %i, at %i ms and %d says %s',
  (from, to, elapsed, metric, reason, before) => {
    const state = createTargetTrackingState()
    startTrackingCooldown(tracking, state, from, to, 1000)
    expect(trackingProposal(tracking, state, metric, to, 1000 + elapsed).reason).toBe(reason)
    // A further scale-out builds on the count from before the first one, until that cooldown ends.
    startTrackingCooldown(tracking, state, to, 9, 1000 + elapsed)
    expect(state.before).toBe(before)
  },
)

test.each<[string, readonly (readonly [number, number])[], number, number]>([
  [
    'the present load before its bucket has occurred',
    [
      [1000, 100],
      [2000, 300],
    ],
    2000,
    300,
  ],
  [
    'a neighbor’s load for a bucket that was skipped a season ago',
    [
      [0, 100],
      [2000, 300],
    ],
    3000,
    100,
  ],
  [
    'that also from exactly a season after the first sample',
    [
      [3500, 100],
      [4000, 200],
      [6000, 400],
      [7000, 900],
    ],
    2000,
    300,
  ],
  [
    'the present load if that bucket is more than a season ahead',
    [
      [1000, 100],
      [2000, 300],
    ],
    6000,
    300,
  ],
  [
    'the present load if no bucket has ended',
    [
      [500, 100],
      [900, 200],
    ],
    3600,
    200,
  ],
  [
    'the mean of a bucket’s samples',
    [
      [0, 100],
      [500, 200],
      [1000, 900],
    ],
    3000,
    150,
  ],
])('a season of 4 s predicts %s', (_, samples, lead, load) => {
  const config = { ...forecast, method: 'season' as const, lead }
  const state = createForecast(config)
  for (const [at, sample] of samples) recordLoadSample(state, config, sample, at)
  expect(predictLoad(state, config, samples.at(-1)![0])).toBe(load)
})

test.each([
  [1000, [0, 1000]],
  [1001, [1001]],
])('a trend and a history of 1 s keep, at %i ms, the samples of %j', (now, times) => {
  const config = { ...forecast, window: 1000 }
  const state = createForecast(config)
  const history = createMetricHistory()
  for (const at of [0, now]) {
    recordLoadSample(state, config, 1, at)
    recordReading(history, BUSY, 1000, at)
  }
  expect([state.times, state.loads.length, history.times, history.readings.length]).toEqual([
    times,
    times.length,
    times,
    times.length,
  ])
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

  test('numbers its instances in order, and counts them by phase', () => {
    const fleet = createFleet(1, 0)
    scaleTo(fleet, config, 3, 10, random())
    expect(fleet.instances.map(({ id }) => id)).toEqual([0, 1, 2])
    expect(countByPhase(fleet)).toEqual({ pending: 1, starting: 1, warming: 0, ready: 1, terminating: 0 })
    expect([crashInstance(fleet, config, 9, 10, random()), crashInstance(fleet, config, 0, 10, random())]).toEqual([
      false,
      true,
    ])
  })

  test.each([
    [{ startUpSpread: 0.5 }, 'starting', 85],
    [{ startUp: 0 }, 'warming', 60],
    [{ startUp: 0, warmUp: 0 }, 'ready', Infinity],
  ])('with %j and a draw of 0.25 starts an instance that is %s until %d', (changes, phase, due) => {
    const fleet = createFleet(0, 0)
    scaleTo(fleet, { ...config, ...changes }, 1, 10, { uniform: () => 0.25, bernoulli: () => false, below: () => 0 })
    expect(fleet.instances).toMatchObject([{ phase, due }])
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
