import { describe, expect, test } from 'vitest'
import { sortByBottleneck } from '../../../src/app/features/builder/system/service-order.ts'
import { MAX_CAPTION_LENGTH } from '../../../src/contract/caption.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { example } from '../../../src/system/examples/example.ts'
import { system } from '../../../src/system/lab.ts'
import type { GraphData } from '../../../src/system/view-data.ts'
import { type Run, start } from '../run.ts'
import { why } from './explained.ts'

const yaml = (traffic: string, services: string, faults = '', queues = ''): string =>
  `traffic: { to: a, ${traffic} }\nservices: { ${services} }\nfaults: [${faults}]\n${queues && `queues: { ${queues} }`}`

const shop = (fault: string): string => `${example}faults: [{ at: 2s, ${fault} }]`
const incident = (key: string): string => String(system.presets.find((preset) => preset.key === key)!.params!['spec'])

const graphOf = ({ lab, simulation: { now, params, world } }: Run): GraphData =>
  lab.views![0]!.read(world, params, now) as GraphData
const captionOf = ({ lab, simulation }: Run): string => readCaption(lab, simulation as never).text

function listRoles(run: Run, kind: 'cause' | 'victim'): string {
  const { calls, services } = graphOf(run)
  return [...services, ...calls]
    .filter(({ role }) => role.kind === kind && role.text !== '')
    .map(({ role, scope }) => `${scope}: ${role.text}`)
    .join(', ')
}

/** Returns the successive diagnoses between two times in seconds, read twice per second. */
function listDiagnoses(run: Run, from: number, to: number): readonly string[] {
  const found: string[] = []
  for (let time = 1000 * from; time <= 1000 * to; time += 500) {
    const causes = listRoles(run.until(time), 'cause')
    if (causes !== found.at(-1)) found.push(causes)
    expect(captionOf(run).length).toBeLessThanOrEqual(MAX_CAPTION_LENGTH)
  }
  return found
}

describe('in the incident', () => {
  test.each([
    [
      'autoscaling-overload',
      100,
      ['database: slow', 'database: overloaded, orders.calls.database: retry storm'],
      'orders: waiting for database',
      /database is overloaded.*Retries sustain/,
    ],
    [
      'hpa-scale-down',
      400,
      [
        'recommendations: slow',
        'api: overloaded, recommendations: started here',
        'api: out of CPU, recommendations: started here',
      ],
      '',
      /scaled api down/,
    ],
    [
      'retry-amplification',
      30,
      ['database: returning errors', 'database: overloaded, inventory.calls.database: retry storm'],
      'gateway: waiting for orders, orders: waiting for inventory, inventory: waiting for database',
      /database is overloaded.*Retries sustain/,
    ],
    [
      'cold-cache',
      25,
      ['catalog: cold cache, catalog.calls.database: cache misses'],
      'database: overloaded by cache misses',
      /catalog lost.*cannot refill/,
    ],
    ['probe-cascade', 90, ['api: replicas crashed', 'api: failing probes'], '', /probes/],
    ['expensive-operation', 70, ['web: overloaded by export'], '', /export hold \d of its 6.*12×/],
    ['connection-exhaustion', 25, ['api: idle connections'], 'database: connections held by api', /api holds 237/],
    [
      'cache-server-failure',
      35,
      ['redis: crashed', 'redis: cold cache'],
      'catalog: waiting for database, checkout: waiting for database, database: overloaded by cache misses',
      /redis lost its entries.*cannot refill while database/,
    ],
    [
      'redelivery-backlog',
      70,
      ['database: slow', 'database: overloaded, invoices: redeliveries'],
      'worker: waiting for database',
      /database is overloaded.*Redeliveries .* sustain/,
    ],
  ])('%s, the cause follows the failure without flickering', (key, until, causes, victims, caption) => {
    const run = start(incident(key))
    expect(listDiagnoses(run, 0, until)).toEqual(['', ...causes])
    expect(listRoles(run, 'victim')).toBe(victims)
    expect(captionOf(run)).toMatch(caption)
  })
})

