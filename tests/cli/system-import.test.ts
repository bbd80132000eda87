import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { importSystem, run, sweep } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { labOf } from '../../src/contract/derive.ts'
import { system } from '../../src/system/lab.ts'

const folder = mkdtempSync(join(tmpdir(), 'setpoint-import-'))
afterAll(() => rmSync(folder, { recursive: true }))

function save(name: string, text: string) {
  writeFileSync(join(folder, name), text)
  return { name: join(folder, name), text }
}

const chart = save('shop.mmd', 'graph LR\nuser --> shop --> stock')
const manifest = save(
  'shop.yaml',
  'kind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 3, template: { spec: { containers: [{}] } } }',
)
const sim = (...argv: readonly string[]) => runSimCommand(argv, [system])
const importing = (...argv: readonly string[]) => sim('--lab', 'system', '--import', manifest.name, chart.name, ...argv)

test('the CLI and the API print the same system, as a scenario or as YAML', async () => {
  const fromApi = await importSystem([chart, manifest])
  const saved = await importing('--save')
  expect(JSON.parse(saved.stdout)).toMatchObject(fromApi.scenario as object)
  expect(JSON.parse(saved.stdout).params.spec).toBe(fromApi.system)
  expect((await importing('--yaml')).stdout).toBe(fromApi.system)
  expect(saved.stderr).toContain('2 services, 1 call and 1 traffic source')
  expect(fromApi.guessed).toContain('stock.workers')
  expect(fromApi.guessed).not.toContain('shop.replicas')
})

test('results say how many values are still guessed', async () => {
  const { guessed, scenario } = await importSystem([chart, manifest])
  const { status, stderr, stdout } = await importing(
    '--until',
    '1s',
    '--set',
    'stock.workers=3',
    '--goal',
    'stock.failed:atMost:0',
    '--seeds',
    '1',
  )
  expect(status).toBe(0)
  for (const output of [stdout, stderr]) expect(output).toContain(`rest on ${guessed.length - 1} guessed values`)
  expect((await run(scenario, { until: 100 })).guessed).toEqual(guessed)
  expect(await run({ lab: 'system' }, { until: 100 })).not.toHaveProperty('guessed')
})

test('no verdict is an unqualified success while values are guessed', async () => {
  const { scenario, system: spec } = await importSystem([chart])
  const goals = ['stock.failed:atMost:0']
  const result = await run(scenario, { until: 2000, goals, seeds: 1 })
  expect(result.goals).toMatchObject([{ passed: true, restsOnGuesses: true }])
  expect(result.caption).toMatch(/All requests succeeded.* rests on guessed values/)
  const { summary } = await sweep(scenario, { until: 1000, seeds: 1, vary: { 'shop.workers': [8, 16] } })
  expect(summary.at(-1)).toContain('guessed values')

  const printed = async (...argv: readonly string[]) => (await importing('--seeds', '1', ...argv)).stdout
  expect(await printed('--until', '1s', '--goal', goals[0]!)).toContain('passed with guesses')
  expect(await printed('--until', '1s', '--sweep', 'shop.workers=8,16')).toContain('guessed values')
  expect(await printed('--until', '1s', '--versus', 'shop.workers=8')).toMatch(/Medians.*guessed values/s)
  expect(await printed('--weak-points', '--until', '12s', '--fault-duration', '1s')).toContain('guessed values')

  const statusOf = (text: string) => labOf(system, { spec: text }).partRegistry.diagrams['status']
  const confirmed = spec.replace(/^ *guessed:.*\n|,? guessed: \{.*?\}/gm, '')
  expect(statusOf(spec)).toMatchObject({ states: { healthy: { label: 'Healthy with guesses' } } })
  expect(statusOf(confirmed)).toMatchObject({ states: { healthy: { label: 'Healthy' } } })
  expect(JSON.stringify(await run({ system: confirmed }, { until: 2000, goals, seeds: 1 }))).not.toMatch(/guess/i)
})

test('files merge into --system, and one with a target configures that call', async () => {
  const base = save('base.yaml', 'traffic: { to: shop, rate: 5 }\nservices: { shop: { workers: 7 } }')
  const breaker = save('app.properties', 'resilience4j.circuitbreaker.instances.a.failureRateThreshold=35')
  const { stdout } = await sim(
    '--system',
    base.name,
    '--import',
    `${breaker.name}#shop.calls.stock`,
    '--import',
    chart.name,
    '--yaml',
  )
  expect(stdout).toMatch(/workers: 7[\s\S]*stock: .*failureRate: 35%/)
  expect((await importing('--omit', 'stock', '--yaml')).stdout).not.toContain('stock')
})

test.each([
  [['--omit', 'stok'], 'There is no service “stok” to leave out. Did you mean “stock”?'],
  [['--sampling-rate', '10'], 'The sampling rate must be a ratio above 0 and at most 1'],
  [['--yaml', '--set', 'shop.workers=1'], '--yaml cannot be combined with --set.'],
  [[save('main.tf', 'resource "aws_lb" "web" {}').name], 'main.tf: This is a Terraform configuration.'],
])('rejects an import with %j', async (argv, message) => {
  expect(await importing(...argv)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test('a folder gives what Compose would read in it, and a Compose file brings its .env', async () => {
  mkdirSync(join(folder, 'project/empty'), { recursive: true })
  const base = save('project/compose.yaml', 'services:\n  web: { build: ., ports: ["80"], scale: $COUNT }')
  save('project/compose.override.yaml', 'services:\n  web: { cpus: 2 }')
  save('project/compose.test.yaml', 'services:\n  web: { scale: 9 }')
  save('project/.env', 'COUNT=3')
  save('project/.env.example', 'COUNT=7')
  save('project/package.json', '{}')
  const read = (path: string) => sim('--lab', 'system', '--import', path, '--yaml')
  const { stderr, stdout } = await read(join(folder, 'project'))
  expect(stdout).toMatch(/replicas: 3\s+cores: 2/)
  expect(stderr).toMatch(/not read: \S+package.json.*left out: \S+example, \S+compose.test.yaml/s)
  expect((await read(base.name)).stdout).toContain('replicas: 3')
  expect((await read(join(folder, 'project/empty'))).stderr).toContain('has no readable YAML')
})
