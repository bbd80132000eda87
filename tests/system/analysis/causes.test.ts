import { describe, expect, test } from 'vitest'
import { getPartLabels } from '../../../src/app/features/play/inspect/part-labels.ts'
import { groupBySource } from '../../../src/app/features/play/inspect/transition-sources.ts'
import type { Millis } from '../../../src/base/units.ts'
import { system } from '../../../src/system/lab.ts'
import { start } from '../run.ts'
import { caption, why } from './explained.ts'

const yaml = (traffic: string, services: string, faults = ''): string =>
  `traffic: { to: a, ${traffic} }\nservices: { ${services} }\nfaults: [${faults}]`

const RETRY_STORM = yaml(
  'rate: 50, timeout: 10s, retry: { attempts: 4, backoff: 3s }',
  'a: { replicas: 4, workers: 8, calls: [db] }, db: { workers: 5, serviceTime: 40ms }',
  '{ at: 30s, for: 60s, service: db, slow: 20 }',
)
const SLOW_LINK = yaml(
  'rate: 100, timeout: 10s',
  'a: { replicas: 10, workers: 10, queue: 100, serviceTime: 60ms, calls: [b] }, b: { serviceTime: 50ms }',
)
const raiseLatency = [{ at: 5000, set: { 'a.calls.b.latency': 1500 } }]

describe('a caption names', () => {
  test.each([
    [
      'a rate limit',
      yaml('rate: 100', 'a: { rateLimit: { rate: 20 } }'),
      /failed.*The rate limit of a rejected requests\.$/,
    ],
    [
      'a full queue',
      yaml('rate: 100', 'a: { calls: [b] }, b: { workers: 1, queue: 5, serviceTime: 20ms }'),
      /queue of b was full/,
    ],
    [
      'load shedding',
      yaml('rate: 100', 'a: { workers: 1, loadShedding: {}, serviceTime: 20ms }'),
      /Load shedding at a/,
    ],
    [
      'an open breaker and its cause',
      yaml('rate: 100', 'a: { calls: { b: { breaker: {} } } }, b: {}', '{ at: 1s, service: b, errors: 100% }'),
      /breaker from a to b is open\. Service b fails 100%/,
    ],
    ['an error rate', yaml('rate: 100', 'a: { calls: [b] }, b: { errorRate: 20% }'), /Service b fails 20%/],
    [
      'a timeout',
      yaml('rate: 100', 'a: { calls: { b: { timeout: 10ms } } }, b: { serviceTime: 50ms }'),
      /Calls from a to b timed out/,
    ],
    [
      'a cut link',
      yaml('rate: 50', 'a: { calls: [b] }, b: {}', '{ at: 5s, service: a, cut: b }'),
      /are overdue.*link from a to b is cut/,
    ],
    ['a lack of CPU', yaml('rate: 150, timeout: 1s', 'a: { cores: 1 }'), /timed out\. Service a is out of CPU/],
    ['a spike', yaml('rate: 50', 'a: { workers: 1, queue: 10 }', '{ at: 5s, spike: 4 }'), /was full.*Traffic is 4×/],
    ['a crash', yaml('rate: 50', 'a: {}', '{ at: 5s, service: a, crash: 1 }'), /no ready replica, because of a crash/],
    [
      'restarts',
      yaml('rate: 50', 'a: { workers: 1, serviceTime: 100ms, startupTime: 1m, livenessProbe: { period: 2s } }'),
      /failed liveness probes caused restarts/,
    ],
    [
      'a cold cache',
      yaml(
        'rate: 150',
        'a: { calls: { b: { cache: { ttl: 1m, keys: 9000 } } } }, b: { workers: 1, queue: 5, serviceTime: 40ms }',
      ),
      /Most reads miss the cache/,
    ],
    [
      'no fault of an optional call when a rate limit rejects',
      yaml(
        'rate: 100',
        'a: { rateLimit: { rate: 20 }, calls: { b: { optional: true } } }, b: {}',
        '{ at: 1s, service: b, errors: 100% }',
      ),
      /rejected requests\.$/,
    ],
  ])('%s', (_, text, expected) => {
    expect(caption(text, 20_000)).toMatch(expected)
  })

  test('a slow link', () => {
    expect(caption(SLOW_LINK, 25_000, raiseLatency)).toContain('The link from a to b has a network latency of 1.5 s.')
  })

  test('retries that sustain an outage, but not while the fault lasts', () => {
    expect(caption(RETRY_STORM, 300_000)).toMatch(/Retries sustain the overload: they are (7\d|80)% of the attempts/)
    expect(caption(RETRY_STORM, 80_000)).toMatch(/20× slower than usual\. Retries are/)
  })

  test('the requests of the first second', () => {
    expect(caption(yaml('rate: 150', 'a: {}'), 900)).toMatch(/^\*\*All requests succeeded\*\* so far/)
  })
})

