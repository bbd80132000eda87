import { percent } from '../../../base/math.ts'
import type { Exporter } from '../../../contract/tools.ts'
import { type LimitScope, limitsInPhase } from '../../../engines/gateway/limits.ts'
import { applicable, fileText, formatComments, formatSeconds, goDuration } from '../../../formats/export.ts'
import { compared, envoySchema, TESTED_NGINX } from '../../../formats/export-evidence.ts'
import { backendValues, type GatewayParams, type params, usesBackendWeights } from '../params/index.ts'
import { envoyLimitations, kongLimitations, nginxLimitations } from './limitations.ts'
import { allLimits, countPer, healthCheckSettings, kongLimits, periodFor, servers, textIf } from './settings.ts'

const TYPE = '"@type": type.googleapis.com/envoy.extensions'
const envoyRetries = { connect: '', noAnswer: ',reset', gateway: ',gateway-error', any: ',5xx' }

/** Envoy's `reset` covers failed connections, resets and per-try timeouts alike. */
function envoyRetryOn(values: GatewayParams): string {
  if (values.retryOn !== 'custom') return `retry_on: connect-failure${envoyRetries[values.retryOn]}`
  const codes = applicable(values.retryErrors && '500', values.retryRejections && '503')
  const conditions = applicable(
    values.retryConnect && 'connect-failure',
    (values.retryResets || values.retryTimeouts) && 'reset',
    codes.length > 0 && 'retriable-status-codes',
  )
  const statuses = codes.length > 0 ? `\n        retriable_status_codes: [${codes.join(', ')}]` : ''
  return `retry_on: "${conditions.join(',')}"${statuses}`
}

function envoyLimit(values: GatewayParams, limit: LimitScope): string {
  const rate = values[`${limit}Rate`]
  const every = periodFor(rate, [1, 10, 60, 1000, 3600, 86_400])
  const fill = `tokens_per_fill: ${countPer(rate, every)}, fill_interval: ${every}s`
  const bucket = `token_bucket: { max_tokens: ${values[`${limit}Burst`]}, ${fill} }`
  const action =
    limit === 'user' ? 'request_headers: { header_name: x-user, descriptor_key: user }' : 'remote_address: {}'
  const byKey = `rate_limits: [{ actions: [{ ${action} }] }]
      max_dynamic_descriptors: 10000
      descriptors:
        - entries: [{ key: ${limit === 'user' ? 'user' : 'remote_address'} }]
          ${bucket}`
  return `  - name: ${limit}_limit
    typed_config:
      ${TYPE}.filters.http.local_ratelimit.v3.LocalRateLimit
      stat_prefix: ${limit}_limit${values.limit503 ? '\n      status: { code: 503 }' : ''}
      filter_enabled: { default_value: { numerator: 100 } }
      filter_enforced: { default_value: { numerator: 100 } }
      ${limit === 'global' ? bucket : byKey}`
}

const envoyToken = ({ skew, keysEvery }: GatewayParams) => `  - name: envoy.filters.http.jwt_authn
    typed_config:
      ${TYPE}.filters.http.jwt_authn.v3.JwtAuthentication
      providers:
        login:
          issuer: https://login.example.com
          audiences: [api]
          clock_skew_seconds: ${Math.max(1, Math.ceil(skew / 1000))} # 0 would mean the default, 60
          claim_to_headers: [{ header_name: x-user, claim_name: sub }]
          remote_jwks:
            http_uri: { uri: "https://login.example.com/jwks", cluster: login, timeout: 5s }
            cache_duration: ${formatSeconds(keysEvery)}
      rules: [{ match: { prefix: / }, requires: { provider_name: login } }]
  # Your scopes go here, as policies of envoy.filters.http.rbac.`

const envoyRoute = (values: GatewayParams, name: string) => `  - name: envoy.filters.http.router
    typed_config: { ${TYPE}.filters.http.router.v3.Router }
routes:
  - match: { prefix: / }
    route:
      cluster: ${name}
      timeout: ${formatSeconds(values.timeout)}
      retry_policy:
        ${envoyRetryOn(values)}
        num_retries: ${values.tries - 1}
        per_try_timeout: ${formatSeconds(values.tryTimeout)}
        retry_back_off: { base_interval: ${formatSeconds(Math.max(1, values.retryBackoff))} }
        host_selection_retry_max_attempts: 5
        retry_host_predicate:
          - name: envoy.retry_host_predicates.previous_hosts
            typed_config: { ${TYPE}.retry.host.previous_hosts.v3.PreviousHostsPredicate }`

const NO_POST = `        # Envoy would send a POST twice. With this it retries none, even after a failed connection.
        retriable_request_headers: [{ name: ":method", string_match: { exact: POST }, invert_match: true }]`

