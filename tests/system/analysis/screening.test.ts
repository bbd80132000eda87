import { expect, test } from 'vitest'
import { measureRun } from '../../../src/experiment/sweep.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { listRunIndexes, type Sweep } from '../../../src/scenario/sweep/sweep.ts'
import { groupWeakPoints, planConfirmation, rankWeakPoints } from '../../../src/system/analysis/weak-points/report.ts'
import { createWeakPointSearch, type WeakPointTrial } from '../../../src/system/analysis/weak-points/search.ts'
import { describeGroup, summarizeWeakPoints } from '../../../src/system/analysis/weak-points/text.ts'
import { duplicatedJobs, killedJobs, longJobs, stalledRollout } from '../harm-cases.ts'
import { derive, system } from '../shop.ts'

const runAll = (sweep: Sweep) => listRunIndexes(sweep).map((run) => measureRun(system, sweep, run))
const plan = (text: string, trial: WeakPointTrial) => createWeakPointSearch(system, specScenario(derive(text)), trial)

function search(text: string, trial: WeakPointTrial) {
  const planned = plan(text, trial)
  const results = runAll(planned.sweep)
  const sweep = planConfirmation(planned, results)
  const report = rankWeakPoints(planned, results, sweep && { sweep, results: runAll(sweep) })
  return { ...report, results, summary: summarizeWeakPoints(planned, report) }
}

const chain = `
traffic: { to: web, rate: 4, timeout: 2s }
services:
  web: { calls: { api: {}, ads: { optional: true, timeout: 100ms } } }
  api: { errorRate: 2% }
  ads: {}`

const STALLED = 'The rollout stalled and did not finish.'

const screened = search(chain, { seeds: 2, screen: true })

test('screening repeats only the worst faults, with the results of the full search', () => {
  const full = search(chain, { seeds: 2 })
  const confirmed = screened.points.filter(({ seeds }) => seeds === 2)
  expect([confirmed.length, screened.points.length]).toEqual([6, full.points.length])
  expect(confirmed.slice(0, 5).map(({ fault }) => fault)).toEqual(full.points.slice(0, 5).map(({ fault }) => fault))
  for (const [rank, point] of confirmed.slice(0, 5).entries()) {
    // After a fault, the two runs draw the background errors for different requests.
    expect(Math.abs(point.additionalLost - full.points[rank]!.additionalLost)).toBeLessThan(8)
    expect(point.notRecovered).toEqual([])
  }
  const samples = screened.results.slice(1).map(({ curves }) => curves![0]!.length)
  expect(samples.reduce((sum, count) => sum + count) / samples.length).toBeLessThan(35)
})

test('a run that does not recover continues to the end', () => {
  const storm = `
traffic: { to: api, rate: 8, timeout: 2s, retry: { attempts: 3 } }
services: { api: { workers: 1, queue: 500, serviceTime: 80ms, distribution: constant } }`
  const { points } = search(storm, { seeds: 1, screen: true })
  expect(points.find(({ fault }) => fault === 'api.slow')!.notRecovered).toEqual([1])
})

test('faults of one kind with the same effect are grouped, and so are the harmless ones', () => {
  const groups = groupWeakPoints(screened.points)
  const groupOf = (key: string) => groups.find((group) => group.some(({ fault }) => fault === key))!
  expect(
    groupOf('web.crash')
      .map(({ fault }) => fault)
      .toSorted(),
  ).toEqual(['api.crash', 'web.crash'])
  expect(describeGroup(groupOf('ads.crash'))).toMatch(/^\d+ more faults without lost work$/)
  expect(groups.flat()).toHaveLength(screened.points.length)
})

test('screening skips what nothing reaches, and an operation that is all of its service’s work', () => {
  const text = `
traffic: { to: web, operation: page, rate: 5 }
services:
  web: { operations: { page: { calls: [api] }, admin: { calls: [audit] } } }
  api: { calls: { db: { probability: 0 } }, readinessProbe: { checkDependencies: true } }
  audit: {}
  db: {}`
  const targets = (screen: boolean) => new Set(plan(text, { seeds: 1, screen }).faults.map(({ target }) => target))
  expect([...targets(false)].filter((target) => !targets(true).has(target)).toSorted()).toEqual([
    'audit',
    'web.operations.admin',
    'web.operations.admin.calls.audit',
    'web.operations.page',
  ])
})

test('the outage of a rare source ranks above a few errors of a busy one', () => {
  const text = `
traffic: [{ to: shop, rate: 15 }, { to: checkout, rate: 1, arrivals: constant }]
services: { shop: { calls: { stock: { probability: 30% } } }, stock: {}, checkout: {} }`
  const { points } = search(text, { seeds: 1, screen: true })
  const [crash, errors] = ['checkout.crash', 'stock.errors'].map((key) => points.find(({ fault }) => fault === key)!)
  expect(crash).toMatchObject({ mostHarmed: 'requests to checkout' })
  expect(crash!.additionalLost).toBeLessThan(errors!.additionalLost)
  expect(points.indexOf(crash!)).toBeLessThan(points.indexOf(errors!))
})

test.each([
  ['kills jobs', killedJobs(), 'w.deploy', { additionalFailed: 0 }],
  ['stalls', stalledRollout(), 'api.deploy', { notRecovered: [1], effects: expect.arrayContaining([STALLED]) }],
])('screening finds a healthy release that %s', (_, text, fault, expected) => {
  const planned = plan(text, { seeds: 1, screen: true })
  const runs = [0, 1 + planned.faults.findIndex((each) => each.fault === fault)]
  const [point] = rankWeakPoints(
    planned,
    runs.map((run) => measureRun(system, planned.sweep, run)),
  ).points
  expect(point).toMatchObject({ fault, ...expected })
  expect(point!.harm).toBeGreaterThan(0.01)
  expect(plan(text, { seeds: 1 }).faults.map((each) => each.fault)).not.toContain(fault)
})

test('a search says that it saw too little of long jobs, and screening runs for long enough', () => {
  const short = search(longJobs(2), { seeds: 1, until: 120_000 })
  expect(short.summary).toContain('The runs saw too few messages of videos to judge them.')
  const { summary } = search(duplicatedJobs(), { seeds: 1, screen: true })
  expect(summary).toMatch(
    /^The system is unhealthy without any fault: 6\d(\.\d)?% of the work for messages of q is lost/,
  )
})