describe('Why reaches', () => {
  test('a raised network latency', () => {
    for (const part of ['status.degrades', 'status.fails'])
      expect(why(SLOW_LINK, 25_000, part, raiseLatency).at(-1)).toMatch(
        /^Setting changed: a → b: network latency = 1.5 s/,
      )
  })

  test('the retries that sustain an outage, and the fault that started it rather than a later one', () => {
    const path = why(RETRY_STORM, 160_000, 'traffic-a-call.exhausted', [
      { at: 95_000, do: 'a.errors', with: { rate: 0.01 } },
    ])
    expect(path.at(-2)).toMatch(/^Retries sustained the overload/)
    expect(path.at(-1)).toBe('Possible trigger: db 20× slower.')
  })

  test.each([
    [
      'a slowdown that fails no request',
      yaml('rate: 30', 'a: { workers: 24, serviceTime: 450ms }', '{ at: 1s, service: a, slow: 4 }'),
      [],
      'degrades',
      /Injected fault: a 4× slower/,
    ],
    [
      'a lowered rate limit',
      yaml('rate: 100', 'a: { rateLimit: { rate: 200, burst: 5 } }'),
      [{ at: 5000, set: { 'a.rateLimit.rate': 10 } }],
      'fails',
      /rate limit of a rejected it.*Setting changed: a: rate limit/,
    ],
    [
      'a raised error rate',
      yaml('rate: 50', 'a: {}'),
      [{ at: 5000, set: { 'a.errorRate': 0.9 } }],
      'fails',
      /Setting changed: a: error rate/,
    ],
    [
      'a lack of CPU',
      yaml('rate: 50, timeout: 1s', 'a: { cores: 1 }', '{ at: 5s, spike: 4 }'),
      [],
      'fails',
      /a was out of CPU.*Injected fault: 4× traffic/,
    ],
    [
      'fewer workers',
      yaml('rate: 300', 'a: { workers: 8, queue: 5 }'),
      [{ at: 5000, set: { 'a.workers': 1 } }],
      'fails',
      /queue of a was full.*Possible trigger: a: workers/,
    ],
  ])('%s', (_, text, acts, part, expected) => {
    expect(why(text, 20_000, `status.${part}`, acts).join(' ')).toMatch(expected)
  })
})

