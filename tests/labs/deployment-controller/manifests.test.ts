import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { resolvePodLimits } from '../../../src/engines/rollout/deployment.ts'
import { readObjects } from '../../../src/formats/config/kubernetes.ts'
import { deploymentController } from '../../../src/labs/deployment-controller/lab.ts'
import type { ReleaseParams } from '../../../src/labs/deployment-controller/params/index.ts'
import { findInvalidValues } from '../../contract/declarations.ts'
import { sampleSize } from '../../sample.ts'
import { record } from '../../scenario/arbitrary.ts'
import { withTools } from '../with-tools.ts'
import { startRelease } from './run.ts'

const lab = await withTools(deploymentController)

const { read } = lab.importers![0]!
const baseConfig = defaults(lab.params)
const file = (name: string) => readFileSync(new URL(`files/${name}.yaml`, import.meta.url), 'utf8')
const exported = (key: string, set: object) =>
  lab.exporters.find((entry) => entry.key === key)!.text({ ...baseConfig, ...set })

async function importManifest(text: string) {
  const result = await read(text)
  if ('failed' in result) throw new Error(`${result.failed}\n${text}`)
  return result
}

const workload = { replicas: 7, minReady: 5000, deadline: 90_000 }
const limits = { surge: 0.57, unavailable: 0.29 }
const checks = { limit: 0.013, interval: 20_000, window: 90_000, failureLimit: 4 }
const weights = { weight1: 0.07, weight2: 0.29, weight3: 0.6, weight4: 0, weight5: 0 }
const argo = { ...workload, ...checks, pause: 180_000, minSamples: 80, abortDelay: 0, scaleDownDelay: 45_000 }

test.each<[string, Partial<ReleaseParams>]>([
  ['deployment', { strategy: 'rolling', ...workload, ...limits }],
  ['deployment', { strategy: 'recreate', ...workload }],
  ['argo', { strategy: 'canary', ...argo, ...weights, router: true, latencyLimit: 250, checkCount: 9 }],
  ['argo', { strategy: 'canary', ...limits, router: false, analysis: false }],
  ['argo', { strategy: 'canary', shrinkStable: true, pause: 90_000 }],
  ['argo', { strategy: 'blueGreen', ...argo, preview: 12_000 }],
  ['flagger', { strategy: 'flagger', ...checks, stepWeight: 0.07, maxWeight: 0.58, deadline: 90_000 }],
  ['flagger', { strategy: 'flagger', ...weights, stepWeight: 0 }],
])('export %# for %s round-trips without notices', async (key, set) => {
  expect(await importManifest(exported(key, set))).toMatchObject({ set, notices: [] })
})

test('with any settings, an exported Rollout and its template can be read', async () => {
  await fc.assert(
    fc.property(record(lab.params), async (set) => {
      const back = await importManifest(exported('argo', { ...set, strategy: 'canary', analysis: true }))
      for (const name of ['limit', 'minSamples', 'latencyLimit'] as const) expect(back.set[name]).toBe(set[name])
      expect(back.set.window).toBe(Math.max(Number(set['window']), 60_000, 4 * Number(set['scrapeInterval'])))
      expect(back.set.noData).toBe(set['noData'] === 'pass' ? 'inconclusive' : set['noData'])
    }),
    { numRuns: sampleSize(15, 40) },
  )
})

test('the Deployment export explains undo, and the SPRT export has its constants', () => {
  expect(exported('deployment', {})).toContain('kubectl rollout undo')
  expect(exported('sprt', { alpha: 0.01 })).toContain('p0, p1, alpha, beta = 0.005, 0.05, 0.01, 0.05')
})

test('an absolute pod count becomes a percentage that rounds back to it, for every replica count', async () => {
  for (let replicas = 1; replicas <= 50; replicas += 1) {
    for (let pods = 1; pods <= replicas; pods += 1) {
      const strategy = { rollingUpdate: { maxSurge: pods, maxUnavailable: pods } }
      const { set } = await importManifest(JSON.stringify({ kind: 'Deployment', spec: { replicas, strategy } }))
      expect(resolvePodLimits({ ...baseConfig, ...set })).toEqual({
        maxPods: replicas + pods,
        minAvailable: replicas - pods,
      })
    }
  }
})

