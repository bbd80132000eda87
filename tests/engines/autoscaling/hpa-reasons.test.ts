import { expect, test } from 'vitest'
import { createHpa, evaluateHpa } from '../../../src/engines/autoscaling/hpa/hpa.ts'
import { countReadyPods, groupPods } from '../../../src/engines/autoscaling/hpa/pods.ts'
import { computeReplicasForMetric } from '../../../src/engines/autoscaling/hpa/replicas.ts'
import {
  defaultControllerFlags as flags,
  isWithinTolerance,
  type MetricSpec,
} from '../../../src/engines/autoscaling/hpa/spec.ts'
import { storeRecommendation } from '../../../src/engines/autoscaling/hpa/stabilization.ts'
import { formatSteps } from '../steps.ts'
import {
  Controller,
  cpuTarget,
  free,
  LATER,
  type PodOptions,
  podOf,
  pods,
  type Round,
  round,
  sampleOf,
  withRules,
} from './hpa-harness.ts'

const onePod = [{ type: 'Pods', value: 1, period: 15_000 }] as const
const slow = withRules({ policies: onePod }, { policies: onePod, stabilization: 0 })

// The first value of each edge is the number of the evaluation.
test.each<[string, number, Round['spec'], string, number, string]>([
  [
    'at both limits',
    50,
    { min: 4, max: 4 },
    'WithinTolerance',
    NaN,
    'reads 1 50 50, keeps 1 1 4, weighs 1 4, passes 1 4 4, allows 1 4, unchanged 1 4',
  ],
  ['above the maximum', 50, { max: 3 }, 'AboveMax', NaN, 'outside 1 4 3, applies 1 4 3'],
  ['below the minimum', 50, { min: 5 }, 'BelowMin', NaN, 'outside 1 4 5, applies 1 4 5'],
  [
    'whose ratio rounds up to 4',
    40,
    {},
    'DesiredWithinRange',
    NaN,
    'reads 1 40 50, proposes 1 0.8 4 4, weighs 1 4, passes 1 4 4, allows 1 4, unchanged 1 4',
  ],
  [
    'that grow to the maximum',
    75,
    { max: 6 },
    'DesiredWithinRange',
    6,
    'reads 1 75 50, proposes 1 1.5 4 6, weighs 1 6, passes 1 6 6, allows 1 6, applies 1 4 6',
  ],
  [
    'that shrink to the minimum',
    25,
    { min: 2 },
    'DesiredWithinRange',
    2,
    'reads 1 25 50, proposes 1 0.5 4 2, weighs 1 2, passes 1 2 2, allows 1 2, applies 1 4 2',
  ],
  [
    'that a policy and the minimum stop alike',
    25,
    { min: 3, behavior: slow },
    'TooFewReplicas',
    3,
    'reads 1 25 50, proposes 1 0.5 4 2, weighs 1 2, passes 1 2 2, limits 1 2 3, applies 1 4 3',
  ],
  [
    'that a policy stops above the minimum',
    25,
    { behavior: slow },
    'ScaleDownLimit',
    3,
    'reads 1 25 50, proposes 1 0.5 4 2, weighs 1 2, passes 1 2 2, limits 1 2 3, applies 1 4 3',
  ],
  [
    'that a policy and the maximum stop alike',
    75,
    { max: 5, behavior: slow },
    'TooManyReplicas',
    5,
    'reads 1 75 50, proposes 1 1.5 4 6, weighs 1 6, passes 1 6 6, limits 1 6 5, applies 1 4 5',
  ],
  [
    'that the window holds',
    25,
    { behavior: withRules() },
    'ScaleDownStabilized',
    NaN,
    'reads 1 25 50, proposes 1 0.5 4 2, weighs 1 2, stabilises 1 2 4, allows 1 4, unchanged 1 4',
  ],
])('4 pods %s', (_, cpu, spec, reason, limit, steps) => {
  const hpa = createHpa()
  expect(round({ pods: pods(4, cpu), hpa, ...(spec && { spec }) })).toMatchObject({ reason, limit })
  expect(formatSteps(hpa.trail)).toBe(steps)
})

