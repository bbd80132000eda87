import { describe, expect, test } from 'vitest'
import type { ImportSystemOptions } from '../../../src/api/import-types.ts'
import { importSystem, run as runInput } from '../../../src/api/index.ts'
import { decodeText } from '../../../src/scenario/encoding.ts'
import { setValue } from '../../../src/system/format/edit.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { start } from '../run.ts'
import { record, type Sketch, span, toOtlp, toZipkin } from '../trace-files.ts'

async function read(text: string, options?: ImportSystemOptions) {
  const result = await importSystem([{ name: 'traces.json', text }], options)
  const spec = parseSystem(result.system).spec!
  const run = (...crashed: string[]) =>
    start(result.system, { acts: crashed.map((name) => ({ at: 0, do: `${name}.crash` })) }).until(80_000)
  return {
    ...result,
    spec,
    run,
    names: spec.services.map(({ name }) => name),
    calls: spec.services[0]!.operations?.[0]?.calls ?? [],
    report: result.warnings.join('\n'),
    differences: result.checks.flatMap(({ differences }) => differences),
  }
}

type Trace = (index: number) => Sketch | readonly Sketch[]

const traced = (trace: Trace, options?: ImportSystemOptions) => read(toZipkin(record(200, trace)), options)
const door = (children: readonly Sketch[] = [], more: Partial<Sketch> = {}): Sketch =>
  span('server', 'door get', 0, 30, { children, ...more })
const serve = (service: string, at = 1, more: Partial<Sketch> = {}): Sketch =>
  span('server', `${service} get`, at, 5, more)
const client = (at: number, tags: Record<string, string>, more: Partial<Sketch> = {}): Sketch =>
  span('client', 'door call', at, 2, { tags, ...more })
const times = (count: number, make: (index: number) => Sketch): Sketch[] =>
  Array.from({ length: count }, (_, index) => make(index))
const failed = { failed: true }
const pay = { 'peer.service': 'pay' }
const postgres = { 'db.system': 'postgresql' }