describe('the cause', () => {
  test.each([
    ['behind an open breaker', shop('service: database, crash: 1'), 'database: crashed', /no ready replica/],
    ['that is a cut link', shop('service: orders, cut: database'), 'orders.calls.database: link cut', /is cut/],
    ['that is a bad release', shop('service: orders, badRelease: true'), 'orders: bad release', /bad release/],
    ['of a harmless optional call is none', shop('service: catalog, errors: 100%'), '', /All requests succeeded/],
    [
      'that is an optional call which blocks the workers',
      yaml(
        'rate: 50, timeout: 1s',
        'a: { workers: 8, calls: { b: { optional: true } } }, b: {}',
        '{ at: 2s, service: b, slow: 50 }',
      ),
      'b: slow',
      /b is 50× slower.*8 busy workers of a wait for b/,
    ],
    [
      'beside a harmless fault',
      yaml(
        'rate: 50',
        'a: { calls: { c: { optional: true }, b: {} } }, b: {}, c: {}',
        '{ at: 1s, service: c, errors: 1 }, { at: 2s, service: b, errors: 0.5 }',
      ),
      'b: returning errors',
      /Service b fails 50% of its requests\.$/,
    ],
    [
      'and a second, independent one',
      yaml(
        'rate: 100, timeout: 2s',
        'a: { parallel: true, calls: [b, c, d] }, b: {}, c: { workers: 4, queue: 50, serviceTime: 20ms }, d: {}',
        '{ at: 1s, service: b, errors: 30% }, { at: 2s, service: c, slow: 10 }',
      ),
      'b: returning errors, c: slow',
      /b fails 30%.*c is 10× slower/,
    ],
    [
      'that is a small pool',
      yaml('rate: 100', 'a: { pools: { db: { size: 2, timeout: 200ms } }, calls: [db] }, db: { serviceTime: 40ms }'),
      'a: pool exhausted',
      /pool from a to db/,
    ],
    [
      'that is a caller with too few workers',
      yaml('rate: 100', 'a: { workers: 3, queue: 50, calls: [db] }, db: { serviceTime: 40ms }'),
      'a: overloaded',
      /a has too few workers/,
    ],
    [
      'that is a short timeout',
      yaml('rate: 100', 'a: { calls: { db: { timeout: 50ms } } }, db: { serviceTime: 40ms }'),
      'a.calls.db: timeout too short',
      /is 50 ms, and a response takes 40 ms/,
    ],
    [
      'of an overload that keeps opening a breaker',
      yaml(
        'rate: 200',
        'a: { calls: { db: { timeout: 200ms, breaker: { profile: hystrix } } } }, ' +
          'db: { workers: 2, serviceTime: 20ms, queue: 100 }',
      ),
      'db: overloaded',
      /db is overloaded/,
    ],
    [
      'of failing probes that check a dependency',
      yaml(
        'rate: 50',
        'a: { replicas: 3, readinessProbe: { period: 2s, checkDependencies: true }, calls: [db] }, db: {}',
        '{ at: 2s, service: db, errors: 1 }',
      ),
      'db: returning errors',
      /db fails 100%/,
    ],
    [
      'of a failing consumer',
      yaml(
        'rate: 20',
        'a: { publishes: [q] }, w: { calls: [db] }, db: {}',
        '{ at: 2s, service: db, errors: 1 }',
        'q: { consumer: w, visibilityTimeout: 5s }',
      ),
      'db: returning errors',
      /db fails 100%/,
    ],
    [
      'of a full queue',
      yaml(
        'rate: 20',
        'a: { publishes: [q] }, w: {}',
        '{ at: 1s, service: w, crash: 1 }',
        'q: { consumer: w, capacity: 50 }',
      ),
      'w: crashed',
      /w has no ready replica/,
    ],
    [
      'that is a queue’s partitions',
      yaml('rate: 40', 'a: { publishes: [q] }, w: { serviceTime: 200ms }', '', 'q: { consumer: w, partitions: 1 }'),
      'q: too few partitions',
      /partitions of q allow only 1/,
    ],
  ])('%s', (_, text, causes, caption) => {
    const run = start(text)
    expect(listDiagnoses(run, 10, 20)).toEqual([causes])
    expect(captionOf(run)).toMatch(caption)
  })

  test('that has ended stays marked while its victims keep the trouble going', () => {
    const services = 'a: { calls: { b: { breaker: { profile: gobreaker, openWait: 20s } } } }, b: {}'
    const run = start(yaml('rate: 20', services, '{ at: 2s, for: 5s, service: b, crash: 1 }'))
    expect(listDiagnoses(run, 0, 20)).toEqual(['', 'b: crashed', 'b: started here, a.calls.b: breaker open'])
    expect(captionOf(run)).toMatch(/breaker from a to b is open.*The trouble started at b\./)
    expect(listRoles(run.until(30_000), 'cause')).toBe('')
  })

  test('is cleared within seconds of a recovery', () => {
    const run = start(yaml('rate: 50', 'a: { calls: [b] }, b: {}', '{ at: 2s, for: 5s, service: b, errors: 1 }'))
    expect(listDiagnoses(run, 0, 10)).toEqual(['', 'b: returning errors', ''])
    expect(listRoles(run, 'victim')).toBe('')
  })

  test.each([
    ['cache-server-failure', 20_000, 'redis'],
    ['connection-exhaustion', 20_000, 'api'],
    ['cold-cache', 15_000, 'catalog'],
    ['autoscaling-overload', 30_000, 'database'],
  ])('of %s is where Why ends', (key, until, cause) => {
    expect(listRoles(start(incident(key)).until(until), 'cause')).toMatch(new RegExp(`^${cause}:`))
    expect(why(incident(key), until, 'status.fails').at(-1)).toContain(cause)
  })
})

