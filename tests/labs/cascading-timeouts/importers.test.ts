import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { FREE_RETRY } from '../../../src/formats/config/nginx-routes.ts'
import { parseDuration } from '../../../src/formats/syntax/duration.ts'
import { callPolicyExporters as exporters } from '../../../src/labs/cascading-timeouts/exporters/index.ts'
import { createCallPolicyImporter } from '../../../src/labs/cascading-timeouts/importers.ts'
import { type ChainParams, params } from '../../../src/labs/cascading-timeouts/params/index.ts'
import { sampleSize } from '../../sample.ts'

const input = (text: string) => createCallPolicyImporter(params).read(text)
const read = async (text: string) => {
  const found = await input(text)
  if ('failed' in found) throw new Error(found.failed)
  return found
}

type Case = readonly [name: string, text: string, set: Partial<ChainParams>, notices: readonly string[]]

const NO_TIMEOUT =
  'The configuration sets no timeout, so calls are simulated without one. If your client has one, set Call timeout.'
const CANCELLATION = 'Cancellation was not imported. Enable it if your service stops work when its caller disconnects.'
const NO_5XX = 'This policy does not retry errors (500) or rejections (503).'
const NO_RETRIES = 'This policy does not retry errors (500) or rejections (503) or timeouts.'
const MAX_FAILS = 'This lab does not simulate max_fails, which makes NGINX skip a server after failures.'
const AWS_VERSION = 'This simulates standard mode since the 2026 update. For older SDKs, select “AWS SDK, before 2026”.'

