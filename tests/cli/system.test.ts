import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { SHOP_FILE, shop, shopText, smallShopText, system } from '../system/shop.ts'
import { doorLab } from '../worker/door.ts'

const folder = mkdtempSync(join(tmpdir(), 'setpoint-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const run = (...argv: readonly string[]) => runSimCommand(argv, [doorLab, system])
const runShop = (...argv: readonly string[]) => run('--system', SHOP_FILE, '--until=12s', ...argv)
const json = async (result: ReturnType<typeof run>) => JSON.parse((await result).stdout)

test('--system reports the probes of clients and services, with the faults of the file', async () => {
  const { lab, probes } = await json(runShop('--json'))
  expect(lab).toBe('system')
  expect(Object.keys(probes)).toEqual(expect.arrayContaining(['succeeded', 'meanLatency', '目录.requests']))
  expect(probes.requests).toBeGreaterThan(400)
  const calm = await json(run('--system', file('calm.yaml', shopText.split('faults:')[0]!), '--until=12s', '--json'))
  expect(probes.failed).toBeGreaterThan(calm.probes.failed + 50)
})

test('--set gives the same run as editing the file, and --seed gives another', async () => {
  const edited = file('edited.yaml', shopText.replace('timeout: 300ms, retry', 'timeout: 1s, retry'))
  const { digest } = await json(runShop('--set=web.calls.order-db.timeout=1s', '--json'))
  expect((await json(run('--system', edited, '--until=12s', '--json'))).digest).toBe(digest)
  expect((await json(runShop('--json'))).digest).not.toBe(digest)
  expect((await json(run('--system', edited, '--until=12s', '--seed=2', '--json'))).digest).not.toBe(digest)
})

test('--link and --save reproduce the run', async () => {
  const options = ['--set=目录.workers=2', '--act=9s:目录.slow(factor=5)']
  const { digest } = await json(runShop(...options, '--json'))
  const link = (await runShop(...options, '--link')).stdout.trim()
  const saved = file('saved.json', (await runShop(...options, '--save')).stdout)
  expect((await json(run(link, '--json'))).digest).toBe(digest)
  expect((await json(run(saved, '--json'))).digest).toBe(digest)
})

test('goals on a service decide the exit status', async () => {
  expect((await runShop('--seeds=2', '--goal=order-db.requests:atLeast:100')).status).toBe(0)
  expect((await runShop('--seeds=2', '--goal=order-db.requests:atMost:100')).status).toBe(5)
})

test.each([
  ['order-db.workers=1,40', (few: number, many: number) => few > many],
  ['order-db.slow.factor=2,20', (mild: number, severe: number) => mild < severe],
])('--sweep %s changes the result', async (axis, isOrdered) => {
  const [first, second] = await json(runShop(`--sweep=${axis}`, '--probe=failed', '--seeds=2', '--json'))
  expect(isOrdered(first['failed.median'], second['failed.median'])).toBe(true)
})

test('--versus-system measures what a run of the other file measures', async () => {
  const other = file('other.yaml', smallShopText.replace('workers: 2,', 'workers: 40,'))
  const { comparison } = await json(runShop('--versus-system', other, '--seeds=1', '--json'))
  const { probes } = await json(run('--system', other, '--until=12s', '--json'))
  expect(comparison.decision).toBeDefined()
  for (const { probe, b } of comparison.medians) expect(b, probe).toBe(Number(probes[probe].toPrecision(12)))
})

test('a saved scenario keeps its faults on another system file, or fails if they do not fit', async () => {
  const saved = file('incident.json', (await runShop('--act=9s:目录.slow', '--save')).stdout)
  const calm = file('calm.yaml', shopText.split('faults:')[0]!)
  expect((await json(run(saved, '--system', calm, '--json'))).digest).toBe((await json(run(saved, '--json'))).digest)
  expect(await run(saved, '--system', file('small.yaml', smallShopText))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('uses 目录.slow'),
  })
})

test('--list and --series use the keys of the file', async () => {
  const { stdout: keys } = await run('--system', SHOP_FILE, '--list')
  expect(keys).toMatch(/web\.calls\.目录\.timeout.*order-db\.slow/s)
  expect(keys).not.toContain('--preset')
  expect((await runShop('--series')).stdout.split('\n')[0]?.split(',')).toContain('目录.requests')
})

test('each error in a file is printed with its line', async () => {
  const bad = file('bad.yaml', shopText.replace('workers: 32', 'wrokers: 32').replace('10ms', '10kg'))
  const { status, stdout, stderr } = await run('--system', bad)
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' })
  expect(
    stderr
      .trimEnd()
      .split('\n')
      .map((line) => line.replace(bad, '').split(':')[1]),
  ).toEqual(['7', '13'])
})

test.each([
  [['--system=missing.yaml'], 'cannot be read'],
  [[SHOP_FILE], 'Use --system'],
  [['--system', SHOP_FILE, '--lab=door'], 'cannot be used with the lab door'],
  [['--system', SHOP_FILE, '--preset=a'], 'cannot be combined'],
  [['--system', SHOP_FILE, '--set=order-db.worker=1'], 'did you mean order-db.workers'],
  [['--system', SHOP_FILE, '--set=spec=a'], 'Use --system'],
  [['--lab=door', '--weak-points'], 'needs a system'],
  [['--system', SHOP_FILE, '--fault-duration=1m'], 'needs --weak-points'],
  [['--system', SHOP_FILE, '--weak-points', '--fault-duration=2m', '--until=2m'], 'no time to recover'],
  [['--system', SHOP_FILE, '--weak-points', '--goal=failed:atMost:0'], 'no effect'],
])('%j is rejected', async (argv, message) => {
  expect(await run(...argv)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) })
})

