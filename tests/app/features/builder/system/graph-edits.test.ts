import { describe, expect, test } from 'vitest'
import { run } from '../../../../../src/api/index.ts'
import { planAddition } from '../../../../../src/app/features/builder/system/graph/editing/add.ts'
import {
  planConnection,
  suggestConnection,
} from '../../../../../src/app/features/builder/system/graph/editing/connect.ts'
import type { NodeKind, PlannedEdit } from '../../../../../src/app/features/builder/system/graph/editing/graph-edit.ts'
import {
  planArrowRemoval,
  planNodeRemoval,
} from '../../../../../src/app/features/builder/system/graph/editing/remove.ts'
import { planRenaming, planRetitling } from '../../../../../src/app/features/builder/system/graph/editing/rename.ts'
import { specOf } from '../../../../../src/contract/derive.ts'
import { presetScenario } from '../../../../../src/scenario/scenario.ts'
import { parseSystem } from '../../../../../src/system/format/parse.ts'
import type { SystemSpec } from '../../../../../src/system/format/types.ts'
import { system } from '../../../../system/shop.ts'

type Step = (spec: SystemSpec, text: string) => PlannedEdit

const read = (text: string): SystemSpec => parseSystem(text).spec!

const add =
  (kind: NodeKind, onto?: string): Step =>
  (_, text) =>
    planAddition(text, kind, onto)
const connect =
  (from: string, to: string): Step =>
  (spec) =>
    planConnection(spec, from, to)
const rename =
  (key: string, name: string): Step =>
  (spec) =>
    planRenaming(spec, key, name)
const remove =
  (key: string): Step =>
  (spec) =>
    planNodeRemoval(spec, key)
const cut =
  (key: string, from: string | undefined, to: string): Step =>
  (spec) =>
    planArrowRemoval(spec, { key, from, to })

const build = (start: string, ...steps: readonly Step[]): string =>
  steps.reduce((text, step) => {
    const edit = step(read(text), text)
    if ('rejected' in edit) throw new Error(edit.rejected)
    const edited = edit.apply(text)
    const [problem] = parseSystem(edited).diagnostics
    if (problem) throw new Error(problem.message)
    return edited
  }, start)

const scratch = specOf(presetScenario(system, 'new').params)
const shop = build(
  scratch,
  add('service', 'web'),
  add('service', 'web'),
  add('database', 'api'),
  connect('api-2', 'database'),
  add('cache', 'api-2'),
  add('queue', 'api'),
)

test('each arrow means what its two ends suggest, and comments stay', () => {
  expect(read(shop)).toMatchObject({
    services: [
      { name: 'web', calls: [{ to: 'api' }, { to: 'api-2' }] },
      { name: 'api', calls: [{ to: 'database' }], publishes: ['jobs'], endpointDelay: 2000 },
      { name: 'api-2', calls: [{ to: 'database', cache: { server: 'cache' } }] },
      { name: 'database', kind: 'database' },
      { name: 'cache', kind: 'cache' },
      { name: 'worker' },
    ],
    queues: [{ name: 'jobs', consumer: 'worker' }],
  })
  expect(shop).toContain('# Replicas start and stop as they do in Kubernetes.')
  expect(read(build(shop, connect('jobs', 'api-2'), connect('traffic', 'api')))).toMatchObject({
    traffic: [{ to: 'web' }, { to: 'api' }],
    queues: [{ consumer: 'api-2' }],
  })
  expect(read(build(scratch, add('service'), add('clients'))).traffic.map(({ to }) => to)).toEqual(['web', 'api'])
})

test.each([
  ['every kind of node', build(shop, connect('worker', 'database'), add('clients'))],
  [
    'a high load',
    build('traffic: { to: a, rate: 2000 }\nservices: { a: {} }', add('service', 'a'), add('database', 'api')),
  ],
])('a system that is built with %s runs without failures', async (_, spec) => {
  const { probes } = await run({ lab: 'system', params: { spec } }, { until: 5000 })
  expect(probes['failed']).toBe(0)
  expect(probes['succeeded']).toBeGreaterThan(600)
  expect(probes['runP99']).toBeLessThan(300)
})

