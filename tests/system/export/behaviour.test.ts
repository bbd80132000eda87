import { describe, expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { probeCascade } from '../../../src/system/examples/incidents/probe-cascade.ts'
import { exporterOf } from '../../labs/exporting.ts'
import { compile, start } from '../run.ts'

const system = (call: string, api = '{}', web = ''): string =>
  `traffic: { to: web, rate: 100, timeout: 8s }\nservices:\n  web: { ${web} calls: { api: ${call} } }\n  api: ${api}`

const exportCall = (format: string, ...parts: Parameters<typeof system>) =>
  exporterOf(compile(system(...parts)))(`web.calls.api.${format}`)

const documents = (text: string) => parseAllDocuments(text).map((document) => document.toJS())

describe('a breaker', () => {
  test.each([
    ['profile: resilience4j', 3, 17],
    ['profile: resilience4j', 20, 10],
    ['profile: hystrix', 4, 125],
    ['profile: polly', 3, 100],
    ['profile: opossum', 1, 501],
    ['profile: opossum, failureRate: 1%', 10, 5],
    ['profile: gobreaker', 3, 6],
  ])('with %s and %i hosts makes Istio eject after %i consecutive errors', (breaker, replicas, errors) => {
    const { text } = exportCall('breaker.istio', `{ breaker: { ${breaker} } }`, `{ replicas: ${replicas} }`)
    expect(parse(text).spec.trafficPolicy.outlierDetection.consecutive5xxErrors).toBe(errors)
  })

  test.each([
    ['resilience4j', 1, 1, 50, 1],
    ['resilience4j', 1, 4, 13, 1],
    ['resilience4j', 5, 4, 13, 5],
    ['resilience4j', 1, 50, 10, 10],
    ['polly', 1, 50, 50, 50],
  ])(
    'of %s, with %i callers and %i hosts, needs %i calls per Envoy host in %i s',
    (profile, callers, hosts, volume, time) => {
      const call = `{ breaker: { profile: ${profile} } }`
      const { text } = exportCall('breaker.envoy', call, `{ replicas: ${hosts} }`, `replicas: ${callers},`)
      expect(parse(text).outlier_detection).toMatchObject({
        failure_percentage_request_volume: volume,
        interval: `${time}s`,
      })
      expect((100 / callers / hosts) * time).toBeGreaterThan(1.9 * volume)
    },
  )

  test('warns that each of many replicas sees too few calls to open', () => {
    const { text } = exportCall('breaker.polly', '{ breaker: { profile: polly } }', '{}', 'replicas: 50,')
    expect(text).toContain('holds about 60 calls, but the breaker needs 100 to open')
  })

  test('counts retries towards its window, which Istio does not have', () => {
    const call = '{ timeout: 500ms, retry: { attempts: 3 }, breaker: { profile: hystrix } }'
    const exported = (format: string, replicas: number) =>
      exportCall(`breaker.${format}`, call, '{}', `replicas: ${replicas},`)
    expect(exported('resilience4j', 200).limitations).toEqual([
      expect.stringContaining('holds about 15 calls including retries'),
    ])
    expect(exported('resilience4j', 100).limitations).toEqual([])
    expect(exported('istio', 200).text).not.toContain('holds about')
  })

  test('behind a cache is sized for the misses', () => {
    const call = '{ breaker: { profile: resilience4j }, cache: { ttl: 9s, keys: 100 } }'
    expect(exportCall('breaker.opossum', call).text).toContain(
      'rollingCountTimeout: 10000,\n  rollingCountBuckets: 10,',
    )
  })
})

describe('a timeout', () => {
  const call = '{ timeout: 500ms, retry: { attempts: 3 } }'

  test('covers connecting', () => {
    expect(exportCall('retry.nginx', call).text).toContain('proxy_connect_timeout 500ms;')
    expect(documents(exportCall('retry.envoy', call).text)[1].connect_timeout).toBe('0.5s')
    expect(documents(exportCall('retry.istio', call).text)[1].spec.trafficPolicy.connectionPool).toEqual({
      tcp: { connectTimeout: '0.5s' },
    })
  })

  test('that is absent is not replaced by a number', () => {
    const lab = compile(system('{ retry: {}, breaker: {} }'))
    for (const { key } of lab.exporters.filter(({ scope }) => scope === 'web.calls.api'))
      expect(exporterOf(lab)(key).text, key).not.toMatch(/3600|Infinity|∞|timelimiter:|AddTimeout|per_?try_?timeout:/i)
    expect(documents(exportCall('retry.envoy', '{ retry: {} }').text)[0].route.timeout).toBe('0s')
    expect(exportCall('breaker.opossum', '{ breaker: {} }').text).toContain('timeout: false,')
  })
})

describe('retries', () => {
  const doubling = '{ timeout: 200ms, retry: { attempts: 5, backoff: 1s } }'

  test('take as long in the header and the route as in the simulation', () => {
    const { text } = exportCall('retry.envoy', doubling)
    expect(text).toContain(
      "web takes up to 16 s (5 attempts of at most 200 ms), which does NOT fit within its caller's 8 s",
    )
    expect(documents(text)[0].route).toMatchObject({
      timeout: '16s',
      retry_policy: { retry_back_off: { max_interval: '60s' } },
    })
  })

  test('do not fit if the service’s other work takes the rest of the time', () => {
    expect(exportCall('retry.envoy', '{ timeout: 5s }').text).toContain('which fits')
    expect(exportCall('retry.envoy', '{ timeout: 5s }', '{}', 'serviceTime: 4s,').text).toContain(
      'a request takes up to 9 s, which does NOT fit',
    )
  })

  test('double their backoff in resilience4j, and skip a call that the breaker rejected', () => {
    const { limitations, text } = exportCall('retry.resilience4j', doubling)
    expect(parse(text).resilience4j.retry.instances.api).toEqual({
      maxAttempts: 5,
      waitDuration: '1000ms',
      enableExponentialBackoff: true,
      exponentialBackoffMultiplier: 2,
      exponentialMaxWaitDuration: '60000ms',
      ignoreExceptions: ['io.github.resilience4j.circuitbreaker.CallNotPermittedException'],
    })
    expect(limitations).toEqual([])
  })

  test('get an Istio route timeout that covers Istio’s longer backoff', () => {
    const { text } = exportCall('retry.istio', '{ timeout: 1s, retry: { attempts: 4, backoff: 1s, maxBackoff: 1s } }')
    expect(documents(text)[0].spec.http[0].timeout).toBe('11s')
  })

  test('keep any budget in Envoy', () => {
    expect(exportCall('retry.envoy', '{ retry: { budget: 35% } }').text).toContain('budget_percent: { value: 35 }')
  })

  test('list every replica equally often in NGINX, with a line for each attempt', () => {
    const { text } = exportCall('retry.nginx', '{ retry: { attempts: 3 } }', '{ replicas: 2 }')
    expect(text.match(/10\.0\.0\.\d/g)).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.1', '10.0.0.2'])
  })
})

test.each([
  ['retry.envoy', 'random', 'lb_policy: RANDOM', 0],
  ['retry.envoy', 'least-connections', 'lb_policy: LEAST_REQUEST', 1],
  ['retry.envoy', 'least-request', 'lb_policy: LEAST_REQUEST', 0],
  ['retry.istio', 'least-request', 'simple: LEAST_REQUEST', 0],
  ['retry.istio', 'two-choices', 'simple: LEAST_REQUEST', 1],
  ['retry.nginx', 'two-choices', 'random two least_conn;', 0],
  ['retry.nginx', 'least-request', 'random two least_conn;', 1],
  ['retry.nginx', 'least-connections', 'least_conn;', 0],
  ['retry.nginx', 'peak-ewma', 'random two least_conn;', 1],
])('%s exports the %s balancer', (format, balancer, line, limitationCount) => {
  const { limitations, text } = exportCall(format, `{ balancer: ${balancer} }`, '{ replicas: 3 }')
  expect(text).toContain(line)
  expect(limitations.filter((sentence) => sentence.includes('balancer'))).toHaveLength(limitationCount)
})

describe('a rate limit', () => {
  const limited = (policy: string, response: string): string => `
traffic: { to: web, rate: 20, arrivals: constant }
services:
  web: { serviceTime: 0ms, calls: { api: { timeout: 1s, ${policy}, rateLimitResponse: ${response} } } }
  api: { serviceTime: 0ms, rateLimit: { rate: 5, burst: 5 } }`
  const breaker = 'breaker: { profile: opossum, minimumCalls: 20 }'

  test('opens a breaker and causes retries only if its 429 is a failure', () => {
    const read = (policy: string, response: string, probe: string) =>
      start(limited(policy, response)).until(20_000).read(probe)
    expect([read(breaker, 'failure', 'succeeded'), read(breaker, 'client-error', 'succeeded')]).toEqual([9, 104])
    expect([read('retry: {}', 'failure', 'api.requests'), read('retry: {}', 'client-error', 'api.requests')]).toEqual([
      992, 400,
    ])
  })

  test('as a client error leaves a full queue’s rejections to be retried', () => {
    const full = limited('retry: {}', 'client-error').replace(
      /api: \{ serviceTime.*/,
      'api: { workers: 1, queue: 0, serviceTime: 500ms, rateLimit: { rate: 1000 } }',
    )
    expect(start(full).until(2000).read('web.calls.api.retries')).toBeGreaterThan(20)
  })

  test.each([
    ['retry.nginx', /http_429/],
    ['retry.envoy', /envoy-ratelimited,retriable-status-codes\n +retriable_status_codes: \[429\]/],
    ['retry.istio', /envoy-ratelimited,429/],
    ['retry.resilience4j', /CallNotPermittedException\n$/],
    ['breaker.resilience4j', /recordExceptions:\n( +- .*\n)+ +- .*TooManyRequests\n +#/],
    ['breaker.polly', /== 429/],
    ['breaker.opossum', /!== 429/],
    ['breaker.envoy', /A 429 from the rate limit never counts/],
    ['breaker.istio', /A 429 from the rate limit never counts/],
  ])('reaches %s only as a failure', (format, pattern) => {
    const text = (response: string) =>
      exporterOf(compile(limited(`retry: {}, ${breaker}`, response)))(`web.calls.api.${format}`).text
    expect(text('failure')).toMatch(pattern)
    expect(text('client-error')).not.toMatch(pattern)
  })

  test.each([
    ['nginx', /rate=100r\/s.*burst=39 /s],
    ['goRate', /NewLimiter\(25, 10\)/],
    ['bucket4j', /capacity\(10\)\.refillGreedy\(25, /],
    ['envoyLocal', /max_tokens: 10\n +tokens_per_fill: 2\n +fill_interval: 0.08s/],
  ])('keeps its total over four replicas in %s', (format, pattern) => {
    const lab = compile(system('{}', '{ replicas: 4, rateLimit: { rate: 100, burst: 40 } }'))
    expect(exporterOf(lab)(`api.rateLimit.${format}`).text).toMatch(pattern)
  })
})

describe('a Deployment', () => {
  const container = (text: string) => parse(text).spec.template.spec.containers[0]

  test('has a startup probe that outlasts the startup, and another port for separate probes', () => {
    const exported = exporterOf(compile(probeCascade.spec))
    expect(container(exported('api.deployment').text)).toMatchObject({
      startupProbe: { periodSeconds: 1, failureThreshold: 60 },
      livenessProbe: { httpGet: { port: 8080 } },
    })
    expect(container(exported('api.deployment', { 'api.livenessProbe.separatePort': true }).text)).toMatchObject({
      readinessProbe: { httpGet: { port: 8080 } },
      livenessProbe: { httpGet: { port: 8081 } },
    })
  })

  test.each([
    ['cpuRequest: 0.1', { requests: { cpu: '100m' } }],
    ['cpuRequest: 0.1, cores: 2', { requests: { cpu: '100m' }, limits: { cpu: '2000m' } }],
    ['cores: 0.5', { requests: { cpu: '500m' }, limits: { cpu: '500m' } }],
  ])('with %s has that request and limit', (cpu, resources) => {
    expect(container(exporterOf(compile(system('{}', `{ ${cpu} }`)))('api.deployment').text).resources).toEqual(
      resources,
    )
  })

  test('says when the CPU request is taken from the limit', () => {
    const text = (cpu: string) => exporterOf(compile(system('{}', `{ ${cpu} }`)))('api.deployment').text
    expect(text('cores: 0.5')).toContain('The CPU request equals the limit')
    expect(text('cpuRequest: 0.1, cores: 2')).not.toContain('The CPU request equals the limit')
  })

  test('leaves out the placeholders of an import until they are set', () => {
    const spec = `
traffic:
  - { to: api, rate: 20 } # placeholder
services:
  api:
    replicas: 1 # placeholder
    cores: 1 # placeholder
    startupTime: 10s # placeholder
    calls: { db: { timeout: 1s, breaker: { profile: resilience4j } } }
  db: {}`
    const exported = exporterOf(compile(spec))
    const guessed = exported('api.deployment', { spec })
    expect(guessed.text).not.toMatch(/replicas: |resources:|startupProbe:/)
    expect(guessed.limitations).toEqual([expect.stringContaining('Set replicas, cores, startupTime')])
    expect(parse(exported('api.deployment', { spec, 'api.replicas': 3 }).text).spec.replicas).toBe(3)
    expect(exported('api.calls.db.breaker.polly', { spec }).limitations).toEqual([
      expect.stringContaining('Set traffic.rate, api.replicas'),
    ])
  })
})