function envoy(values: GatewayParams, name = 'backends'): string {
  const { balance, budget, guard } = values
  const { failures, wait } = healthCheckSettings(values)
  const ejects = guard === 'outlier'
  const policy = balance === 'roundRobin' ? 'ROUND_ROBIN' : balance === 'random' ? 'RANDOM' : 'LEAST_REQUEST'
  const retries = `retry_budget: { budget_percent: { value: ${percent(values.budgetShare)} } }`
  const outliers = `    common_lb_config: { healthy_panic_threshold: { value: ${ejects ? percent(values.panic) : 0} } }
    outlier_detection:
      consecutive_5xx: ${failures}
      enforcing_success_rate: 0
      base_ejection_time: ${formatSeconds(wait)}
      max_ejection_percent: ${ejects ? percent(values.mostEjected) : 100}
      always_eject_one_host: ${values.alwaysOne}`
  const endpoint = (host: string, weight: number) => `            - load_balancing_weight: ${weight}
              endpoint: { address: { socket_address: { address: ${host}, port_value: 8080 } } }`
  return fileText([
    ...formatComments('#', [
      'Envoy 1.34 or later: filters, route and cluster. ' +
        'Replace the issuer, its cluster and the addresses with your own.',
      textIf(
        values.tries > 1,
        'The retry conditions are for HTTP. For gRPC, add statuses such as unavailable to retry_on.',
      ),
      textIf(balance === 'twoChoices', 'Unlike the lab, LEAST_REQUEST may sample the same backend twice.'),
      textIf(
        failures && !ejects,
        'Envoy has no half-open breaker, so outlier detection is used. Its circuit_breakers only limit concurrency.',
      ),
    ]),
    'http_filters:',
    ...limitsInPhase(values, 'before').map((limit) => envoyLimit(values, limit)),
    envoyToken(values),
    ...limitsInPhase(values, 'after').map((limit) => envoyLimit(values, limit)),
    envoyRoute(values, name),
    textIf(values.retryOn !== 'connect' && !values.retryPosts, NO_POST),
    `clusters:\n  - name: ${name}\n    lb_policy: ${policy}`,
    `    connect_timeout: ${formatSeconds(values.tryTimeout)} # per_try_timeout does not cover connecting`,
    textIf(policy === 'LEAST_REQUEST', `    least_request_lb_config: { choice_count: ${values.choices} }`),
    `    circuit_breakers: { thresholds: [{ ${budget === 'none' ? 'max_retries: 1000000' : retries} }] }`,
    textIf(failures, outliers),
    `    load_assignment:\n      cluster_name: ${name}\n      endpoints:\n        - lb_endpoints:`,
    servers(values, endpoint),
  ])
}

const nginxKeys = { address: '$binary_remote_addr', user: '$http_authorization', global: '$server_name' }
const nginxRetries = {
  connect: 'error',
  noAnswer: 'error timeout',
  gateway: 'error timeout http_502 http_503 http_504',
  any: 'error timeout http_500 http_502 http_503 http_504',
}

function nginxNextUpstream(values: GatewayParams): string {
  const custom = applicable(
    (values.retryConnect || values.retryResets) && 'error',
    values.retryTimeouts && 'timeout',
    values.retryErrors && 'http_500',
    values.retryRejections && 'http_503',
  )
  const conditions = values.retryOn === 'custom' ? custom.join(' ') : nginxRetries[values.retryOn]
  return conditions === '' ? 'off' : conditions + (values.retryPosts ? ' non_idempotent' : '')
}

function nginx(values: GatewayParams, name = 'backends'): string {
  const { balance } = values
  const { failures, wait } = healthCheckSettings(values)
  const limits = allLimits(values)
  const rate = (each: number) => (Number.isInteger(each) ? `${each}r/s` : `${countPer(each, 60)}r/m`)
  const method = balance === 'random' ? 'random' : usesBackendWeights(values) ? 'least_conn' : 'random two least_conn'
  return fileText([
    ...formatComments('#', [
      'NGINX, in the http block. Its limits always come before authentication, and it sends no Retry-After.',
      textIf(
        failures,
        'Up to 1.31.11, a 5xx counts toward max_fails only if NGINX retries it: never on the last attempt or for a POST.',
      ),
      textIf(method.startsWith('random two'), 'NGINX always samples exactly two different servers.'),
      textIf(
        failures && values.guard !== 'nginx',
        'max_fails approximates the configured health check, but also counts non-consecutive failures.',
      ),
    ]),
    ...limits.map(
      (limit) => `limit_req_zone ${nginxKeys[limit]} zone=${limit}:10m rate=${rate(values[`${limit}Rate`])};`,
    ),
    `upstream ${name} {\n  zone ${name} 64k;`,
    textIf(balance !== 'roundRobin', `  ${method};`),
    servers(
      values,
      (host, weight, isBackup) =>
        `  server ${host}:8080 weight=${weight} max_fails=${failures} fail_timeout=${Math.ceil(wait / 1000)}s` +
        `${isBackup && !method.startsWith('random') ? ' backup' : ''};`,
    ),
    textIf(values.guard === 'nginx' && values.backends === 1 && values.spareServer, '  server 127.0.0.1:8080 down;'),
    '}\nserver {\n  server_name api.example.com;\n  location / {',
    ...limits.map((limit) => {
      const excess = values[`${limit}Burst`] - 1
      return `    limit_req zone=${limit}${excess > 0 ? ` burst=${excess} nodelay` : ''};`
    }),
    `    limit_req_status ${values.limit503 ? 503 : 429};
    auth_request /auth; # add this location: it checks token and scope
    proxy_pass http://${name};
    proxy_connect_timeout ${values.tryTimeout}ms;
    proxy_read_timeout ${values.tryTimeout}ms;
    proxy_next_upstream ${nginxNextUpstream(values)};
    proxy_next_upstream_tries ${values.tries};
    proxy_next_upstream_timeout ${values.timeout}ms; # ends retries, not a running try\n  }\n}`,
  ])
}