describe('a victim with several paths to the cause', () => {
  test.each([
    ['time', 'slow: 40', 'near: { calls: { db: { probability: 0.4 } } }', 'waiting for far'],
    ['requests', 'errors: 50%', 'near: { calls: { db: { probability: 0.3 } } }', 'errors from far'],
  ])('names the call on which it loses the most %s', (_, fault, near, text) => {
    const services = `a: { calls: [near, far] }, ${near}, far: { calls: [mid] }, mid: { calls: [db] }, db: { serviceTime: 50ms }`
    const run = start(yaml('rate: 100', services, `{ at: 1s, service: db, ${fault} }`))
    for (const time of [6000, 7000, 8000]) {
      const [a, other] = graphOf(run.until(time)).services
      expect(a!.role.text).toBe(text)
      expect(other!.role.kind).toBe('victim')
    }
  })
})

describe('the graph’s data', () => {
  const blocked = yaml(
    'rate: 100, timeout: 1s',
    'a: { calls: [orders] }, orders: { workers: 16, queue: 200, calls: [db] }, db: { replicas: 3, workers: 8 }',
    '{ at: 1s, service: db, slow: 40 }',
  )

  test('shows blocked workers, and counts calls that time out as errors of the called service', () => {
    const run = start(blocked).until(15_000)
    const { calls, services } = graphOf(run)
    const [a, orders, db] = services
    expect(orders).toMatchObject({ workers: 16, queueLimit: 200, role: { text: 'waiting for db' } })
    expect(orders!.blocked).toBeGreaterThan(13)
    expect(db).toMatchObject({ kind: 'database', ready: 3, role: { kind: 'cause' } })
    expect(calls[0]!.timeoutRate).toBeGreaterThan(20)
    expect(a!.errorRatio).toBe(1)
    expect(sortByBottleneck(services).map(({ scope }) => scope)).toEqual(['db', 'orders', 'a'])
  })

  test('counts calls that find no replica as errors of the called service', () => {
    const run = start(yaml('rate: 50', 'a: { calls: [b] }, b: {}', '{ at: 1s, service: b, crash: 1 }')).until(4000)
    expect(graphOf(run).services[1]).toMatchObject({ crashed: 1, errorRatio: 1 })
  })

  test.each([
    ['crashed', 'service: b, crash: 1'],
    ['behind a cut link', 'service: a, cut: b'],
  ])('shows the rate of attempts towards a service that is %s', (_, fault) => {
    const services = 'a: { calls: { b: { timeout: 200ms } } }, b: {}'
    const run = start(yaml('rate: 50, arrivals: constant', services, `{ at: 1s, ${fault} }`)).until(4000)
    const { errorRatio, rate } = graphOf(run).services[1]!
    expect(errorRatio).toBe(1)
    expect(Math.abs(rate - 50)).toBeLessThanOrEqual(3)
  })

  test.each([
    [1, '1 of 2 crashed'],
    [2, 'crashed'],
  ])('describes a crash of %i of two replicas as "%s"', (count, fault) => {
    const run = start(yaml('rate: 10', 'a: { replicas: 2 }', `{ at: 1s, service: a, crash: ${count} }`)).until(2000)
    expect(graphOf(run).services[0]!.fault).toBe(fault)
  })

  test('puts the busiest service of a healthy system first', () => {
    const text = yaml('rate: 50', 'a: { workers: 50, calls: [b, c] }, b: {}, c: { workers: 1 }')
    expect(sortByBottleneck(graphOf(start(text).until(5000)).services)[0]!.scope).toBe('c')
  })

  test('tells caches, databases and services apart', () => {
    const kinds = graphOf(start(incident('cache-server-failure'))).services.map(({ kind }) => kind)
    expect(kinds).toEqual(['service', 'service', 'cache', 'database'])
  })
})