describe('patterns of calls', () => {
  const choice: Trace = (i) => door([serve(i % 2 ? 'blue' : 'green')])
  const backends = (callsOf: (n: number) => Sketch[]): Sketch =>
    door(times(2, (n) => serve(`api${n}`, 9 * n, { children: callsOf(n) })))
  const readsIf = (reads: boolean, n: number): Sketch[] => (reads ? [serve('db', 9 * n)] : [])
  const together: Trace = (i) => door(i % 2 ? [serve('price'), serve('stock', 9)] : [])

  test.each<[string, Trace, string[], number]>([
    ['alternatives', choice, ['blue', 'green'], 0],
    [
      'five operations before another call',
      (i) => door([serve('store', 1, { name: `op${i % 5}` }), serve('log', 9)]),
      ['store'],
      0,
    ],
    ['a varying count', (i) => door(times(i % 4 ? 1 : 2, (n) => serve('seat', 1 + 8 * n))), ['seat'], 0],
    ['one of two backends reads a store', (i) => backends((n) => readsIf(i % 2 === n, n)), ['db'], 0],
    ['both backends read a store, or neither', (i) => backends((n) => readsIf(i % 2 === 0, n)), ['db'], 0.5],
    [
      'one of two backends reads a store through another service',
      (i) => backends((n) => [serve('dao', 9 * n, { children: readsIf(i % 2 === n, n) })]),
      ['db'],
      0,
    ],
    ['calls that go together', together, ['price', 'stock'], 0.5],
    ['one retry', (i) => door([client(1, pay, { failed: i === 0 }), ...(i ? [] : [client(5, pay)])]), ['pay'], 0],
    [
      'frequent retries',
      (i) => door([client(1, pay, { failed: i % 10 === 0 }), ...(i % 10 ? [] : [client(5, pay)])]),
      ['pay'],
      0,
    ],
    [
      'a loop that ignores errors',
      (i) => door(times(3, (n) => client(3 * n, pay, { failed: i % 10 === n }))),
      ['pay'],
      1,
    ],
    ['a failure before the only call', (i) => (i % 10 < 3 ? door([], failed) : door([serve('shop')])), ['shop'], 0],
    [
      'a gateway that is passed twice',
      () => door([serve('api', 1, { children: [serve('door', 1, { children: [serve('db')] })] })]),
      ['db'],
      0,
    ],
    [
      'a call that depends on the caller',
      (i) => door([serve('api', 1, { children: i % 2 ? [serve('db')] : [] })], { name: `op${i % 2}` }),
      ['db'],
      0.5,
    ],
    [
      'two kinds of request with one name',
      () => door([serve('api', 1, { children: [serve('db')] }), serve('api', 9)]),
      ['db'],
      0,
    ],
    ['polling', (i) => (i % 5 ? client(0, postgres) : door()), ['door'], 0],
  ])('%s: the model matches, and a crash fails the right requests', async (_, trace, crashed, expected) => {
    const { differences, run } = await traced(trace)
    expect(differences).toEqual([])
    expect(run(...crashed).read('successRate')).toBeCloseTo(expected, expected === 0.5 ? 1 : 9)
  })

  test('linked backends keep their error rate, because a failure does not show which of them would read', async () => {
    const { differences, run } = await traced((i) =>
      i % 20 < 8 ? door([serve('api0', 0, failed)], { ...failed, took: 25 }) : backends((n) => readsIf(i % 2 === n, n)),
    )
    expect(differences).toEqual([])
    expect(run().read('successRate')).toBeCloseTo(0.6, 1)
    expect(run('db').read('successRate')).toBe(0)
  })

  test('alternatives are a route, also if one always fails', async () => {
    expect((await traced(choice)).calls).toMatchObject([{ weight: 50 }, { weight: 50 }])
    const { calls } = await traced((i) =>
      i % 5 < 4 ? door([serve('shop')]) : door([serve('shop', 1, { name: 'write', ...failed })], failed),
    )
    expect(calls).toMatchObject([{ weight: 80 }, { operation: 'write', weight: 20 }])
  })

  test('a failed call does not hide the calls that were parallel to it', async () => {
    const { calls } = await traced((i) =>
      door([serve('a', 1, { failed: i < 100 }), ...(i % 2 ? [serve('b')] : [])], { failed: i < 100 }),
    )
    expect(calls).toMatchObject([{ probability: 1 }, { probability: 0.5 }])
  })

  test('independent calls keep their probabilities', async () => {
    const { calls } = await traced((i) => door([...(i % 2 ? [serve('a')] : []), ...(i % 5 ? [serve('b', 9)] : [])]))
    expect(calls).toMatchObject([{ probability: 0.5 }, { probability: 0.8 }])
  })

  test.each<[string, (index: number) => number, number]>([
    ['geometric', (i) => Math.ceil(Math.log((i + 0.5) / 200) / Math.log(0.75)), 4],
    ['widely spread', (i) => 1 + (i % 67), 33.8],
  ])('a %s count keeps its mean and its p95', async (_, countOf, mean) => {
    const { calls, differences } = await traced((i) =>
      door(
        times(countOf(i), (n) => client(2 * n, postgres)),
        { took: 2 * countOf(i) },
      ),
    )
    expect(calls[0]!.counts!.mean / mean).toBeCloseTo(1, 1)
    expect(differences).toEqual([])
  })

  test('repeats that overlap three at a time are batches', async () => {
    const { calls, run } = await traced(() => door(times(9, (n) => serve('route', 5 * Math.floor(n / 3)))))
    expect(calls).toMatchObject([{ repeat: 9, batch: 3 }])
    expect(run().read('meanLatency')).toBeCloseTo(30)
  })

  test('a retry has its backoff, and a declared policy stays', async () => {
    const trace: Trace = (i) =>
      door(i ? [client(1, pay)] : [client(1, pay, failed), client(6, { ...pay, 'http.request.resend_count': '1' })])
    expect((await traced(trace)).calls).toMatchObject([
      { probability: 1, repeat: 1, optional: false, retry: { attempts: 2, backoff: 3 } },
    ])
    const system =
      'traffic: { to: door, rate: 1 }\nservices: { door: { calls: { pay: { retry: { attempts: 4 } } } }, pay: {} }'
    expect((await traced(trace, { system })).calls).toMatchObject([{ retry: { attempts: 4 } }])
  })

  test('a client that gives up on a slow server has a timeout', async () => {
    const { calls, differences } = await traced(() =>
      door([client(1, {}, { ...failed, took: 20, children: [serve('ads', 1, { took: 900 })] })]),
    )
    expect(calls).toMatchObject([{ timeout: 20, optional: true }])
    expect(differences).toEqual([])
  })

  test('newer traces replace the patterns of an earlier import', async () => {
    const { system } = await traced(together)
    expect((await traced(() => together(1), { system })).differences).toEqual([])
  })

  test('BEGIN and COMMIT hold a connection across the calls between them', async () => {
    const sql = (at: number, text: string): Sketch => client(at, { ...postgres, 'db.statement': text })
    const { calls, system } = await traced(() =>
      door(
        [sql(0, 'SELECT 1'), sql(2, 'BEGIN;'), sql(4, 'SELECT 2'), client(6, pay, { took: 394 }), sql(400, 'COMMIT')],
        { took: 402 },
      ),
    )
    expect(calls.map(({ transaction }) => transaction)).toEqual(['none', 'begin', 'none', 'none', 'commit'])
    const pooled = setValue(system, ['services', 'door', 'pools'], { postgresql: { size: 2, timeout: '1s' } })
    expect(start(pooled).until(60_000).read('succeeded') / 300).toBeCloseTo(1, 1)
  })
})

