import { expect, test } from 'vitest'
import { removeTraffic, renameService } from '../../../src/system/format/edit.ts'
import { listGuesses, settleGuesses } from '../../../src/system/format/guesses.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import type { ImportedCall, ImportedGraph, ImportedService } from '../../../src/system/import/graph.ts'
import { buildSystem, importSystem } from '../../../src/system/import/system.ts'
import type { ImportChoices } from '../../../src/system/import/write/index.ts'
import { start } from '../run.ts'
import { imported } from './imported.ts'

const service = (name: string, rest: Partial<ImportedService> = {}): ImportedService => ({
  name,
  aliases: [],
  settings: {},
  placeholders: ['replicas', 'workers', 'queue', 'serviceTime'],
  ...rest,
})
const call = (from: string, to: string, rest: Partial<ImportedCall> = {}): ImportedCall => ({
  from,
  to,
  origin: 'Line 1',
  settings: {},
  comment: '',
  ...rest,
})
const graph = (rest: Partial<ImportedGraph>): ImportedGraph => ({
  title: 'Shop',
  services: [],
  calls: [],
  entryPoints: [],
  missing: [],
  notices: [],
  ignored: [],
  ...rest,
})
const build = (graphs: readonly ImportedGraph[], current?: string, choices: ImportChoices = {}) =>
  imported(Promise.resolve(buildSystem(graphs, { current, choices })))
const operation = (name: string, serviceTime: string) => ({ name, settings: { serviceTime } })

const declared = graph({
  services: [service('web', { settings: { replicas: 2 } }), service('db'), service('mailer')],
  calls: [call('web', 'db', { settings: { timeout: '9s' } })],
  queues: [{ name: 'mail', consumer: 'mailer', publishers: [{ from: 'web' }], settings: {} }],
  entryPoints: ['web'],
})
const measured = graph({
  services: [
    service('web', { operations: [operation('buy', '5ms')] }),
    service('db', { operations: [operation('read', '100ms'), operation('write', '0.2ms')] }),
    service('mailer', { operations: [operation('send', '3ms')] }),
  ],
  calls: [
    call('web', 'db', { fromOperation: 'buy', operation: 'read', settings: { repeat: 3 } }),
    call('web', 'db', { fromOperation: 'buy', operation: 'write', settings: { probability: '50%' } }),
  ],
  queues: [
    {
      name: 'emails',
      consumer: 'mailer',
      operation: 'send',
      publishers: [{ from: 'web', fromOperation: 'buy' }],
      settings: {},
    },
  ],
  traffic: [{ to: 'web', operation: 'buy', rate: 400, observed: { rate: 400, median: 280.04, p95: 600 } }],
})

test('declared and measured calls, queues and traffic merge in either order', async () => {
  for (const [first, second] of [
    [declared, measured],
    [measured, declared],
  ] as const) {
    const { spec, service: find } = await build([second], (await build([first])).text)
    expect(spec.traffic).toMatchObject([
      { to: 'web', operation: 'buy', rate: 400, observed: { median: 280, p95: 600 } },
    ])
    expect(spec.queues).toMatchObject([{ consumer: 'mailer', operation: 'send' }])
    expect(find('web')).toMatchObject({ replicas: 2, calls: [], guessed: ['workers', 'queue'] })
    expect(find('web').operations![0]!.calls).toMatchObject([
      { to: 'db', operation: 'read', repeat: 3, timeout: 9000 },
      { to: 'db', operation: 'write', probability: 0.5, timeout: 9000 },
    ])
  }
})

test('guessed workers and CPU times fit the measured load', async () => {
  const limited = graph({ services: [service('db', { settings: { cores: 0.05 }, placeholders: ['cpuTime'] })] })
  const run = start((await build([limited, measured])).text).until(3000)
  expect([run.read('failed'), run.read('db.queue'), run.read('web.queue')]).toEqual([0, 0, 0])
  expect(run.read('db.cpu')).toBeLessThan(0.5)
})

const chain = graph({
  services: ['edge', 'web', 'cart', 'search'].map((name) => service(name)),
  calls: [call('edge', 'web'), call('web', 'cart', { isOffered: true, settings: { timeout: '1s' } })],
  entryPoints: ['edge'],
})

