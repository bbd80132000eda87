import { describe, expect, test } from 'vitest'
import { parseArguments } from '../../src/cli/sim-arguments.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { requestOf } from '../../src/cli/sim-scenario.ts'
import type { Params } from '../../src/contract/param.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { parseScenarioFile } from '../../src/scenario/sharing/file.ts'

const labs = await loadLabs()

async function run(...argv: readonly string[]) {
  const { stdout, stderr, status } = await runSimCommand(argv, labs)
  expect(status, stderr).toBe(0)
  return { output: JSON.parse(stdout), stderr }
}

test.each([
  ['windowCalls=5', { minimumCalls: 5 }, /Lowered minimumCalls from 10 to 5, its maximum with windowCalls=5\./g],
  ['openWait=90000', { openWaitLongest: 90_000 }, /Raised openWaitLongest from 60000 to 90000, .*openWait=90000/g],
  [
    'failuresToOpen=20',
    { failuresToOpen: 10 },
    /Lowered failuresToOpen from 20 to 10, its maximum with windowCalls=10\./g,
  ],
])('%s runs with one notice about the dependent limit', async (setting, params, notice) => {
  for (const source of [['--lab=circuit-breaker', '--set', setting], [`/circuit-breaker?${setting}`]]) {
    expect((await run(...source, '--until=1s', '--json')).stderr.match(notice)).toHaveLength(1)
    expect((await run(...source, '--save')).output.params).toMatchObject(params)
  }
})

describe('range limits', () => {
  test.each(labs)('$id accepts the minimum and maximum of every parameter', (lab) => {
    for (const [name, param] of Object.entries(lab.params as Params)) {
      if (param.kind !== 'number') continue
      for (const value of [param.min, param.max]) {
        expect.soft(() => requestOf(parseArguments(['--lab', lab.id, '--set', `${name}=${value}`]), labs)).not.toThrow()
        const file = JSON.stringify({ lab: lab.id, params: { [name]: value } })
        expect.soft(parseScenarioFile(file, labs)).toMatchObject({ errors: [] })
      }
    }
  })

  test('a sweep can start at a minimum that is a repeating decimal', async () => {
    const { output } = await run(
      '--lab=rate-limiting',
      `--sweep=refill=${1 / 60},1`,
      '--seeds=1',
      '--until=1s',
      '--json',
    )
    expect(JSON.stringify(output)).toContain('0.0166666666667')
  })

  test.each([0.016, 0.017])('refill=%d, which is off the slider’s grid, is used exactly', async (value) => {
    const { stdout } = await runSimCommand(['--lab=rate-limiting', `--set=refill=${value}`, '--save'], labs)
    expect(JSON.parse(stdout).params.refill).toBe(value)
  })

  test.each([0, 1e7])('refill=%d is rejected', async (value) => {
    expect(await runSimCommand(['--lab=rate-limiting', `--set=refill=${value}`], labs)).toMatchObject({ status: 2 })
  })
})

test.each([
  ['distributed-lock', 'pause'],
  ['autoscaling', 'flapping'],
  ['health-checks', 'restart-storm'],
])('the default preset of %s is %s', async (lab, preset) => {
  expect(await run('--lab', lab, '--save')).toEqual(await run('--lab', lab, '--preset', preset, '--save'))
})

test('--set removes later changes of that setting, and --act at time 0 keeps them', async () => {
  const link = '/circuit-breaker?acts=1000:openWait=20000;3000:backend=down'
  const overridden = await run(link, '--set=openWait=1000', '--save')
  expect(overridden.output.acts).toEqual([{ at: 3000, set: { backend: 'down' } }])
  expect(overridden.stderr).toContain('openWait')
  const { output } = await run(link, '--act=0:openWait=1000', '--json')
  expect(output.probes).toEqual((await run(`${link}&openWait=1000`, '--json')).output.probes)
})

test.each(['death', 'partition', 'forgotten', 'flapping'])('gossip reports invariants.merge for %s', async (preset) => {
  expect((await run('--lab=gossip', '--preset', preset, '--json')).output.invariants.merge).toBe(true)
})