describe('the status', () => {
  const changes = (text: string, until: Millis): readonly number[] => {
    const run = start(text).until(until)
    return ['degrades', 'fails', 'recovers'].map((part) => run.count(`status.${part}`))
  }

  test('is Degraded while a backlog grows, and stays so after a restart', () => {
    const probe = 'startupTime: 90s, livenessProbe: { period: 60s, timeout: 60s }'
    const text = yaml(
      'rate: 30, timeout: 420s',
      `a: { replicas: 6, workers: 4, serviceTime: 450ms, ${probe} }`,
      '{ at: 1m, service: a, slow: 2 }',
    )
    expect(changes(text, 150_000)).toEqual([1, 0, 0])
    expect(changes(text, 900_000)[2]).toBe(0)
  })

  test('is Degraded while latency is far above the usual, and recovers', () => {
    const text = yaml('rate: 50', 'a: { serviceTime: 50ms }', '{ at: 5s, for: 15s, service: a, slow: 20 }')
    expect(caption(text, 15_000)).toMatch(/Requests are slow.*instead of about 50 ms\. Service a is 20× slower/)
    expect(changes(text, 40_000)).toEqual([1, 0, 1])
  })

  test('is Failing when the few requests of a quiet system hang', () => {
    expect(
      changes(yaml('rate: 1', 'a: { calls: [b] }, b: {}', '{ at: 5s, service: a, cut: b }'), 20_000).slice(1),
    ).toEqual([1, 0])
  })

  test.each([
    ['rate: 80', 'a: { workers: 1 }'],
    ['rate: 1.6', 'a: { workers: 1, serviceTime: 500ms }'],
    ['rate: 10', 'a: { serviceTime: 30s, distribution: constant }'],
    ['rate: 20', 'a: { serviceTime: 1s, distribution: lognormal, variation: 3 }'],
  ])('stays Healthy with %s to %s', (traffic, service) => {
    expect(changes(yaml(traffic, service), 120_000)).toEqual([0, 0, 0])
  })

  test('lists each change under its real source state', () => {
    const spans = ['healthy', 'degraded', 'failing', 'degraded', 'failing', 'degraded'].map((state, event) => ({
      from: event,
      event,
      state,
    }))
    expect(groupBySource(system, 'status.degrades', spans, 3, 5)).toEqual([
      { source: 'healthy', events: [1] },
      { source: 'failing', events: [3, 5] },
    ])
    expect(getPartLabels(system, 'status.degrades', { source: 'failing' })?.title).toBe('Failing → Degraded')
    expect(getPartLabels(system, 'status.recovers')?.title).toBe('Degraded or Failing → Healthy')
    const { lab } = start('traffic: { to: web, rate: 5 }\nservices: { web: { workers: 4, guessed: { workers: 4 } } }')
    expect(getPartLabels(lab, 'status.recovers')?.title).toBe('Degraded or Failing → Healthy')
  })
})

test('a caption keeps the CPU as the cause while new replicas start', () => {
  const service = 'a: { replicas: 2, serviceTime: 80ms, cores: 0.25, startupTime: 90s, autoscaler: { max: 4 } }'
  expect(caption(yaml('rate: 10, timeout: 2s', service), 60_000)).toContain(
    'Service a is out of CPU, and 2 new replicas are starting.',
  )
})

describe('with operations', () => {
  const crowded = (faults = ''): string => `
traffic: [{ to: a, operation: page, rate: 10, timeout: 1s }, { to: a, operation: report, rate: 0.5, arrivals: constant }]
services: { a: { workers: 4, distribution: constant, operations: { page: {}, report: { serviceTime: 1s } } } }
faults: [${faults}]`

  test('the caption and Why name the operation that holds the workers, and the spike of its source', () => {
    const text = crowded('{ at: 1s, service: a, operation: report, spike: 10 }')
    expect(caption(text, 20_000)).toMatch(
      /a \(page\) timed out.*requests for report hold 4 of its 4.*to a \(report\) is 10×/,
    )
    const path = why(text, 20_000, 'traffic-a-page-call.timesOut')
    expect(path).toContain('Requests for report held 4 of the 4 busy workers of a.')
    expect(path.at(-1)).toBe('Injected fault: 10× traffic to a (report).')
  })

  test.each([
    ['slow: 20', /a \(report\) is 20× slower/, 'timesOut', 'report'],
    ['errors: 1', /a \(page\) fails 100% of its requests/, 'fails', 'page'],
  ])('both follow “%s” of one operation', (fault, sentence, part, operation) => {
    const text = crowded(`{ at: 1s, service: a, operation: ${operation}, ${fault} }`)
    expect(caption(text, 20_000)).toMatch(sentence)
    expect(why(text, 20_000, `traffic-a-page-call.${part}`).at(-1)).toContain(`Injected fault: a (${operation})`)
  })

  test('Why names a cycle of services whose workers wait for each other', () => {
    const text = yaml(
      'rate: 200, timeout: 1s',
      'a: { workers: 2, calls: [b], operations: { auth: {} } }, b: { calls: { a: { operation: auth } } }',
    )
    expect(why(text, 3000, 'traffic-a-call.timesOut').join(' ')).toContain(
      'a → b → a form a cycle, which caused a deadlock',
    )
    expect(caption(text, 3000)).toContain('deadlock: its workers wait for the calls a → b → a')
  })
})
