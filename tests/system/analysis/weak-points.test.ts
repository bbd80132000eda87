import { expect, test } from 'vitest'
import { readProbe, startRun } from '../../../src/experiment/condition.ts'
import { measureRun } from '../../../src/experiment/sweep.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { listRunIndexes } from '../../../src/scenario/sweep/sweep.ts'
import { findOneFix } from '../../../src/system/analysis/fixes/search.ts'
import { rankWeakPoints } from '../../../src/system/analysis/weak-points/report.ts'
import { createWeakPointSearch } from '../../../src/system/analysis/weak-points/search.ts'
import { derive, shop, shopText, system } from '../shop.ts'
import { runSweep } from './first-fix.ts'

function search(text: string, until = 24_000) {
  const plan = createWeakPointSearch(system, specScenario(derive(text)), { seeds: 2, until, duration: 3000 })
  const results = listRunIndexes(plan.sweep).map((run) => measureRun(system, plan.sweep, run))
  const report = rankWeakPoints(plan, results)
  return { plan, results, report, point: (key: string) => report.points.find(({ fault }) => fault === key)! }
}

/** One worker at 80% load. Clients that time out triple the load, so a long queue never drains. */
const retryStorm = (queue: number): string => `
traffic: { to: api, rate: 40, timeout: 500ms, retry: { attempts: 3 } }
services: { api: { workers: 1, queue: ${queue}, serviceTime: 20ms } }`

const found = search(shopText)

test('every service and call gets its faults, one per run, and each seed has a baseline', () => {
  const { faults, sweep } = found.plan
  expect(faults.map(({ fault }) => fault)).toEqual(
    expect.arrayContaining(['web.slow', 'order-db.errors', '目录.slow', 'web.calls.目录.cut', 'spike']),
  )
  expect(faults.filter(({ fault }) => /recover|restore|deploy$/.test(fault))).toEqual([])
  expect(sweep.scenarios.filter(({ acts }) => acts.length === 0).map(({ seed }) => seed)).toEqual([1, 2])
  expect(sweep.scenarios.find(({ acts }) => acts[0]?.do === 'web.slow')?.acts).toEqual([
    { at: 6000, do: 'web.slow' },
    { at: 9000, do: shop.acts['web.slow']?.endedBy },
  ])
})

test('a required call ranks above an optional one', () => {
  const counts = found.report.points.map(({ harm }) => harm)
  expect(counts).toEqual(counts.toSorted((a, b) => b - a))
  // About 120 requests arrive during the 3 s for which the link is cut.
  expect(found.point('web.calls.order-db.cut').additionalFailed).toBeGreaterThan(90)
  expect(found.point('web.calls.目录.cut').additionalFailed).toBeLessThan(10)
})

test('the order of the runs does not change the report', () => {
  const { plan, report } = found
  const reversed = listRunIndexes(plan.sweep).toReversed()
  expect(
    rankWeakPoints(
      plan,
      reversed.map((run) => measureRun(system, plan.sweep, run)),
    ),
  ).toEqual(report)
})

test('partial results cover only the faults that have a baseline', () => {
  expect(rankWeakPoints(found.plan, found.results.slice(0, 3)).points.map(({ seeds }) => seeds)).toEqual([1, 1])
  expect(rankWeakPoints(found.plan, found.results.slice(1, 3)).points).toEqual([])
})

test('the worst run reproduces at least the mean damage', () => {
  const { worst, additionalFailed } = found.point('web.calls.order-db.cut')
  const [broken = 0, baseline = 0] = [worst.scenario, { ...worst.scenario, acts: [] }].map((scenario) => {
    const run = startRun(system, scenario)
    run.advance(worst.position!)
    return readProbe(system, run, 'failed')
  })
  expect(broken - baseline).toBeGreaterThanOrEqual(additionalFailed)
})

test('a retry storm is flagged, and a short queue removes it', () => {
  expect(search(retryStorm(500)).point('api.slow').notRecovered).toEqual([1, 2])
  expect(search(retryStorm(5)).report.points.flatMap(({ notRecovered }) => notRecovered)).toEqual([])
})

test('a backlog counts as not recovered even if no request fails', () => {
  const { point } = search(
    'traffic: { to: api, rate: 47 }\nservices: { api: { workers: 1, serviceTime: 20ms, distribution: constant } }',
  )
  expect(point('api.slow')).toMatchObject({ additionalFailed: 0, notRecovered: [1, 2] })
  expect(point('api.slow').additionalLatency).toBeGreaterThan(500)
})

test('a replicated service gets one stuck replica, which least connections avoids', async () => {
  const text = `traffic: { to: web, rate: 20, timeout: 5s }
services:
  web: { workers: 100, calls: { api: { timeout: 60s } } }
  api: { replicas: 3, serviceTime: 100ms }`
  const { plan, point } = search(text)
  const stuck = point('api.stuck')
  expect(plan.faults.filter(({ fault }) => fault.endsWith('.stuck')).map(({ label }) => label)).toEqual([
    'one replica of api stuck',
  ])
  // A third of the 60 requests that arrive during the fault reach the stuck replica.
  expect([point('api.slow').additionalLost < 2, Math.round(stuck.additionalLost / 10)]).toEqual([true, 2])
  const report = await findOneFix(system, stuck.worst.scenario, (sweep) => Promise.resolve(runSweep(sweep)), {
    settings: ['balancer'],
  })
  expect(report).toMatchObject({ notices: [], spec: expect.stringContaining('slow: 1000, replicas: 1') })
  expect(Object.keys(report.fixes[0]!.set)).toEqual(['web.calls.api.balancer'])
})
