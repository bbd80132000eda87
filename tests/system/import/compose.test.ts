import { expect, test } from 'vitest'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { detectTopology } from '../../../src/system/import/detect.ts'
import { importSystem } from '../../../src/system/import/system.ts'
import { start } from '../run.ts'
import { record, span, toOtlp } from '../trace-files.ts'
import { imported, importTopology } from './imported.ts'

const compose = `services:
  web: { image: registry.example/web, ports: ["80:80"], depends_on: [api] }
  api: { image: registry.example/api, environment: { DB_HOST: db } }
  db: { image: postgres }
`
const read = (text: string) => imported(importTopology(text))

test('a published port gets the traffic, and dependencies and addresses become calls', async () => {
  const { calls, text, traffic } = await read(compose)
  expect({ calls, traffic }).toEqual({ calls: ['web>api', 'api>db'], traffic: ['web'] })
  expect(start(text).until(5000).read('successRate')).toBe(1)
})

test('long forms, merge keys and defaults are read, and what serves no requests is left out', async () => {
  const { calls, names, report, service, traffic } = await read(`x-base: &base
  image: registry.example/app
  deploy: { replicas: "\${COUNT:-3}", resources: { limits: { cpus: "0.5", memory: 1G } } }
services:
  web:
    <<: *base
    ports: [{ target: 80 }]
    depends_on: { api: { condition: service_healthy }, migrate: { condition: service_completed_successfully } }
  api: { <<: *base, ports: ["81:80"], environment: ["DB=Host=pg;Password=hunter2", THEME=web], depends_on: [jaeger] }
  main: { image: "postgres:17", container_name: pg, ports: ["5432:5432"] }
  migrate: { extends: api }
  debug: { image: busybox, profiles: [debug] }
  jaeger: { image: jaegertracing/jaeger, ports: ["16686:16686"] }
`)
  expect({ calls, names, traffic }).toEqual({
    calls: ['web>api', 'api>main'],
    names: ['web', 'api', 'main'],
    traffic: ['web'],
  })
  expect(service('api')).toMatchObject({ replicas: 3, cores: 0.5 })
  for (const part of ['migrate: Left out', 'debug: Left out', 'jaeger: Left out', 'limits.memory'])
    expect(report).toContain(part)
})

test('an override file adds to its base', async () => {
  const override = 'services:\n  api: { environment: [MODE=fast], scale: 2 }'
  const files = [compose, override].map((text, index) => ({ name: `${index}.yaml`, text }))
  const { calls, service } = await imported(importSystem(files))
  expect([calls, service('api').replicas]).toEqual([['web>api', 'api>db'], 2])
})

test.each([
  ['image: postgres', 'image: postgres, scale: many', 'The service db: “replicas” must be a number.'],
  ['image: postgres', 'extends: db', 'The service db extends itself.'],
  ['  db:', '\tdb:', 'Line 4 is not valid YAML'],
])('rejects %j written as %j', async (from, to, message) => {
  await expect(read(compose.replace(from, to))).rejects.toThrow(message)
})

test('a Compose file and a system file are told apart', () => {
  expect(detectTopology('services:\n  image: { replicas: 2 }\n  build: {}')).toBeUndefined()
  expect(parseSystem(compose).diagnostics).toMatchObject([
    { message: expect.stringContaining('This is a Compose file.') },
  ])
})

test('a gateway is the only entry point, although other services publish ports', async () => {
  const { report, traffic } = await read(`${compose}  api-gateway: { image: registry.example/edge, ports: ["81:80"] }`)
  expect(traffic).toEqual(['api-gateway'])
  expect(report).toContain('web: It is assumed to be behind another service')
})

test('log servers, broker consoles and setup jobs are left out, and simulated customers are traffic', async () => {
  const { names, traffic } = await read(`services:
  web: { image: app, depends_on: [tables, tables-init] }
  tables: { image: amazon/dynamodb-local, ports: ["8000:8000"] }
  tables-init: { image: app, depends_on: [tables] }
  logs: { image: datalust/seq, ports: ["5341:80"] }
  console: { image: cloudhut/kowl, ports: ["8080:8080"] }
  virtual-customer: { image: app, environment: { SHOP_URL: "http://web" } }
`)
  expect({ names, traffic }).toEqual({ names: ['web', 'tables'], traffic: ['web'] })
})

