import { describe, expect, test } from 'vitest'
import type { Challenge } from '../../../src/contract/challenge.ts'
import { defaults } from '../../../src/contract/param.ts'
import { readProbe, startRun } from '../../../src/experiment/condition.ts'
import { findDifferences } from '../../../src/experiment/difference.ts'
import { resolveCallSettings, retryDelay } from '../../../src/kits/requests/settings.ts'
import { computeWorstCaseDurations } from '../../../src/kits/requests/worst-case.ts'
import { challenges } from '../../../src/labs/cascading-timeouts/course/challenges.ts'
import { partRegistry } from '../../../src/labs/cascading-timeouts/diagrams/parts.ts'
import { cascadingTimeouts as lab } from '../../../src/labs/cascading-timeouts/lab.ts'
import { model } from '../../../src/labs/cascading-timeouts/model/index.ts'
import { type ChainParams, params } from '../../../src/labs/cascading-timeouts/params/index.ts'
import { toIntervention } from '../../../src/scenario/run.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { Simulation } from '../../../src/sim/simulation.ts'
import { runChallenge } from '../../course/check/runs.ts'

function simulate(until: number, set: Partial<ChainParams> = {}, seed = 1) {
  const run = new Simulation({ model, params: { ...defaults(params), ...set }, seed, parts: partRegistry.names.length })
  run.advance({ time: until, event: Infinity })
  return run
}

const rate = (set: Partial<ChainParams>): number => simulate(120_000, set).world.requests.served.succeeded / 120

describe('5 s everywhere', () => {
  test('all requests fail from 10 s, and the outermost timeout fires first', () => {
    const run = simulate(10_000)
    const { succeeded } = run.world.requests.served
    run.advance({ time: 30_000, event: Infinity })
    expect(run.world.requests.served.succeeded).toBe(succeeded)
    // B times out after A has already responded, so A never receives an error from B.
    expect(run.tally.counts[partRegistry.parts.retry.counts]).toBeGreaterThan(100)
    expect(run.world.requests.served.rejected).toBe(0)
  })

  test.each([
    ['cancelling', { cancels: true }],
    ['passing the deadline on', { passesDeadline: true }],
    ['dropping what is over', { begins: 'notOver' }],
  ] as const)('%s does not help', (_, set) => {
    expect(rate(set)).toBeLessThan(0.2)
  })

  test.each([
    ['beginning only what can finish', { begins: 'canFinish' }],
    ['a line of one', { queueRoom: 1 }],
    ['last in, first out, with cancelling', { order: 'last', cancels: true }],
  ] as const)('%s restores goodput to nearly C’s capacity', (_, set) => {
    expect(rate(set)).toBeGreaterThan(2)
  })
})

describe('challenges reject ineffective settings', () => {
  const judged = (key: string, set: Partial<ChainParams>): boolean => {
    const challenge = (challenges as readonly Challenge<never>[]).find((one) => one.key === key)
    if (!challenge) throw new Error(`no challenge ${key}`)
    return runChallenge(lab, challenge, set, 1).passed
  }

  test.each([
    ['serve', { callTimeout: 5000, cancels: true }],
    ['serve', { queueRoom: 3 }],
    ['storm', { budget: 'envoy' }],
    ['storm', { budget: 'finagle' }],
    ['storm', { cancels: true }],
    ['tail', { hedgeAfter: 100, cancels: true }],
    ['tail', { hedgeAfter: 250, cancels: true }],
    ['tail', { hedgeAfter: 150 }],
  ] as const)('%s with %o', (key, set) => {
    expect(judged(key, set)).toBe(false)
  })

  test.each([
    ['serve', { queueRoom: 1 }],
    ['storm', { budget: 'aws' }],
    ['storm', { queueRoom: 100 }],
  ] as const)('accepts an alternative solution: %s with %o', (key, set) => {
    expect(judged(key, set)).toBe(true)
  })
})

test('retrying only nearest the failure does not multiply attempts', () => {
  const callsAtC = (retriesAt: ChainParams['retriesAt']): number => {
    const failing = { depth: 4, retryAttempts: 3, retryBackoff: 1, errorShare: 1, arrivalRate: 2 }
    const { served, services } = simulate(20_000, { ...failing, retriesAt }).world.requests
    return (services.reached.at(-1) ?? 0) / served.offered
  }
  expect(callsAtC('every')).toBeGreaterThan(60)
  expect(callsAtC('nearest')).toBeLessThanOrEqual(4)
})

test('enabling deadline propagation also limits calls already in flight', () => {
  const preset = lab.presets.find(({ key }) => key === 'attempts')
  const run = new Simulation({
    model,
    params: { ...defaults(params), ...preset?.params },
    seed: preset?.seed ?? 1,
    parts: partRegistry.names.length,
  })
  const acts = [...(preset?.acts ?? []), { at: 11_606, set: { rules: 'finagle' } }]
  run.plan(acts.map((act) => ({ at: act.at, ...toIntervention(lab, act) }) as never))
  run.advance({ time: 20_000, event: Infinity })
  expect(run.params.rules).toBe('finagle')
  expect(run.world.deadlineViolations).toBe(0)
})

test.each<Partial<ChainParams>>([{}, { hedgeAfter: 500 }, { breaker: true, throttle: true }])(
  'cancelled attempts release their slot in Envoy’s budget: %o',
  (set) => {
    const run = simulate(40_000, { rules: 'envoy', retryAttempts: 2, ...set })
    run.plan([{ at: 40_000, set: { arrivalRate: 0, budget: 'grpc', rules: 'own' } }])
    run.advance({ time: 600_000, event: Infinity })
    expect(run.world.clients.flatMap(({ active, budget }) => [active, budget.retrying])).toEqual([0, 0, 0, 0])
  },
)

