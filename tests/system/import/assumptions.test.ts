import { describe, expect, test } from 'vitest'
import { describeGuess, findGuessesBehind } from '../../../src/system/format/assumptions.ts'
import { listGuesses, settleGuesses } from '../../../src/system/format/guesses.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { rankQuestions } from '../../../src/system/format/questions.ts'
import { importSystem } from '../../../src/system/import/system.ts'
import { start } from '../run.ts'
import { imported, importTopology } from './imported.ts'

const read = (files: Readonly<Record<string, string>>, isInFolder = true) =>
  imported(importSystem(Object.entries(files).map(([name, text]) => ({ name, text, isInFolder }))))

const compose = (...services: readonly string[]) => ({ 'compose.yaml': `services:\n  ${services.join('\n  ')}` })

const successWithout = (text: string, service: string): number =>
  start(text, { acts: [{ at: 0, do: `${service}.crash` }] })
    .until(10_000)
    .read('successRate')

function workload(
  name: string,
  { env = {}, image = 'app', namespace = '', replicas = 1, service = name } = {},
): string {
  const place = namespace ? { namespace } : {}
  const containers = [{ image, env: Object.entries(env).map(([key, value]) => ({ name: key, value })) }]
  const template = { metadata: { labels: { app: name } }, spec: { containers } }
  return [
    { kind: 'Deployment', metadata: { name, ...place }, spec: { replicas, template } },
    { kind: 'Service', metadata: { name: service, ...place }, spec: { selector: { app: name } } },
  ]
    .map(
      ({ kind, metadata, spec }) =>
        `---\nkind: ${kind}\nmetadata: ${JSON.stringify(metadata)}\nspec: ${JSON.stringify(spec)}\n`,
    )
    .join('')
}

describe('assumptions about calls', () => {
  const shop = compose(
    'edge: { image: nginx, ports: ["80:80"], depends_on: [web] }',
    'web: { build: ., depends_on: [ads, pdf, search, cart, checkout, flags] }',
    'checkout: { build: ., depends_on: [payment, mail, flags] }',
    'cart: { build: ., depends_on: [flags] }',
    ...['ads', 'pdf', 'search', 'payment', 'mail', 'flags'].map((name) => `${name}: { build: . }`),
  )

  test('they are guesses with a notice, except that a proxy needs its backend', async () => {
    const { missing, service } = await read(shop)
    expect(service('web').calls[0]!.guessed).toEqual(['optional', 'probability', 'timeout'])
    expect(service('edge').calls[0]!.guessed).toEqual(['timeout'])
    expect(missing.join()).toContain('guesses that every request makes each call')
  })

  test('what a later file states is no longer a guess', async () => {
    const { service } = await imported(importTopology('graph LR\nweb -.-> ads', (await read(shop)).text))
    expect(service('web').calls[0]).toMatchObject({ optional: true, guessed: ['probability', 'timeout'] })
  })

  test.each([
    ['Optional', 'false', 0],
    ['Probability', '10%', 0.9],
    ['Optional', 'true', 1],
  ])('the answer %s: %s settles the guess and decides the harm', async (label, value, success) => {
    const id = `web → pdf: ${label}`
    const { text } = settleGuesses((await read(shop)).text, new Map([[id, value]])) as { text: string }
    expect(listGuesses(text).map((guess) => guess.id)).not.toContain(id)
    expect(successWithout(text, 'pdf')).toBeCloseTo(success, 1)
  })

  test('a finding rests on the guesses along its path, until they are replaced', async () => {
    const { spec } = await read(shop)
    const behind = (fault: string, params = {}, bottleneck?: string) =>
      findGuessesBehind(spec, params, fault, bottleneck).map(describeGuess)
    expect(behind('payment.errors', { 'web.calls.checkout.probability': 0.1 })).toEqual([
      'the call checkout → payment is required',
      'the call checkout → payment is made on every request',
      'the call web → checkout is required',
    ])
    expect(behind('edge.errors')).toEqual([])
    expect(behind('edge.calls.web.cut')).toEqual(['the call edge → web has no timeout'])
    expect(behind('spike', {}, 'web').filter((clause) => /workers|rate/.test(clause))).toEqual([
      'web has 64 workers',
      'the request rate of the traffic to edge is 20 per second',
    ])
  })

  test('the first questions are about what many findings or callers share', async () => {
    const { spec, text } = await read(shop)
    const questions = rankQuestions(spec)
    expect(questions.map(({ kind }) => kind)).toEqual([...Array(5).fill('dependency'), 'traffic'])
    expect(questions.slice(0, 2).map(({ subject }) => subject)).toEqual(['checkout', 'flags'])
    const answered = settleGuesses(text, new Map([['web → checkout: Optional', 'true']])) as { text: string }
    expect(
      rankQuestions(parseSystem(answered.text).spec!)
        .map(({ subject }) => subject)
        .join(),
    ).not.toMatch(/checkout|payment/)
  })
})

