import { expect, test } from 'vitest'
import { readCaption } from '../../../src/explain/caption.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { listWarnings } from '../../../src/system/format/warnings/index.ts'
import { estimate, start } from '../run.ts'

const system = (clients: string, service: string, faults = ''): string =>
  `traffic: { to: api, ${clients} }\nservices: { api: { ${service} } }\nfaults: [${faults}]`

test('throughput matches the machine repairman model (mean value analysis)', () => {
  let queued = 0
  let throughput = 0
  for (let clients = 1; clients <= 10; clients += 1) {
    const latency = 0.1 * (1 + queued)
    throughput = clients / (1 + latency)
    queued = throughput * latency
  }
  const text = system('clients: 10, thinkTime: 1s', 'workers: 1, serviceTime: 100ms')
  const { error, mean } = estimate(
    Array.from({ length: 20 }, (_, seed) => start(text, { seed }).during(10_000, 130_000, 'succeeded')[0]! / 120),
  )
  expect(error).toBeLessThan(0.01 * throughput)
  expect(Math.abs(mean - throughput)).toBeLessThan(3 * error)
})

test('clients that wait send nothing more, and the caption says so', () => {
  const run = start(system('clients: 20', 'workers: 1', '{ at: 1s, service: api, slow: 1000 }')).until(30_000)
  expect(run.read('inFlight')).toBeLessThanOrEqual(20)
  expect(run.read('traffic.waiting')).toBe(run.read('inFlight'))
  expect(readCaption(run.lab, run.simulation as never).text).toMatch(/of 20 clients are waiting for a response/)
})

test('the number of clients follows its setting and a spike', () => {
  const acts = [
    { at: 5000, set: { 'traffic.clients': 4 } },
    { at: 10_000, do: 'spike', with: { factor: 3 } },
  ]
  const run = start(
    system('clients: 10, thinkTime: 900ms, thinkDistribution: constant', 'serviceTime: 100ms, distribution: constant'),
    { acts },
  )
  expect([1000, 7000, 12_000].flatMap((from) => run.during(from, from + 2000, 'requests'))).toEqual([20, 8, 24])
})

test('a client thinks only after its last retry', () => {
  const clients = 'clients: 1, thinkTime: 1s, thinkDistribution: constant, retry: { attempts: 2, backoff: 1s }'
  const run = start(system(clients, 'serviceTime: 0ms, errorRate: 100%'))
  expect(run.during(2000, 12_000, 'requests', 'api.requests')).toEqual([5, 10])
})

test('immediate failures without a think time do not stop the clock', () => {
  const run = start(system('clients: 2, thinkTime: 0s', '', '{ at: 0s, service: api, crash: 1 }'))
  expect(run.during(100, 200, 'failed')).toEqual([200])
})

test('disconnected clients reconnect in one burst, unless jitter spreads them', () => {
  function reconnections(jitter: string): number[] {
    const clients = `clients: 50, thinkTime: 5s, thinkDistribution: constant, thinkJitter: ${jitter}`
    const run = start(
      system(clients, 'serviceTime: 1h, distribution: constant', '{ at: 10s, for: 1s, service: api, crash: 1 }'),
    )
    return [10_000, 14_000, 14_999, 15_000].flatMap((from, i, all) =>
      run.during(from, all[i + 1] ?? 16_000, 'requests'),
    )
  }
  expect(reconnections('0s')).toEqual([0, 0, 50, 0])
  const [early = NaN, before = NaN, atOnce = NaN, after = NaN] = reconnections('1s')
  expect([early, before + atOnce + after]).toEqual([0, 50])
  expect(Math.min(before, after)).toBeGreaterThan(15)
})

test.each([
  ['clients: 5, rate: 5', '“rate” does not apply with “clients”.'],
  ['rate: 5, thinkTime: 1s', '“thinkTime” applies only with “clients”.'],
])('%s is an error', (clients, message) => {
  expect(parseSystem(system(clients, '')).diagnostics).toMatchObject([{ line: 1, message }])
})

test('jitter on an exponential think time gets a warning', () => {
  const text = system('clients: 5, thinkJitter: 1s', '')
  expect(listWarnings(text, parseSystem(text).spec!)).toMatchObject([
    { message: expect.stringContaining('“thinkJitter” has no effect') },
  ])
})
