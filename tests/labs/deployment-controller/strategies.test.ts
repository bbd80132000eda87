import { expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import type { ReleaseParams } from '../../../src/labs/deployment-controller/params/index.ts'
import { startRelease } from './run.ts'

const actAt = (second: number, act: string, numbers = {}): PlannedAct => ({ at: second * 1000, do: act, with: numbers })
const flagger = { strategy: 'flagger', interval: 60_000, failureLimit: 0 } as const
const rolling = { strategy: 'rolling' } as const

// By second: the state, the available pods of version 1 + version 2, and the traffic of version 2. Pods start in 15 s.
test.each<[string, Partial<ReleaseParams>, PlannedAct[], Record<number, string>]>([
  [
    'a canary gets its weight with its pods, and the next step strictly after the pause',
    {},
    [],
    {
      14: 'addingPods 10+0 0%',
      15: 'watching 10+1 5%',
      75: 'watching 10+1 5%',
      76: 'addingPods 10+1 5%',
      91: 'watching 10+2 20%',
    },
  ],
  [
    'the old set is scaled down 30 s after the promotion',
    {},
    [],
    { 243: 'stable 10+10 100%', 272: 'stable 10+10 100%', 273: 'stable 0+10 100%' },
  ],
  ['a canary undo within that time repeats the steps', {}, [actAt(250, 'undo')], { 250: 'watching 1+10 95%' }],
  [
    'a blue-green undo within that time is instant',
    { strategy: 'blueGreen' },
    [actAt(120, 'undo')],
    { 120: 'stable 10+10 0%' },
  ],
  ['a later undo takes the steps', {}, [actAt(300, 'undo')], { 315: 'watching 1+10 95%' }],
  [
    'an abort removes traffic immediately and pods after 30 s',
    {},
    [actAt(20, 'abort')],
    { 20: 'degraded 10+1 0%', 49: 'degraded 10+1 0%', 50: 'degraded 10+0 0%' },
  ],
  ['an abort delay of 0 keeps the pods', { abortDelay: 0 }, [actAt(20, 'abort')], { 700: 'degraded 10+1 0%' }],
  [
    'only a release ends an abort',
    {},
    [actAt(20, 'abort'), actAt(21, 'resume'), actAt(22, 'promote'), actAt(24, 'release')],
    { 23: 'degraded 10+1 0%', 24: 'watching 10+1 5%' },
  ],
  ['an abort without a release does nothing', {}, [actAt(300, 'abort')], { 400: 'stable 0+10 100%' }],
  [
    'a scaled-down stable set grows through the steps in reverse',
    { shrinkStable: true },
    [actAt(170, 'abort')],
    { 184: 'rollingBack 5+5 50%', 185: 'rollingBack 8+5 50%', 200: 'degraded 10+5 0%' },
  ],
  [
    'without a router, pod counts set the weight and an abort is a rolling update',
    { router: false },
    [actAt(170, 'abort')],
    { 15: 'watching 10+1 9%', 169: 'watching 5+5 50%', 170: 'rollingBack 5+3 38%', 185: 'degraded 10+0 0%' },
  ],
  [
    'a canary that loses a pod has the weight of the step before',
    {},
    [actAt(100, 'kill', { pods: 1, version: 2 })],
    { 100: 'watching 10+1 5%', 115: 'watching 10+2 20%' },
  ],
  [
    'a pause holds the step until it is resumed',
    {},
    [actAt(20, 'pause'), actAt(700, 'resume')],
    { 699: 'paused 10+1 5%', 715: 'watching 10+2 20%' },
  ],
  [
    'checks continue during a pause',
    { newErrors: 1 },
    [actAt(16, 'pause')],
    { 39: 'paused 10+1 5%', 40: 'degraded 10+1 0%' },
  ],
  [
    'a manual weight waits for its pods',
    {},
    [actAt(20, 'weigh', { weight: 0.7 })],
    { 34: 'paused 10+1 5%', 35: 'paused 10+7 70%' },
  ],
  [
    'a manual promotion skips steps and checks',
    { newErrors: 1 },
    [actAt(31, 'promote')],
    { 45: 'promoting 10+1 5%', 46: 'stable 10+10 100%' },
  ],
  ['an inconclusive check pauses the release', { pauseUnclear: true, minSamples: 999 }, [], { 20: 'paused 10+1 5%' }],
  [
    'late metrics delay the rollback',
    { newErrors: 1, metricsLate: 30_000 },
    [],
    { 69: 'watching 10+1 5%', 70: 'degraded 10+1 0%' },
  ],
  ['a slow version is rolled back', { slowdown: 3, latencyLimit: 200 }, [], { 40: 'degraded 10+1 0%' }],
  ['the fifth failed query aborts', { missing: 1 }, [], { 49: 'watching 10+1 5%', 50: 'degraded 10+1 0%' }],
  ['Argo promotes anything without traffic', { arrivalRate: 0, newErrors: 1 }, [], { 243: 'stable 10+10 100%' }],
  [
    'Flagger counts no data as bad, and rolls back one tick later',
    { ...flagger, arrivalRate: 0 },
    [],
    { 59: 'addingPods 10+10 0%', 179: 'watching 10+10 10%', 180: 'degraded 10+0 0%' },
  ],
  [
    'Flagger overshoots its max weight, updates the primary, and ends the canary',
    { ...flagger, stepWeight: 0.3 },
    [],
    { 120: 'watching 10+10 60%', 180: 'promoting 8+10 60%', 299: 'promoting 0+20 100%', 300: 'stable 0+10 100%' },
  ],
  [
    'Flagger starts over with another release',
    flagger,
    [actAt(130, 'release')],
    { 130: 'addingPods 10+10 0%', 190: 'watching 10+10 10%' },
  ],
  [
    'Flagger rolls back after the deadline',
    { ...flagger, neverReady: true },
    [],
    { 659: 'addingPods 10+0 0%', 660: 'degraded 10+0 0%' },
  ],
  [
    'a Deployment only reports the deadline, and continues once pods are ready',
    { ...rolling, neverReady: true },
    [{ at: 900_000, set: { neverReady: false } }],
    { 600: 'addingPods 8+0 0%', 601: 'stuck 8+0 0%', 899: 'stuck 8+0 0%', 920: 'stable 0+10 100%' },
  ],
  [
    'a pod serves before it counts as available',
    { ...rolling, minReady: 10_000 },
    [],
    { 24: 'addingPods 8+0 38%', 25: 'addingPods 3+5 63%' },
  ],
  [
    'a crash loop backs off, and min ready keeps it from spreading',
    { ...rolling, minReady: 10_000, crashAfter: 5000 },
    [],
    { 20: 'addingPods 8+0 0%', 35: 'addingPods 8+0 38%', 64: 'addingPods 8+0 0%', 65: 'addingPods 8+0 38%' },
  ],
  [
    'recreate waits until the old pods have terminated',
    { strategy: 'recreate' },
    [],
    { 17: 'addingPods 0+0 0%', 18: 'stable 0+10 100%' },
  ],
  [
    'blue-green switches all traffic after the preview',
    { strategy: 'blueGreen' },
    [],
    { 45: 'watching 10+10 0%', 46: 'watching 10+10 100%', 137: 'stable 0+10 100%' },
  ],
  [
    'test calls stop a bad version before the switch',
    { strategy: 'blueGreen', testCalls: 5, newErrors: 1 },
    [],
    { 45: 'degraded 10+10 0%' },
  ],
  ['the autoscaler multiplies both sets', { autoscaler: true, arrivalRate: 240 }, [], { 100: 'watching 20+4 20%' }],
])('%s', (_, set, acts, lines) => {
  const at = startRelease({ startUpSpread: 0, oldErrors: 0, newErrors: 0, ...set }, acts)
  expect(Object.fromEntries(Object.keys(lines).map((second) => [second, at(Number(second)).line]))).toEqual(lines)
})
