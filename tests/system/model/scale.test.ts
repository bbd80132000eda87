import { expect, test } from 'vitest'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { encodeShortLink, readLink } from '../../../src/scenario/sharing/codec.ts'
import { MAX_LINK_LENGTH } from '../../../src/scenario/sharing/link-text.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { system } from '../../../src/system/lab.ts'
import { largeSystem } from '../large-system.ts'
import { compile, Run } from '../run.ts'

const text = largeSystem(100, 20)

test('100 services with 500 calls and their policies run, and fit in a link', () => {
  const lab = compile(text)
  expect(Object.keys(lab.acts).filter((key) => key.endsWith('.cut'))).toHaveLength(500)
  const run = new Run(lab).until(3000)
  expect(run.read('service-099.succeeded')).toBeGreaterThan(0)
  expect(run.read('successRate')).toBeGreaterThan(0.9)
  const scenario = specScenario(lab)
  const link = encodeShortLink({ scenario, breakpoints: [] }, lab)
  expect(link.length).toBeLessThan(MAX_LINK_LENGTH)
  expect(readLink(link, [system])).toHaveProperty(['shared', 'scenario', 'params', 'spec'], text)
})

test('a 501st call is rejected', () => {
  const { diagnostics } = parseSystem(text.replace('    replicas: 3\n', '$&    calls: [service-001]\n'))
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining('501 calls, and the limit is 500') }])
})

test('every call can share its settings through an alias', () => {
  const calls = Array.from({ length: 499 }, (_, index) => `      call-${index}: *call`)
  const shared = [
    'traffic: { to: web, rate: 1 }\nservices:\n  db: {}\n  web:\n    calls:\n      db: &call { to: db, timeout: 1s }',
    ...calls,
  ]
  expect(parseSystem(shared.join('\n')).spec?.services[1]?.calls.at(-1)).toMatchObject({
    name: 'call-498',
    timeout: 1000,
  })
})

test('aliases that stand for millions of calls are rejected without being read', () => {
  const list = (count: number, line: (index: number) => string): string =>
    Array.from({ length: count }, (_, i) => line(i)).join(', ')
  const calls = `{ ${list(499, (i) => `c${i}: { to: db }`)} }`
  const service = `&service { operations: { first: &operation { calls: ${calls} }, ${list(499, (i) => `o${i}: *operation`)} } }`
  const bomb = `traffic: { to: db, rate: 1 }\nservices: { db: {}, web: ${service}, ${list(98, (i) => `s${i}: *service`)} }`
  expect(parseSystem(bomb).diagnostics).toMatchObject([{ message: expect.stringContaining('too large') }])
})