test('a realistic Rollout is imported with a notice for every unsupported field', async () => {
  const { notices, set } = await importManifest(file('rollout'))
  expect(set).toMatchObject({ surgePods: 1 })
  expect(set).toMatchObject({ replicas: 6, weight1: 0.1, weight2: 0.4, weight3: 0, pause: 300_000, router: true })
  expect(set).toMatchObject({ judge: 'threshold', limit: 0.02, interval: 30_000, window: 120_000, failureLimit: 3 })
  expect(notices).toMatchInlineSnapshot(`
    [
      "Ignored in spec: progressDeadlineAbort.",
      "Ignored in step 1: setCanaryScale.",
      "Ignored in step 2: setHeaderRoute.",
      "Ignored in step 5: experiment.",
      "The pause of step 8 is indefinite. Use the Pause and Resume actions to simulate it.",
      "The pauses differ, so the longest (5 min) is used for all steps.",
      "Ignored in analysis: startingStep.",
      "The metric memory was ignored.",
      "The condition does not handle an empty result, so missing data is an error. Five in a row abort the release.",
      "Argo Rollouts delays the analysis until its startingStep, but the lab runs it from the first step.",
      "setCanaryScale gives the canary a smaller share of pods than of traffic, so it is overloaded sooner than in the lab.",
    ]
  `)
})

test('a Canary is read with its Deployment', async () => {
  const { notices, set } = await importManifest(file('flagger'))
  expect(set).toMatchObject({ strategy: 'flagger', replicas: 8, minReady: 5000, stepWeight: 0, weight5: 0.25 })
  expect(set).toMatchObject({ interval: 10_000, window: 60_000, limit: 0.005, failureLimit: 4 })
  expect(notices).toMatchInlineSnapshot(`
    [
      "The interval was raised to Flagger’s minimum of 10 s.",
      "The metric request-duration was ignored.",
      "Ignored in analysis: webhooks.",
    ]
  `)
})

test.each([
  ['surge', 'neither an integer', 'kind: Deployment\nspec: {strategy: {rollingUpdate: {maxSurge: lots}}}'],
  ['minReady', 'not a duration', 'kind: Deployment\nspec: {minReadySeconds: soon}'],
  ['limit', 'health is missing', file('rollout').split('---')[0]!],
  ['limit', 'success-rate was ignored', file('rollout').replace('0.98', 'asFloat(least)')],
])('%s is not guessed where a notice says “%s”', async (name, message, text) => {
  const { notices, set } = await importManifest(text)
  expect(set).not.toHaveProperty(name)
  expect(notices.join()).toContain(message)
})

test.each([
  ['no Deployment', 'kind: Service'],
  ['has no spec', 'kind: Rollout'],
  ['is not valid YAML', 'kind: Deployment\nspec: [1,'],
  ['helm template', 'kind: Deployment\nspec:\n  replicas: {{ .Values.count }}'],
  ['RollingUpdate or Recreate', 'kind: Deployment\nspec: {strategy: {type: Canary}}'],
  ['either canary or blueGreen', 'kind: Rollout\nspec: {strategy: {canary: {}, blueGreen: {}}}'],
  ['iterations', 'kind: Canary\nspec: {analysis: {iterations: 10}}'],
])('an invalid file is rejected with “%s”', async (message, text) => {
  expect(await read(text)).toMatchObject({ failed: expect.stringContaining(message) })
})

