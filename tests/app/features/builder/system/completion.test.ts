import { expect, test } from 'vitest'
import { listCompletions } from '../../../../../src/app/features/builder/system/yaml/completion.ts'

/** Completes at the "|" in a text. */
const complete = (text: string): readonly string[] =>
  listCompletions(text.replace('|', ''), text.indexOf('|')).map(({ label }) => label)

test.each([
  ['|', 'services'],
  ['services:\n  web:\n    workers: 2 # a: {\n\n    |', 'autoscaler'],
  ['services:\n  web: { workers: 2, autoscaler: { |', 'max'],
  ['services:\n  web: { rateLimit: { rate: 1 }, |', 'queue'],
  ['services:\n  web:\n    calls:\n      db:\n        retry:\n          |', 'attempts'],
  ['services:\n  web:\n    calls:\n      db: { breaker: { profile: |', 'hystrix'],
  ['services:\n  web:\n    calls:\n      db: {}\n    parallel: |', 'true'],
  ['traffic:\n  - to: web\n    |', 'rate'],
  ['faults:\n- { at: 1s, |', 'slow'],
])('%j offers %s', (text, label) => {
  expect(complete(text)).toContain(label)
})

test('service names complete calls and references', () => {
  expect(complete('services:\n  web:\n    calls:\n      |\n  db: { workers: 2 }\n')).toEqual(['db'])
  expect(complete('traffic: { to: | }\nservices:\n  web:\n    queue: 1\n  db:\n')).toEqual(['web', 'db'])
})

test.each(['# |', 'services:\n  |', 'services:\n  web:\n    workers: |'])('%j offers nothing', (text) => {
  expect(complete(text)).toEqual([])
})

const withOperations = (web: string): string =>
  `services:\n  db: { operations: { scan: {}, read: {} } }\n  web:\n${web}`

test.each([
  ['    operations:\n      browse:\n        |', 'serviceTime'],
  ['    operations:\n      browse: { route: { |', 'db'],
  ['    operations:\n      browse: { route: { db: { |', 'weight'],
  ['    operations:\n      browse: { calls: { db: { retry: { |', 'attempts'],
  ['    calls: { db: { operation: |', 'scan'],
  ['    calls:\n      save:\n        to: db\n        operation: |', 'read'],
  ['    pools: { |', 'db'],
  ['    startupProbe: |', 'false'],
  ['    pools: { db: { |', 'idleTimeout'],
  ['    calls: { x: { cache: { server: |', 'db'],
  ['traffic: { operation: |, to: db }', 'scan'],
])('%j offers %s in a system with operations', (text, label) => {
  expect(complete(withOperations(text))).toContain(label)
})
