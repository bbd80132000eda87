import { describe, expect, test } from 'vitest'
import { importSystem, reviewSystem, run, toLink } from '../../../src/api/index.ts'
import { extendUntilSettled } from '../../../src/api/run-length.ts'
import { runSimCommand } from '../../../src/cli/sim-command.ts'
import { requireSystem } from '../../../src/contract/system/lab.ts'
import { SettlingMonitor } from '../../../src/experiment/settling.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { summarizeFixes } from '../../../src/system/analysis/fixes/text.ts'
import { writeValues } from '../../../src/system/format/write.ts'
import { scoreGain } from '../drills/story-scores.ts'
import { start } from '../run.ts'
import { derive, system as lab } from '../shop.ts'
import { findFixes } from './first-fix.ts'
import * as incidents from './slow-incidents.ts'

const incidentsByName = new Map(Object.entries(incidents))

const command = async (system: string, ...options: readonly string[]) =>
  runSimCommand([await toLink({ system }), '--jobs=1', ...options], [lab])

const settle = async (system: string) => (await run({ system }, { until: 'settled', jobs: 1 })).story!

// The same incidents with less traffic, which lowers the cost of long runs.
const smallBurst = writeValues(incidents.burst.replace('5000', '500'), {
  'jobs.rate': 1.5,
  'worker.serviceTime': '270ms',
  'worker.calls.redis.latency': '70ms',
})
const smallCache = writeValues(incidents.shortTtl, {
  'traffic.rate': 2,
  'db.serviceTime': '1s',
  'db.queue': 5,
  'api.readinessProbe': null,
  'api.calls.db.cache.keys': 40,
})

describe('a run that ends before the outcome', () => {
  test.each([
    ['badRelease', 70, 'the rollout of api is under way'],
    ['longRequests', 190, 'the rollout of api is under way'],
    ['burst', 70, 'the backlog of jobs is still falling'],
    ['shortTtl', 70, 'the cache from api to db still holds entries with the earlier TTL'],
    ['pileUp', 70, 'the number of busy workers of web is still growing'],
    ['autoRefresh', 60, 'no work of web (chart) has had time to complete'],
  ] as const)('keeps its default length in %s, and says why it is unsettled', async (name, seconds, unsettled) => {
    const { position, story } = await run({ system: incidentsByName.get(name)! }, { jobs: 1 })
    expect([position.time, story]).toMatchObject([1000 * seconds, { settled: false, unsettled }])
  })

  test('says so first, claims no recovery and keeps its exit status', async () => {
    const { status, stderr, stdout } = await command(incidents.longRequests)
    expect(stdout.split('\n')[2]).toMatch(/before the system had settled.*--until settled/)
    expect([status, stderr]).toEqual([0, expect.not.stringContaining('recovery')])
  })

  test('does not make a search say that there is nothing to fix', async () => {
    expect(summarizeFixes(await findFixes(smallCache, { until: 100_000 }))).toMatch(/^The run ended before/)
  })
})

describe('a run until settled', () => {
  test.each([
    ['a bad release', incidents.badRelease, 'destroyed'],
    ['a burst', smallBurst, 'late'],
    ['a shorter TTL', smallCache, 'destroyed'],
  ] as const)('shows the harm of %s', async (_, system, kind) => {
    const story = await settle(system)
    expect(story.settled).toBe(true)
    expect(story[kind]).toBeGreaterThan(100)
  })

  test('gives its length to the goals', async () => {
    const options = ['--until=settled', '--goal=failed:atMost:0', '--seeds=1', '--json']
    const { status, stdout } = await command(incidents.longRequests, ...options)
    const { position, trial } = JSON.parse(stdout)
    expect([status, trial.until]).toEqual([5, position.time])
  })

  test('states its limit if the system never settles', async () => {
    const system = 'services: { job: { workers: 1, serviceTime: 1s } }\nqueues: { q: { consumer: job, rate: 350 } }'
    expect((await command(system, '--until=settled')).stdout).toMatch(/q is still growing. It may never settle.*20,000/)
  })

  test('does not take the limit of the simulation for the end of a retry storm', () => {
    const system = `traffic: { to: db, rate: 100, timeout: 10ms, retry: { attempts: 10, backoff: 0 } }
services: { db: { workers: 1, serviceTime: 1s } }`
    const { lab, simulation } = start(system)
    const monitor = new SettlingMonitor(lab, [], simulation)
    for (let time = 1000; time <= 200_000; time += 1000) {
      simulation.advance({ time, event: Infinity })
      monitor.sample(time)
    }
    expect(monitor.findUnsettled()).toMatchObject({ kind: 'growing', reason: expect.stringContaining('limit') })
    const [next] = extendUntilSettled(lab, specScenario(lab), simulation, monitor)
    expect(next).toBeUndefined()
  })

  test('is rejected for a lab and for a series', async () => {
    await expect(run({ lab: 'circuit-breaker' }, { until: 'settled' })).rejects.toThrow('Only a system')
    expect(await command(incidents.burst, '--until=settled', '--series')).toMatchObject({ status: 2 })
  })
})