describe('proxies', () => {
  const backends = ['site: { build: . }', 'minio: { image: minio/minio }', 'search: { image: elasticsearch }']

  test.each([
    ['shopapigateway', 0.5],
    ['Shop.ApiGw', 0.5],
    ['gateway-service', 0.5],
    ['reverseproxy', 0.5],
    ['payment-gateway', 0],
  ])('with one of two services behind %s crashed, %d of the requests succeed', async (name, success) => {
    const { text } = await read(
      compose(
        `${name}: { build: ., ports: ["80:80"], depends_on: [rooms, guests] }`,
        'rooms: { build: a }',
        'guests: { build: b }',
      ),
    )
    expect(Math.abs(successWithout(text, 'rooms') - success)).toBeLessThan(0.1)
  })

  test.each([
    [
      'image: nginx',
      'conf/site.conf',
      'location / { proxy_pass http://site; } location /f/ { proxy_pass http://minio:9000; }',
      'minio',
    ],
    [
      'build: .',
      'conf/site.conf',
      'upstream a { server site; } upstream b { server search:9200; } # server minio;',
      'search',
    ],
    ['image: nginx', 'conf', 'fastcgi_pass site:9000;\nproxy_pass http://search:9200;', 'search'],
    ['image: caddy', 'conf/site.conf', 'reverse_proxy site\nreverse_proxy /find/* search:9200', 'search'],
  ])('with %s and %s mounted, every target is a route: %s', async (origin, mount, conf, store) => {
    const target = mount === 'conf' ? 'conf.d' : 'a.conf'
    const edge = `edge: { ${origin}, ports: ["80:80"], volumes: ["./${mount}:/etc/nginx/${target}"] }`
    const { service, spec } = await read({ ...compose(edge, ...backends), 'conf/site.conf': conf })
    expect(Object.fromEntries(service('edge').calls.map(({ to, weight }) => [to, weight]))).toEqual({
      site: 1,
      [store]: conf.includes('location / ') ? 0.25 : 1,
    })
    expect(rankQuestions(spec)[0]).toMatchObject({ kind: 'route', subject: 'edge' })
  })

  test('without its configuration, a proxy routes to a file store and only waits for a database', async () => {
    const edge = 'edge: { image: nginx, ports: ["80:80"], depends_on: [site, minio, search] }'
    const { service } = await read(compose(edge, ...backends))
    expect(service('edge').calls).toMatchObject([
      { to: 'site', weight: 1 },
      { to: 'minio', weight: 1 },
    ])
  })
})

test.each([
  ['dd-agent', 'datadog/agent', 'DD_AGENT_HOST'],
  ['infra', 'newrelic/infrastructure:latest', 'NOTE'],
  ['relay', 'example/relay', 'OTEL_EXPORTER_OTLP_ENDPOINT'],
])('the monitoring agent %s is left out of Compose files and manifests', async (name, image, key) => {
  const files = compose(
    `edge: { image: nginx, ports: ["80:80"], depends_on: [site, ${name}] }`,
    `site: { build: ., environment: [${key}=${name}] }`,
    `${name}: { image: "${image}" }`,
  )
  expect(await read(files)).toMatchObject({
    names: ['edge', 'site'],
    report: expect.stringContaining(`${name}: Left out`),
  })
  const manifests = workload('site', { env: { [key]: name } }) + workload(name, { image })
  expect((await read({ 'app.yaml': manifests })).names).toEqual(['site'])
})