test('many services may share nested anchors', async () => {
  const services = Array.from({ length: 30 }, (_, index) => `  app${index}: { <<: *app, healthcheck: *check }\n`)
  const anchors =
    'x-check: &check { retries: 3 }\nx-app: &app { image: app, healthcheck: *check, labels: *check, x-a: *check }'
  expect((await read(`${anchors}\nservices:\n${services.join('')}`)).names).toHaveLength(30)
})

test('a default replaces a guess but no entered value, and a replaced value is reported with both', async () => {
  const current = `traffic: { to: web, rate: 5 }
services: { web: { replicas: 6 }, api: { replicas: 4 }, db: { replicas: 2, guessed: { replicas: 2 } } }`
  const { report, spec } = await imported(
    importTopology(compose.replace('environment:', 'scale: 3, environment:'), current),
  )
  expect(spec.services.map(({ replicas }) => replicas)).toEqual([6, 3, 1])
  expect(report).toContain('Kept in web, because the file gives no value: replicas (6).')
  expect(report).toContain('Replaced in api: replicas (was 4, now 3).')
})

test.each([
  ['postgres', '"postgres -c max_connections=15"', 12],
  ['postgres', '[--max-connections=50, -c, superuser_reserved_connections=5, -c, reserved_connections=2]', 43],
  ['postgres', '[postgres, -N, "40"]', 37],
  ['postgres', '"-c max_connections=15 -N40"', 37],
  ['postgres', '"pg_dump -U postgres -N 2024"', undefined],
  ['mysql', '[--max-connections=50]', 50],
])('%s with %s gives an ordinary user %s connections', async (image, command, limit) => {
  const { service } = await read(compose.replace('image: postgres', `image: ${image}, command: ${command}`))
  expect(service('db').maxConnections).toBe(limit)
})

test('what traces measure is not reported as assumed, together or in a later merge', async () => {
  const text = `services:
  gateway: { image: shop/gateway, ports: ["80:80"], depends_on: [a, b] }
  a: { image: shop/a, depends_on: [db] }
  b: { image: shop/b }
  db: { image: postgres }`
  const call = (from: string, to: string, at: number) =>
    span('client', `${from} GET`, at, 5, { tags: { 'peer.service': to } })
  const a = span('server', 'a item', 1, 10, { children: [call('a', 'db', 2)] })
  const traces = toOtlp(
    record(30, () => span('server', 'gateway home', 0, 30, { children: [a, call('gateway', 'b', 15)] })),
  )
  const together = await imported(importSystem([text, traces].map((own) => ({ name: '', text: own }))))
  const later = await imported(importTopology(text, (await read(traces)).text))
  for (const system of [together, later]) {
    expect(system.text + system.report).not.toMatch(/assumed from|A proxy sends|Removed the traffic/)
    expect(system.missing.filter((item) => item.startsWith('Connection pools'))).toHaveLength(1)
  }
  const alone = await read(text)
  expect(alone.report).toMatch(/Calls assumed from.*gateway: A proxy sends/s)
  expect((await imported(importTopology(traces, alone.text))).report).toContain('Removed the traffic')
})

test.each([
  'watchdog: { image: example/watchdog, depends_on: [web, db] }',
  'sentinel: { image: example/sentinel, depends_on: [web, db] }',
  'agent: { image: grafana/alloy, ports: ["12345"], depends_on: [web] }',
  'control: { image: example/control, ports: ["127.0.0.1:8888:8888"] }',
  'runtime: { image: daprio/daprd, depends_on: [web] }',
  'mesh: { image: envoyproxy/envoy, network_mode: "service:web", depends_on: [web] }',
  'jobs: { image: app, command: celery worker, ports: ["9100"], depends_on: [web] }',
])('the published port keeps its traffic beside %s', async (other) => {
  expect((await read(`${compose}  ${other}`)).traffic).toEqual(['web'])
})