describe.each([
  ['workers', 'api: { workers: 4, serviceTime: 400ms }'],
  ['CPU', 'api: { cores: 1, serviceTime: 100ms }'],
  ['pool', 'api: { pools: { db: { size: 4 } }, calls: [db] }, db: { serviceTime: 400ms }'],
])('a service that its %s limits to 10 requests per second', (_, services) => {
  function settlesAsHealthy(rate: number, seed: number): boolean {
    const own = start(`traffic: { to: api, rate: ${rate}, timeout: 30s }\nservices: { ${services} }`, { seed })
    const monitor = new SettlingMonitor(own.lab, [], own.simulation)
    for (let time = 1000; time <= 240_000; time += 1000) {
      own.until(time)
      monitor.sample(time)
      if (time >= 60_000 && time % 10_000 === 0 && monitor.staysSettled()) return own.read('lostWork') === 0
    }
    return false
  }

  test.each([11, 12, 13, 14])('settles without loss at 8 but not at 10.3, on seed %i', (seed) => {
    expect([settlesAsHealthy(8, seed), settlesAsHealthy(10.3, seed)]).toEqual([true, false])
  })
})

describe('a story', () => {
  test('is not over while messages wait for a consumer that cannot start', async () => {
    const system = `queues: { q: { consumer: job, rate: 20/min, visibilityTimeout: 5m } }
services:
  job:
    serviceTime: 10s
    distribution: constant
    startupTime: 20s
    startupProbe: false
    livenessProbe: { period: 2s }
faults: [{ at: 60s, service: job, deploy: true }]`
    const { story } = await run({ system }, { until: 80_000, jobs: 1 })
    expect(story!.unsettled).toBe('the messages of q wait for a consumer')
  })

  test('says when a slowly growing queue began to fail', async () => {
    const system = `traffic: { to: api, rate: 2.2, timeout: 30s, arrivals: constant }
services: { api: { workers: 1, serviceTime: 500ms, distribution: constant } }`
    // The wait grows by 0.1 s per second, so the request sent at 4:55 is the first to time out, 30 s later.
    expect((await command(system, '--until=6m')).stdout).toMatch(/Degraded from .* first failing at 05:2\d/)
  })

  test('names the missing timeout before the workers that it exhausts', async () => {
    const system = `traffic: { to: api, rate: 5, timeout: 2s }
services: { api: { workers: 5, calls: { ads: { optional: true, probability: 10% } } }, ads: {} }
faults: [{ at: 5s, service: api, cut: ads }]`
    const { weaknesses } = (await run({ system }, { until: 90_000, jobs: 1 })).story!.periods.at(-1)!
    expect(weaknesses.slice(0, 2).map(({ settings }) => settings[0])).toEqual(['api.calls.ads.timeout', 'api.workers'])
  })

  test('names too few replicas if a crash takes them all', async () => {
    const system = `traffic: { to: api, rate: 5 }
services: { api: { replicas: 2 } }
faults: [{ at: 5s, for: 20s, service: api, crash: 2 }]`
    expect((await settle(system)).periods[0]!.weaknesses).toMatchObject([{ settings: ['api.replicas'] }])
  })

  test.each([
    ['smallPool', 881, 'api.pools.db.size', 'the pool of 5 connections from api to db ran out'],
    ['tightTimeout', 1822, 'api.calls.auth.timeout', 'timeout of 200 ms'],
    ['longRequests', 44, 'api.terminationGracePeriod', 'grace period of 30 s'],
    ['scaledDown', 4608, 'web.startupTime', 'startup time of 1 min'],
  ] as const)('names the trigger and the weakness of %s', async (name, destroyed, setting, text) => {
    const story = await settle(incidentsByName.get(name)!)
    const { causes, confirmed, weaknesses } = story.periods[0]!
    expect([story.destroyed, confirmed![0]!.kind]).toEqual([destroyed, 'action'])
    expect(weaknesses[0]).toMatchObject({ settings: [setting], text: expect.stringContaining(text) })
    expect(JSON.stringify([causes, weaknesses])).not.toContain('only every')
  })

  test.each([
    ['target', '95%'],
    ['metricDelay', '2m'],
    ['period', '2m'],
  ])('blames the %s of an autoscaler after a replay', async (key, value) => {
    const system = `traffic: { to: api, rate: 8, timeout: 3s }
services: { api: { cores: 1, workers: 5, queue: 5, serviceTime: 200ms, autoscaler: { max: 9, ${key}: ${value} } } }`
    const { weaknesses } = (await run({ system }, { until: 100_000, jobs: 1 })).story!.periods[0]!
    expect(weaknesses.map(({ settings }) => settings)).toContainEqual([`api.autoscaler.${key}`])
  })

  test('tells requests that were never sent from those that failed', async () => {
    expect((await command(incidents.hungHost, '--until=80s')).stdout).toMatch(
      /Of 16,173 requests.* 75 failed, 35 completed late and 71 still waiting. Another 41,366 were never sent/,
    )
  })
})