test.each<[Step, string]>([
  [connect('web', 'api'), 'web already calls api.'],
  [connect('web', 'web'), 'cannot be connected to itself'],
  [connect('web', 'traffic'), 'Clients only send requests.'],
  [connect('traffic', 'web'), 'Clients already send requests to web.'],
  [connect('traffic', 'jobs'), 'Clients cannot publish.'],
  [connect('api', 'web'), 'The calls form a cycle: web → api → web.'],
  [connect('worker', 'jobs'), 'The messages form a cycle'],
  [connect('database', 'worker'), 'database is a database, which makes no calls.'],
  [connect('cache', 'database'), 'cache is a cache, which makes no calls.'],
  [connect('worker', 'cache'), 'worker makes no call that could be cached.'],
  [connect('api-2', 'cache'), 'has a cache server already'],
  [add('queue', 'jobs'), 'A queue cannot publish to another queue.'],
  [remove('worker'), 'worker consumes jobs.'],
  [remove('traffic'), 'Clients cannot be removed.'],
  [cut('jobs>worker', 'jobs', 'worker'), 'A queue needs a consumer.'],
  [cut('web.calls.database', 'web', 'database'), 'removed already'],
  [rename('api', 'jobs'), 'There is already a queue named “jobs”.'],
  [rename('api', ''), 'Enter a name.'],
])('impossible edit %# says why', (step, reason) => {
  expect(() => build(shop, step)).toThrow(reason)
})

test('removing what was added restores the system', () => {
  const restored = build(
    shop,
    cut('api>jobs', 'api', 'jobs'),
    remove('jobs'),
    remove('worker'),
    cut('api-2.calls.database.cache', 'api-2', 'cache'),
    remove('cache'),
    cut('web.calls.api', 'web', 'api'),
    add('clients'),
    cut('traffic.1', undefined, 'api'),
    remove('api'),
    remove('api-2'),
    remove('database'),
  )
  expect(read(restored)).toEqual(read(scratch))
  expect(read(build(shop, remove('cache'))).services[2]!.calls[0]).not.toHaveProperty('cache')
  expect(() => build(scratch, cut('traffic', undefined, 'web'))).toThrow('A system needs traffic.')
})

test('the suggested arrow leads to a new database, never from it', () => {
  const spec = read(build(scratch, add('service', 'web'), add('database')))
  for (const selected of ['database', 'api', undefined])
    expect(suggestConnection(spec, selected)).toEqual({ from: 'api', to: 'database' })
})

describe('renaming', () => {
  const text = `traffic: { to: a, operation: read, rate: 5 } # browsers
services:
  a:
    label: Front
    publishes: [q]
    operations:
      read: { calls: { b: { operation: read } } } # the busy one
  b: { operations: { read: {} } }
queues:
  q: { consumer: b, operation: read }
faults:
  - { at: 1s, service: b, operation: read, slow: 2 }
  - { at: 1s, service: a, operation: read, slow: 2 }
  - { at: 2s, queue: q, burst: 5 }
`

  test('an operation takes its references along, and leaves those of another service', () => {
    const renamed = build(text, rename('b.operations.read', 'get'))
    expect(renamed).toBe(
      text.replace(/(b: \{ operations?: (?:\{ )?|: b, operation: )read/g, '$1get').replace('[q]', '[ q ]'),
    )
    expect(read(build(text, rename('a.operations.read', 'get'))).traffic).toMatchObject([{ operation: 'get' }])
  })

  test('a queue takes its producers and bursts along', () => {
    const { faults, services } = read(build(text, rename('q', 'emails')))
    expect(services[0]!.publishes).toEqual(['emails'])
    expect(faults[2]!.targets).toEqual(['emails'])
  })

  test('the faults of the run follow', () => {
    const edit = planRenaming(read(text), 'b.operations.read', 'get')
    const keys = ['b.operations.read.slow', 'b.operations.reader.slow', 'b.slow']
    expect('rename' in edit && keys.map(edit.rename!)).toEqual(['b.operations.get.slow', ...keys.slice(1)])
  })

  test('a node that shows a label gets a new label', () => {
    expect(read(build(text, (spec) => planRetitling(spec, 'a', 'Shop front'))).services[0]).toMatchObject({
      name: 'a',
      label: 'Shop front',
    })
  })
})

test('text that cannot be a name becomes the label, and the name stays', () => {
  const edited = read(build(shop, rename('api', 'Order service'), rename('jobs', 'E-mail jobs')))
  expect(edited.services.find(({ name }) => name === 'api')?.label).toBe('Order service')
  expect(edited.queues).toMatchObject([{ name: 'jobs', label: 'E-mail jobs' }])
})
