import { describe, expect, test } from 'vitest'
import { findWeakPoints, importSystem, reviewSystem, run, sweep, toLink } from '../../../src/api/index.ts'
import { runSimCommand } from '../../../src/cli/sim-command.ts'
import { requireSystem } from '../../../src/contract/system/lab.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import type { Sweep } from '../../../src/scenario/sweep/sweep.ts'
import { withVersus } from '../../../src/scenario/variation.ts'
import { searchFixes } from '../../../src/system/analysis/fixes/search.ts'
import { settleGuesses } from '../../../src/system/format/guesses.ts'
import type { GraphData } from '../../../src/system/view-data.ts'
import { start } from '../run.ts'
import { derive, system as lab } from '../shop.ts'
import { caption } from './explained.ts'
import { runSweep } from './first-fix.ts'
import { deadLetters } from './reported-incidents.ts'

const print = async (system: string, ...options: readonly string[]): Promise<string> =>
  (await runSimCommand([await toLink({ system }), '--jobs=1', ...options], [lab])).stdout

describe('the text of a story', () => {
  test('tells dead letters from late messages', async () => {
    expect(await print(deadLetters, '--until=80m')).toContain(
      'Of 1,014 messages, 763 (75%) were harmed: 643 dead-lettered and 120 completed late.',
    )
    expect(await print(deadLetters, '--until=80m', '--set=outbox.maxDeliveries=30')).toContain(
      'Of 1,014 messages, 763 (75%) were harmed: 763 completed late. No work was destroyed.',
    )
  })

  test('does not count a repeated delivery as a message', async () => {
    const system = `services: { worker: { workers: 50, serviceTime: 8s, distribution: constant } }
queues: { jobs: { consumer: worker, rate: 0, visibilityTimeout: 5s } }
faults: [{ at: 1s, queue: jobs, burst: 20 }]`
    expect(await print(system, '--until=30s')).toContain(
      'None of 20 messages was lost or late. It also had 20 deliveries repeated or killed.',
    )
  })
})

describe('liveness restarts', () => {
  const probed = (probe: string, fault: string): string => `traffic: { to: web, rate: 10, timeout: 2s }
services:
  web:
    workers: 2
    queue: 30
    serviceTime: 100ms
    startupTime: 10s
    calls: [db]
    startupProbe: { period: 1s, failureThreshold: 60 }
    livenessProbe: { period: 2s, timeout: 1s, failureThreshold: 2, ${probe} }
  db: {}
faults: [{ at: 10s, ${fault} }]`
  const listConfirmed = async (system: string, until: number): Promise<readonly string[]> =>
    (await run({ system }, { until, jobs: 1 })).story!.periods.flatMap(({ confirmed }) =>
      confirmed!.map(({ label }) => label),
    )

  test.each([
    ['a failing database', 'checkDependencies: true', 'service: db, errors: 40%'],
    ['the overload behind a slow one', '', 'service: db, slow: 12'],
  ])('are named when they add to the harm of %s', async (_, probe, fault) => {
    expect(await listConfirmed(probed(probe, fault), 90_000)).toEqual([
      expect.stringMatching(/^“db /),
      'the liveness restarts of web',
    ])
  })

  test('are not named when the database is down for as long', async () => {
    const system = probed('checkDependencies: true', 'service: db, errors: 100%')
    expect(start(system).until(60_000).read('web.restarts')).toBeGreaterThan(0)
    expect((await listConfirmed(system, 60_000)).join()).not.toContain(' of web')
  })
})

describe('a burst of messages', () => {
  const flooded = (rate: number, burst: number): string => `services:
  worker: { workers: 4, serviceTime: 400ms }
queues: { jobs: { consumer: worker, rate: ${rate} } }
faults: [{ at: 5s, queue: jobs, burst: ${burst} }]`
  function listMarks(spec: string, time: number): readonly string[] {
    const { lab: own, simulation } = start(spec).until(time)
    const { services } = own.views![0]!.read(simulation.world, simulation.params, time) as GraphData
    return services.flatMap(({ role, scope }) => (role.kind === 'cause' ? `${scope}: ${role.text}` : []))
  }

  test('marks its queue beside the overloaded consumer, and a replay confirms it', async () => {
    expect(listMarks(flooded(5, 1000), 30_000)).toEqual(['worker: overloaded', 'jobs: message burst'])
    const { story } = await run({ system: flooded(5, 1000) }, { until: 90_000, jobs: 1 })
    expect(story!.periods[0]!.causes[0]!.text).toContain('Queue jobs received a burst of 1,000 messages.')
  })

  test('stays marked as the start while the work that it held up overloads a database', () => {
    const system = `services:
  worker: { workers: 20, calls: [db], operations: { bulk: { serviceTime: 40s, distribution: constant } } }
  db: { workers: 1, serviceTime: 50ms }
queues: { jobs: { consumer: worker, rate: 12 }, batch: { consumer: worker, operation: bulk, rate: 0, visibilityTimeout: 5m } }
faults: [{ at: 5s, queue: batch, burst: 20 }]`
    expect([listMarks(system, 30_000), listMarks(system, 65_000)]).toEqual([
      ['worker: overloaded by bulk', 'batch: message burst'],
      ['db: overloaded', 'batch: started here'],
    ])
  })

  test('is no cause of a backlog that grows without it', () => {
    expect(listMarks(flooded(20, 20), 60_000)).toEqual(['worker: overloaded'])
  })
})

