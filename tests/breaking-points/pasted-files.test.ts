// A pasted file gets exact limits for each of its entries, and no number that rests on an assumed one.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { checkConfig, importConfig } from '../../src/api/index.ts'

const FOLDER = 'tests/breaking-points/files'
const read = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8')

async function check(text: string, options = {}) {
  const { breakingPoints } = await checkConfig(text, options)
  return breakingPoints.map((point) => ({ ...point, text: point.text.replaceAll(/\s/g, ' ') }))
}
const find = async (name: string, key: string, options = {}) =>
  (await check(read(name), options)).filter((point) => point.key === key)

test.each(readdirSync(FOLDER).filter((name) => name !== 'elided-twice.yaml'))(
  'no result for %s rests on an assumed number',
  async (name) => {
    const { breakingPoints, labs } = await checkConfig(read(name))
    for (const { decidedBy, dependsOn, lab } of breakingPoints) {
      const { assumed = {} } = labs.find((each) => each.lab === lab) ?? {}
      expect(Object.keys({ ...decidedBy, ...dependsOn }).filter((key) => key in assumed)).toEqual([])
    }
  },
)

test('a start is asked about once, with the range in which the probe kills it', async () => {
  expect(await find('shop.yaml', 'slowStart')).toMatchObject([
    {
      entry: 'shop',
      limit: { safe: 30_000, fatal: 40_000 },
      text: expect.stringContaining('a delay of 10 s, then 3 failures'),
    },
  ])
})

test('a start is asked about once if a container is not named like its workload', async () => {
  const results = await check(read('shop.yaml').replace('- name: shop', '- name: app'))
  expect(results.filter(({ key }) => key === 'slowStart')).toMatchObject([{ lab: 'health-checks', entry: 'app' }])
})

test('a result that needs a capacity has no number until the user gives one', async () => {
  expect(await find('shop.yaml', 'lastingLoad')).toMatchObject([
    { status: 'blocked', blockedBy: ['capacity'], holds: null },
  ])
  const [answered] = await find('shop.yaml', 'lastingLoad', { set: { capacity: 10 } })
  expect(answered.holds.value).toBeLessThanOrEqual(12 * 10)
  expect(answered.breaks.value).toBeGreaterThanOrEqual(12 * 10)
})

test.each([
  ['breaker-and-retry.yml', 'outage', 'arrivalRate'],
  ['memory-hpa.yaml', 'lastingLoad', 'memoryAtRest'],
  ['breaker-per-request.cs', 'failedCalls', 'failuresToOpen'],
])('%s withholds %s, and asks for %s', async (name, key, setting) => {
  expect(await find(name, key)).toMatchObject([
    { holds: null, breaks: null, blockedBy: expect.arrayContaining([setting]) },
  ])
})

test.each([
  [
    'new CircuitBreaker(call, { resetTimeout: 9000, timeout: Number(process.env.T) || 3000 })',
    'slowCalls',
    'callTimeout',
  ],
  [`resilience4j.circuitbreaker.instances.a.failureRateThreshold: \${RATE:25}`, 'failedCalls', 'failureRateToOpen'],
  ['SET job owner NX PX 60000', 'pause', 'workTime'],
])('a formula does not use the assumed value of %j', async (text, key, setting) => {
  const point = (await check(text)).find((each) => each.key === key)
  expect(point).toMatchObject({ status: 'blocked', blockedBy: [setting] })
  expect(point).not.toHaveProperty('limit')
})

test('each location has its own limit, unless one is chosen', async () => {
  const limits = async (options = {}) =>
    (await find('two-limits.conf', 'burst', options)).map(({ entry, limit }) => [entry, limit.safe])
  const signIn = ['zone signin in location /signin', 3]
  expect(await limits()).toEqual([['zone pages in location /', 41], signIn])
  expect(await limits({ name: signIn[0] })).toEqual([signIn])
})

test('each of many workloads has its own limit', async () => {
  const delays = Array.from({ length: 12 }, (_, index) => index + 1)
  const text = delays.map((delay) =>
    read('shop.yaml').replaceAll('shop', `shop-${delay}`).replace('Seconds: 10', `Seconds: ${delay}`),
  )
  const starts = (await check(text.join('---\n'))).filter(({ key }) => key === 'slowStart')
  expect(starts.map(({ entry, limit }) => [entry, limit.safe])).toEqual(
    delays.map((delay) => [`shop-${delay}`, 1000 * delay + 20_000]),
  )
})