describe('work that users do not wait for', () => {
  const slow = (at: number): Sketch[] => [serve('app', at, { took: 900 })]

  test.each<[string, Trace]>([
    ['a redirect', () => door([client(31, {}, { took: undefined, children: slow(2000) })])],
    ['a notification', () => door([client(10, {}, { children: slow(11) })])],
    ['a server span without a client span', () => door(slow(11))],
    ['a stream', (i) => (i % 50 ? door() : span('server', 'flags watch', 0, 60_000))],
    ['a scheduled job', (i) => (i % 2 ? door() : span('internal', 'door cleanup', 0, 900))],
  ])('%s is not part of the latency', async (_, trace) => {
    expect((await traced(trace)).run().read('meanLatency')).toBeCloseTo(30)
  })

  test.each([
    { 'http.route': '/healthz' },
    { 'http.route': '/actuator/health/liveness' },
    { 'url.path': '/metrics' },
    { 'user_agent.original': 'kube-probe/1.30' },
  ])('requests with %o are left out', async (tags) => {
    const { names, report, spec } = await traced((i) =>
      i % 4 ? door([serve('db')], { tags }) : door([], { name: 'GET /pets/{id}/health' }),
    )
    expect(spec.traffic).toMatchObject([{ rate: 2.5 }])
    expect(names).toEqual(['door'])
    expect(report).toContain('left out: 150 requests')
  })

  test('a scrape is reported under its own path', async () => {
    expect((await traced((i) => door([], { name: i ? 'get' : '/actuator/prometheus' }))).report).toContain(
      'door (/actuator/prometheus)',
    )
  })

  test('polling stays as load', async () => {
    expect((await traced((i) => (i % 5 ? client(0, postgres) : door()))).spec.queues).toMatchObject([
      { consumer: 'postgresql', rate: 8 },
    ])
  })

  test('a span that creates a message and one that sends it are one message', async () => {
    const tags = (type: string) => ({
      'messaging.system': 'kafka',
      'messaging.destination.name': 'jobs',
      'messaging.operation.type': type,
    })
    const create = span('producer', 'door create', 1, 1, {
      id: 1,
      tags: tags('create'),
      children: [span('consumer', 'worker process', 9, 5)],
    })
    const { spec } = await read(toOtlp(record(30, () => door([create, client(3, tags('send'), { links: [1] })]))))
    expect(spec.queues).toMatchObject([{ rate: 0 }])
    expect(spec.services[0]!.operations).toMatchObject([{ publishes: ['jobs'] }])
  })
})

describe('names and figures', () => {
  const basket = { 'rpc.service': 'demo.Basket' }
  const redis = (at: number, took: number): Sketch =>
    client(at, { 'db.system': 'redis', 'server.address': `10.0.0.${at}` }, { took })
  const inside = (namespace: string) => ({ tags: { 'service.namespace': namespace } })

  test.each<[string, Sketch, string[]]>([
    [
      'two names in one span',
      door([client(1, { ...basket, 'net.peer.name': 'basket' }), client(9, basket)]),
      ['door', 'basket'],
    ],
    ['two namespaces', door([serve('door', 1, inside('b'))], inside('a')), ['a-door', 'b-door']],
    ['two addresses', door([redis(1, 2), redis(5, 20)]), ['door', 'redis-1', 'redis-2']],
  ])('%s give the right services', async (_, sketch, expected) => {
    const { names, report, system } = await traced(() => sketch)
    expect(names).toEqual(expected)
    expect(system + report).not.toContain('10.0.0')
  })

  test('the trace state gives each route its sampling rate, and the busiest comes first', async () => {
    const text = toOtlp(record(200, (i) => door([], { name: i % 2 ? 'all' : 'few' })))
      .replaceAll('"name":"all"', '$&,"traceState":"ot=th:0"')
      .replaceAll('"name":"few"', '$&,"traceState":"ot=th:fd70a"')
    expect((await read(text)).spec.traffic).toMatchObject([{ operation: 'few', rate: 500 }, { rate: 5 }])
  })

  test('a wait before the server span is not network latency', async () => {
    const { calls, report } = await traced((i) =>
      door([client(0, {}, { took: 5 + 50 * (i % 5), children: [serve('api', 50 * (i % 5))] })], { took: 300 }),
    )
    expect(calls).toMatchObject([{ latency: 0 }])
    expect(report).toContain('large, variable gap')
  })

  test('traces that are years apart give no rate', async () => {
    expect((await read(toZipkin(record(2, (i) => door([], { at: i * 1e11 }))))).guessed).toContain('traffic.rate')
  })

  test('an operation that often fails is named', async () => {
    expect((await traced((i) => door([], { failed: i < 84 }))).report).toContain(
      '42% of the traced requests to door (get) failed',
    )
  })

  test.each([
    [false, [460]],
    [true, [20, 900]],
  ])('with keepPaths %s, the paths below a plural take %o ms', async (keepPaths, expected) => {
    const { spec } = await traced(
      (i) => door([], i % 2 ? { name: '/payments/capture', took: 20 } : { name: '/payments/refund', took: 900 }),
      { keepPaths },
    )
    expect(spec.services[0]!.operations!.map(({ serviceTime }) => serviceTime)).toEqual(expected)
  })
})