describe('a timed change in a file', () => {
  const system = `traffic: { to: web, rate: 20, timeout: 1s }
services: { web: { workers: 4, serviceTime: 100ms } }
faults: [{ at: 5s, set: { web.workers: 1 } }]`
  const options = { until: 20_000, seeds: 1, jobs: 1 }

  test('stays in a comparison and in a sweep of its setting', async () => {
    const { comparison } = await run({ system }, { ...options, versus: { 'web.workers': 8 } })
    expect(comparison!.medians.find(({ probe }) => probe === 'failed')!.b).toBeGreaterThan(100)
    const { rows } = await sweep({ system }, { ...options, vary: { 'web.workers': [4, 8] }, probe: 'failed' })
    expect(rows.map((row) => row['failed.median']! > 100)).toEqual([true, true])
  })

  test('stays in another system, unless that cannot have its value', () => {
    const scenario = specScenario(
      derive(system.replace('web.workers: 1', 'web.replicas: 50').replace('workers: 4', 'replicas: 30')),
    )
    const versus = (replicas: number) => ({
      spec: `traffic: { to: web, rate: 1 }\nservices: { web: { replicas: ${replicas} } }`,
      'web.replicas': replicas,
    })
    expect([40, 2].map((replicas) => withVersus(lab, scenario, versus(replicas)).acts.length)).toEqual([1, 0])
  })
})

test('a search for weak points blames no retries, and a review does so after its replay', async () => {
  const system = `traffic: { to: web, rate: 5, timeout: 1s, retry: { attempts: 4, backoff: 0 } }
services: { web: { workers: 1, queue: 200, serviceTime: 80ms } }`
  expect(caption(`${system}\nfaults: [{ at: 5s, for: 10s, spike: 3 }]`, 30_000)).toContain('Retries sustain')
  const { weaknesses } = await findWeakPoints({ system }, { screen: true, seeds: 1, jobs: 1 })
  expect(weaknesses[0]!.kind).toBe('retry-storm')
  const drafts: string[] = []
  const { risks } = await reviewSystem({ system }, { jobs: 1, onProvisional: (text) => drafts.push(text) })
  const untested = [JSON.stringify(weaknesses), drafts.find((text) => text.includes('Provisional.'))!]
  for (const text of untested) expect(text).not.toMatch(/Retries (sustain|keep|are)/)
  expect(risks[0]!.title).toMatch(/^Retries keep the system overloaded/)
})

describe('the three numbers of a review', () => {
  async function capacityOf(text: string) {
    const own = requireSystem(derive(text))
    return (await own.loadWeaknessRules(specScenario(own).params as never)).capacity!
  }

  test('can be entered whether they are stated or guessed', async () => {
    const text = `traffic: { to: app, rate: 5 }
services: { app: { workers: 2, serviceTime: 10ms, guessed: { serviceTime: 10ms } } }`
    const { fields } = await capacityOf(text)
    expect(fields.map(({ isGuess, key }) => [key, isGuess])).toEqual([
      ['app.workers', false],
      ['app.serviceTime', true],
      ['traffic.rate', false],
    ])
    const entries = new Map(fields.map(({ id }, i) => [id, ['3', '50ms', '40'][i]!]))
    expect((await capacityOf((settleGuesses(text, entries) as { text: string }).text)).figures).toEqual([
      'Workers of app: 3',
      'Request time: 50 ms',
      'Peak rate: 40/s',
    ])
    expect(settleGuesses(text, new Map([['app.workers', 'many']]))).toMatchObject({
      id: 'app.workers',
      failed: expect.stringMatching(/^app: Workers /),
    })
  })

  test('name the liveness probe that shares Gunicorn’s only worker, behind a named port', async () => {
    const text = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - { name: front, ports: [{ name: app, containerPort: 8080 }] }
        - { name: shop, command: [gunicorn, shop], livenessProbe: { httpGet: { path: /, port: 8080 } } }
---
{ apiVersion: v1, kind: Service, metadata: { name: shop },
  spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: app }] } }`
    const { question } = await capacityOf((await importSystem([{ name: 'shop.yaml', text }])).system)
    expect(question!.text).toMatch(/Gunicorn’s default is 1\..* Its liveness probe needs a free worker within 1 s/)
  })
})

test('with a hung replica, clients of least request get far less done than those of two choices', () => {
  const served = (balancer: string): number =>
    start(`traffic: { to: web, clients: 6, thinkTime: 0, timeout: 5s, balancer: ${balancer} }
services: { web: { replicas: 3, serviceTime: 100ms } }
faults: [{ at: 0, service: web, slow: 1000, replicas: 1 }]`)
      .until(40_000)
      .read('succeeded')
  expect(served('least-request')).toBeLessThan(served('two-choices') / 2)
})

test('a search for fixes shares the time before the faults, and ends its checks once they have settled', async () => {
  const spec = `traffic: { to: web, rate: 5, timeout: 1s }
services: { web: { workers: 1, serviceTime: 100ms } }
faults: [{ at: 30s, for: 10s, spike: 4 }]`
  const sweeps: { readonly sweep: Sweep; readonly hasEndedEarly: boolean }[] = []
  function record(sweep: Sweep) {
    const results = runSweep(sweep)
    sweeps.push({ sweep, hasEndedEarly: results.some(({ curves }) => curves![0]!.length <= sweep.points!) })
    return Promise.resolve(results)
  }
  await searchFixes(lab, specScenario(derive(spec)), record, { seeds: 1 })
  expect(sweeps.map(({ sweep }) => sweep.sharedUntil)).toContain(29_999)
  expect(sweeps.some(({ hasEndedEarly, sweep }) => sweep.earlyEnd && hasEndedEarly)).toBe(true)
})