const cases: readonly Case[] = [
  [
    'gRPC, documentation example',
    `{"methodConfig": [{"name": [{"service": "grpc.examples.echo.Echo"}], "waitForReady": true, "timeout": "1.5s",
      "retryPolicy": {"MaxAttempts": 4, "maxAttempts": 4, "initialBackoff": ".01s", "maxBackoff": ".01s",
      "backoffMultiplier": 1.0, "retryableStatusCodes": ["UNAVAILABLE"]}}]}`,
    { callTimeout: 1500, retryAttempts: 3, retryBackoff: 10, perAttempt: false, budget: 'none' },
    [
      'This policy does not retry errors (500).',
      'Ignored in methodConfig: waitForReady.',
      'Ignored in retryPolicy: maxBackoff, backoffMultiplier.',
    ],
  ],
  [
    'gRPC with throttling, several methods and too many attempts',
    `{"methodConfig":[{"name":[{"service":"shop.Cart","method":"Add"}],"timeout":"2s","retryPolicy":{"maxAttempts":8,
      "initialBackoff":"0.1s"}},{"name":[{}],"timeout":"10s"}],"retryThrottling":{"maxTokens":100,"tokenRatio":0.1}}`,
    { callTimeout: 2000, retryAttempts: 4, retryBackoff: 100, budget: 'grpc' },
    [
      'Imported the first entry: shop.Cart/Add. Ignored: the default.',
      'Lowered maxAttempts from 8 to 5, the maximum that gRPC allows.',
      'This lab simulates retryThrottling with maxTokens 10 and tokenRatio 0.1.',
    ],
  ],
  [
    'gRPC, hedging, inside a Go program',
    'const config = `{"methodConfig": [{"timeout": "1s", "hedgingPolicy": {"maxAttempts": 3, "hedgingDelay": "0.2s"}}]}`',
    { callTimeout: 1000, retryAttempts: 0, hedgeAfter: 200 },
    ['This lab sends at most one hedged request per call, but maxAttempts is 3.'],
  ],
  [
    'Istio, documentation example',
    `apiVersion: networking.istio.io/v1
kind: VirtualService
metadata:
  name: ratings
spec:
  hosts:
  - ratings
  http:
  - route:
    - destination:
        host: ratings
        subset: v1
    retries:
      attempts: 3
      perTryTimeout: 2s
`,
    { callTimeout: 2000, retryAttempts: 3, perAttempt: true },
    [CANCELLATION, NO_RETRIES, 'Ignored in http: route.'],
  ],
  [
    'Istio, attempts that do not fit into the route’s time',
    'kind: VirtualService\nspec:\n  http:\n    - timeout: 5s\n      retries: { attempts: 3, perTryTimeout: 2s, retryOn: 5xx }\n',
    { callTimeout: 2000, retryAttempts: 3, perAttempt: true },
    [CANCELLATION, '4 attempts may take 8 s, but the route times out after 5 s.'],
  ],
  [
    'Istio in a list of kubectl, with the default of two retries',
    `apiVersion: v1
kind: List
items:
- kind: Service
  spec: { ports: [{ port: 80 }] }
- kind: VirtualService
  metadata: { name: web }
  spec:
    http:
    - name: primary
      timeout: 10s
      fault: { delay: { fixedDelay: 1s } }
    - timeout: 1s
`,
    { callTimeout: 10_000, retryAttempts: 2, perAttempt: false },
    [
      CANCELLATION,
      NO_5XX,
      'Imported the first entry: primary. Ignored: web[1].',
      'Istio does not apply a route’s timeout and retries to the faults that it injects. Import it without “fault”.',
      'Ignored in http: fault.',
    ],
  ],
  [
    'Istio, retries switched off, and no timeout',
    'kind: VirtualService\nspec: { http: [{ timeout: 0s, retries: { attempts: 0 } }] }',
    { retryAttempts: 0 },
    [NO_TIMEOUT, CANCELLATION],
  ],
  [
    'Gateway API',
    `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: checkout }
spec:
  rules:
  - backendRefs: [{ name: checkout, port: 8080 }]
    timeouts: { request: 10s, backendRequest: 2s }
    retry: { attempts: 2, backoff: 100ms, codes: [503] }
`,
    { callTimeout: 2000, retryAttempts: 2, retryBackoff: 100, perAttempt: true },
    [CANCELLATION, 'This policy does not retry errors (500).', 'Ignored in rules: backendRefs.port.'],
  ],
  [
    'Envoy, a whole listener',
    `static_resources:
  listeners:
  - name: ingress
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          route_config:
            virtual_hosts:
            - name: web
              domains: ["*"]
              routes:
              - match: { prefix: "/" }
                route:
                  cluster: web
                  retry_policy:
                    retry_on: 5xx
                    num_retries: 3
                    per_try_timeout: 0.5s
  clusters:
  - name: web
    circuit_breakers:
      thresholds: [{ retry_budget: { budget_percent: { value: 20.0 }, min_retry_concurrency: 3 } }]
`,
    { callTimeout: 500, retryAttempts: 3, retryBackoff: 25, perAttempt: true, budget: 'envoy' },
    [CANCELLATION],
  ],
  [
    'Envoy, a route alone: a 15 s default and no retries',
    'route:\n  cluster: web\n  prefix_rewrite: /v2\n',
    { callTimeout: 15_000, retryAttempts: 0, perAttempt: false },
    [CANCELLATION, 'Ignored in route: prefixRewrite.'],
  ],
  [
    'resilience4j, application.yml',
    `resilience4j:
  retry:
    configs:
      default: { maxAttempts: 4, waitDuration: 200 }
    instances:
      backendA: { baseConfig: default }
  timelimiter:
    instances:
      backendA: { timeoutDuration: 2s, cancelRunningFuture: false }
`,
    {
      callTimeout: 2000,
      retryAttempts: 3,
      retryBackoff: 200,
      backoff: 'fixed',
      perAttempt: true,
      cancels: false,
      budget: 'none',
    },
    [],
  ],
  [
    'resilience4j, keys with dots and dashes, its own defaults',
    `resilience4j.retry:
  instances:
    stock: { wait-duration: PT0.1S, enable-exponential-backoff: true }
`,
    { retryAttempts: 2, retryBackoff: 100 },
    [
      NO_TIMEOUT,
      CANCELLATION,
      'This lab doubles each wait, but the exponentialBackoffMultiplier is resilience4j’s default of 1.5.',
      'The backoff is simulated with a randomizedWaitFactor of 0.2.',
    ],
  ],
  [
    'NGINX, with the servers of its upstream',
    `http {
  upstream shop { server 10.0.0.1:80; server 10.0.0.2:80; server 10.0.0.3:80 backup; }
  server {
    listen 80;
    proxy_read_timeout 5s; # holds in all places below
    location / { proxy_pass http://shop; proxy_connect_timeout 1s; }
    location /static { root /var/www; }
  }
}`,
    { callTimeout: 5000, retryAttempts: 2, perAttempt: true, budget: 'none' },
    [
      CANCELLATION,
      NO_5XX,
      'proxy_read_timeout applies between two reads. This lab applies it to the whole response.',
      FREE_RETRY,
      MAX_FAILS,
      'Ignored in the servers of upstream shop: backup.',
      'Ignored in location /: proxy_connect_timeout, listen.',
    ],
  ],
  [
    'NGINX, with next_upstream_timeout',
    `upstream api { server a:80; server b:80; server c:80; server d:80; }
location /api { grpc_pass grpc://api; grpc_read_timeout 2; grpc_next_upstream_timeout 5s; }`,
    { callTimeout: 2000, retryAttempts: 2 },
    [
      CANCELLATION,
      NO_5XX,
      'grpc_read_timeout applies between two reads. This lab applies it to the whole response.',
      'grpc_next_upstream_timeout leaves time for 3 of 4 attempts.',
      FREE_RETRY,
      MAX_FAILS,
    ],
  ],
  [
    'NGINX, with defaults and a single server',
    'location / {\n  proxy_pass http://127.0.0.1:3000;\n  proxy_set_header Host "$host;";\n}',
    { callTimeout: 60_000, retryAttempts: 0 },
    [
      CANCELLATION,
      'proxy_read_timeout applies between two reads. This lab applies it to the whole response.',
      'No upstream block was found for 127.0.0.1. Each of its servers is taken to get one attempt.',
      FREE_RETRY,
      'Ignored in location /: proxy_set_header.',
    ],
  ],
  [
    'Finagle, by its method builder',
    `val client = Http.client.methodBuilder("inet!shop:80") // finagle
  .withTimeoutTotal(3.seconds).withTimeoutPerRequest(500.millis)`,
    { callTimeout: 500, retryAttempts: 0, budget: 'finagle' },
    [],
  ],
  [
    'Finagle, with a custom retry policy',
    `val policy = RetryPolicy.tries(3)
Http.client.withRequestTimeout(2.seconds).withRetryBudget(RetryBudget.Infinite)`,
    { callTimeout: 2000, retryAttempts: 2, budget: 'none' },
    [NO_RETRIES],
  ],
  [
    'an AWS profile, whose attempts count the first one',
    '[profile shop]\nregion = eu-west-1\nretry_mode = adaptive\nmax_attempts = 5\n',
    { retryAttempts: 4, budget: 'aws2026' },
    [NO_TIMEOUT, AWS_VERSION, 'Ignored in shop: retryMode.'],
  ],
  [
    'botocore, whose attempts do not',
    "from botocore.config import Config\nconfig = Config(read_timeout=2, retries={'max_attempts': 5, 'mode': 'standard'})",
    { callTimeout: 2000, retryAttempts: 5, budget: 'aws2026' },
    [AWS_VERSION],
  ],
  [
    'an invalid number and one below the slider',
    '{"methodConfig":[{"timeout":"0.001s","retryPolicy":{"maxAttempts":"many"}}]}',
    { callTimeout: 1 },
    ['retryPolicy.maxAttempts is not an integer of at least 1 and was ignored. It reads “many”.'],
  ],
]

