import { expect, test } from 'vitest'
import {
  addService,
  addTraffic,
  removeCall,
  removeOperation,
  removeService,
  removeTraffic,
  removeValue,
  renameService,
  setValue,
} from '../../../src/system/format/edit.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { applyParams, listSettings } from '../../../src/system/format/settings.ts'
import type { SystemSpec } from '../../../src/system/format/types.ts'
import { pathOf, writeParams } from '../../../src/system/format/write.ts'

const shop = `# The shop
traffic: { to: web, rate: 200 }   # peak
services:
  # The front end
  web:
    workers: 64      # threads
    rateLimit: { rate: 400 }
    calls:
      orders: { timeout: 1s, cache: { ttl: 5s } } # slow
      db:
  orders:
    calls: [db] # required
  db: # PostgreSQL
faults:
  - { at: 5s, service: db, slow: 10 }
  - { at: 6s, service: web, cut: db }
  - { at: 7s, service: web, flush: orders }
`

function parse(text: string): SystemSpec {
  const { spec, diagnostics } = parseSystem(text)
  expect(diagnostics, text).toEqual([])
  return spec!
}

const commentsOf = (text: string): readonly string[] => [...text.matchAll(/#.*/g)].map(String).sort()
const callsOf = (text: string): readonly string[] =>
  parse(text).services.flatMap(({ name, calls }) => calls.map(({ to }) => `${name}>${to}`))
const always = (): boolean => true

test('changing a declared value leaves every other character as it is', () => {
  expect(writeParams(shop, { 'web.workers': 8, 'web.calls.orders.timeout': 250 }, always)).toBe(
    shop.replace('64', '8').replace('timeout: 1s', 'timeout: 250ms'),
  )
})

test('every setting can be written, and changes nothing else', () => {
  const spec = parse(shop)
  for (const { key, field, value } of listSettings(spec)) {
    if (key.endsWith('variation')) continue
    const other = field.kind === 'choice' ? Object.keys(field.options)[1]! : field.kind === 'switch' ? !value : 1
    const params = { [key]: other }
    const text = writeParams(shop, params, always)
    expect(listSettings(parse(text)), key).toEqual(listSettings(applyParams(spec, params)))
    expect(commentsOf(text), key).toEqual(commentsOf(shop))
  }
})

test('a setting that has lost its effect is removed', () => {
  const text = 'traffic: { to: a, rate: 1 }\nservices:\n  a: { distribution: pareto, variation: 3 }\n'
  const edited = writeParams(text, { 'a.distribution': 'constant' }, (key) => key !== 'a.variation')
  expect(parse(edited).services[0]?.distribution).toBe('constant')
})

test.each(['store', '007', 'true', 'null', '__proto__', 'end', '-', '注文'])('a service can be named %s', (name) => {
  const renamed = renameService(shop, 'db', name)
  expect(callsOf(renamed)).toEqual(['web>orders', `web>${name}`, `orders>${name}`])
  expect(parse(renamed).faults.slice(0, 2)).toMatchObject([{ service: name }, { callee: name }])
  expect(commentsOf(renamed)).toEqual(commentsOf(shop))
  expect(parse(renameService(renamed, name, 'db'))).toEqual(parse(shop))
  const added = setValue(addService(shop, name, { workers: 2 }), pathOf(`orders.calls.${name}`), {})
  expect(callsOf(added)).toContain(`orders>${name}`)
  expect(parse(removeService(added, name))).toEqual(parse(shop))
})

test('removing a part also removes what refers to it', () => {
  const kindsOf = (text: string): readonly string[] => parse(text).faults.map(({ kind }) => kind)
  expect(callsOf(removeService(shop, 'db'))).toEqual(['web>orders'])
  expect(kindsOf(removeService(shop, 'db'))).toEqual(['flush'])
  expect(kindsOf(removeCall(shop, { service: 'web', list: 'calls', name: 'db' }))).toEqual(['slow', 'flush'])
  expect(callsOf(removeCall(shop, { service: 'orders', list: 'calls', name: 'db' }))).toEqual(['web>orders', 'web>db'])
  expect(kindsOf(removeValue(shop, pathOf('web.calls.orders.cache')))).toEqual(['slow', 'cut'])
})

test('traffic sources are added, changed and removed by index', () => {
  const both = writeParams(addTraffic(shop, { to: 'db', rate: 5 }), { 'traffic.1.rate': 7 }, always)
  expect(parse(both).traffic.map(({ rate }) => rate)).toEqual([200, 7])
  expect(commentsOf(both)).toEqual(commentsOf(shop))
  expect(parse(removeTraffic(both, 0)).traffic).toMatchObject([{ to: 'db', rate: 7 }])
})

test.each(['a', 'b'])('editing %s does not change a service that shares its settings by alias', (name) => {
  const text = 'traffic: { to: a, rate: 1 }\nservices:\n  a: &small { workers: 2 }\n  b: *small\n'
  const { services } = parse(setValue(text, pathOf(`${name}.workers`), 9))
  expect(services.map(({ workers }) => workers)).toEqual(name === 'a' ? [9, 2] : [2, 9])
})

const withOperations = `traffic: [{ to: web, operation: buy, rate: 1 }, { to: web, rate: 1 }]
services:
  web:
    operations:
      buy: { calls: { db: {}, save: { to: db, operation: write } }, route: [pay] }
  db: { operations: { write: {} } }
  pay: {}
faults:
  - { at: 1s, service: web, cut: save }
  - { at: 1s, service: db, operation: write, slow: 2 }
  - { at: 1s, service: web, operation: buy, spike: 2 }
`

test.each([
  ['renaming a service', renameService(withOperations, 'db', 'store'), 'store store:write pay', 'cut slow spike'],
  ['removing a service', removeService(withOperations, 'db'), 'pay', 'spike'],
  ['removing an operation', removeOperation(withOperations, 'db', 'write'), 'db db pay', 'cut spike'],
  ['removing a source', removeTraffic(withOperations, 0), 'db db:write pay', 'cut slow'],
  [
    'removing a call',
    removeCall(withOperations, { service: 'web', operation: 'buy', list: 'calls', name: 'save' }),
    'db pay',
    'slow spike',
  ],
])('%s updates the calls and faults of operations', (_, text, calls, faults) => {
  const spec = parseSystem(text).spec!
  const targets = spec.services[0]!.operations![0]!.calls.map(({ operation, to }) =>
    operation ? `${to}:${operation}` : to,
  )
  expect([targets.join(' '), spec.faults.map(({ kind }) => kind).join(' ')]).toEqual([calls, faults])
})

test('a service keeps its kind under another name, and an unknown kind is an error', () => {
  const text = 'traffic: { to: db, rate: 1 }\nservices:\n  db: { kind: database }\n'
  expect(parseSystem(renameService(text, 'db', 'stock')).spec?.services[0]).toMatchObject({
    name: 'stock',
    kind: 'database',
  })
  expect(parseSystem(text.replace('database', 'queue')).diagnostics).toMatchObject([
    { line: 3, message: 'Unknown kind “queue”. Write “service”, “proxy”, “database”, “cache” or “broker”.' },
  ])
})

test('removing an operation removes the pools that only it used', () => {
  const text = `version: 1
traffic: { to: web, rate: 5 }
services:
  web:
    calls: [db]
    pools: { db: { size: 2 }, pay: { size: 3 } }
    operations:
      buy: { calls: [db, pay] }
  db: {}
  pay: {}
`
  expect(removeOperation(text, 'web', 'buy')).toContain('pools: { db: { size: 2 } }')
})