describe('a search for fixes', () => {
  test('waits for harm that comes late', async () => {
    const { fixes, incident } = await findFixes(smallCache, { seeds: 1, fixed: ['api', 'traffic'] })
    expect(fixes[0]!.outcome.lostWork).toBeLessThan(incident!.lostWork / 5)
  })

  const cancellation = ['web.operations.chart.calls.backend.cancelOnTimeout']
  const fixed = ['traffic', 'web.operations.page']

  test('offers no workers that only fill up later', async () => {
    const { fixes } = await findFixes(incidents.pileUp, { seeds: 1, fixed })
    expect(fixes[0]!.set).toHaveProperty(cancellation, true)
    for (const { label, spec } of fixes) expect(start(spec).until(3_600_000).read('traffic.lostWork'), label).toBe(0)
  })

  test('is scored as wrong for workers that only fill up later', () => {
    const score = (set: Parameters<typeof writeValues>[1]) =>
      scoreGain(incidents.pileUp, writeValues(incidents.pileUp, set), 1, 720_000)
    const call = 'web.operations.chart.calls.backend'
    expect(score({ 'backend.workers': 24 }).isRight).toBe(false)
    expect(score({ [`${call}.timeout`]: '10s', [`${call}.cancelOnTimeout`]: true }).isRight).toBe(true)
  })

  test('cancels calls that always take too long, and marks capacity that is still filling up', async () => {
    const spec = writeValues(incidents.autoRefresh, { 'traffic.rate': 0.2, 'backend.workers': 4 })
    const { fixes } = await findFixes(spec, { seeds: 1, fixed, until: 1_200_000 })
    const settled = fixes.filter(({ unsettled }) => unsettled === undefined)
    expect(settled[0]!.set).toHaveProperty(cancellation, true)
    for (const fix of settled) expect(start(fix.spec).until(3_600_000).read('traffic.lostWork'), fix.label).toBe(0)
  })

  test('sees the recovery of a system with long requests', async () => {
    const { fixes, incident } = await findFixes(incidents.longRequests)
    expect(incident!.recoveryTime).toBeLessThan(60_000)
    expect(fixes[0]).toMatchObject({ verdict: 'resolves', outcome: { recoveryTime: 0 } })
  })
})

describe('a review', () => {
  async function importProxied(workers: number, locations: string): Promise<string> {
    const compose = `services:
  front: { image: nginx, ports: ["80:80"], volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"] }
  app: { image: example/app, command: gunicorn -w ${workers} a:app, depends_on: [db] }
  db: { image: postgres }
  ${locations.includes('//ui') ? 'ui: { image: example/ui }' : ''}`
    const site = { name: 'site.conf', text: `server { ${locations} }` }
    return (await importSystem([{ name: 'compose.yml', text: compose }, site])).system
  }

  test('marks a rate that a guessed share has scaled, and asks for the share', async () => {
    const routes = 'location / { proxy_pass http://ui:3000; } location /api/ { proxy_pass http://app:8000; }'
    const own = requireSystem(derive(writeValues(await importProxied(4, routes), { 'traffic.rate': 60 })))
    const { figures, question } = (await own.loadWeaknessRules(specScenario(own).params as never)).capacity!
    expect(figures).toContain('Peak rate: 12/s (guess)')
    expect(question!.text).toContain('What share of the traffic reaches app? The model guesses 20% of 60/s.')
    expect(question!.settings.map(({ key }) => key)).toContain('front.route.app.weight')
  })

  test('offers no timeout that loses more than it saves, and starts with a complete fix', async () => {
    const system = await importProxied(1, 'location / { proxy_pass http://app:8000; }')
    const { risks } = await reviewSystem({ system }, { set: { 'app.serviceTime': 80, 'traffic.rate': 6 }, jobs: 1 })
    expect(risks[0]!.fix).toMatchObject({ verdict: 'resolves', set: { 'app.workers': 5 } })
    expect(risks.flatMap(({ fix }) => Object.keys(fix?.set ?? {}))).not.toContain('front.calls.app.timeout')
  })
})
