import { describe, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { ParamValues } from '../../../src/contract/param.ts'
import { exporterOf } from '../../labs/exporting.ts'
import { compile } from '../run.ts'

const exported = exporterOf(
  compile(`
traffic: [{ to: a, rate: 5 }, { to: b, rate: 1, timeout: 9s }]
queues: { email_jobs: { consumer: mail, rate: 1 }, "On": { consumer: mail, rate: 1 } }
services:
  a:
    calls:
      fast: { to: b, operation: get, timeout: 50ms, retry: { attempts: 2, budget: 10% }, outlierDetection: {}, breaker: {} }
      slow: { to: b, operation: report, timeout: 20s }
      b: { timeout: 1s }
  b:
    preStop: 40s
    cores: 1
    cpuRequest: 2
    autoscaler: { max: 4, target: 30% }
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
    operations: { get: { label: "GET /items/{id}" }, report: { serviceTime: 3s } }
  mail: { workers: 1, autoscaler: { metric: backlog, max: 4, target: 5 } }
`),
)
const specs = (key: string, set?: ParamValues) =>
  parseAllDocuments(exported(key, set).text).map((own) => own.toJS().spec)
const route = [{ destination: { host: 'b' } }]

test('an operation’s timeout applies only to its path and its caller', () => {
  const [{ http }, rule] = specs('a.calls.fast.retry.istio')
  expect(http[0].match).toEqual([
    { sourceLabels: { app: 'a' }, uri: { regex: '/items/[^/]+' }, method: { exact: 'GET' } },
  ])
  expect(http.slice(1)).toEqual([{ route }])
  expect(rule.trafficPolicy.connectionPool.tcp.connectTimeout).toBe('20s')
  expect(exported('a.calls.fast.retry.envoy').text).toContain('match: { safe_regex: { regex: "/items/[^/]+" }')
  expect(exported('a.calls.slow.retry.nginx').text).toMatch(/Replace \/report.*location = \/report \{.*location \/ \{/s)
})

describe('two operations of one service', () => {
  const exportFirst = (format: string, first: string, second: string) =>
    exporterOf(
      compile(`
traffic: { to: a, rate: 5 }
services:
  a: { calls: { b: { operation: first, timeout: 50ms } } }
  b: { operations: { first: { label: "${first}" }, second: { label: "${second}" } } }
`),
    )(`a.calls.b.retry.${format}`)

  test.each([
    ['GET /items/{id}', 'GET /items/export', ['= /items/export', '~ ^/items/[^/]+$']],
    ['GET /items/{id}', 'POST /items/export', ['= /items/export', '~ ^/items/[^/]+$']],
    ['/{shop}/{id}', '/{shop}/export', ['~ ^/[^/]+/export$', '~ ^/[^/]+/[^/]+$']],
    ['/{shop}/export', '/items/{id}', ['~ ^/items/[^/]+$', '~ ^/[^/]+/export$']],
    ['/items/{id}', '/{shop}/export', ['~ ^/items/[^/]+$']],
    ['/items/export', '/items/{id}', ['= /items/export']],
    ['/items/{id}', '/items/export/all', ['~ ^/items/[^/]+$']],
    ['/{shop}/items', '/main/users', ['~ ^/[^/]+/items$']],
    ['/items', 'POST /items', ['= /items']],
  ])('NGINX routes %s beside %s with the locations %j', (first, second, locations) => {
    expect(exportFirst('nginx', first, second).text.match(/(?<=^ {2}location ).*?(?= \{)/gm)).toEqual([
      ...locations,
      '/',
    ])
  })

  test.each(['GET /items/{id}', '/items/export'])('Istio and Envoy exempt GET /items/export from %s', (label) => {
    const documents = (format: string) =>
      parseAllDocuments(exportFirst(format, label, 'GET /items/export').text).map((own) => own.toJS())
    const { http } = documents('istio')[0].spec
    expect(http[0]).toEqual({ match: [{ uri: { exact: '/items/export' }, method: { exact: 'GET' } }], route })
    expect(http[1].timeout).toBe('0.05s')
    const [exempt, own] = documents('envoy')
    expect([exempt.match.path, exempt.route, own.route.timeout]).toEqual(['/items/export', { cluster: 'b' }, '0.05s'])
  })

  test('a file warns if their routes are the same', () => {
    expect(exportFirst('istio', '/files/{id}.json', '/files/{id}.zip').limitations.join()).toContain(
      'also matches the operation second',
    )
  })
})

test.each(['retry', 'breaker', 'outlierDetection'])('%s in Istio says how to keep an existing rule', (mechanism) => {
  const { text } = exported(`a.calls.fast.${mechanism}.istio`)
  expect(text).toMatch(/replaces any general DestinationRule of b.*Copy that rule’s subsets and trafficPolicy/s)
  expect(text).not.toContain('merge this into it')
  const onlyCaller = compile(
    'traffic: { to: a, rate: 1 }\nservices: { a: { calls: { b: { retry: {}, breaker: {}, outlierDetection: {} } } }, b: {} }',
  )
  const general = exporterOf(onlyCaller)(`a.calls.b.${mechanism}.istio`).text
  expect(general).toContain('merge this into it')
  expect(general).not.toMatch(/workloadSelector|retryBudget/)
})

test.each(['fast.retry', 'fast.breaker', 'fast.outlierDetection', 'slow.retry'])(
  'the DestinationRule of %s keeps the retry budget',
  (path) => {
    const key = `a.calls.${path}.istio`
    expect(specs(key).at(-1).trafficPolicy.retryBudget).toEqual({ percent: 10, minRetryConcurrency: 3 })
    expect(exported(key).limitations.join()).not.toContain('cannot express the simulated retry budget')
  },
)

test('a default operation exempts the named ones, and clients exempt the services', () => {
  expect(specs('a.calls.b.retry.istio')[0].http.map(({ timeout }: { timeout?: string }) => timeout)).toEqual([
    undefined,
    '1s',
    undefined,
  ])
  expect(specs('traffic.1.retry.istio')[0].http[0]).toEqual({ match: [{ sourceLabels: { app: 'a' } }], route })
})

test.each(['outlierDetection', 'breaker'])('%s in Istio affects neither zones nor other callers', (mechanism) => {
  expect(specs(`a.calls.fast.${mechanism}.istio`)[0]).toMatchObject({
    workloadSelector: { matchLabels: { app: 'a' } },
    trafficPolicy: { loadBalancer: { localityLbSetting: { enabled: false } } },
  })
})

test.each(['envoy', 'istio'])('%s retries gRPC errors, and warns that it retries POST', (format) => {
  expect(exported(`a.calls.fast.retry.${format}`).text).toMatch(
    /including POST.*5xx,\S*unavailable,internal,cancelled/s,
  )
})

test('KEDA gets the exact queue names, and the file states what the trigger needs', () => {
  expect(exported('mail.keda').text).toMatch(
    /RABBITMQ_URL.*management API.*prefetch.*queueName: email_jobs\n.*queueName: "On"/s,
  )
})

test('settings that Kubernetes rejects become valid ones with the same effect', () => {
  const [{ strategy, template }] = specs('b.deployment', { 'b.rollingUpdate.maxSurge': 0 })
  expect(template.spec.containers[0]).toMatchObject({
    lifecycle: { preStop: { sleep: { seconds: 30 } } },
    resources: { requests: { cpu: '1000m' }, limits: { cpu: '1000m' } },
  })
  expect(strategy.rollingUpdate).toEqual({ maxSurge: 0, maxUnavailable: 1 })
  expect(specs('b.hpa')[0].metrics[0].resource.target.averageUtilization).toBe(60)
})

test('a proxy warns that it does not balance per connection', () => {
  const lab = compile(
    'traffic: { to: a, rate: 1 }\nservices: { a: { calls: { b: { timeout: 1s, balancePer: connection } } }, b: {} }',
  )
  expect(exporterOf(lab)('a.calls.b.retry.envoy').limitations.join()).toContain('balances each request')
})

test.each([
  ['timeout: 1s', false],
  ['retry: {}', true],
])('Istio explains retryOn only if the call is retried (%s)', (call, isExplained) => {
  const lab = compile(`traffic: { to: a, rate: 1 }\nservices: { a: { calls: { b: { ${call} } } }, b: {} }`)
  expect(exporterOf(lab)('a.calls.b.retry.istio').text.includes('Without retryOn')).toBe(isExplained)
})
