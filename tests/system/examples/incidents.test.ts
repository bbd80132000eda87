import { describe, expect, test } from 'vitest'
import type { Challenge } from '../../../src/contract/challenge.ts'
import { labOf, specOf } from '../../../src/contract/derive.ts'
import { PLACEHOLDER } from '../../../src/contract/display/text.ts'
import type { Params, ParamValues } from '../../../src/contract/param.ts'
import type { Preset } from '../../../src/contract/preset.ts'
import { runPreset } from '../../../src/course/check/preset-result.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { system } from '../../../src/system/lab.ts'
import { Session } from '../../../src/worker/session.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { sampleOf } from '../../sample.ts'
import { type Observation, observe } from '../observe.ts'
import { start } from '../run.ts'

const presets: readonly Preset<Params>[] = system.presets
const challenges: readonly Challenge<never>[] = system.challenges
const seeds = sampleOf([1, 2, 3], 1)

const presetOf = (key: string): Preset<Params> => presets.find((preset) => preset.key === key)!

const incident = (key: string, seconds: number, seed: number, set: ParamValues = {}): Observation =>
  observe(specOf(presetOf(key).params as ParamValues), seconds, { seed, set })

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length

describe.each(seeds)('seed %i', (seed) => {
  test('autoscaling keeps a recovered database overloaded, and fixed replicas do not', () => {
    const run = incident('autoscaling-overload', 150, seed)
    expect(run.successRate(0, 20)).toBeGreaterThan(0.99)
    expect(run.at('orders.replicas', 120)).toBeGreaterThanOrEqual(12)
    expect(run.increase('database.requests', 120, 150) / 30).toBeGreaterThan(100)
    expect(run.increase('database.wasted', 120, 150)).toBe(run.increase('database.succeeded', 120, 150))
    expect(run.successRate(120, 150)).toBe(0)
    const fixed = incident('autoscaling-overload', 150, seed, { 'orders.autoscaler.max': 2 })
    expect(fixed.successRate(120, 150)).toBeGreaterThan(0.99)
  })

  test('the HPA removes replicas whose workers are blocked, which prolongs the outage', () => {
    const run = incident('hpa-scale-down', 420, seed)
    expect(mean(run.between('api.cpu', 5, 20))).toBeGreaterThan(0.4)
    expect(mean(run.between('api.blocked', 60, 300))).toBeGreaterThan(0.8 * 80)
    expect(mean(run.between('api.cpu', 60, 300))).toBeLessThan(0.2)
    expect(run.times('api-autoscaler.applies')[0]).toBeGreaterThan(300)
    expect(run.at('api.replicas', 375)).toBeLessThanOrEqual(3)
    expect(run.successRate(390, 420)).toBeLessThan(0.9)
    expect(incident('hpa-scale-down', 420, seed, { 'api.autoscaler.min': 8 }).successRate(390, 420)).toBeGreaterThan(
      0.99,
    )
  })

  test('each layer triples the load, and the overload outlasts the errors', () => {
    const run = incident('retry-amplification', 60, seed)
    const requests = run.increase('requests', 20, 60)
    for (const [layer, service] of ['orders', 'inventory', 'database'].entries())
      expect(run.increase(`${service}.requests`, 20, 60) / requests / 3 ** (layer + 1)).toBeCloseTo(1, 1)
    expect(run.successRate(0, 10)).toBeGreaterThan(0.99)
    expect(run.successRate(20, 60)).toBeLessThan(0.01)
  })

  test('redelivery halves the useful throughput, and a longer timeout or fewer workers restore it', () => {
    const run = incident('redelivery-backlog', 180, seed)
    expect(run.increase('invoices.redelivered', 0, 20)).toBe(0)
    expect(run.increase('database.succeeded', 120, 180) / 60).toBeCloseTo(20, 0)
    expect(run.increase('invoices.processed', 120, 180) / 60).toBeLessThan(12)
    expect(run.increase('invoices.backlog', 120, 180)).toBeGreaterThan(100)
    expect(run.at('failed', 180)).toBe(0)
    for (const fix of [{ 'invoices.visibilityTimeout': 60_000 }, { 'worker.workers': 4 }])
      expect(incident('redelivery-backlog', 180, seed, fix).at('invoices.backlog', 180)).toBeLessThan(10)
  })

  test('a flushed cache stays cold because responses arrive after the timeout', () => {
    const run = incident('cold-cache', 60, seed)
    const hitRatio = (from: number, to: number): number =>
      run.increase('catalog.calls.database.cacheHits', from, to) / run.increase('requests', from, to)
    expect(hitRatio(0, 10)).toBeGreaterThan(0.85)
    expect(hitRatio(40, 60)).toBeLessThan(0.1)
    expect(run.increase('database.wasted', 40, 60)).toBeGreaterThan(900)
    expect(run.increase('catalog.calls.database.succeeded', 40, 60)).toBe(0)
  })

  test('a crawler’s few long requests take every worker, and limiting or blocking it cures that', () => {
    const run = incident('expensive-operation', 130, seed)
    expect(run.increase('web.operations.export.requests', 10, 130)).toBeCloseTo(24, -0.5)
    expect(run.at('web.operations.export.busy', 60)).toBe(6)
    expect(run.increase('traffic.failed', 40, 130) / run.increase('traffic.requests', 40, 130)).toBeGreaterThan(0.9)
    for (const fix of [{ 'web.operations.export.rateLimit.rate': 0.06 }, { 'traffic.1.rate': 0 }])
      expect(incident('expensive-operation', 130, seed, fix).at('traffic.failed', 130)).toBe(0)
  })

  test('probes take out overloaded replicas, and the outage outlasts the crash', () => {
    const run = incident('probe-cascade', 150, seed)
    expect(run.times('api-pods.crashes')).toHaveLength(2)
    expect(Math.min(...run.between('api.ready', 10, 69))).toBeLessThanOrEqual(1)
    expect(run.increase('api.restarts', 10, 69)).toBeGreaterThanOrEqual(3)
    expect(run.successRate(110, 150)).toBeLessThan(0.6)
    const fixed = incident('probe-cascade', 150, seed, presetOf('probe-cascade').baseline!.set as ParamValues)
    expect(Math.min(...fixed.between('api.ready', 0, 150))).toBe(4)
    expect(fixed.successRate(110, 150)).toBeGreaterThan(0.99)
  })
})