test('--weak-points ranks faults, and its links reproduce them', async () => {
  const { stdout, stderr, status } = await runShop('--weak-points', '--seeds=1', '--json')
  const { baseline, weakPoints } = JSON.parse(stdout)
  expect(status).toBe(0)
  expect(stderr).toContain('Ignored 2 scheduled actions')
  const { probes } = await json(run(weakPoints[0].link, '--json'))
  expect(probes.failed - baseline.failed).toBe(weakPoints[0].additionalFailed)
  expect((await runShop('--weak-points', '--seeds=1')).stdout).toContain(weakPoints[0].link)
})

test('--fault-duration sets how long faults last, and the output says what was not tried', async () => {
  const path = file('tiny.yaml', 'traffic: { to: api, rate: 2 }\nservices: { api: {} }')
  const report = await json(run('--system', path, '--weak-points', '--seeds=1', '--fault-duration=45s', '--json'))
  expect(report).toMatchObject({ at: 30_000, duration: 45_000, until: 165_000, baseline: { unhealthy: false } })
  expect(report.notTried).toContain('faults longer than 45 s')
})

test('--weak-points does not call the return to an unhealthy baseline a recovery', async () => {
  const sick = file('sick.yaml', 'traffic: { to: api, rate: 1 }\nservices: { api: { errorRate: 95% } }')
  const { stdout } = await run('--system', sick, '--weak-points', '--seeds=1')
  expect(stdout).toContain('Back to baseline')
  expect(stdout).not.toContain('Recovered')
})

test('--screen repeats only the worst faults, and groups the others in text', async () => {
  const text = 'traffic: { to: api, rate: 2 }\nservices: { api: { calls: [db] }, db: {}, idle: {} }'
  const argv = ['--system', file('screened.yaml', text), '--weak-points', '--screen', '--seeds=2', '--jobs=1']
  const { notTried, screened, weakPoints } = await json(run(...argv, '--json'))
  expect([screened, weakPoints[0].seeds, weakPoints.at(-1).seeds]).toEqual([true, 2, 1])
  expect(notTried).toContain('Skipped: 4 faults')
  expect((await run(...argv)).stdout).toMatch(/\.crash, and 1 more fault with a similar effect: (api|db)\.crash/)
})

test('--weak-points stops at the time limit', async () => {
  expect(await runShop('--weak-points', '--within=0')).toMatchObject({
    status: 4,
    stderr: expect.stringMatching(/Only 0 of/),
  })
})

test('--export prints one mechanism with the current settings', async () => {
  const { key } = shop.exporters.find((format) => /order-db.*opossum/.test(format.key))!
  const { status, stdout } = await runShop('--set=web.calls.order-db.breaker.openWait=7s', `--export=${key}`)
  expect(status).toBe(0)
  expect(stdout).toContain('resetTimeout: 7000')
})

test('a setting without an effect is a warning with its line, until --set gives it one', async () => {
  const path = file('idle-queue.yaml', 'traffic: { to: api, rate: 5 }\nservices:\n  api:\n    queue: 10\n')
  expect(await run('--system', path, '--until=1s')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('Warning on line 4: api: “queue” has no effect'),
  })
  expect((await run('--system', path, '--until=1s', '--set=api.workers=2')).stderr).toBe('')
})

test('a file that sheds load by deadline meets its goal, and the notice and the exports name the assumption', async () => {
  const text = `traffic: { to: web, rate: 120, timeout: 300ms }
services:
  web: { workers: 1, serviceTime: 10ms, loadShedding: { policy: deadline } }`
  const path = file('deadline.yaml', text)
  const { status, stderr } = await run('--system', path, '--until=20s', '--seeds=1', '--goal=successRate:atLeast:0.7')
  expect(status).toBe(0)
  expect(stderr).toContain('The real caller must send it too')
  const exported = await run('--system', path, '--export=traffic.retry.envoy')
  expect(exported.stdout.replaceAll(/\s*\n# */g, ' ')).toContain('the real caller must send its timeout')
})

test('the log says that a crashed replica stays down, and invents no uptime', async () => {
  const text = `traffic: { to: web, rate: 1 }
services: { web: {} }
faults: [{ at: 1s, for: 2s, service: web, crash: 1 }]`
  const { stdout } = await run('--system', file('crash.yaml', text), '--until=4s', '--log')
  expect(stdout).toContain('web: Pod 1 crashed and stays down until the fault ends')
  expect(stdout).not.toContain('60 min')
})
