import { expect, test } from 'vitest'
import { rateLimiting as coreRateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import { importersOf, importText as importForLab } from '../../../src/scenario/config/import.ts'
import { withTools } from '../../labs/with-tools.ts'
import { importText } from './import.ts'

const rateLimiting = await withTools(coreRateLimiting)

type Target = Parameters<typeof importText>[0]

const jwt = `http_filters:
  - name: jwt
    typed_config:
      providers:
        staff: { clock_skew_seconds: 5, remote_jwks: { cache_duration: 30s } }
        public: { remote_jwks: {} }
      rules:
        - { match: { prefix: /admin }, requires: { provider_name: staff } }
        - { match: { prefix: / }, requires: { provider_name: public } }
routes:
  - { match: { prefix: /admin/users }, route: { cluster: admin } }
  - { match: { prefix: / }, route: { cluster: shop } }`
const descriptors = `token_bucket: { max_tokens: 100, fill_interval: 1s }
descriptors: [{ entries: [{ key: path, value: /login }], token_bucket: { max_tokens: 5, fill_interval: 1s } }]`
const profiles = '[default]\nmax_attempts = 2\n\n[profile batch]\nmax_attempts = 10\n'
const locations = `location /img { add_header Cache-Control "max-age=3600"; }
location /api { add_header Cache-Control "max-age=5"; }`

test.each<[Target, object, string]>([
  ['gateway#admin', { skew: 5000, keysEvery: 30_000 }, jwt],
  ['gateway#shop', { skew: 60_000, keysEvery: 600_000 }, jwt],
  ['limit#/login', { capacity: 5 }, descriptors],
  ['timeouts#batch', { retryAttempts: 9 }, profiles],
  ['caching#/api', { ttl: 5000 }, locations],
])('%s selects %j', async (target, set, text) => {
  expect(await importText(target, text)).toMatchObject({ set })
})

test.each<[Target, string, string]>([
  ['gateway', 'skew', 'providers: { a: { clock_skew_seconds: soon, remote_jwks: {} } }'],
  ['gateway', 'tries', 'services: [{ name: a, host: a, retries: many }]'],
  ['gateway', 'maxFails', 'upstream a { server a max_fails=few; server b; }'],
  ['timeouts', 'callTimeout', 'route: { cluster: a, timeout: soon }'],
  ['timeouts', 'retryAttempts', 'route: { cluster: a, retry_policy: { retry_on: 5xx, num_retries: many } }'],
  ['timeouts', 'retryAttempts', '{ "methodConfig": [{ "retryPolicy": { "maxAttempts": "many" } }] }'],
  ['timeouts', 'retryAttempts', 'RetryPolicy.tries(settings.tries)\nclient.withRequestTimeout(1.second)'],
  ['timeouts', 'retryAttempts', "botocore.Config(retries={'max_attempts': settings.tries})"],
])('%s leaves an unreadable %s unchanged and says so', async (target, setting, text) => {
  const result = await importText(target, text)
  expect(result).not.toHaveProperty(['set', setting])
  expect(result).toMatchObject({ notices: expect.arrayContaining([expect.stringContaining('and was ignored')]) })
})

test.each<[Target, string, string]>([
  ['gateway', 'server.weight is simulated as 1 instead.', 'upstream a { server a weight=$w; server b weight=3; }'],
  ['timeouts', 'waitDuration is simulated as 500 ms instead.', 'resilience4j.retry.instances.a.waitDuration=$WAIT'],
  ['breaker', 'Minimum calls 100', 'resilience4j.circuitbreaker.instances.a.minimumNumberOfCalls=$CALLS'],
])('%s names the replacement of an unreadable value: %s', async (target, notice, text) => {
  expect(await importText(target, text)).toMatchObject({
    notices: expect.arrayContaining([expect.stringContaining(notice)]),
  })
})

test.each([
  [2, 'is missing', 'location / {\n  limit_req zone=api;\n}'],
  [2, 'r/s or r/m', 'limit_req zone=api;\nlimit_req_zone $host zone=api:1m rate=5r/h;'],
  [2, 'must be an integer', 'limit_req_zone $host zone=api:1m rate=5r/s;\nlimit_req zone=api burst=lots;'],
  [5, 'not a number', 'plugins:\n  - name: rate-limiting\n    config:\n      policy: local\n      minute: many'],
  [3, 'disabled', 'plugins:\n  - name: rate-limiting\n    enabled: false\n    config: { minute: 5 }'],
  [2, 'tokensPerFill', 'stat_prefix: a\ntoken_bucket: { max_tokens: 5, tokens_per_fill: many, fill_interval: 1s }'],
])('the error in line %d says “%s”', async (line, words, text) => {
  expect(await importForLab(importersOf(rateLimiting, rateLimiting), text)).toMatchObject({
    failed: expect.stringMatching(new RegExp(`^Line ${line}: .*${words}`)),
  })
})