describe.each(challenges)('$key', (challenge) => {
  const outcomes = (set: ParamValues): boolean[] =>
    sampleOf(challenge.seeds, 1).map((seed) => runChallenge(system, challenge, set, seed).passed)

  test('the challenge fails at first and passes with its solution', () => {
    expect(outcomes({})).not.toContain(true)
    expect(outcomes(challenge.solution)).not.toContain(false)
  })

  test('the preset shows its parts, and its summary compares measured values', () => {
    const { fault, params, shows, summary } = presetOf(challenge.key)
    const run = start(specOf(params as ParamValues)).until(shows.by)
    for (const [part, times] of Object.entries(shows.parts)) expect(run.count(part), part).toBeGreaterThanOrEqual(times)
    expect(Object.keys(labOf(system, params as ParamValues).acts)).toEqual(expect.arrayContaining([...fault!]))
    const { against = {}, here } = runPreset(system, challenge.key)!
    for (const [, name = ''] of summary![1].matchAll(PLACEHOLDER))
      expect(name.startsWith('against.') ? against[name.slice('against.'.length)] : here[name]).toBeGreaterThanOrEqual(
        0,
      )
    const harm = 'messagesStored' in here ? 'messagesStored' : 'failed'
    expect(against[harm]).toBeLessThan(0.7 * here[harm]!)
  })
})

test.each([
  ['probe-cascade', 'api-pods.livenessKills', 10_000],
  ['autoscaling-overload', 'orders-autoscaler.applies', 20_000],
])('in %s, Why traces %s back to the fault', (key, part, faultTime) => {
  const session = new Session([system], () => 0)
  const detail = { from: 0, to: 40_000, points: 10 }
  session.handle({ id: 1, detail, kind: 'open', scenario: presetScenario(system, key) })
  session.handle({ id: 2, detail, kind: 'go', to: { time: 40_000, event: Infinity }, budget: 1e9, jump: true })
  const { why } = session.handle({ id: 3, detail, kind: 'why', part })
  expect(why?.taken?.chain[0]).toMatchObject({ act: true, time: faultTime })
})

test('removing every retry does not solve the retry challenge', () => {
  const challenge = challenges.find(({ key }) => key === 'retry-amplification')!
  const none = { ...(challenge.solution as ParamValues), 'inventory.calls.database.retry.attempts': 1 }
  for (const seed of challenge.seeds) expect(runChallenge(system, challenge, none, seed).passed).toBe(false)
})

test('at 2,000 requests/s on 16 pods, a 5 s dependency fills the threads, lowers CPU, removes pods and fails probes', () => {
  const spec = `
traffic: { to: api, rate: 2000 }
services:
  api:
    replicas: 16
    workers: 200
    queue: 100
    serviceTime: 3.84ms
    cores: 1
    autoscaler: { min: 2, max: 32, target: 50%, scaleDownWindow: 30s }
    readinessProbe: {}
    calls: [dependency]
  dependency: { serviceTime: 50ms }
faults: [{ at: 15s, service: dependency, slow: 100 }]`
  const run = observe(spec, 75)
  expect(run.at('api.utilisation', 15)).toBeCloseTo(0.48, 1)
  expect(run.at('api.busy', 25)).toBeGreaterThan(0.99 * 16 * 200)
  expect(run.at('api.utilisation', 30)).toBeLessThan(0.25)
  expect(run.at('api.replicas', 75)).toBeLessThanOrEqual(8)
  expect(run.at('api.probeFailures', 15)).toBe(0)
  expect(run.times('api-pods.unreadies').length).toBeGreaterThanOrEqual(8)
})