test('waiting for a worker is no call to it, and a migration publishes nothing', async () => {
  const { calls, names, service } = await read(`services:
  site: { image: example/site, ports: ["80:80"], depends_on: [worker] }
  worker: { image: example/site, command: celery worker, depends_on: [rabbitmq] }
  rabbitmq: { image: rabbitmq }
  migrator: { image: example/site, command: ./migrate, depends_on: [rabbitmq] }`)
  expect([calls, names, service('site').publishes]).toEqual([[], ['site', 'worker'], ['worker-queue']])
})

test.each([
  ['python manage.py migrate', ['web>db']],
  ['sh -c "python manage.py migrate && gunicorn --workers 4 app"', ['web>api', 'api>db']],
])('the last step of %s decides whether it is a job', async (command, calls) => {
  expect((await read(compose.replace('environment:', `command: '${command}', environment:`))).calls).toEqual(calls)
})

test('a built service that another depends on outweighs its generic name', async () => {
  const text = compose.replace('image: registry.example/api', 'build: .').replaceAll('api', 'tenant-admin-server')
  expect((await read(text)).calls).toEqual(['web>tenant-admin-server', 'tenant-admin-server>db'])
})

test('labels give a proxy its backends, and addresses without a value are named and offered', async () => {
  const text = `services:
  edge: { image: traefik, ports: ["80:80"] }
  site:
    image: example/site
    depends_on: [edge]
    labels: ["traefik.http.routers.site.rule=PathPrefix(\`/\`)"]
    environment: ["DB_URL=postgres://\${DB_HOST}:5432/a", TAX_URL]
  db: { image: postgres }
  tax: { image: example/tax }`
  const { calls, missing, report, summary, traffic } = await read(text)
  expect([traffic, calls]).toEqual([['edge'], ['edge>site']])
  expect(summary).toMatch(/^Traffic reaches only 2 of 4 services/)
  expect(missing.join()).toMatch(/DB_HOST.*DB_URL, TAX_URL/)
  expect(report).toContain('not added: site → db, site → tax')
  const complete = await imported(
    importSystem([
      { name: '', text },
      { name: '.env', text: 'DB_HOST=db\nTAX_URL=http://tax' },
    ]),
  )
  expect(complete.calls).toEqual(['edge>site', 'site>db', 'site>tax'])
  expect(complete.summary + complete.missing.join()).not.toMatch(/reaches only|_URL|_HOST/)
})

test('a lone gateway is offered its likely backends as a route, and a service the database named after it', async () => {
  const text = `services:
  gateway: { build: ., ports: ["80"] }
  rooms: { build: . }
  guests: { build: . }
  rooms-mongo: { image: mongo }`
  const { offers } = (await read(text)).outline!
  expect(offers.map(({ from, to }) => `${from}>${to}`)).toEqual([
    'gateway>rooms',
    'gateway>guests',
    'rooms>rooms-mongo',
  ])
  for (const count of [1, 2]) {
    const { service } = await imported(
      importSystem([{ name: '', text }], { choices: { calls: offers.slice(0, count) } }),
    )
    expect(service('gateway').calls.filter(({ weight }) => weight)).toHaveLength(count)
  }
})

test('another command of the same image is not the entry point of a file without ports', async () => {
  const { calls, traffic } = await read(
    'services: { app: { image: app }, tidy: { image: app, command: tidy.sh, depends_on: [app] } }',
  )
  expect([traffic, calls]).toEqual([['app'], []])
})

test('a proxy without ports is in front of the services that register with it, which an empty variable does not', async () => {
  const { calls, traffic } = await read(`services:
  edge: { image: nginxproxy/nginx-proxy }
  shop: { image: shop, environment: [VIRTUAL_HOST=shop.example] }
  mail: { image: mail, environment: [VIRTUAL_HOST] }`)
  expect([traffic, calls]).toEqual([['edge'], ['edge>shop']])
})
