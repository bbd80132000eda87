// One file gets one list, from every lab that reads it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { checkConfig } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { defaults } from '../../src/contract/param.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { loadAllLabs, loadLab } from '../../src/labs/catalog.ts'
import { describeBreakingPoint } from '../../src/scenario/breaking-points/text.ts'
import { findChosenEntry, importIntoLabs } from '../../src/scenario/config/every-lab.ts'
import { SHARED_SETTINGS } from '../../src/scenario/config/shared-setting-table.ts'
import { type FileSettings, findTies, followOwnSettings } from '../../src/scenario/config/shared-settings.ts'
import { withoutFileName } from '../cli/without-file-name.ts'
import { loadImported } from './imported.ts'
import { searchOne } from './search.ts'

const folder = mkdtempSync(join(tmpdir(), 'one-list-'))
afterAll(() => rmSync(folder, { recursive: true }))

test.each([
  ['limit_req_zone $host zone=a:1m rate=7r/s;\nlimit_req zone=a burst=3 nodelay;', ['rate-limiting']],
  ['etcd --heartbeat-interval=100 --election-timeout=700', ['split-brain']],
])('the API and the CLI give %j one list, from the labs that it configures', async (text, labs) => {
  const file = join(folder, 'config.conf')
  writeFileSync(file, text)
  const report = await checkConfig(text)
  expect(report.labs.map(({ lab }) => lab)).toEqual(labs)
  const { stdout } = await runSimCommand(['--import', file, '--breaking-points', '--json'])
  expect(report).toEqual(JSON.parse(stdout, withoutFileName(file)))
})

test.each([
  ['Some prose.', {}, 'No lab with breaking points reads'],
  ['limit_req_zone $host zone=a:1m rate=$R;\nlimit_req zone=a;', {}, 'The rate of zone a must be'],
  ['etcd --election-timeout=700', { name: 'other' }, 'no entry named'],
  ['etcd --election-timeout=700', { set: { refill: 1 } }, 'has a parameter'],
])('the API rejects %j with %j', async (text, options, message) => {
  await expect(checkConfig(text, options)).rejects.toThrow(message)
})

const labs = await Promise.all(['api-gateway', 'rate-limiting', 'cascading-timeouts', 'circuit-breaker'].map(loadLab))

test('every lab reads the chosen entry, under the name that it has there', async () => {
  const location = (path: string, seconds: number): string =>
    `location /${path} { limit_req zone=${path}; proxy_pass http://app; proxy_read_timeout ${seconds}s; }`
  const text = `limit_req_zone $host zone=a:1m rate=1r/s; limit_req_zone $host zone=b:1m rate=9r/s;
upstream app { server x; server y; } ${location('a', 2)} ${location('b', 7)}`
  const { imports } = await importIntoLabs(labs, text, await findChosenEntry(labs, text, 'upstream app in location /b'))
  expect(imports.map(({ settings }) => settings)).toMatchObject([
    { tryTimeout: 7000 },
    { refill: 9 },
    { callTimeout: 7000 },
  ])
  const file = join(folder, 'two.conf')
  writeFileSync(file, text)
  const args = ['--import', `${file}#upstream app in location /b`, '--breaking-points', '--json']
  const printed = JSON.parse((await runSimCommand(args)).stdout)
  expect(printed.breakingPoints.find(({ key }) => key === 'steadyRate').holds.value).toBe(8)
})

test('a lab that has only an entry that was not chosen gives no results', async () => {
  const text = `resilience4j:
  circuitbreaker.instances: { a: { slidingWindowSize: 5 }, b: { slidingWindowSize: 7 } }
  ratelimiter.instances: { a: { limitForPeriod: 5, limitRefreshPeriod: 1s } }`
  const { imports } = await importIntoLabs(labs, text, await findChosenEntry(labs, text, 'b'))
  expect(imports.map(({ lab }) => lab.id)).toEqual(['circuit-breaker'])
})

test('the shared settings are numbers of their labs', async () => {
  const all = await loadAllLabs()
  const unknown = SHARED_SETTINGS.flat().filter(
    ([id, key]) => all.find((lab) => lab.id === id)?.params[key] === undefined,
  )
  expect(unknown).toEqual([])
})

const ROUTE = 'routes: [{ match: { prefix: / }, route: { cluster: a } }]'
const OUTLIERS = 'outlierDetection: { consecutive5xxErrors: 7, maxEjectionPercent: 100 }'

async function load(id: string, text: string) {
  const { declared, lab, scenario } = await loadImported(id, text)
  const settings: FileSettings = { lab, params: scenario.params, assumed: ['arrivalRate', 'workers'], unread: [] }
  return { declared, settings }
}