test.each(['rollout', 'flagger'])('no field of the wrong type makes the reader of %s throw', async (name) => {
  const parsed = await readObjects(file(name), /kind/)
  const objects = 'objects' in parsed ? parsed.objects : []
  const keys = new Set(file(name).match(/\w+(?=:)/g))
  for (const key of keys) {
    for (const odd of [null, -1, 1e99, 'x', [null], { toString: 1 }]) {
      const result = await read(JSON.stringify(objects, (field, value) => (field === key ? odd : value)))
      if ('set' in result) expect([...findInvalidValues(lab, result.set, key)]).toEqual([])
      expect(JSON.stringify(result)).not.toMatch(/undefined|NaN|\[object/)
    }
  }
})

const rollout = (strategy: string) => `kind: Rollout\nspec: {strategy: {${strategy}}}\n`

test.each(['canary: {steps: [{setWeight: 10}, {pause: {}}]}', 'blueGreen: {autoPromotionEnabled: false}'])(
  'an indefinite pause waits for Resume: %s',
  async (strategy) => {
    const at = startRelease((await importManifest(rollout(strategy))).set, [{ at: 301_000, do: 'resume' }])
    expect(at(300).read('share')).toBeLessThanOrEqual(0.1)
    expect(at(400).read('promoted')).toBe(1)
  },
)

test('an analysis step holds its weight for as long as it measures', async () => {
  const template = file('rollout').split('---')[1]!.replace('failureLimit: "3"', 'count: 4')
  const steps = 'canary: {steps: [{setWeight: 20}, {analysis: {templates: [{templateName: health}]}}]}'
  expect((await importManifest(`${rollout(steps)}---${template}`)).set).toMatchObject({ pause: 90_000, checkCount: 4 })
})

test('twelve weights are imported, with a notice about the rest', async () => {
  const steps = Array.from({ length: 13 }, (_, step) => `{setWeight: ${step + 1}}`)
  const { notices, set } = await importManifest(rollout(`canary: {steps: [${steps}]}`))
  expect(set.weight12).toBe(0.12)
  expect(notices).toContain('Only the first 12 weights were imported.')
})

const successRate = (fields: string) => `---
kind: AnalysisTemplate
metadata: {name: health}
spec:
  metrics:
    - {name: success-rate, interval: 1m, provider: {prometheus: {query: "a[1m] / b[1m]"}}, ${fields}}`
const HEALTH = '{templates: [{templateName: health}]}'
const GUARDED = 'successCondition: "len(result) > 0 && result[0] >= 0.95"'
const CANARY = rollout(`canary: {analysis: ${HEALTH}, steps: [{setWeight: 20}, {pause: {duration: 5m}}]}`)

test('autoPromotionSeconds starts after the pre-promotion analysis, so no user sees a bad version', async () => {
  const blueGreen = rollout(`blueGreen: {autoPromotionSeconds: 30, prePromotionAnalysis: ${HEALTH}}`)
  const { set } = await importManifest(blueGreen + successRate(`count: 5, ${GUARDED}`))
  expect(set.preview).toBe(330_000)
  expect(['rolledBack', 'hurt'].map(startRelease({ ...set, testCalls: 20, newErrors: 0.2 })(600).read)).toEqual([1, 0])
  expect(exported('argo', set)).toContain('autoPromotionSeconds: 30\n')
})

test('a post-promotion analysis does not fail on the idle preview', async () => {
  const blueGreen = rollout(`blueGreen: {autoPromotionSeconds: 90, postPromotionAnalysis: ${HEALTH}}`)
  const { set } = await importManifest(blueGreen + successRate(`count: 2, ${GUARDED}`))
  expect(startRelease(set)(600).read('promoted')).toBe(1)
})

test.each([
  [GUARDED, 'fail', 'degraded'],
  ['successCondition: "len(result) == 0 || result[0] >= 0.95"', 'pass', 'stable'],
  ['successCondition: "len(result) > 0 ? result[0] >= 0.95 : false"', 'fail', 'degraded'],
  ['successCondition: "len(result) > 0 && (isNaN(result[0]) || result[0] >= 0.95)"', 'fail', 'degraded'],
  ['successCondition: "result[0] >= 0.95"', 'error', 'degraded'],
  ['failureCondition: "len(result) > 0 && result[0] < 0.95"', 'pass', 'stable'],
  [`${GUARDED}, failureCondition: "len(result) > 0 && result[0] < 0.95"`, 'inconclusive', 'paused'],
])('without traffic, %s counts as %s and the release ends %s', async (conditions, noData, state) => {
  const { set } = await importManifest(CANARY + successRate(conditions))
  expect(set.noData).toBe(noData)
  expect(startRelease({ ...set, arrivalRate: 0 })(900).state).toBe(state)
})

test('a condition that cannot be evaluated gets a notice', async () => {
  const { notices, set } = await importManifest(
    CANARY + successRate('successCondition: "f(result) || result[0] > 0.9"'),
  )
  expect(set).not.toHaveProperty('noData')
  expect(notices.join()).toContain('could not be evaluated')
})

// promtool 2.42: increase(…[10s]) is empty at these scrape intervals, and [60s] has data at 15 s and 30 s.
test.each([
  [15_000, 'degraded', 'stable'],
  [30_000, 'degraded', 'stable'],
  [60_000, 'paused', 'paused'],
])(
  'with scrapes every %i ms, the default export leaves a bad release %s and a good one %s',
  async (scrapeInterval, bad, good) => {
    expect(['badChecks', 'promoted'].map(startRelease({ scrapeInterval, newErrors: 0.2 })(600).read)).toEqual([0, 1])
    const { set } = await importManifest(exported('argo', {}))
    expect(startRelease({ ...set, scrapeInterval, newErrors: 0.2 })(600).state).toBe(bad)
    expect(startRelease({ ...set, scrapeInterval })(600).state).toBe(good)
  },
)

test.each([
  [0.2, 'degraded'],
  [0.005, 'stable'],
])('the Flagger export with 15 s scrapes and error rate %d ends %s', async (newErrors, state) => {
  const { set } = await importManifest(exported('flagger', { strategy: 'flagger' }))
  expect(startRelease({ ...set, scrapeInterval: 15_000, newErrors })(600).state).toBe(state)
})