test('weak evidence is offered, and choices leave services out, add calls and set entry points', async () => {
  const offered = await build([chain])
  expect([offered.calls, offered.outline?.offers]).toEqual([
    ['edge>web'],
    [{ from: 'web', to: 'cart', origin: 'Line 1' }],
  ])
  const calls = [
    { from: 'web', to: 'cart' },
    { from: 'cart', to: 'web' },
  ]
  const chosen = await build([chain], undefined, { omitted: ['edge'], calls })
  expect([chosen.calls, chosen.traffic]).toEqual([['web>cart'], ['web', 'search']])
  expect(chosen.service('web').calls[0]?.timeout).toBe(1000)
  expect(chosen.report).toContain('cart → web was left out')
  expect((await build([chain], undefined, { entryPoints: ['search'] })).traffic).toEqual(['search'])
})

test('a system that is too large still lists its services, so that some can be left out', async () => {
  const large = graph({
    services: Array.from({ length: 101 }, (_, i) => service(`s${i}`, { placeholders: [] })),
    entryPoints: ['s0'],
  })
  const failure = buildSystem([large], {})
  expect([failure, failure.outline?.services.length]).toMatchObject([
    { failed: expect.stringContaining('101 services') },
    101,
  ])
  expect((await build([large], undefined, { omitted: ['s7'] })).names).toHaveLength(100)
})

test('a guess lasts until it is confirmed or replaced, and follows its service and traffic', async () => {
  const routed = graph({
    services: ['a', 'b'].map((name) => service(name, { placeholders: ['workers'] })),
    calls: [call('a', 'b', { weight: 'guessed' })],
    entryPoints: ['a', 'b'],
  })
  const { text } = await build([routed])
  const keys = (system: string): readonly string[] => listGuesses(system).map(({ key }) => key)
  expect(keys(text)).toEqual([
    'traffic.rate',
    'traffic.1.rate',
    'a.workers',
    'a.route.b.weight',
    'a.route.b.timeout',
    'b.workers',
  ])
  expect(keys(renameService(removeTraffic(text, 0), 'b', 'c'))).toEqual([
    'traffic.rate',
    'a.workers',
    'a.route.c.weight',
    'a.route.c.timeout',
    'c.workers',
  ])
  expect(keys(text.replace('workers: 64\n', 'workers: 8\n'))).not.toContain('a.workers')
  const confirmed = settleGuesses(text, new Map(listGuesses(text).map((guess) => [guess.id, guess.text])))
  expect(confirmed).toEqual({ text: expect.not.stringContaining('guessed') })
  const { id } = listGuesses(text)[2]!
  expect(settleGuesses(text, new Map([[id, 'many']]))).toEqual({
    id,
    failed: expect.stringContaining('must be a whole number'),
  })
  expect(parseSystem(text.replace('{ workers: 64 }', '{ worker: 64 }')).diagnostics[0]?.message).toContain(
    'Did you mean “workers”?',
  )
})

const workload =
  'kind: Deployment\nmetadata: { name: web }\nspec: { replicas: 3, template: { spec: { containers: [{}] } } }'
const files = [
  { name: 'web.yaml', text: workload },
  { name: 'hpa.yaml', text: 'kind: HorizontalPodAutoscaler\nspec: { scaleTargetRef: { name: web }, maxReplicas: 7 }' },
  { name: 'shop.mmd', text: 'graph LR\nuser --> web --> db' },
]

test('the order of the files does not change the system', async () => {
  const system = await imported(importSystem(files))
  expect(system.service('web')).toMatchObject({ replicas: 3, autoscaler: { max: 7 }, calls: [{ to: 'db' }] })
  expect((await imported(importSystem(files.toReversed()))).text).toBe(system.text)
})

test.each([
  ['@startuml\nweb -> db\n@enduml', 'bad: This is a PlantUML diagram. Import the architecture as a Mermaid flowchart'],
  ['{"resourceMetrics": []}', 'bad: This is an OTLP export of metrics or logs. Import traces'],
  [
    'kind: Kustomization\nresources: [web.yaml]',
    'bad: This is a Kustomize file. Import the output of `kubectl kustomize`',
  ],
  ['openapi: 3.1.0', 'bad: This is an API description'],
  ['FROM node:24\nCMD ["node"]', 'bad: This is a Dockerfile.'],
  ['Dear team,', 'bad: This file describes no services. Import traces'],
  ['graph LR\na -> b', 'bad: Line 2: Expected an arrow'],
])('names the file %j that cannot be imported', async (text, message) => {
  await expect(imported(importSystem([files[2]!, { name: 'bad', text }]))).rejects.toThrow(message)
})
