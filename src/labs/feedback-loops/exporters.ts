import { formatRoundedDuration } from '../../base/units.ts'
import type { Exporter } from '../../contract/tools.ts'
import { applicable, fileText, formatComments, formatSeconds, grpcTimeout } from '../../formats/export.ts'
import { apiServer, envoySchema, TESTED_NGINX, validated } from '../../formats/export-evidence.ts'
import { envoyClusterFields } from '../../kits/exporters/cluster.ts'
import { ANY_METHOD_WARNING } from '../../kits/exporters/retry/mesh.ts'
import { NOMINAL_CAPACITY } from './model/index.ts'
import { type FeedbackParams, isThrottled, params } from './params.ts'

/** Queue length that can be served within the timeout, less a 20% safety margin, up to the configured capacity. */
const maxUsefulQueue = ({ room, timeout }: FeedbackParams): number =>
  Math.min(room, Math.round((timeout / 1000) * NOMINAL_CAPACITY * 0.8))

const attempts = ({ late, tries }: FeedbackParams): number => (late === 'again' ? tries : 0)

const envoy = (values: FeedbackParams): string =>
  fileText([
    ...formatComments('#', [
      'max_requests is at most timeout × capacity × 0.8, so that requests finish in time. Divide it among your proxies.',
      'Envoy stops counting a request that has timed out, so the service must also drop cancelled requests.',
      attempts(values) > 0 ? ANY_METHOD_WARNING : undefined,
    ]),
    'route:',
    `  timeout: ${formatSeconds(values.timeout + attempts(values) * (values.timeout + 2 * values.tryAfter))}`,
    '  retry_policy:',
    '    retry_on: 5xx,reset,connect-failure,unavailable,internal,cancelled,deadline-exceeded',
    `    num_retries: ${attempts(values)}`,
    `    per_try_timeout: ${formatSeconds(values.timeout)}`,
    values.tryAfter > 0
      ? `    retry_back_off: { base_interval: ${formatSeconds(2 * values.tryAfter)}, ` +
        `max_interval: ${formatSeconds(2 * values.tryAfter)} }`
      : undefined,
    '---',
    '# Cluster configuration',
    ...envoyClusterFields({ timeout: values.timeout }),
    'circuit_breakers:',
    '  thresholds:',
    `    - max_requests: ${maxUsefulQueue(values)}`,
    ...(values.budget > 0
      ? ['      retry_budget:', `        budget_percent: { value: ${Math.round(values.budget * 100)} }`]
      : ['      max_retries: 1000 # no budget; without this line at most 3 run at once']),
  ])

/** gRPC uses one deadline for all attempts and retries only on errors. Successes refill its retry token bucket. */
function grpc(values: FeedbackParams): string {
  const backoff = formatSeconds(Math.max(1, values.tryAfter))
  const retryPolicy = {
    maxAttempts: 1 + attempts(values),
    initialBackoff: backoff,
    maxBackoff: backoff,
    backoffMultiplier: 1,
    retryableStatusCodes: ['UNAVAILABLE'],
  }
  const timeout = grpcTimeout(values.timeout + attempts(values) * (values.timeout + values.tryAfter))
  const config = {
    methodConfig: [{ name: [{}], timeout, ...(attempts(values) > 0 && { retryPolicy }) }],
    ...(values.budget > 0 && { retryThrottling: { maxTokens: 10, tokenRatio: values.budget } }),
  }
  return fileText([JSON.stringify(config, undefined, 2)])
}

const nginx = (values: FeedbackParams): string =>
  fileText([
    ...formatComments('#', [
      'max_conns limits the service’s queue to at most timeout × capacity × 0.8. Further requests get a 502.',
      'Divide max_conns among several servers or NGINX instances. Keep max_fails=0, or one timeout removes a server for 10 s.',
    ]),
    'upstream service {',
    '  zone service 64k;',
    `  server 10.0.0.1:8080 max_conns=${maxUsefulQueue(values)} max_fails=0;`,
    '}',
    'server {',
    '  location / {',
    '    proxy_pass http://service;',
    ...['connect', 'send', 'read'].map((phase) => `    proxy_${phase}_timeout ${values.timeout}ms;`),
    `    proxy_next_upstream_tries ${1 + attempts(values)};`,
    '  }',
    '}',
  ])