test.each([
  ['replicas-and-hpa.yaml', 'keeps 5 to 12 pods, but the workload has replicas: 2'],
  ['breaker-per-request.cs', 'each request builds a new breaker'],
  ['no-time-to-retry.conf', 'only 1 of 4 attempts is made'],
  ['nginx-poison.conf', 'no live upstreams'],
  ['probe-grace.yaml', 'Without a readiness probe'],
])('the first result for %s is its problem', async (name, phrase) => {
  expect((await check(read(name)))[0]).toMatchObject({ isProblem: true, text: expect.stringContaining(phrase) })
})

test('a breaker that is built once is no problem', async () => {
  const results = await check(read('breaker-per-request.cs').replace('request => ', ''))
  expect(results.find(({ key }) => key === 'failedCalls')).toMatchObject({ limit: { safe: 3, fatal: 4 } })
})

test('a missing pre-stop delay states its condition', async () => {
  expect((await find('no-prestop.yaml', 'endpointLag'))[0].text).toContain('If the process then stops serving')
})

test('the shorter of a timeout and a slow-call threshold decides', async () => {
  const [{ decidedBy, limit }] = await find('wrong-setting.yml', 'slowCalls')
  expect([decidedBy, limit]).toEqual([{ callTimeout: 2000 }, { safe: 2000, fatal: 2000 }])
})

test('a timeout of hours is a timeout', async () => {
  expect(await find('long-timeout.conf', 'slowResponse')).toMatchObject([{ limit: { safe: 3 * 3_600_000 } }])
})

test('a text with elisions gets only its probe’s limit, or the line that cannot be read', async () => {
  expect((await check(read('elided.yaml'))).filter(({ status }) => status === 'searched')).toMatchObject([
    { key: 'slowResponse' },
  ])
  await expect(check(read('elided-twice.yaml'))).rejects.toThrow('Line 4')
})

test('a liveness probe’s own grace period overrides the pod’s', async () => {
  const text = read('probe-grace.yaml').replace(
    '      containers:',
    '      terminationGracePeriodSeconds: 60\n      containers:',
  )
  expect((await importConfig({ lab: 'health-checks' }, text)).settings).toMatchObject({ grace: 5000 })
})

test.each([
  ['VirtualService', '{ http: [{ fault: { delay: { fixedDelay: 2s } }, timeout: 500ms }] }', 'callTimeout'],
  ['DestinationRule', '{ trafficPolicy: { outlierDetection: { http: { maxEjectionPercent: 100 } } } }', 'mostEjected'],
])('an Istio %s with a part that could change its limits gets none', async (kind, spec, setting) => {
  const results = await check(`apiVersion: networking.istio.io/v1\nkind: ${kind}\nspec: ${spec}\n`)
  expect(results.filter(({ isProblem, limit }) => isProblem || limit)).toEqual([])
  expect(results.flatMap(({ blockedBy }) => blockedBy ?? [])).toContain(setting)
})

test.each([
  ['api-gateway', 'nginx-poison.conf', 'An error on a reused upstream connection costs no try'],
  ['health-checks', 'shop.yaml', 'Kubernetes gives a killed process 30 s to exit'],
])('an import of %s from %s says where the real program differs', async (lab, name, notice) => {
  expect((await importConfig({ lab }, read(name))).warnings.join(' ')).toContain(notice)
})

test.each([
  ['proxy_next_upstream error timeout http_502 http_503;', 'does not count a 500'],
  ['proxy_next_upstream error timeout http_500; proxy_next_upstream_tries 1;', 'counts only a 500 that it retries'],
  ['proxy_next_upstream error timeout http_500;', 'An ejection takes 3 errors'],
])('NGINX with “%s” says whether a 500 ejects a server', async (directives, sentence) => {
  const servers = 'server 10.0.0.1 max_fails=3; server 10.0.0.2 max_fails=3;'
  const results = await check(
    `upstream app { ${servers} } server { location / { ${directives} proxy_pass http://app; } }`,
  )
  expect(results.find(({ key }) => key === 'failingBackend')?.text).toContain(sentence)
})