test('a lost call ends by timeout, and the total timeout ends the retries', () => {
  const lost = { depth: 2, loss: 1, callTimeout: 1000, retryAttempts: 5, totalTimeout: 2500 }
  const { world, params: values } = simulate(10_000, lost)
  expect(world.requests.served.succeeded).toBe(0)
  expect(lab.probes['p99']?.read(world, values, 10_000)).toBeCloseTo(2512)
})

test.each([
  ['grpc', 1, [80, 120]],
  ['envoy', 5, [0, 1000]],
  ['aws', 3, [0, 4000]],
] as const)('with the %s profile, retry %i waits between %j ms', (rules, retry, range) => {
  expect([1, 0].map((draw) => retryDelay(resolveCallSettings({ ...defaults(params), rules }), retry, draw))).toEqual(
    range,
  )
})

test('the diagram of calls follows the chosen service: A runs out of attempts, C never does', () => {
  const fails = (watched: 'a' | 'c') => simulate(15_000, { watched }).tally.counts[partRegistry.parts.call.fails]
  expect(fails('a')).toBeGreaterThan(20)
  expect(fails('c')).toBe(0)
})

test('a timeout equal to the caller’s fits only with deadline propagation', () => {
  const fits = (set: Partial<ChainParams>) => computeWorstCaseDurations({ ...defaults(params), ...set })[1]?.fits
  expect([fits({}), fits({ timeouts: 'shorter' }), fits({ passesDeadline: true })]).toEqual([false, true, true])
})

test('a run with a breaker first diverges when the breaker rejects a call', () => {
  const { decision } = findDifferences(lab, { scenario: presetScenario(lab), versus: { breaker: true } }, 20_000)
  expect(decision?.b?.name).toBe('retry.held')
})

test('the trace includes every service’s retries', () => {
  const { spans } = simulate(2500, { depth: 4, retryAttempts: 3, retryBackoff: 1, errorShare: 1 }).world.trace
  expect(spans.filter(({ attempt }) => attempt === 4).map(({ service }) => service)).toEqual([3, 2, 1])
})

test('after a short stop at low load, recovery takes seconds', () => {
  const run = simulate(0, { arrivalRate: 5, serviceTime: 10 })
  run.plan([
    { at: 3000, set: { service: 'stopped' } },
    { at: 4000, set: { service: 'running' } },
  ])
  run.advance({ time: 60_000, event: Infinity })
  expect(run.world.stats.recovery).toBeGreaterThan(0)
  expect(run.world.stats.recovery).toBeLessThan(3000)
})

test('the retry flow and the inner states count one hop: for each retry of A, B makes two', () => {
  const counts = (set: Partial<ChainParams>) =>
    simulate(3000, { retryAttempts: 1, retryBackoff: 1, errorShare: 1, ...set }).tally.counts
  const sent = (hop: ChainParams['hop']) => counts({ hop })[partRegistry.parts.retry.sent]!
  const byA = counts({ watched: 'a' })[partRegistry.parts.call.retries]!
  expect(byA).toBeGreaterThan(5)
  expect([sent('first'), sent('last'), sent('all')]).toEqual([byA, 2 * byA, 3 * byA])
})

test('selecting a request traces it through every service without affecting the run', () => {
  const chosen = simulate(8000, { followed: 20, hop: 'last', watched: 'a' })
  const baseConfig = simulate(8000)
  expect(chosen.world.trace).toMatchObject({ user: 20, spans: [{ service: 0 }, { service: 1 }, { service: 2 }] })
  expect([chosen.position, chosen.world.requests.served]).toEqual([
    baseConfig.position,
    baseConfig.world.requests.served,
  ])
})

test('a call sent after its user timed out is traced as abandoned', () => {
  const { counts } = simulate(3000, { patience: 100, ownWork: 200, serviceTime: 100 }).tally
  expect([counts[partRegistry.parts.request.inVain], counts[partRegistry.parts.request.answersB]]).toEqual([1, 0])
})

test('a higher estimate percentile rejects more calls', () => {
  const refused = (estimate: number) =>
    simulate(60_000, { estimate, begins: 'canFinish', serviceDistribution: 'exponential' }).world.requests.served
      .rejected
  expect(refused(0.9)).toBeGreaterThan(refused(0.1))
})

test('the wasted work metric includes work from before the recovery', () => {
  const run = startRun(lab, presetScenario(lab))
  run.advance({ time: 60_000, event: Infinity })
  expect(readProbe(lab, run, 'forNobody')).toBeLessThan(0.1)
  expect(readProbe(lab, run, lab.metrics.at(-1)!.probe)).toBeGreaterThan(0.3)
})

test('the state strip does not show useful work while C is stopped', () => {
  expect(simulate(1000, { service: 'stopped' }).world.use).toBe('stopped')
  const acts = [
    { at: 1000, do: 'stop' },
    { at: 2000, do: 'start' },
  ]
  const run = startRun(lab, { ...presetScenario(lab, 'storm'), acts })
  const states = [500, 1500, 2000].map((time) => {
    run.advance({ time, event: Infinity })
    return run.world.use
  })
  expect(states).toEqual(['users', 'stopped', 'users'])
})

test('the state strip does not show useful work while C fails its calls', () => {
  expect(simulate(1000, { errorShare: 1 }).world.use).toBe('failing')
  expect(simulate(1000, { errorShare: 0.1 }).world.use).toBe('users')
  const run = startRun(lab, presetScenario(lab, 'attempts'))
  const states = [4000, 10_000, 16_000].map((time) => {
    run.advance({ time, event: Infinity })
    return run.world.use
  })
  expect(states).toEqual(['users', 'failing', 'users'])
})