/**
 * Each queued request adds about `strength` requests/s of capacity. The loop is stable while strength × delay < π ÷ 2.
 */
const hpa = ({ strength }: FeedbackParams): string =>
  fileText([
    ...formatComments('#', [
      `Ten pods serve ${NOMINAL_CAPACITY} requests/s. Unlike the lab, an HPA scales up only above its target.`,
      'At this gain, the total scaling delay must stay below about ' +
        `${formatRoundedDuration((500 * Math.PI) / strength)}.`,
      'A longer delay causes oscillation. If the HPA’s 15 s interval is too slow, raise averageValue.',
    ]),
    'minReplicas: 10',
    'maxReplicas: 30',
    'metrics:',
    '  - type: External',
    '    external:',
    '      metric: { name: calls_waiting }',
    `      target: { type: AverageValue, averageValue: "${Math.round(NOMINAL_CAPACITY / 10 / strength)}" }`,
  ])

/** Lists the stabilising feedback loops of a run that a proxy or client configuration cannot provide. */
const missingLoops = ({ late, waiting }: FeedbackParams): readonly string[] =>
  applicable(
    isThrottled({ late }) && 'This file cannot express client-side throttling.',
    waiting === 'added' && 'This file does not add capacity. Use the Kubernetes HPA export for that.',
  )

const hasBudget = (values: FeedbackParams): boolean => attempts(values) > 0 && values.budget > 0
const hasQueueLimit = ({ room }: FeedbackParams): boolean => room !== params.room.max

const envoyLimitations = (values: FeedbackParams): readonly string[] =>
  applicable(
    ...missingLoops(values),
    hasBudget(values) && 'Envoy’s budget counts retries in flight, whereas the lab counts retries over the last 10 s.',
  )

const grpcLimitations = (values: FeedbackParams): readonly string[] =>
  applicable(
    ...missingLoops(values),
    attempts(values) > 0 && 'gRPC never retries after a timeout, and only successes refill its retry budget.',
    hasQueueLimit(values) && 'A gRPC service config cannot limit the server’s queue.',
  )

const nginxLimitations = (values: FeedbackParams): readonly string[] =>
  applicable(
    ...missingLoops(values),
    attempts(values) > 0 &&
      'NGINX retries on another server, without a delay or budget. With one server, it retries only an error on a ' +
        'reused connection.',
  )

const hpaLimitations = (values: FeedbackParams): readonly string[] =>
  applicable(
    values.waiting !== 'added' && 'This run does not add capacity, so an autoscaler does not reproduce it.',
    (hasBudget(values) || hasQueueLimit(values) || isThrottled(values)) &&
      'An HPA cannot express a retry budget, a queue limit or client-side throttling.',
  )

/** Exports the current settings as configuration for production systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'envoy', label: 'Envoy', evidence: envoySchema, language: 'yaml', text: envoy, limitations: envoyLimitations },
  {
    key: 'grpc',
    label: 'gRPC service config',
    evidence: validated('grpc-js 1.14.7'),
    language: 'json',
    text: grpc,
    limitations: grpcLimitations,
  },
  {
    key: 'nginx',
    label: 'NGINX',
    evidence: validated(TESTED_NGINX),
    language: 'nginx',
    text: nginx,
    limitations: nginxLimitations,
  },
  {
    key: 'hpa',
    label: 'Kubernetes HPA',
    evidence: apiServer,
    language: 'yaml',
    text: hpa,
    limitations: hpaLimitations,
  },
]