test('a caller that an open breaker has relieved is not overloaded', () => {
  // In this run, the last slow calls of web end while its rejections are still in the evidence.
  const run = start(example, { seed: 2, acts: [{ at: 1660, do: 'database.slow' }] })
  expect(listDiagnoses(run, 7, 15)).toEqual(['database: slow'])
})

test('a caller waits for a slow service only until its breaker opens', () => {
  const services = 'a: { calls: { b: { timeout: 1s, breaker: { profile: hystrix } } } }, b: {}'
  const run = start(yaml('rate: 20', services, '{ at: 10s, service: b, slow: 1000 }'))
  const seen = new Set<string>()
  for (let time = 10_000; time < 19_000; time += 100) {
    const { calls, services: nodes } = graphOf(run.until(time))
    if (nodes[0]!.role.kind === 'victim') seen.add(`${calls.at(-1)!.breakers!.open} open: ${nodes[0]!.role.text}`)
  }
  expect([...seen]).toEqual(['0 open: waiting for b', '1 open: rejecting calls to b'])
})

test('a service that has recovered from a slowdown is not overloaded', () => {
  // In this run, the breaker opens again while the drained queue is still in the evidence.
  const acts = [
    { at: 2400, do: 'database.slow' },
    { at: 16_761, do: 'database.recover' },
  ]
  expect(listDiagnoses(start(example, { seed: 51, acts }), 16, 26)).toEqual([
    'database: slow',
    'database: started here, web.calls.orders: breaker open',
    '',
  ])
})

test('a service without a queue that still rejects requests after a slowdown is overloaded', () => {
  const services = 'a: { calls: [db] }, db: { workers: 2, serviceTime: 20ms, queue: 0 }'
  const run = start(yaml('rate: 200, timeout: 1s', services, '{ at: 2s, for: 5s, service: db, slow: 10 }'))
  expect(listDiagnoses(run, 10, 14)).toEqual(['db: overloaded'])
})