test('another lab follows a value of the file and an entered load, and sizes its backend', async () => {
  const { settings: own } = await load('health-checks', OUTLIERS)
  const { declared, settings: other } = await load('circuit-breaker', OUTLIERS)
  const ties = findTies(own, other)
  expect(followOwnSettings(own, other, ties, declared)).toEqual(other)
  const changed = { ...own, params: { ...own.params, outlierErrors: 9, arrivalRate: 500 }, assumed: [] }
  expect(followOwnSettings(changed, other, ties, declared)).toMatchObject({
    params: { failuresToOpen: 9, arrivalRate: 500, workers: 400 },
    assumed: ['workers'],
  })
})

const deploymentWith = (probes: string, grace = 30): string =>
  `kind: Deployment\nspec:\n  template:\n    spec:\n      terminationGracePeriodSeconds: ${grace}\n` +
  `      containers: [{ name: a, readinessProbe: { periodSeconds: 5 }, ${probes} }]`

test.each([
  [{ liveFall: 4 }, 'livenessProbe: { initialDelaySeconds: 10, periodSeconds: 5, failureThreshold: 4 }', 30],
  [{ liveDelay: 0, grace: 45_000 }, 'livenessProbe: { periodSeconds: 5, failureThreshold: 1 }', 45],
  [{ liveReads: 'none' }, '', 30],
  [
    { startupProbe: true, startupDelay: 0, startupPeriod: 2000, startupFall: 30 },
    'startupProbe: { periodSeconds: 2, failureThreshold: 30 }',
    30,
  ],
])('a rollout follows %j in Health checks as it would the edited manifest', async (changes, probes, grace) => {
  const text = deploymentWith('livenessProbe: { initialDelaySeconds: 10, periodSeconds: 5, failureThreshold: 1 }')
  const { settings: own } = await load('health-checks', text)
  const { declared, settings: other } = await load('deployment-controller', text)
  const { settings: edited } = await load('deployment-controller', deploymentWith(probes, grace))
  const changed = { ...own, params: { ...own.params, ...changes } }
  const stated = ({ params }: FileSettings) => [params['startLimit'], params['grace']]
  expect(stated(edited)).not.toEqual(stated(other))
  expect(stated(followOwnSettings(changed, other, findTies(own, other), declared))).toEqual(stated(edited))
})

test('a site’s load is not taken for one client’s rate, and a pod’s capacity reaches the other lab', async () => {
  const { settings: site } = await load('cascading-timeouts', 'location / { proxy_pass http://a; }')
  const { settings: client } = await load(
    'rate-limiting',
    'limit_req_zone $host zone=a:1m rate=7r/s; limit_req zone=a;',
  )
  const busy = { ...site, params: { ...site.params, arrivalRate: 300 }, assumed: [] }
  expect(followOwnSettings(busy, client, [], undefined).params).toEqual(client.params)
  const { settings: hpa } = await load('autoscaling', 'kind: HorizontalPodAutoscaler\nspec: { maxReplicas: 9 }')
  const { settings: release } = await load('deployment-controller', deploymentWith(''))
  const entered = { ...hpa, params: { ...hpa.params, capacity: 77, startUp: 42_000 } }
  expect(followOwnSettings(entered, release, [], undefined).params).toMatchObject({ capacity: 77, startUp: 42_000 })
})

test('another lab follows a switch of the file', async () => {
  const rules = (isOn: boolean): string =>
    `clusters: [{ name: a, outlier_detection: { consecutive_5xx: 7, always_eject_one_host: ${isOn} } }]`
  const { settings: own } = await load('health-checks', rules(false))
  const { lab, params } = (await load('api-gateway', `${ROUTE}\n${rules(false)}`)).settings
  const other = { lab, params, assumed: [], unread: [] }
  const changed = { ...own, params: { ...own.params, outlierOne: true } }
  expect(params).toMatchObject({ alwaysOne: false })
  expect(followOwnSettings(changed, other, findTies(own, other), undefined).params).toMatchObject({ alwaysOne: true })
})

test('settings of one meaning that differ in the file stay apart', async () => {
  const { settings: own } = await load('health-checks', OUTLIERS)
  const { settings: other } = await load('circuit-breaker', OUTLIERS.replace('7', '3'))
  expect(findTies(own, other)).not.toContain('outlierErrors:failuresToOpen')
})

