import { describe, expect, test } from 'vitest'
import { run, sweep } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { parseCondition } from '../../src/contract/condition.ts'
import { formatMetrics } from '../../src/contract/display/metric-text.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import type { Goal, PlannedAct } from '../../src/contract/preset.ts'
import { measureRun } from '../../src/experiment/sweep.ts'
import { loadLabs, loadSystemLab } from '../../src/labs/catalog.ts'
import { presetScenario, type Scenario, specScenario, withSettings } from '../../src/scenario/scenario.ts'
import { derive } from '../system/shop.ts'

const HOUR = 3_600_000
const once = { seeds: 1, jobs: 1 }
const system = await loadSystemLab()
const labs = await loadLabs()

const hang = (at: string, call: object = {}, traffic: object = {}) => ({
  traffic: { to: 'web', rate: 50, ...traffic },
  services: { web: { workers: 20, calls: { db: call } }, db: {} },
  faults: [{ at, service: 'web', cut: 'db' }],
})

const GOALS = ['successRate:atLeast:0.999', 'meanLatency:atMost:100000', 'runP99:atMost:100000', 'failed:atMost:0']

/**
 * Measures goals as a trial does. Unlike `run`, it does not go on to look for a later verdict, which takes far longer.
 */
function measureTrial(lab: AnyLab, scenario: Scenario, until: number, goals: readonly string[]) {
  const parsed = goals.map((goal) => parseCondition(lab, goal) as Goal)
  const probes = parsed.map(({ probe }) => probe)
  return measureRun(lab, { scenarios: [scenario], cells: [{}], until, probes, ignoresOverdue: true, goals: parsed }, 0)
}

function verdicts(input: object, until: number, goals = GOALS): readonly boolean[] {
  const lab = derive(JSON.stringify(input))
  const measured = measureTrial(lab, specScenario(lab), until, goals)
  expect(measured.failed).toBeUndefined()
  return measured.goals.map(({ passed }) => passed)
}

describe('in the builder', () => {
  test('a total hang misses every goal on outcomes', async () => {
    const goals = [...GOALS, 'web.failed:atMost:0', 'web.calls.db.responseTime:atMost:100']
    const result = await run(hang('10s'), { ...once, until: 120_000, goals })
    expect(result.goals!.filter(({ passed }) => passed)).toEqual([])
    expect(result.probes['successRate']).toBeCloseTo(0.08, 1)
    expect(result.overdue).toBeGreaterThan(5000)
    expect(result.unfinished).toEqual(expect.arrayContaining(['failed', 'meanLatency', 'p99']))
    expect(result.goals![3]!.seeds[0]).toMatchObject({ value: result.overdue, overdue: result.overdue })
    expect(result.goals![1]!.seeds[0]).toMatchObject({ unfinished: true })
  })

  test.each([
    ['a cut just before the end', hang('19s')],
    ['a timeout that outlasts the run', hang('10s', {}, { timeout: '1m' })],
    ['a service that never responds', { ...hang('1h'), faults: [{ at: '5s', service: 'db', slow: 1000 }] }],
    ['a growing backlog', { traffic: { to: 'web', rate: 200 }, services: { web: { workers: 1 } } }],
    [
      'retries that keep backing off',
      {
        ...hang('1h', {}, { retry: { attempts: 9, backoff: '30s' } }),
        faults: [{ at: '5s', service: 'db', errors: 1 }],
      },
    ],
  ])('so does %s', (_, input) => {
    expect(verdicts(input, 20_000)).toEqual([false, false, false, false])
  })

  test.each([
    ['short requests', { rate: 100 }, { workers: 2 }],
    ['long requests', { rate: 5 }, { serviceTime: '20s', distribution: 'constant' }],
    ['a heavy tail', { rate: 20 }, { serviceTime: '1s', distribution: 'lognormal', variation: 3 }],
    ['a busy single worker', { rate: 1.6 }, { workers: 1, serviceTime: '500ms' }],
    ['retries with a backoff', { rate: 20, retry: { attempts: 5, backoff: '6s' } }, { errorRate: 0.03 }],
  ])('a healthy run with %s in flight passes', (_, traffic, web) => {
    expect(verdicts({ traffic: { to: 'web', ...traffic }, services: { web } }, 60_000)).toEqual([
      true,
      true,
      true,
      true,
    ])
  })

  test.each([
    ['1m', expect.any(Number)],
    ['2m', undefined],
  ])(
    'the search for a longer run ends at 20,000 hanging requests, with a timeout of %s',
    async (timeout, decidedBy) => {
      const input = hang('1s', {}, { rate: 200, timeout })
      const { goals } = await run(input, { ...once, until: 20_000, goals: ['failed:atLeast:1'] })
      expect(goals![0]!.decidedBy).toEqual(decidedBy)
    },
  )

  test('a cut optional call with a timeout passes', () => {
    expect(verdicts(hang('5s', { optional: true, timeout: '200ms' }), 20_000)).toEqual([true, true, true, true])
  })

  test('overdue requests do not help to meet a goal, or affect one on another subject', () => {
    const goals = ['failed:atLeast:1', 'succeeded:atLeast:100', 'db.failed:atLeast:0']
    expect(verdicts(hang('10s'), 20_000, goals)).toEqual([false, true, true])
  })

  test('a sweep does not prefer the setting that hangs', async () => {
    const vary = { 'web.calls.db.timeout': [0, 200] }
    const options = { seeds: 3, jobs: 1, until: 20_000, vary }
    for (const probe of ['failed', 'meanLatency']) {
      const { best, summary } = await sweep(hang('10s', { optional: true }), { ...options, probe, best: 'lowest' })
      expect(best).toEqual({ 'web.calls.db.timeout': 200 })
      expect(summary).toContain('3 runs ended with overdue requests, which count as failed.')
    }
  })

  test('the page’s metrics say what they leave out', () => {
    const metrics = formatMetrics(system, presetScenario(system).params, { succeeded: 5, failed: 0, p99: 20 }, 1200)
    expect(metrics.slice(1).map(({ note }) => note)).toEqual(['excluding 1,200 overdue', 'excluding 1,200 overdue'])
  })

  test('whole-run percentiles remember a slowdown that the recent ones have forgotten', async () => {
    const input = {
      traffic: { to: 'web', rate: 100 },
      services: { web: { workers: 4 } },
      faults: [{ at: '10s', for: '30s', service: 'web', slow: 10 }],
    }
    const { probes } = await run(input, { until: 120_000 })
    expect(probes['p99']).toBeLessThan(100)
    expect(probes['runP99']).toBeGreaterThan(15_000)
  })

  test('whole-run percentiles of an exponential service time match theory', async () => {
    const { probes } = await run({ traffic: { to: 'web', rate: 1000 }, services: { web: {} } }, { until: 30_000 })
    for (const percent of [50, 95, 99])
      expect(probes[`runP${percent}`]! / (-10 * Math.log(1 - percent / 100))).toBeCloseTo(1, 1)
  })
})

