import { expect, test } from 'vitest'
import { sum } from '../../../src/base/math.ts'
import { UNFINISHED } from '../../../src/contract/chart.ts'
import { formatMetrics } from '../../../src/contract/display/metric-text.ts'
import { defaults } from '../../../src/contract/param.ts'
import { deploymentController } from '../../../src/labs/deployment-controller/lab.ts'
import type { ReleaseParams } from '../../../src/labs/deployment-controller/params/index.ts'
import { readSystemView } from '../../../src/labs/deployment-controller/view/data.ts'
import { withTools } from '../with-tools.ts'
import { startRelease } from './run.ts'

const lab = await withTools(deploymentController)

/** Pods start 40 s apart, so their error windows do not overlap. */
const rollout = { strategy: 'rolling', replicas: 3, capacity: 100, startUp: 40_000, startUpSpread: 0 } as const

/** Returns the length in seconds of each period with 502s. */
function errorPeriods(set: Partial<ReleaseParams>, acts: Parameters<typeof startRelease>[1] = []): readonly number[] {
  const at = startRelease({ ...rollout, ...set }, acts)
  const totals = Array.from({ length: 300 }, (_, second) => at(second).read('badGateway'))
  const flags = totals.map((total, second) => (total > (totals[second - 1] ?? 0) ? 'x' : ' ')).join('')
  return (flags.match(/x+/g) ?? []).map(({ length }) => length)
}

test.each<[string, Partial<ReleaseParams>, readonly number[]]>([
  ['no lag', {}, []],
  ['a lag of 20 s', { endpointLag: 20_000 }, [20, 20, 20]],
  ['a preStop hook of 5 s', { endpointLag: 20_000, preStop: 5000 }, [15, 15, 15]],
  ['a preStop hook as long as the lag', { endpointLag: 20_000, preStop: 20_000 }, []],
  ['a preStop hook of 25 s', { endpointLag: 20_000, preStop: 25_000 }, []],
  ['a hook that the grace period ends', { endpointLag: 35_000, preStop: 40_000 }, [5, 5, 5]],
  ['a grace period that covers the hook', { endpointLag: 35_000, preStop: 40_000, grace: 60_000 }, []],
  ['a blue-green switch before the scale-down', { endpointLag: 20_000, strategy: 'blueGreen' }, []],
])('502s during the release of three pods with %s', (_, set, periods) => {
  expect(errorPeriods(set)).toEqual(periods)
})

test('a preStop hook does not protect against a crash', () => {
  const kill = { at: 200_000, do: 'kill', with: { pods: 1, version: 2 } }
  expect(errorPeriods({ endpointLag: 20_000, preStop: 25_000 }, [kill])).toEqual([20])
})

test('a stopped pod gets its equal part of the requests', () => {
  const { read } = startRelease({ ...rollout, arrivalRate: 200, endpointLag: 20_000, preStop: 5000 })(200)
  // One of four endpoints is dead for 3 × 15 s. The standard deviation is 47.
  expect(Math.abs(read('badGateway') - (200 * 45) / 4)).toBeLessThan(150)
  expect(read('refused')).toBe(read('badGateway'))
})

async function importPod(spec: object) {
  const result = await lab.importers![0]!.read(JSON.stringify({ kind: 'Deployment', spec: { template: { spec } } }))
  if ('failed' in result) throw new Error(result.failed)
  return result
}

const exec = (...command: readonly string[]) => ({ exec: { command } })

test.each([
  [{ sleep: { seconds: 5 } }, 5000, 'Endpoint removal lag'],
  [exec('/bin/sleep', '15'), 15_000, 'Endpoint removal lag'],
  [exec('sh', '-c', 'echo stopping; sleep 1m'), 60_000, 'Endpoint removal lag'],
  [exec('/bin/bash', '-c', 'sleep 10 && nginx -s quit; sleep 30'), 10_000, 'from “nginx -s quit” on'],
  [exec('sh', '-c', 'nginx -s quit; sleep 30'), undefined, 'duration is unknown'],
  [exec('sh', '-c', 'sleep $DELAY'), undefined, 'duration is unknown'],
  [{ httpGet: { path: '/drain' } }, undefined, 'duration is unknown'],
])('the preStop hook %j is imported as %s ms', async (preStop, delay, notice) => {
  const { notices, set } = await importPod({ containers: [{ lifecycle: { preStop } }] })
  expect([set.preStop, set.grace]).toEqual([delay, 30_000])
  expect(notices.join()).toContain(notice)
})

test('a grace period of 60 s is imported with the hook', async () => {
  const containers = [{ lifecycle: { preStop: exec('sleep', '25') } }]
  const { set } = await importPod({ terminationGracePeriodSeconds: 60, containers })
  expect(set).toMatchObject({ preStop: 25_000, grace: 60_000 })
})

test('a sidecar’s hook and an unreadable grace period are named, not used', async () => {
  const containers = [{ name: 'istio-proxy', lifecycle: { preStop: exec('sleep', '9') } }, { name: 'web' }]
  const { notices, set } = await importPod({ terminationGracePeriodSeconds: 'long', containers })
  expect([set.preStop, set.grace]).toEqual([0, undefined])
  expect(notices.join()).toMatch(/hook of istio-proxy.*terminationGracePeriodSeconds is not/)
})

test.each(['deployment', 'argo'])('the %s export round-trips the termination settings', async (key) => {
  const set = { preStop: 25_000, grace: 45_000 }
  const text = lab.exporters.find((exporter) => exporter.key === key)!.text({ ...defaults(lab.params), ...set })
  expect(await lab.importers![0]!.read(text)).toMatchObject({ set })
})

test('the view reports 502s while a stable release still routes to a stopped pod', () => {
  const at = startRelease({ ...rollout, endpointLag: 20_000 })
  const viewAt = (second: number) => {
    const { run, world } = at(second)
    return readSystemView(world, run.params as ReleaseParams, run.now)
  }
  expect(viewAt(130)).toMatchObject({
    state: { label: 'Stable', tone: 'caution', note: '25% of requests get a 502' },
    versions: [{ available: 0, share: 0.25, badGateway: 1 }, { badGateway: 0 }],
  })
  expect(viewAt(160)).toMatchObject({ state: { tone: 'fine', note: '' }, versions: [{ badGateway: 0 }, { share: 1 }] })
})

test('the Responses chart counts every request once and separates 502s from rejections', () => {
  const { read } = startRelease({ ...rollout, capacity: 30, endpointLag: 20_000 })(200)
  const { series } = lab.charts.find(({ key }) => key === 'answers')!
  const totalOf = (label: RegExp) =>
    sum(series.filter((each) => label.test(each.label)).map(({ probe }) => read(probe)))
  expect(totalOf(/./)).toBe(read('calls'))
  expect(totalOf(/502/)).toBe(read('badGateway'))
  expect(Math.min(totalOf(/502/), totalOf(/rejected/))).toBeGreaterThan(0)
})

test('a rollout in progress has no time to roll back', () => {
  const metrics = formatMetrics(lab, defaults(lab.params), { untilBack: UNFINISHED })
  expect(metrics.find(({ probe }) => probe === 'untilBack')).toMatchObject({ value: '–', note: 'not rolled back' })
})