test('a breaker with a full window of 60 s opens when half of it has failed', async () => {
  const text =
    'resilience4j.circuitbreaker.instances.a: { slidingWindowType: TIME_BASED, slidingWindowSize: 60, minimumNumberOfCalls: 10 }'
  const { breaks, holds } = searchOne(await loadImported('circuit-breaker', text), 'openingTime')
  // Half of the window is 30 s, which leaves no margin for the outage’s phase.
  expect([breaks?.value, holds?.value]).toEqual([25_000, 40_000])
})

test('an HPA keeps idle pods for its stabilization window', async () => {
  const text =
    'kind: HorizontalPodAutoscaler\nspec: { minReplicas: 2, maxReplicas: 9, targetCPUUtilizationPercentage: 60 }'
  const { breaks, decidedBy, holds } = searchOne(await loadImported('autoscaling', text), 'scaleDown')
  expect([breaks?.value, holds?.value]).toEqual([300_000, 360_000])
  expect(decidedBy).toMatchObject({ hpaDownWindow: 300_000 })
})

test('Health checks says when Envoy may eject no pod', async () => {
  const loaded = await loadImported('health-checks', 'outlierDetection: { consecutive5xxErrors: 5 }')
  expect(searchOne(loaded, 'outage').whatIf?.text).toContain('10% lets Envoy eject none of 2 pods')
})

test.each([
  ['120r/m', 'under 120/min holds'],
  ['2r/s', 'under 2/s holds'],
])('a rate of %s keeps its unit', async (rate, text) => {
  const loaded = await loadImported(
    'rate-limiting',
    `limit_req_zone $host zone=a:1m rate=${rate}; limit_req zone=a burst=3 nodelay;`,
  )
  expect(describeBreakingPoint(loaded.lab, searchOne(loaded, 'steadyRate')).verdict).toContain(text)
})

test.each([
  ['api-gateway', 'upstream a { server x; server y; }', 'failingBackend', ['tryTimeout', 'timeout']],
  ['cascading-timeouts', 'resilience4j.retry.instances.a: { maxAttempts: 3 }', 'outage', ['callTimeout']],
])('%s rests on no timeout that stands for a missing one', async (id, text, key, timeouts) => {
  const loaded = await loadImported(id, text)
  const longer = Object.fromEntries(timeouts.map((name) => [name, 10 * Number(loaded.scenario.params[name])]))
  const { breaks, holds } = searchOne(loaded, key)
  const { scenario } = holds ?? breaks!
  const summarize = (params: object) => {
    const run = startRun(loaded.lab, { ...scenario, params: { ...scenario.params, ...params } })
    run.advance({ time: (holds ?? breaks!).time, event: Infinity })
    return Object.values(loaded.lab.probes).map((probe) => probe.read(run.world, scenario.params, run.now))
  }
  expect(summarize(longer)).toEqual(summarize({}))
})

test.each([
  '$ etcd --election-timeout 5000\n',
  '$ etcd --name a \\\n  --election-timeout 5000\n',
  '$ etcd --election-timeout 5000\n2015/07/14 etcdserver started\n',
])('the command after the prompt in %j is read', async (text) => {
  expect((await loadImported('split-brain', text)).scenario.params).toMatchObject({ electionTimeout: 5000 })
})

test('a cluster of two is told that nothing replaces a stalled leader', async () => {
  const { breakingPoints } = await checkConfig('etcd --initial-cluster a=http://a:2380,b=http://b:2380')
  expect(breakingPoints).toMatchObject([{ status: 'inapplicable', text: expect.stringContaining('No write succeeds') }])
})

test.each([
  ['delay=8', { capacity: 9, waitingCalls: 4 }],
  ['nodelay', { capacity: 20, waitingCalls: 0 }],
])('with NGINX’s %s, the bucket follows only what API gateway exports', async (option, expected) => {
  const text = `limit_req_zone $binary_remote_addr zone=ip:1m rate=5r/s; upstream app { server x; server y; }
location / { limit_req zone=ip burst=12 ${option}; proxy_pass http://app; }`
  const { imports } = await importIntoLabs(labs, text)
  const [gateway, limiter] = imports.map(
    ({ lab, settings }): FileSettings => ({
      lab,
      params: { ...defaults(lab.params), ...settings },
      assumed: [],
      unread: [],
    }),
  ) as [FileSettings, FileSettings]
  const changed = { ...gateway, params: { ...gateway.params, addressRate: 100, addressBurst: 20 } }
  const { params } = followOwnSettings(changed, limiter, findTies(gateway, limiter), undefined)
  expect(params).toMatchObject({ refill: 100, longestWait: 0, ...expected })
})