describe('imports timeouts and retries from real configurations:', () => {
  test.each(cases)('%s', async (_, text, set, notices) => {
    const found = await read(text)
    expect(found.set).toMatchObject(set)
    expect(found.notices).toEqual(notices)
  })
})

test.each(exporters.map(({ key }) => key))('the %s export round-trips', async (key) => {
  const own = { callTimeout: 1500, retryAttempts: 3, retryBackoff: 200, perAttempt: key !== 'grpc' }
  const text = exporters.find((one) => one.key === key)?.text({ ...defaults(params), ...own }) ?? ''
  const { retryBackoff, ...rest } = own
  const hasNoWait = ['aws', 'nginx'].includes(key)
  expect((await read(text)).set).toMatchObject(hasNoWait ? rest : { ...rest, retryBackoff })
})

test.each([
  ['', 'There is nothing to read: the text is empty.'],
  ['kind: Deployment\nspec: {}', 'No timeouts or retries were found'],
  ['kind: VirtualService\nspec: { tcp: [] }', 'No timeouts or retries were found'],
  ['spec:\n  timeout: {{ .Values.timeout }}', 'Paste the output of `helm template`'],
  ['{"methodConfig": [', 'Line 1 is not valid YAML'],
])('rejects input without timeouts or retries: %j', async (text, sentence) => {
  expect(await input(text)).toMatchObject({ failed: expect.stringContaining(sentence) })
})

test('never throws, and produces readable notices', async () => {
  const keys = fc.constantFrom(
    'methodConfig',
    'retryPolicy',
    'timeout',
    'maxAttempts',
    'name',
    'route',
    'retry_policy',
    'num_retries',
    'resilience4j',
    'retry',
    'instances',
    'configs',
    'timelimiter',
    'default',
    'retry_budget',
    '__proto__',
  )
  const leaf = fc.oneof(fc.constantFrom('2s', 'PT1S', '', '-1'), fc.integer(), fc.double(), fc.constant(null))
  const { any } = fc.letrec((tie) => ({
    any: fc.oneof({ depthSize: 'small' }, leaf, fc.array(tie('any')), fc.dictionary(keys, tie('any'))),
  }))
  await fc.assert(
    fc.property(any, async (value) => {
      const found = await input(JSON.stringify(value))
      for (const sentence of 'failed' in found ? [found.failed] : found.notices) expect(sentence).toMatch(/[.]$/)
    }),
    { numRuns: sampleSize(100, 300), seed: 4 },
  )
})

test.each([
  ['1.5s', 1500],
  ['.01s', 10],
  ['250ms', 250],
  ['1m30s', 90_000],
  ['2h', 7_200_000],
  ['0s', 0],
  ['500us', 0.5],
  ['PT2S', 2000],
  ['PT1M30.5S', 90_500],
  ['P1DT1H', 90_000_000],
  ['1d', 86_400_000],
  ['P', undefined],
  ['PT', undefined],
  ['5', undefined],
  ['-1s', undefined],
  ['soon', undefined],
  [5, undefined],
])('a duration: %j is %s ms', (text, time) => {
  expect(parseDuration(text)).toBe(time)
})