const queue = (kind: 'value' | 'averageValue'): MetricSpec => ({
  kind: 'external',
  name: 'queue',
  target: { kind, value: 1000 },
})
const whole = (value: number) => ({ kind: 'whole', value }) as const

test.each([
  [
    'the first of two equal proposals is chosen',
    4,
    [6000, 6000],
    { chosen: 0, desired: 6 },
    'reads 1 6 1, proposes 1 1.5 4 6',
  ],
  ['a proposal of 0 is a proposal', 4, [0, 0], { chosen: 0, desired: 0 }, 'reads 1 0 1, proposes 1 0 4'],
  [
    'a start from zero is not within the tolerance',
    0,
    [2000, 0],
    { desired: 2, reason: 'DesiredWithinRange' },
    'reads 1 2 1, proposes 1 Infinity 0 2',
  ],
  [
    'a missing metric blocks a scale-down',
    4,
    [2000],
    { desired: 4, reason: 'MetricsFailed' },
    'reads 1 2 1 1, fails 1 1 2',
  ],
  [
    'a missing metric does not block an unchanged count',
    4,
    [4000],
    { reason: 'WithinTolerance' },
    'reads 1 4 1 1, keeps 1 1 4',
  ],
  ['without any metric none is chosen', 4, [], { chosen: -1, desired: 4 }, 'reads 1 NaN NaN 2, fails 1 2 2'],
])('%s', (_, current, values, evaluation, firstSteps) => {
  const hpa = createHpa()
  const spec = { min: 0, max: 9, metrics: [queue('averageValue'), queue('averageValue')], behavior: free }
  const input = { current, existing: current, pods: pods(current).map(podOf), measurements: values.map(whole) }
  expect(evaluateHpa(hpa, spec, flags, input, LATER)).toMatchObject(evaluation)
  expect(formatSteps(hpa.trail).split(', ').slice(0, 2).join(', ')).toBe(firstSteps)
})

test.each<['value' | 'averageValue', PodOptions[], number, string]>([
  ['value', [{}, {}, { is: 'unready' }, { is: 'pending' }], 6, 'ratio'],
  ['value', [], 3, 'fromZero'],
  ['averageValue', [{}, {}], 3, 'ratio'],
  ['averageValue', [], 3, 'fromZero'],
  ['averageValue', [{}, {}, {}], 3, 'withinTolerance'],
])('an external metric at three times its %s, with the pods %j, proposes %i', (kind, running, replicas, reason) => {
  const { length } = running
  const context = {
    current: length,
    existing: length,
    pods: running.map(podOf),
    tolerances: { up: 0.1, down: 0.1 },
    flags,
    now: LATER,
  }
  expect(computeReplicasForMetric(queue(kind), whole(3000), context)).toMatchObject({
    replicas,
    reason,
    ofRequest: false,
  })
})

test('a running pod without a start time has no reliable CPU sample (groupPods)', () => {
  const { started: _, ...pod } = podOf({})
  expect(groupPods([pod], [sampleOf({ cpu: 50 })], 'cpu', flags, LATER).unready).toEqual([0])
})

test('a utilization is reported as a percentage of the request, with its target', () => {
  expect(round({ pods: pods(2, 80) }).metrics).toMatchObject([{ ofRequest: true, measured: 80, target: 50 }])
})

test.each([
  [0, 1, 'disabled 1 1'],
  [4, 5, 'outside 1 4 5, applies 1 4 5'],
])('%i pods below a minimum of %i need no metric', (count, min, steps) => {
  const hpa = createHpa()
  expect(round({ pods: pods(count, 50), spec: { min }, hpa })).toMatchObject({
    metrics: [],
    chosen: -1,
    recommended: NaN,
  })
  expect(formatSteps(hpa.trail)).toBe(steps)
})

test.each([
  ['a limit outweighs the stabilization that came before it', [8, 9], 6, 'ScaleUpLimit'],
  ['a recommendation above the window’s lowest is stabilized', [5, 6], 5, 'ScaleUpStabilized'],
])('%s', (_, [first, second], desired, reason) => {
  const hpa = new Controller(4, { behavior: withRules({ stabilization: 20_000, policies: onePod }) })
  hpa.ask(4, 0)
  hpa.ask(first!, 20_000)
  expect(hpa.ask(second!, 35_000)).toMatchObject({ desired, reason })
})