describe('a system that is described twice', () => {
  const local = compose('site: { build: ., ports: ["80:80"], depends_on: [db] }', 'db: { image: postgres }')
  const cluster = (namespace = '', replicas = 3): string =>
    workload('site', { env: { DB_HOST: 'site-postgres' }, namespace }) +
    workload('site-postgres', { namespace, replicas })

  test.each([
    [{ ...local, 'k8s/app.yaml': cluster() }, 'describes the system twice. The import uses the manifests'],
    [{ 'dev/app.yaml': cluster('dev', 1), 'prod/app.yaml': cluster('prod') }, 'uses prod and leaves out dev'],
    [{ 'a.yaml': cluster('', 1), 'b.yaml': cluster().replaceAll('Deployment', 'StatefulSet') }, 'has the same name'],
    [{ 'app.yaml': cluster(), 'docs/a.mmd': 'graph LR\nFrontend --> Storage' }, 'docs/a.mmd was left out'],
  ])('folder %# is imported once', async (files, notice) => {
    const { calls, report, spec } = await read(files)
    expect(spec.services).toMatchObject([{ name: 'site' }, { name: 'site-postgres', replicas: 3 }])
    expect(calls).toEqual(['site>site-postgres'])
    expect(report).toContain(notice)
  })

  test('the Compose file is used if the manifests show no calls', async () => {
    expect((await read({ ...local, 'app.yaml': workload('shop-site') })).names).toEqual(['site', 'db'])
  })

  test('files that were chosen one by one are merged, with a warning', async () => {
    const { report } = await read({ ...local, 'app.yaml': cluster() }, false)
    expect(report).toContain('only the Compose file has db, and only the manifests have site-postgres')
  })
})

test('addresses in two namespaces are reported until the manifests declare them', async () => {
  const files = (front: string, back: string) => ({
    'door.yaml': workload('door', { env: { A_URL: 'http://shop.front', B_URL: 'http://shop.back' } }),
    'front.yaml': workload('pages', { service: 'shop', namespace: front }),
    'back.yaml': workload('stock', { service: 'shop', namespace: back }),
  })
  expect((await read(files('', ''))).missing[0]).toContain('shop.front, shop.back name 2 namespaces')
  const { calls, missing } = await read(files('front', 'back'))
  expect(calls).toEqual(['door>pages', 'door>stock'])
  expect(missing.join()).not.toContain('Namespaces')
})

test('an unset variable asks for the .env file only if there is none', async () => {
  const files = compose('site: { image: site, environment: [DB_HOST=$DB] }')
  expect((await read(files)).missing[0]).toMatch(/DB\. Add the \.env file\.$/)
  expect((await read({ ...files, '.env': 'OTHER=1' })).missing[0]).toMatch(/DB\. Set them in \.env\.$/)
})

test.each(['patches:\n- web.yml', 'patches:\n  - path: ./web.yml', 'patchesStrategicMerge: ["web.yml"]'])(
  'a Kustomize patch in a folder is named, and does not replace its base: %j',
  async (patches) => {
    const head = 'kind: Deployment\nmetadata: { name: web }\n'
    const { notices, text } = await read({
      'app/base/web.yml': `${head}spec: { replicas: 3, template: { spec: { containers: [{}] } } }`,
      'app/overlay/kustomization.yml': `${patches}\nresources:\n- ../base/web.yml`,
      'app/overlay/web.yml': `${head}spec: { minReadySeconds: 5 }`,
    })
    expect(text).toContain('replicas: 3')
    expect(notices.join('\n')).toMatch(/not read: .*overlay\/web.yml.*Kustomize/)
  },
)
