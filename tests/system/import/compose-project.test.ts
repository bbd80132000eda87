// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are Compose's variables
import { expect, test } from 'vitest'
import { importSystem } from '../../../src/system/import/system.ts'
import { imported } from './imported.ts'

const read = (files: Readonly<Record<string, string>>) =>
  imported(importSystem(Object.entries(files).map(([name, text]) => ({ name, text }))))

const base = `services:
  web: { build: ., ports: ["80"], depends_on: [api], environment: [DEBUG_HOST=debug] }
  api: { build: ., deploy: { replicas: 1, resources: { limits: { cpus: "0.5" } } } }
  debug: { build: . }`
const prod = `services:
  web: { image: shop/web }
  api: { image: shop/api, deploy: { replicas: 8, resources: { limits: { cpus: "2" } } } }
  debug: { image: shop/debug }
  cache: { image: redis }`

test.each([
  [{ 'base.yaml': base, 'prod.yaml': prod }, 8, 2, 'base.yaml, then prod.yaml'],
  [{ 'prod.yaml': prod, 'base.yaml': base }, 1, 0.5, 'prod.yaml, then base.yaml'],
  [{ 'compose.prod.yaml': prod, 'compose.yaml': base }, 8, 2, 'compose.yaml, then compose.prod.yaml'],
])('later files override earlier ones, and a variant its base (%#)', async (files, replicas, cores, order) => {
  const { report, service } = await read(files)
  expect(service('api')).toMatchObject({ replicas, cores })
  expect(report).toContain(order)
})

test.each([
  ['web: { depends_on: !reset [] }', ['web>debug']],
  ['web: { depends_on: { api: !reset null } }', ['web>debug']],
  ['web: { environment: !override { MODE: fast } }', ['web>api']],
  ['web: { environment: { DEBUG_HOST: !reset null } }', ['web>api']],
  ['web: { environment: [DEBUG_HOST] }', ['web>api']],
  ['web: !override { build: ., ports: ["80"] }', []],
  ['web: { environment: !override { DEBUG_HOST: !reset debug } }', ['web>debug', 'web>api']],
  ['debug: !reset null', ['web>api']],
])('the override %s leaves the calls %j', async (override, calls) => {
  expect((await read({ 'a.yaml': base, 'b.yaml': `services:\n  ${override}` })).calls).toEqual(calls)
})

test.each([
  ['${H-pool}', '', 'pool'],
  ['${H-pool}', 'H=', undefined],
  ['${H:-pool}', 'H=', 'pool'],
  ['${H:-${G:-pool}}', 'G=db', 'db'],
  ['${H:+pool}', 'H=db', 'pool'],
  ['${H+pool}', '', undefined],
  ['${H:?required}', 'export H = "db" # main\r\n', 'db'],
  ['$H', 'G=d # first\nH=${G}b', 'db'],
  ['$H', "G=db\nH='$G'", undefined],
  ['$$H', 'H=db', undefined],
])('%s with the variables %j is %s', async (value, variables, host) => {
  const { calls } = await read({
    'compose.yaml':
      `services: { web: { build: ., environment: { DB_HOST: "${value}" } }, ` +
      'pool: { build: . }, db: { image: mysql } }',
    '.env': variables,
  })
  expect(calls).toEqual(host ? [`web>${host}`] : [])
})

test('included, extended, environment and proxy files are read, or named if they are absent', async () => {
  const main = {
    'compose.yaml': `include: [data/stores.yaml]
services:
  edge: { image: nginx, ports: ["80"], volumes: ["./site.conf:/etc/nginx/nginx.conf:ro"] }
  web: { extends: { file: common.yaml, service: template }, env_file: web.env }`,
  }
  const { calls, names, service, text } = await read({
    ...main,
    'common.yaml': 'services: { template: { image: app, scale: 3 } }',
    'stores.yaml': 'services: { db: { image: postgres, profiles: [data] } }',
    'web.env': 'DB_URL=postgres://app:hunter2@db/shop',
    'site.conf': 'location / { proxy_pass http://web:8000; }',
    '.env': 'COMPOSE_PROFILES=data',
  })
  expect([names, calls, service('web').replicas]).toEqual([['db', 'edge', 'web'], ['edge>web', 'web>db'], 3])
  expect(text).not.toContain('hunter2')
  expect((await read(main)).missing.join()).toMatch(/data\/stores.yaml, common.yaml, web.env.*site.conf/)
})

test.each([
  [{ 'a.yaml': 'include: [b.yaml]', 'b.yaml': 'include: [a.yaml]' }, 'form a cycle'],
  [{ 'a.yaml': base, 'b.yaml': 'services:\n\tweb: {}' }, 'b.yaml: Line 2'],
  [{ '.env': 'A=1' }, 'together with its Compose file'],
])('a project that cannot be read gets its cause (%#)', async (files, message) => {
  await expect(read(files)).rejects.toThrow(message)
})

test('a base file keeps its services when its override extends one of them', async () => {
  const override = 'services:\n  copy: { extends: { file: compose.yaml, service: api } }'
  expect((await read({ 'compose.yaml': base, 'compose.prod.yaml': override })).names).toEqual([
    'web',
    'api',
    'debug',
    'copy',
  ])
})

test('lines may end with CR, and a file of variables may have its extension in capitals', async () => {
  const text = base.replace('=debug', '').replaceAll('\n', '\r')
  expect((await read({ 'compose.yaml': text, 'prod.ENV': 'DEBUG_HOST=debug\r' })).calls).toEqual([
    'web>debug',
    'web>api',
  ])
})

test.each([
  ['the project’s variable', 'TARGET=primary', 'web>primary'],
  ['an earlier line if the project lacks the variable', 'OTHER=1', 'web>standby'],
])('a reference in an env_file reads %s', async (_, project, call) => {
  const { calls } = await read({
    'compose.yaml': `services:
  web: { build: ., ports: ["80"], env_file: web.env, environment: { TARGET: none } }
  primary: { image: postgres }
  standby: { image: postgres }`,
    'web.env': 'TARGET=standby\nDB_URL=postgres://$TARGET/shop',
    '.env': project,
  })
  expect(calls).toEqual([call])
})
