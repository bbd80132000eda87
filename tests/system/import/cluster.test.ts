import { expect, test } from 'vitest'
import { stringify } from 'yaml'
import { importSystem } from '../../../src/system/import/system.ts'
import { start } from '../run.ts'
import { imported, importTopology } from './imported.ts'

const object = (kind: string, name: string, spec: object) => ({ kind, metadata: { name }, spec })
const service = (name: string, type = 'ClusterIP') => object('Service', name, { type, selector: { app: name } })
const configMap = (data: object) => ({ kind: 'ConfigMap', metadata: { name: 'settings' }, data })
const env = (values: Record<string, string>) => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
})

function deployment(name: string, container: object = {}, replicas = 1) {
  const [app, version] = name.split(/-(?=v\d)/)
  const volumes = [{ name: 'files', configMap: { name: 'settings' } }]
  const spec = { containers: [{ name, image: `registry.example/${name}:1`, ...container }], volumes }
  return object('Deployment', name, { replicas, template: { metadata: { labels: { app, version } }, spec } })
}

const app = (name: string, container?: object) => [deployment(name, container), service(name)]
const web = (container: object) => [deployment('web', container), service('web', 'LoadBalancer')]
const read = (...objects: readonly (object | readonly object[])[]) =>
  imported(
    importTopology(
      objects
        .flat()
        .map((item) => stringify(item))
        .join('---\n'),
    ),
  )
const mounted = { volumeMounts: [{ name: 'files' }] }
const versions = (name: string) => [deployment(`${name}-v1`, {}, 3), deployment(`${name}-v2`), service(name)]
const callsCart = env({ CART_URL: 'http://cart' })

test.each([
  env({ DB_CONNECTION: 'Host=db;Username=app;Database=shop' }),
  env({ DB_CONNECTION: 'Server=tcp:db,1433;User Id=app' }),
  env({ DB_CONNECTION: 'Data Source=db;Initial Catalog=shop' }),
  env({ DSN: "dbname=shop host='db' port=5432" }),
  env({ DSN: 'app:secret@tcp(db:3306)/shop' }),
  env({ DB_NAME: 'db', DB_URL: 'postgres://$(DB_NAME):5432/shop' }),
  env({ JAVA_OPTS: '-Xmx128m -Dstore.url=http://db:8080' }),
  { args: ['--store-url=http://db:8080'] },
  { command: ['serve', '--store-host', 'db'] },
  mounted,
])('%j gives a call', async (container) => {
  const files = configMap({ 'default.conf': 'location /api { proxy_pass http://db:8080; }' })
  expect((await read(web(container), app('db'), files)).calls).toEqual(['web>db'])
})

test.each([
  env({ THEME: 'db' }),
  env({ DB_CONNECTION: 'Host=other;Database=db' }),
  env({ NO_PROXY: 'db:80' }),
  env({ DB_URL: 'postgres://$(DB_NAME)/shop', DB_NAME: 'db' }),
  { args: ['--theme', 'db'] },
  mounted,
])('%j gives no call', async (container) => {
  const files = configMap({ 'default.conf': '# proxy_pass http://db:8080;' })
  expect((await read(web(container), app('db'), files)).calls).toEqual([])
})

test('a reverse proxy routes each request to one backend', async () => {
  const files = configMap({
    conf: 'location /a { proxy_pass http://cart; }\nlocation /b { proxy_pass http://search; }',
  })
  const system = await read(web(mounted), app('cart'), app('search'), files)
  expect(system.service('web').calls.map(({ weight }) => weight)).toEqual([1, 1])
})

test('the versions behind a Service share its calls by replicas', async () => {
  const system = await read(
    web(env({ CART_URL: 'http://cart', ADS_URL: 'http://ads' })),
    versions('cart'),
    versions('ads'),
  )
  expect(
    Object.fromEntries(system.service('web').calls.map((call) => [call.to, call.weight ?? call.probability])),
  ).toEqual({
    'cart-v1': 3,
    'cart-v2': 1,
    'ads-v1': 0.75,
    'ads-v2': 0.25,
  })
})

test('a shared list of addresses gives the entry point’s calls, and the others are offered', async () => {
  const shared = { envFrom: [{ configMapRef: { name: 'settings' } }] }
  const list = configMap({ CART_ADDR: 'cart:80', SEARCH_ADDR: 'search:80' })
  const { calls, outline } = await read(web(shared), app('cart', shared), app('search', shared), list)
  expect(calls).toEqual(['web>cart', 'web>search'])
  expect(outline?.offers.map(({ from, to }) => `${from}>${to}`)).toEqual(['cart>search', 'search>cart'])
})

test.each(['otel-collector', 'sink'])('telemetry to %s is not in the request path', async (name) => {
  const { calls, report, traffic } = await read(
    web(env({ OTEL_EXPORTER_OTLP_ENDPOINT: `http://${name}:4317` })),
    app(name),
  )
  expect({ calls, traffic }).toEqual({ calls: [], traffic: ['web'] })
  expect(report).toContain('telemetry')
})

test.each(['traffic-bot', 'poller'])(
  'traffic goes neither to a database nor to %s, which has no Service',
  async (name) => {
    expect((await read(app('web'), app('db'), deployment(name, env({ WEB_HOST: 'web:80' })))).traffic).toEqual(['web'])
  },
)