describe('the comparison with the traces', () => {
  test('sparse traces come with the sampling rate that scales them up', async () => {
    const spans = Array.from({ length: 85 }, (_, i) => ({
      traceId: `a${i}`,
      id: 'b',
      kind: 'SERVER',
      timestamp: 1e15 + i * 127e6,
      duration: 5000,
      localEndpoint: { serviceName: 'door' },
    }))
    expect((await read(JSON.stringify(spans))).report).toContain('--sampling-rate 0.079%')
    const { report, spec } = await read(JSON.stringify(spans), { samplingRate: 0.00079 })
    expect(spec.traffic).toMatchObject([{ rate: expect.closeTo(10, 0) }])
    expect(report).not.toContain('--sampling-rate')
  })

  test('a merged call that the traces do not show is a mismatch, with advice, and later results say so', async () => {
    const system =
      'traffic: { to: api, rate: 1 }\nservices: { api: { calls: { ads: { optional: true } } }, ads: { serviceTime: 1s } }'
    const { checks, differences, report, system: merged } = await traced(() => door([serve('api')]), { system })
    expect(checks).toMatchObject([{ operation: 'door.operations.get', requests: 200, matches: false }])
    expect(await runInput({ system: merged }, { until: 2000 })).toMatchObject({
      mismatched: ['door (get)'],
      caption: expect.stringContaining('did not match its traces'),
    })
    expect(report).toContain('change “probability”')
    expect(differences.join('\n')).toMatch(
      /^The median.* 30 ms in the traces.\nThe p95.*\nCalls to ads per request are 1 in the model and 0/,
    )
  })
})

describe('saved files', () => {
  const json = toOtlp(record(2, () => door()))

  test.each([
    ['NUL bytes', `\0\0${json}\n\0${json}`],
    ['a file of mostly NUL bytes', decodeText(new TextEncoder().encode('\0'.repeat(5001) + json))],
    ['a Markdown fence', `The trace:\n\n\`\`\`json\n${json}\n\`\`\`\nThanks.`],
    ['a comment', `// note\n${json}`],
  ])('traces are read despite %s', async (_, text) => {
    expect((await read(text)).names).toEqual(['door'])
  })

  test('a Tempo search result says to fetch each trace', async () => {
    await expect(read('{"traces":[{"traceID":"a1","spanSet":{"spans":[{"spanID":"b1"}]}}]}')).rejects.toThrow(
      'Fetch each one',
    )
  })
})

test.each([
  ['calls: { db: { counts: { miss: 1 } } }', 'Unknown pattern “miss”'],
  ['patterns: { miss: 0 }', 'needs a weight above 0'],
  ['patterns: { miss: 1 }, calls: { db: { counts: { miss: 1.5 } } }', '“miss” must'],
])('a service with %s is rejected', (own, message) => {
  expect(
    parseSystem(`traffic: { to: web, rate: 1 }\nservices: { web: { ${own} }, db: {} }`).diagnostics[0]!.message,
  ).toContain(message)
})

test('spans that are named only by their method get a notice if their paths differ', async () => {
  const posted = (paths: readonly string[]) =>
    traced((i) => door([], { name: 'POST', tags: { 'http.method': 'POST', 'http.target': paths[i % 2]! } }))
  const { report, system } = await posted(['/capture', '/refund'])
  expect(report).toContain('Spans of door are named only by their HTTP method')
  expect(report + system).not.toContain('refund')
  expect((await posted(['/refund?id=1', '/refund?id=2'])).report).not.toContain('HTTP method')
})
