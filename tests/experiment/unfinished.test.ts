import { expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { exceedsSeedNoise } from '../../src/contract/chance.ts'
import { formatMetrics } from '../../src/contract/display/metric-text.ts'
import { challengeScenario } from '../../src/course/answers/challenge-answer.ts'
import { isProbeUnfinished, readAllProbes, readProbe, startRun } from '../../src/experiment/condition.ts'
import { circuitBreaker as coreCircuitBreaker } from '../../src/labs/circuit-breaker/lab.ts'
import { presetScenario, withSettings } from '../../src/scenario/scenario.ts'
import { summarizeCells } from '../../src/scenario/sweep/sweep-analysis.ts'
import { loadLabsWithTools, withTools } from '../labs/with-tools.ts'

const circuitBreaker = await withTools(coreCircuitBreaker)

const labs = await loadLabsWithTools()
const run = (command: string) => runSimCommand(command.split(' '), labs)
const BREAKER = '--lab circuit-breaker --until 50s --seeds 3'

test('a breaker that never closes misses a recovery goal', async () => {
  const command = `${BREAKER} --set openWait=54000 --goal timeToRecover:atMost:15000`
  expect(await run(command)).toMatchObject({ status: 5, stdout: expect.stringContaining('MISSED: unfinished') })
  const report = JSON.parse((await run(`${command} --json`)).stdout)
  expect(report).toMatchObject({ probes: { timeToRecover: 13_000 }, unfinished: ['timeToRecover'] })
  expect(report.goals[0].seeds[0]).toMatchObject({ value: 13_000, passed: false, unfinished: true })
})

test('the elapsed time can still meet a lower bound', async () => {
  expect((await run(`${BREAKER} --set openWait=54000 --goal timeToRecover:atLeast:10000`)).status).toBe(0)
})

test.each(['lowest', 'highest'])('a sweep for the %s time ranks unfinished runs last', async (best) => {
  const { stdout, stderr } = await run(`${BREAKER} --sweep openWait=2s,54s --probe timeToRecover --best ${best} --json`)
  expect(stderr).toMatch(/^(Fewest|Most|Lowest|Highest) [^:]+: [^\n]* 2 s\..*ranked last: 3 runs/s)
  expect(JSON.parse(stdout)[1]).toMatchObject({ 'timeToRecover.median': null, known: 0, unfinished: 3 })
})

test('a comparison counts unfinished seeds', async () => {
  const { comparison } = JSON.parse((await run(`${BREAKER} --versus openWait=54s --json`)).stdout)
  expect(comparison.unfinished).toEqual([{ probe: 'timeToRecover', a: 0, b: 3 }])
})

test('the metric does not show the elapsed time as a result', () => {
  const simulation = startRun(circuitBreaker, withSettings(presetScenario(circuitBreaker), { openWait: 54_000 }))
  simulation.advance({ time: 50_000, event: Infinity })
  const metrics = formatMetrics(circuitBreaker, simulation.params, readAllProbes(circuitBreaker, simulation))
  expect(metrics.find(({ probe }) => probe === 'timeToRecover')?.value).toBe('unfinished')
})

test('unfinished seeds raise the median instead of being dropped', () => {
  const sweep = { scenarios: [], cells: [{}], until: 0, probes: ['time'], goals: [] }
  const results = [10, NaN, 20, NaN, 30].map((value, index) => ({
    run: index,
    values: [value],
    goals: [],
    unfinished: Number.isNaN(value) ? ['time'] : [],
  }))
  expect(summarizeCells(sweep, results)).toMatchObject([{ p25: 20, median: 30, p75: NaN, unfinished: 2 }])
})

const timers = labs.flatMap((lab) =>
  Object.keys(lab.probes)
    .filter((probe) => lab.probes[probe]?.unfinished)
    .map((probe) => ({ id: lab.id, lab, probe })),
)

test.each(timers)('$id: $probe is unfinished and then has a value in a preset or challenge', ({ lab, probe }) => {
  const runs = [
    ...lab.presets.map(({ key, shows }) => ({ scenario: presetScenario(lab, key), until: shows.by * 2 })),
    ...lab.challenges.map((challenge) => ({
      scenario: challengeScenario(lab, challenge as never, challenge.solution as never, 1),
      until: challenge.until,
    })),
  ]
  const completes = runs.some(({ scenario, until }) => {
    const simulation = startRun(lab, scenario)
    let waited = false
    for (let time = 0; time <= until; time += lab.sampleInterval) {
      simulation.advance({ time, event: Infinity })
      if (isProbeUnfinished(lab, simulation, probe)) waited = true
      else if (waited && readProbe(lab, simulation, probe) >= 0) return true
    }
    return false
  })
  expect(completes).toBe(true)
})

test.each([
  [[5], false],
  [[0, 0, 0], false],
  [[3, -2, 4, -1, 2], false],
  [[1, 2, 3], false],
  [[2, 3, 4], true],
  [[1, 1, 1, 1, 1, 900], true],
  [[1, 1, 1, 1, 1, 900, 0], true],
  [[1, 1, 1, 1, 900, 0, 0], false],
  [[1, 1, 1, 1, 1, 900, -1], false],
  [[1, 1, 1, 1, 1, 900, 0, 0, 0, 0], false],
])('per-seed advantages of %j exceed seed noise: %s', (advantages, expected) => {
  expect(exceedsSeedNoise(advantages)).toBe(expected)
})

test('a sweep names no best value within seed noise', async () => {
  const { stderr } = await run(`${BREAKER} --sweep openWait=500,600,54s --probe timeToRecover`)
  expect(stderr).toMatch(/^No setting is clearly best: the top 2 of 3 are within seed noise/)
})

test('a node that left gracefully is not an undetected failure', async () => {
  const report = JSON.parse((await run('--lab gossip --preset death --until 45s --json')).stdout)
  expect(report.unfinished ?? []).toEqual([])
  expect(report.probes.firstKnew).toBeLessThanOrEqual(report.probes.allKnew)
})

test('a detection percentile misses a goal while some nodes have not detected the failure', async () => {
  const command = '--lab gossip --preset death --act 4s:partition --act 4s:crash(node=0) --seeds 1'
  const { status, stdout } = await run(`${command} --until 9s --goal detected95:atMost:600000 --json`)
  expect(status).toBe(5)
  expect(JSON.parse(stdout).goals[0].seeds[0]).toMatchObject({ value: expect.any(Number), unfinished: true })
})