test.each([{ limits: { cpu: '5m' } }, { requests: { cpu: '1m' } }, { requests: { cpu: '10m' } }])(
  'the resources %j run healthy',
  async (resources) => {
    const { report, text } = await read(web({ resources }))
    expect(report.includes('raised to 0.01 CPUs')).toBe('limits' in resources)
    expect(start(text).until(10_000).read('successRate')).toBe(1)
  },
)

test.each(['cart', 'cart.default.svc.cluster.local'])(
  'Istio gives the entry point and the policy for %s',
  async (host) => {
    const system = await read(
      app('web', callsCart),
      app('cart'),
      app('report'),
      object('VirtualService', 'web', {
        hosts: ['*'],
        gateways: ['public'],
        http: [{ route: [{ destination: { host: 'web' } }] }],
      }),
      object('VirtualService', 'cart', {
        hosts: [host],
        http: [{ route: [{ destination: { host } }], timeout: '2s', retries: { attempts: 2 } }],
      }),
    )
    expect(system.traffic).toEqual(['web'])
    expect(system.service('web').calls).toMatchObject([{ to: 'cart', timeout: 2000, retry: { attempts: 3 } }])
    expect(system.ignored.join()).not.toContain('VirtualService')
  },
)

test('Istio subsets divide calls by weight', async () => {
  const route = Object.entries({ v1: 90, v2: 10 }).map(([subset, weight]) => ({
    destination: { host: 'cart', subset },
    weight,
  }))
  const subsets = ['v1', 'v2'].map((name) => ({ name, labels: { version: name } }))
  const system = await read(
    web(callsCart),
    versions('cart'),
    object('VirtualService', 'cart', { hosts: ['cart'], http: [{ route }] }),
    object('DestinationRule', 'cart', { host: 'cart', subsets }),
  )
  expect(system.service('web').calls.map(({ to, weight }) => `${to} ${weight}`)).toEqual(['cart-v1 90', 'cart-v2 10'])
})

test('an HTTPRoute configures traffic under a Gateway, and calls under a Service', async () => {
  const route = (name: string, kind: string, request: string) =>
    object('HTTPRoute', name, {
      parentRefs: [{ kind, name }],
      rules: [{ backendRefs: [{ name }], timeouts: { request } }],
    })
  const system = await read(
    app('web', callsCart),
    app('cart'),
    route('web', 'Gateway', '5s'),
    route('cart', 'Service', '1s'),
  )
  expect(system.spec.traffic).toMatchObject([{ to: 'web', timeout: 5000 }])
  expect(system.service('web').calls).toMatchObject([{ to: 'cart', timeout: 1000 }])
})

test('the stable and canary Services of a Rollout are one service', async () => {
  const selector = { app: 'cart', 'rollouts-pod-template-hash': 'abc' }
  const hosts = ['stable', 'canary']
  const system = await read(
    web(callsCart),
    { ...deployment('cart'), kind: 'Rollout' },
    hosts.map((name) => object('Service', name, { selector })),
    object('VirtualService', 'cart', {
      hosts: ['cart'],
      http: [{ route: hosts.map((host) => ({ destination: { host }, weight: 50 })) }],
    }),
  )
  expect(system.calls).toEqual(['web>cart'])
})

test('a repeated object is one, and its last definition applies', async () => {
  const { names, report, service } = await read(app('tax'), app('tax'), deployment('tax', {}, 4))
  expect([names, service('tax').replicas]).toEqual([['tax'], 4])
  expect(report).toContain('kubectl apply: Deployment tax, Service tax')
  const files = [3, 2].map((replicas) => ({
    name: `${replicas}.yaml`,
    text: stringify(deployment('tax', {}, replicas)),
  }))
  expect((await imported(importSystem(files))).service('tax').replicas).toBe(2)
})

test('the same name in another namespace is another object, and a patch replaces none', async () => {
  const tax = deployment('tax', {}, 2)
  expect((await read(tax, { ...tax, metadata: { name: 'tax', namespace: 'eu' } })).names).toHaveLength(2)
  const { report, service } = await read({ ...tax, spec: { ...tax.spec, selector: {} } }, deployment('tax', {}, 9))
  expect([service('tax').replicas, report]).toEqual([2, expect.stringContaining('Patches were not applied')])
})

test.each([
  'tax.<NS>:80',
  'tax.$(POD_NAMESPACE).svc.cluster.local',
  'http://tax.__NAMESPACE__/v1',
  'tax.$(ENV).svc:80',
])('the placeholder in %s is read as the caller’s namespace', async (address) => {
  const { calls, report } = await read(web(env({ TAX_ADDR: address })), app('tax'))
  expect([calls, report]).toEqual([['web>tax'], expect.stringContaining('placeholder in TAX_ADDR')])
})

test('an absent ConfigMap and an address in a Secret are named', async () => {
  const secret = { name: 'TAX_URL', valueFrom: { secretKeyRef: { name: 'urls', key: 'tax' } } }
  const { missing, outline } = await read(
    web({ envFrom: [{ configMapRef: { name: 'links' } }], env: [secret] }),
    app('tax'),
  )
  expect(missing.join()).toMatch(/ConfigMap links.*TAX_URL/)
  expect(outline!.offers).toMatchObject([{ from: 'web', to: 'tax' }])
})

test('an address outweighs a generic name', async () => {
  const { names } = await read(web(env({ PDF_URL: 'http://pdf-exporter' })), app('pdf-exporter'), app('jmx-exporter'))
  expect(names).toEqual(['web', 'pdf-exporter'])
})

test('the import says which kind of balancing it assumes', async () => {
  expect((await read(web(callsCart), app('cart'))).report).toMatch(/balanced per request.*balancePer: connection/)
})
