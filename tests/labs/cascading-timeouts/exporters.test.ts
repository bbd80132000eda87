import { expect, test } from 'vitest'
import { cascadingTimeouts } from '../../../src/labs/cascading-timeouts/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(cascadingTimeouts)

const exported = exporterOf(lab)

test.each([
  [500, '0.500000000s'],
  [1500, '1.500000000s'],
  [2000, '2s'],
])('gRPC: %i ms is written as %s, which grpc-js parses correctly', (callTimeout, text) => {
  expect(exported('grpc', { callTimeout }).text).toContain(`"timeout": "${text}"`)
})

test('gRPC supports hedging and uses one deadline for all attempts', () => {
  expect(exported('grpc', { hedgeAfter: 150 }).limitations).toEqual([])
  expect(exported('grpc', { retryAttempts: 2 }).text).toContain('A takes up to 5 s')
})

test('NGINX has one server per attempt, never marks one unavailable, and retries a 500', () => {
  const { text } = exported('nginx', { retryAttempts: 3 })
  expect(text.match(/server \S+ max_fails=0;/g)).toHaveLength(4)
  expect(text).toContain('proxy_next_upstream error timeout http_500 http_502 http_503;')
})

test('Istio retries the simulated failures with the simulated backoff', () => {
  expect(exported('istio', { retryAttempts: 3 }).text).toMatch(
    /retryOn: 5xx,reset,connect-failure,unavailable,\S+\s+backoff: 0.1s/,
  )
})

test.each([
  ['envoy', /retryBudget:.*percent: 20\n/s],
  ['maxRetries', /connectionPool:.*http:\s+maxRetries: 3\n/s],
])('Istio expresses the budget “%s”', (budget, fields) => {
  expect(exported('istio', { retryAttempts: 1, budget })).toMatchObject({
    text: expect.stringMatching(fields),
    limitations: [],
  })
})

test('resilience4j expresses a 50–100 ms backoff as 75 ms ± 33%', () => {
  expect(exported('resilience4j', { retryAttempts: 3 }).text).toMatch(/waitDuration: 75ms.*randomizedWaitFactor: 0.33/s)
})

test('the route timeout covers the retries even if only the last caller retries', () => {
  expect(exported('envoy', { retryAttempts: 1, retriesAt: 'last' }).text).toContain('timeout: 10.1s')
})

test.each(['envoy', 'istio', 'nginx', 'finagle'])(
  '%s round-trips every combination of retry conditions',
  async (key) => {
    for (let bits = 1; bits < 8; bits += 1) {
      const set = {
        retryAttempts: 2,
        retryErrors: bits % 2 === 1,
        retryRejections: bits % 4 >= 2,
        retryTimeouts: bits >= 4,
      }
      expect(await lab.importers![0]!.read(exported(key, set).text)).toMatchObject({ set })
    }
  },
)

test.each([
  ['grpc', 'grpc'],
  ['envoy', 'envoy'],
  ['finagle', 'finagle'],
  ['aws', 'aws2026'],
])('%s expresses its own profile', (key, rules) => {
  expect(exported(key, { rules, retryAttempts: 2, callTimeout: 1000 }).limitations).toEqual([])
})

test.each([
  ['envoy', { retryAttempts: 1, budget: 'grpc' }, 'retry budget'],
  ['istio', { retryAttempts: 1, budget: 'grpc' }, 'retry budget'],
  ['grpc', { retryAttempts: 1 }, 'retries after a timeout'],
  ['grpc', { begins: 'canFinish' }, 'deadline checks'],
  ['istio', { hedgeAfter: 150 }, 'hedging'],
  ['nginx', { retryAttempts: 1 }, 'backoff'],
  ['finagle', { passesDeadline: true }, 'deadline propagation'],
])('%s cannot express %o', (key, set, subject) => {
  expect(exported(key, set).limitations).toEqual([expect.stringContaining(subject)])
})

test('exports use an imported name where it is valid', () => {
  expect(exported('grpc', {}, 'shop.Cart/Add').text).toMatch(/"service": "shop.Cart",\s+"method": "Add"/)
  expect(exported('grpc', {}, 'web-api').text).toContain('"service": "example.Next"')
  expect(exported('istio', {}, 'Web_api').text).toContain('  name: web-api\n')
  expect(exported('nginx', {}, 'shop').text).toContain('proxy_pass http://shop;')
})