const hangs: readonly (readonly [lab: string, set: ParamValues, act: Omit<PlannedAct, 'at'>, goal: string])[] = [
  ['circuit-breaker', { callTimeout: HOUR }, { do: 'kill' }, 'failed:atMost:10'],
  ['cascading-timeouts', { patience: HOUR, callTimeout: HOUR, serviceTime: 50 }, { do: 'stop' }, 'failed:atMost:0'],
  [
    'api-gateway',
    { timeout: HOUR, tryTimeout: HOUR, arrivalRate: 20 },
    { set: { backend3: 'silent' } },
    'hurt:atMost:0',
  ],
  ['health-checks', { patience: HOUR }, { do: 'hang' }, 'failed:atMost:0'],
  ['backpressure', {}, { do: 'stop' }, 'lost:atMost:10'],
  ['thundering-herd', { patience: HOUR, scope: 'shared', lockTtl: HOUR }, { do: 'kill' }, 'failed:atMost:10'],
  [
    'autoscaling',
    { patience: HOUR, queueRoom: 100_000 },
    { do: 'outage', with: { share: 1 } },
    'servedShare:atLeast:0.99',
  ],
  ['feedback-loops', { timeout: HOUR }, { do: 'pause', with: { lasts: HOUR } }, 'share:atLeast:0.99'],
  ['split-brain', { patience: HOUR }, { do: 'part' }, 'unanswered:atMost:0'],
  ['distributed-lock', { acquireTimeout: HOUR, ttl: HOUR }, { do: 'crash' }, 'gaveUp:atMost:0'],
]

describe.each(hangs)('in the lab %s', (id, set, act, goal) => {
  const lab = labs.find((each) => each.id === id)!
  const measure = (acts: readonly PlannedAct[]) =>
    measureTrial(lab, { ...withSettings(presetScenario(lab), set), acts }, 25_000, [goal])

  test('requests that hang miss a goal that their probe alone would meet', () => {
    const { goals, overdue, values } = measure([{ at: 5000, ...act }])
    const [, side, bound] = goal.split(':')
    expect(side === 'atMost' ? values[0]! <= Number(bound) : values[0]! >= Number(bound)).toBe(true)
    expect(overdue).toBeGreaterThan(0)
    expect(goals[0]!.passed).toBe(false)
  })

  test('the same settings meet it without the fault', () => {
    const { goals, overdue = 0 } = measure([])
    expect([overdue, goals[0]!.passed]).toEqual([0, true])
  })
})

test('the CLI exits with status 5 and counts the overdue requests', async () => {
  const command =
    '--lab feedback-loops --set timeout=1h --act 1s:pause(lasts=1h) --until 15s --seeds 1 --goal lost:atMost:0'
  const { status, stdout } = await runSimCommand(command.split(' '), labs)
  expect(status).toBe(5)
  expect(stdout).toMatch(/Overdue requests: \d+\..*excluding overdue.*MISSED: .*overdue\)/s)
})

test('every worst case belongs to a probe', () => {
  for (const { overdue, probes } of [...labs, system])
    expect(Object.keys(probes)).toEqual(expect.arrayContaining(Object.keys(overdue?.worstCases ?? {})))
})