const kongRules: Partial<Record<GatewayParams['balance'], string>> = {
  roundRobin: 'round-robin',
  random: 'round-robin',
  latency: 'latency',
}
const kongUnits = new Map([
  [1, 'second'],
  [60, 'minute'],
  [3600, 'hour'],
  [86_400, 'day'],
])
const kongKeys = { user: 'consumer', address: 'ip', global: 'service' }

function kong(values: GatewayParams, name = 'backends'): string {
  const { failures, wait } = healthCheckSettings(values)
  const [limit] = kongLimits(values)
  const window = (rate: number) => {
    const period = periodFor(rate, [1, 60, 3600, 86_400])
    return `${kongUnits.get(period)}: ${countPer(rate, period)}`
  }
  // Kong's default weight is 100, and its maximum 65,535.
  const scale = Math.max(...backendValues(values, 'weight')) > 655 ? 1 : 100
  const checks = `    healthchecks: # off by default; only an active check brings a target back
      passive:
        healthy: { successes: 1 }
        unhealthy: { http_failures: ${failures}, tcp_failures: ${failures}, timeouts: ${failures} }
      active: # requests /, so set http_path if that does not return 200
        healthy: { successes: ${values.probesToClose} }
        unhealthy: { interval: ${wait / 1000} }`
  return fileText([
    ...formatComments('#', [
      'Kong, declarative. Add your consumers with their keys and groups. Plugins run as jwt, acl, rate-limiting.',
      'Kong retries connection errors and timeouts. It has no overall request timeout.',
      textIf(limit, 'Kong uses fixed calendar windows with no burst setting, and does not count rejected requests.'),
    ]),
    `_format_version: "3.0"
services:
  - name: api
    host: ${name}
    retries: ${values.tries - 1}
    connect_timeout: ${values.tryTimeout}
    read_timeout: ${values.tryTimeout}
    routes: [{ name: api, paths: [/] }]
    plugins:
      - { name: jwt, config: { claims_to_verify: [exp, nbf] } }
      - { name: acl, config: { allow: [orders] } }`,
    limit &&
      `      - { name: rate-limiting, config: { ${window(values[`${limit}Rate`])}, limit_by: ${kongKeys[limit]} } }`,
    `upstreams:\n  - name: ${name}\n    algorithm: ${kongRules[values.balance] ?? 'least-connections'}`,
    textIf(failures, checks),
    '    targets:',
    servers(values, (host, weight) => `      - { target: "${host}:8080", weight: ${scale * weight} }`),
  ])
}

/** Exports the backends' side of long-lived connections. */
function grpcServer({ longLived, maxConnectionAge, timeout }: GatewayParams): string {
  const hasAge = longLived && maxConnectionAge > 0
  return fileText([
    ...formatComments('//', [
      'grpc-go server options for each backend. The server sends GOAWAY at the maximum age, ±10%, and the client reconnects.',
      textIf(!hasAge, 'MaxConnectionAge is not set, so a connection stays on its backend indefinitely.'),
    ]),
    'server := grpc.NewServer(grpc.KeepaliveParams(keepalive.ServerParameters{',
    textIf(hasAge, `\tMaxConnectionAge:      ${goDuration(maxConnectionAge)},`),
    textIf(hasAge, `\tMaxConnectionAgeGrace: ${goDuration(timeout)}, // lets requests in flight finish`),
    '}))',
  ])
}

/** Exports the settings as Envoy, NGINX, Kong or gRPC server configuration. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'envoy', label: 'Envoy', evidence: envoySchema, language: 'yaml', text: envoy, limitations: envoyLimitations },
  {
    key: 'nginx',
    label: 'NGINX',
    evidence: compared(TESTED_NGINX),
    language: 'nginx',
    text: nginx,
    limitations: nginxLimitations,
  },
  { key: 'kong', label: 'Kong', language: 'yaml', text: kong, limitations: kongLimitations },
  {
    key: 'grpc',
    label: 'gRPC server',
    language: 'go',
    text: grpcServer,
    limitations: () => ['This file sets only the maximum connection age. The other settings belong to the gateway.'],
  },
]
