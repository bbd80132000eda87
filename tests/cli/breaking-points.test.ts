import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { findBreakingPoints, importConfig, run } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { withoutFileName } from './without-file-name.ts'

const config = `limit_req_zone $binary_remote_addr zone=api:10m rate=90r/s;
server { location / { limit_req zone=api burst=200 nodelay; } }`
const folder = mkdtempSync(join(tmpdir(), 'breaking-points-'))
const file = join(folder, 'nginx.conf')
writeFileSync(file, config)
afterAll(() => rmSync(folder, { recursive: true }))

const sim = (options: string) => runSimCommand(['--lab', 'rate-limiting', '--import', file, ...options.split(' ')])

test('prints two lines for each result, a third for its citation, and links only with --links', async () => {
  const { status, stdout } = await sim('--breaking-points')
  expect(status).toBe(0)
  expect(stdout).toContain('a burst of up to 201 calls holds. From 202 calls, part of the burst is rejected.')
  expect(stdout).toMatch(/^(?:.+\n {2}.+\n {2}Read from .+\n\n){2}.+\n {2}.+\n$/)
  expect(stdout).toContain(`  Read from zone api in location / in ${file}: rate (line 1).`)
  const linked = await sim('--breaking-points --links')
  expect(linked.stdout).toMatch(/\n {2}Holds at 80\/s: http\S+\n {2}Breaks at 100\/s: http\S+\n/)
  expect(await sim('--links')).toMatchObject({ status: 2 })
})

test('the JSON is what the API returns, and its links replay both outcomes', async () => {
  const report = JSON.parse((await sim('--breaking-points --json')).stdout, withoutFileName(file))
  const imported = await importConfig({ lab: 'rate-limiting' }, config)
  expect(await findBreakingPoints({ lab: 'rate-limiting' }, { imported })).toEqual(report)
  const [burst] = report.breakingPoints
  expect(burst).toMatchObject({ key: 'burst', quantity: 'burst.calls', holds: { value: 201 }, breaks: { value: 202 } })
  expect((await run(burst.holds.link)).probes['runRefused']).toBe(0)
  expect((await run(burst.breaks.link)).probes['runRefused']).toBe(1)
})

test('a typed load is not assumed, and a limit that it exceeds comes first with exit status 0', async () => {
  const { status, stdout } = await sim('--breaking-points --json --set background=150')
  const { assumed, breakingPoints } = JSON.parse(stdout)
  expect([status, assumed, breakingPoints[0]]).toEqual([
    0,
    {},
    expect.objectContaining({ key: 'steadyRate', exceededBy: 150 }),
  ])
})

test('repairs a text as the page does, and says so, while --import alone rejects it', async () => {
  const tabbed = join(folder, 'probe.yaml')
  writeFileSync(tabbed, 'livenessProbe:\n\tperiodSeconds: 10\n\tfailureThreshold: 3\n')
  const argv = ['--lab', 'health-checks', '--import', tabbed]
  expect(await runSimCommand([...argv, '--breaking-points'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('A start of under 20 s holds.'),
    stderr: expect.stringContaining('YAML does not allow tabs'),
  })
  expect(await runSimCommand(argv)).toMatchObject({ status: 2 })
})

test('a search that --within ends says so, with exit status 4', async () => {
  expect(await sim('--breaking-points --within 0')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('--within ran out'),
  })
})

test('--within ends a search whose events are slow', async () => {
  const options = '--lab deployment-controller --set replicas=5000 --breaking-points --within 1s'
  expect(await runSimCommand(options.split(' '))).toMatchObject({ status: 4 })
})

test.each([
  ['--lab hysteresis', 'hysteresis has no breaking points. These labs have some: circuit-breaker,'],
  ['--lab system', 'system has no breaking points. The search for a system’s weak points'],
  ['--lab gossip --seeds 3', '--seeds has no effect on --breaking-points'],
])('%s is an error', async (options, message) => {
  expect(await runSimCommand([...options.split(' '), '--breaking-points'])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(message),
  })
})
