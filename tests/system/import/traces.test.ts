import { describe, expect, test } from 'vitest'
import { readLoad } from '../../../src/formats/load/load.ts'
import { importSystem } from '../../../src/system/import/system.ts'
import type { GraphData } from '../../../src/system/view-data.ts'
import { start } from '../run.ts'
import { checkout, record, type Sketch, span, toJaeger, toOtlp, toOtlpLines, toZipkin } from '../trace-files.ts'
import { imported, importTopology } from './imported.ts'

async function read(text: string) {
  const system = await imported(importTopology(text))
  /** The only operation of a service, whether or not it is named. */
  const only = (name: string) => system.service(name).operations?.[0] ?? system.service(name)
  return { ...system, only }
}

const traced = (count: number, sketch: (index: number) => Sketch | readonly Sketch[]) =>
  read(toOtlp(record(count, sketch)))
const web = (took: number, ...children: Sketch[]): Sketch => span('server', 'web home', 0, took, { children })
const call = (peer: string, at: number, took: number, more: Partial<Sketch> = {}): Sketch =>
  span('client', 'web GET', at, took, { tags: { 'peer.service': peer }, ...more })
const topic = { 'messaging.destination.name': 'jobs' }
const shop = record(60, checkout)

describe('formats', () => {
  test('traces give services, calls, a queue, errors, times and traffic', async () => {
    const { names, only, report, service, spec, text } = await read(toOtlp(shop))
    expect(names.toSorted()).toEqual(['ads', 'mailer', 'orders', 'postgresql', 'web'])
    expect(only('web')).toMatchObject({
      label: 'POST /checkout',
      serviceTime: 26,
      distribution: 'lognormal',
      variation: 0.155,
      errorRate: 0.1,
      publishes: ['emails'],
      calls: [
        { to: 'orders', probability: 1, latency: 1 },
        { to: 'ads', probability: 0.222 },
      ],
    })
    expect(only('orders')).toMatchObject({ serviceTime: 8, parallel: false, calls: [{ to: 'postgresql', repeat: 3 }] })
    expect(only('postgresql')).toMatchObject({ serviceTime: 4, distribution: 'constant' })
    expect(only('mailer').serviceTime).toBe(30)
    expect(spec.queues).toMatchObject([{ name: 'emails', consumer: 'mailer', rate: 0 }])
    expect(spec.traffic).toMatchObject([{ to: 'web', rate: 10, observed: { rate: 10, median: 50, p95: 50 } }])
    expect(service('orders')).toMatchObject({ guessed: expect.arrayContaining(['workers']) })
    expect(report).toMatch(/light load.*assumed to be 100%/s)
    expect(text).not.toContain('alice')
  })

  const tempo = toOtlp(shop)
    .replace('"resourceSpans"', '"batches"')
    .replace(
      /"kind":(\d)/g,
      (_, kind) => `"kind":"SPAN_KIND_${['INTERNAL', 'SERVER', 'CLIENT', 'PRODUCER', 'CONSUMER'][kind - 1]}"`,
    )
    .replaceAll('"code":2', '"code":"STATUS_CODE_ERROR"')
    .replace(/Id":"(\w+)"/g, (_, id) => `Id":"${Buffer.from(id, 'hex').toString('base64')}"`)

  test.each([
    [
      'OTLP JSON Lines among metrics, saved on Windows',
      `\uFEFF{"resourceMetrics":[]}\n${toOtlpLines(shop)}`.replaceAll('\n', '\r\n'),
    ],
    ['Tempo’s OTLP', tempo],
    ['Tempo’s API v2', `{"trace":${toOtlp(shop)}}`],
    ['Jaeger’s API v3', `{"result":${toOtlp(shop)}}`],
    ['Jaeger JSON', toJaeger(shop)],
    ['Zipkin v2', toZipkin(shop)],
    ['a Zipkin search result', `[${toZipkin(shop)}]`],
  ])('%s gives the same system as OTLP JSON', async (_, text) => {
    expect((await read(text)).spec).toEqual((await read(toOtlp(shop))).spec)
  })

  test('overlapping files count each span once, and progress rises to the end', async () => {
    const ratios: number[] = []
    const files = [
      { name: 'a.json', text: toOtlp(shop.slice(0, 405)) },
      { name: 'b.json', text: toZipkin(shop.slice(200)) },
    ]
    const { spec } = await imported(
      importSystem(files, { samplingRate: 0.1, onProgress: (ratio) => ratios.push(ratio) }),
    )
    expect(spec.traffic).toMatchObject([{ rate: 100 }])
    expect(ratios).toEqual(ratios.toSorted())
    expect(ratios.at(-1)).toBe(1)
  })

  test.each([
    [`${toOtlp(shop)}\n{"resourceSpans":[{`, /Line 2 is not valid JSON/],
    [toOtlp(shop).slice(0, 200), /^The file seems to be cut off/],
    ['{"resourceSpans":[{"a":tr', /^The file seems to be cut off/],
    ['{"resourceSpans":[{"a":"b\n}]}', /^Line 1 is not valid JSON/],
    ['a,b\n1,2', /^This is a CSV table/],
    ['{"resourceSpans":[]}', /no spans/],
    ['{"resourceSpans":[{"scopeSpans":[{"spans":[{"name":"a"}]}]}]}', /no “traceId”/],
    ['[{"traceId":"a","id":"b","binaryAnnotations":[]}]', /Zipkin v1/],
    ['[{"traceId":"a","id":"b","duration":"5ms"}]', /“duration”.*microseconds/],
    [`[${'{"traceId":"a","id":"b"},'.repeat(250_000)}{"traceId":"a","id":"b"}]`, /limit of 250,000 spans/],
  ])('unreadable file %# is rejected with its cause', async (text, cause) => {
    expect(await importTopology(text)).toMatchObject({ failed: expect.stringMatching(cause) })
  })
})

describe('times and calls', () => {
  test('overlapping calls are parallel, and their union is subtracted once', async () => {
    const { only } = await traced(1, () => web(50, call('a', 10, 30), call('b', 12, 20)))
    expect(only('web')).toMatchObject({ serviceTime: 20, parallel: true })
  })

  test('a call that some requests make after parallel ones is a later stage, and the run has the observed p95', async () => {
    const first = [call('a', 0, 10), call('b', 0, 20)]
    const { only, report, spec, text } = await traced(20, (index) =>
      index % 4 === 0 ? web(62, ...first, call('c', 20, 40)) : web(22, ...first),
    )
    expect(only('web')).toMatchObject({ parallel: true, calls: [{ stage: 1 }, { stage: 1 }, { to: 'c', stage: 2 }] })
    expect(report).not.toContain('only some of its calls')
    expect(spec.traffic[0]?.observed?.p95).toBe(62)
    expect(start(text).until(20_000).read('web.operations.home.runP95') / 62).toBeCloseTo(1, 1)
  })

  test('an order that stages cannot express is reported with its error', async () => {
    const { report } = await traced(1, () => web(50, call('a', 0, 40), call('b', 0, 10), call('b', 10, 35)))
    expect(report).toContain(
      'web (home) makes only some of its calls at once. The model makes them all at once, which takes 11% less',
    )
  })

  test('a failure counts where it arose, and a call that may fail is optional', async () => {
    const { only } = await traced(10, (index) => ({
      ...web(
        50,
        call('ads', 0, 5, { failed: index > 7 }),
        call('db', 10, 5, { failed: index === 0 }),
        ...(index ? [call('log', 20, 5)] : []),
      ),
      failed: index === 0,
    }))
    expect(only('web').errorRate ?? 0).toBe(0)
    expect(only('db').errorRate).toBe(0.1)
    expect(only('web').calls).toMatchObject([{ optional: true }, { optional: false }, { probability: 1 }])
  })

  test('a call that only the client counts as failed keeps its network time', async () => {
    const { only } = await traced(1, () =>
      web(50, call('auth', 0, 30, { failed: true, children: [span('server', 'auth check', 5, 20)] })),
    )
    expect(only('web').calls).toMatchObject([{ latency: 5, optional: false }])
  })

  test('the wait for a connection is not a query, and nested client spans are one call', async () => {
    const connect = span('client', 'web pg-pool.connect', 0, 5, { tags: { 'db.system': 'postgresql' } })
    const { names, only } = await traced(1, () =>
      web(50, connect, call('sdk', 10, 20, { children: [call('s3', 10, 20)] })),
    )
    expect(names).toEqual(['web', 's3'])
    expect(only('web').serviceTime).toBe(30)
  })

  test('a database with its owner’s name is a service of its own', async () => {
    expect((await traced(1, () => web(50, call('web', 0, 5)))).names).toEqual(['web', 'web-dependency'])
  })

  test('a sidecar’s client span is a call of its parent', async () => {
    const { names } = await traced(1, () => web(50, call('db', 0, 5, { service: 'envoy' })))
    expect(names).toEqual(['web', 'db'])
  })

  test('a slow and a quick query with one command stay apart', async () => {
    const { service } = await traced(10, (index) =>
      index % 2 ? web(9, call('db', 0, 2)) : { ...web(90, call('db', 0, 80)), name: 'report' },
    )
    expect(service('db').operations?.map(({ serviceTime }) => serviceTime)).toEqual([2, 80])
  })

  test('a call after the response goes through a queue', async () => {
    const { only, spec } = await traced(1, () => web(10, call('log', 11, 30)))
    expect(only('web')).toMatchObject({ serviceTime: 10, calls: [] })
    expect(spec.queues).toMatchObject([{ consumer: 'log' }])
  })
})

describe('queues', () => {
  test('links join a batch to producers in another trace', async () => {
    const { only, spec } = await traced(3, (index) =>
      index === 0
        ? [1, 2].map((id) => web(10, span('producer', 'web send', 1, 1, { id, tags: topic })))
        : index === 1
          ? span('consumer', 'worker process', 0, 40, { links: [1, 2], linkedTrace: 1 })
          : span('consumer', 'worker receive', 0, 900, { tags: { 'messaging.operation': 'receive' } }),
    )
    expect(spec.queues).toMatchObject([{ name: 'jobs', consumer: 'worker', rate: 0 }])
    expect(only('web').publishes).toEqual(['jobs'])
    expect(only('worker').serviceTime).toBe(20)
  })

  test('a batch divides all of its calls among its messages, including the remainder', async () => {
    const children = [0, 10, 20].map((at) => call('db', at, 5))
    const { only } = await traced(2, (index) =>
      index === 0
        ? [1, 2].map((id) => web(10, span('producer', 'web send', 1, 1, { id, tags: topic })))
        : span('consumer', 'worker process', 0, 40, { links: [1, 2], linkedTrace: 1, children }),
    )
    expect(only('worker')).toMatchObject({
      patterns: [0.5, 0.5],
      calls: [{ to: 'db', counts: { byPattern: [1, 2], mean: 1.5 } }],
    })
  })

  test('messages that only some requests publish become the queue’s rate', async () => {
    const send = span('producer', 'web send', 1, 1, {
      tags: topic,
      children: [span('consumer', 'worker process', 5, 5)],
    })
    const { report, spec } = await traced(20, (index) => (index % 4 ? web(10) : web(10, send)))
    expect(spec.queues).toMatchObject([{ rate: 2.5 }])
    expect(report).toContain('0.25 messages per request')
  })

  test('Brave’s listener spans give the size, time and failure of a batch', async () => {
    const children = [0, 10].map((at) => span('internal', 'worker on-message', at, 10, { failed: true }))
    const { only } = await read(
      toZipkin(record(1, () => span('consumer', 'worker poll', 0, 0.01, { tags: topic, children }))),
    )
    expect(only('worker')).toMatchObject({ serviceTime: 10, errorRate: 1 })
  })
})

describe('imperfect traces', () => {
  test('a server shares its client’s id, and has a skewed clock', async () => {
    const server = span('server', 'api get', -5000, 18, { id: 7, children: [call('db', -4995, 8, { service: 'api' })] })
    const { only } = await read(toZipkin(record(1, () => web(50, call('api', 10, 20, { id: 7 }), server))))
    expect(only('web')).toMatchObject({ serviceTime: 30, calls: [{ to: 'api', repeat: 1, latency: 1 }] })
    expect(only('api')).toMatchObject({ serviceTime: 10, calls: [{ to: 'db' }] })
  })

  test('a lost server span adds no service, and a lost client span adds no traffic', async () => {
    const api = span('server', 'api get', 10, 20)
    const { names, report, traffic } = await traced(10, (index) =>
      index === 0
        ? [web(50), { ...api, parent: 99 }]
        : web(50, call('gateway', 10, 20, { children: index > 1 ? [api] : [] })),
    )
    expect(names).toEqual(['web', 'api'])
    expect(traffic).toEqual(['web'])
    expect(report).toContain('without their parent: 1.')
  })

  test('a span without a duration counts as a request, but not as a time of zero', async () => {
    const { only, spec } = await traced(4, (index) => ({ ...web(10), took: index ? 10 : undefined }))
    expect(only('web').serviceTime).toBe(10)
    expect(spec.traffic).toMatchObject([{ rate: 10 }])
  })

  const tail = (index: number): string => `alice${'x'.repeat(index)}`
  test.each<[string, number, (index: number) => string, readonly string[]]>([
    ['digits', 10, (index) => `GET /v1/orders/${8800 + index}?token=secret`, ['GET /v1/orders/{id}']],
    ['one trace', 1, () => 'GET /alice/settings', ['GET /{id}/settings']],
    ['one busy user', 20, () => 'GET /users/alice/badges', ['GET /users/{id}/badges']],
    ['a relative path', 2, () => 'GET shelf/Alice Secret', ['GET {id}/{id}']],
    ['a frequent value among rare ones', 40, (index) => `GET /p/${tail(Math.max(0, index - 20))}`, ['GET /p/{id}']],
    ['many frequent values', 125, (index) => `GET /p/${tail(index % 25)}`, ['GET /p/{id}']],
    ['words', 20, (index) => `render ${tail(index)}`, ['render {id}']],
    ['a known route', 9, (index) => (index ? 'GET /p/alice' : 'GET /p/:name'), ['GET /p/:name']],
    [
      'fixed paths',
      20,
      (index) => `GET /api/${index % 2 ? 'quote' : 'dispatch'}`,
      ['GET /api/dispatch', 'GET /api/quote'],
    ],
    ['an RPC method', 1, () => 'shop.Carts/Empty', ['shop.Carts/Empty']],
    ['rare operations', 200, (index) => (index < 6 ? `step${index}` : 'GET /cart'), ['GET /cart', 'other']],
  ])('operation names keep no ids: %s', async (_, count, nameOf, expected) => {
    const { service, report, text } = await traced(count, (index) => ({
      ...web(10, call('api', 1, 2, { name: 'users/alice' })),
      name: nameOf(index),
    }))
    const operations = service('web').operations?.map(({ label, name }) => label ?? name)
    expect(operations?.toSorted()).toEqual(expected)
    expect(text + report).not.toMatch(/alice|secret|880/i)
  })

  test.each([1, 2])('no rate comes from %i trace(s) in progress at once', async (count) => {
    const { report, spec } = await traced(count, () => web(500))
    expect(report).toContain('no traffic rate')
    expect(spec.traffic[0]?.observed).toEqual({ median: 500, p95: 500 })
  })

  test('a pause between two exports does not lower the rate', async () => {
    const { spec } = await traced(40, (index) => ({ ...web(10), at: index < 20 ? 0 : 3_600_000 }))
    expect(spec.traffic).toMatchObject([{ rate: 10 }])
  })

  test('a deep trace and a cycle of parents are read', async () => {
    const chain = Array.from({ length: 20_000 }, (_, index) =>
      span('internal', 'web step', 0, 5, { id: index + 2, parent: index + 1 }),
    )
    const cycle = [
      span('client', 'x a', 0, 1, { id: 50_001, parent: 50_002 }),
      span('client', 'x b', 0, 1, { id: 50_002, parent: 50_001 }),
    ]
    const { names, report } = await traced(1, () => [{ ...web(10), id: 1 }, ...chain, ...cycle])
    expect(names).toEqual(['web'])
    expect(report).toContain('form a cycle: 2.')
  })
})

test.each([
  [2000, '72ms', { requests: 100, verdict: 'tooFew', mismatches: [] }],
  [6000, '72ms', { verdict: 'mismatch', mismatches: ['p95'], differences: { p95: expect.closeTo(-0.31, 1) } }],
  [6000, '55ms', { verdict: 'close', mismatches: [] }],
])('after %i ms, a p95 of 50 ms is judged against an observed %s', (time, p95, expected) => {
  const { lab, simulation } = start({
    traffic: { to: 'web', rate: 50, arrivals: 'constant', observed: { rate: 50, median: '50ms', p95 } },
    services: { web: { workers: 8, serviceTime: '50ms', distribution: 'constant' } },
  }).until(time + 1)
  const { observed } = lab.views![0]!.read(simulation.world, simulation.params, simulation.now) as GraphData
  expect(observed).toMatchObject([expected])
})

test('one row of unknown columns is not taken for a recorded load', () => {
  expect(readLoad('a,b\n1,2')).toMatchObject({ unrecognized: true })
})