const PENDING: PodOptions = { is: 'pending' }

test.each<[string, PodOptions[], number, string, number, number]>([
  ['an unmeasured pod is idle on the way up', [...pods(3, 100), {}], 4, 'ratio', 1.5, 4],
  ['and busy on the way down', [...pods(3, 10), {}], 4, 'ratio', 0.64, 4],
  ['and left out at the target', [...pods(3, 50), {}, PENDING], 5, 'filledWithinTolerance', 1, 3],
  ['a pending pod is left out at the target', [...pods(3, 50), PENDING], 4, 'withinTolerance', 1, 3],
  ['and on the way down, also beside an unmeasured one', [...pods(3, 10), {}, PENDING], 5, 'ratio', 0.64, 4],
  ['a low ratio does not raise the count', [...pods(3, 10), {}], 2, 'countTurns', 0.64, 4],
  ['but may keep it', [...pods(3, 10), {}], 3, 'ratio', 0.64, 4],
  ['and so may a high one', [...pods(3, 100), {}], 6, 'ratio', 1.5, 4],
])('%s', (_, running, current, reason, adjustedRatio, counted) => {
  expect(round({ pods: running, current }).metrics).toMatchObject([{ reason, adjustedRatio, counted }])
})

const perPod = { kind: 'perPod', samples: [sampleOf({ cpu: 20 }), sampleOf({ cpu: 20 }), undefined] } as const
const average = { kind: 'averageValue', value: 800 } as const

test.each<[MetricSpec, typeof perPod | ReturnType<typeof whole>, object]>([
  [
    { kind: 'pods', name: 'cpu', value: 800 },
    perPod,
    { ofRequest: false, measured: 200, target: 800, adjustedRatio: 0.5, ready: 2 },
  ],
  [
    { kind: 'resource', name: 'cpu', target: average },
    perPod,
    { ofRequest: false, adjustedRatio: 0.625, ready: 1, unready: 1 },
  ],
  [
    { kind: 'resource', name: 'memory', target: { kind: 'utilization', percent: 80 } },
    perPod,
    { measured: 20, ready: 2 },
  ],
  [{ kind: 'object', name: 'a', target: average }, whole(4800), { replicas: 6, ratio: 2, counted: 3 }],
  [queue('value'), whole(1000), { reason: 'withinTolerance', replicas: 4 }],
  [queue('value'), perPod, { reason: 'failed', replicas: 4, ofRequest: false, counted: 0 }],
  [cpuTarget(50), whole(1000), { reason: 'failed' }],
])('the metric %j reads its own kind of measurement', (spec, measurement, proposal) => {
  const running = [podOf({}), podOf({ is: 'unready' }), podOf({})]
  const context = { current: 4, existing: 3, pods: running, tolerances: { up: 0.1, down: 0.1 }, flags, now: LATER }
  expect(computeReplicasForMetric(spec, measurement, context)).toMatchObject(proposal)
})

test.each(['compared', 'subtracted'] as const)('each direction has its own tolerance if the band is %s', (band) => {
  const within = [0.49, 0.5, 1.25, 1.26].map((ratio) => isWithinTolerance(ratio, { up: 0.25, down: 0.5 }, band))
  expect(within).toEqual([false, true, true, false])
})

test('a pod that has failed is not ready, whatever its condition says', () => {
  expect(countReadyPods([podOf({}), { ...podOf({}), phase: 'failed' }])).toBe(1)
})

test.each([
  [2000, [0, 1000, 2000]],
  [2001, [1000, 2001]],
  [3001, [3001]],
])('a retention of 2 s keeps, at %i ms, the recommendations of %j', (now, times) => {
  const recommendations = [0, 1000].map((at) => ({ at, replicas: 1 }))
  storeRecommendation(recommendations, 1, 2000, now)
  expect(recommendations.map(({ at }) => at)).toEqual(times)
})
