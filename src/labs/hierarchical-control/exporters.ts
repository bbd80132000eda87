import type { Exporter } from '../../contract/tools.ts'
import { applicable, fileText, formatComments, formatSeconds } from '../../formats/export.ts'
import { apiServer, envoySchema } from '../../formats/export-evidence.ts'
import { CELL_COUNT } from './model/index.ts'
import type { BudgetParams, params } from './params.ts'

const quarter = ({ budget }: BudgetParams): number => Math.floor(budget / CELL_COUNT)

/** Doorman accepts only whole seconds. */
const toWholeSeconds = (millis: number): number => Math.max(1, Math.round(millis / 1000))

function doorman(values: BudgetParams): string {
  const { alone, budget, lease, reportEvery } = values
  const refresh = toWholeSeconds(reportEvery)
  return fileText([
    ...formatComments('#', [
      `Refresh five times as often as the load shifts: at least every ${formatSeconds(values.moveEvery / 5)} for this load.`,
      reportEvery % 1000 === 0 ? undefined : `The ${formatSeconds(reportEvery)} interval was rounded to whole seconds.`,
      'Include rejected requests in reported demand. Otherwise throttling hides the real demand.',
    ]),
    'resources:',
    '  - identifier_glob: database',
    `    capacity: ${budget}`,
    `    safe_capacity: ${{ stop: 0, safe: quarter(values), goOn: -1 }[alone]}`,
    '    algorithm:',
    '      kind: FAIR_SHARE',
    `      lease_length: ${Math.max(refresh + 1, toWholeSeconds(lease * reportEvery))}`,
    `      refresh_interval: ${refresh}`,
    '  # Doorman requires a final catch-all entry. This one grants no capacity to unlisted resources.',
    '  - identifier_glob: "*"',
    '    capacity: 0',
    '    algorithm: { kind: FAIR_SHARE, lease_length: 300, refresh_interval: 5 }',
  ])
}

/** Refills about ten times per second. The interval is rounded up, so that the rate is never exceeded. */
function refillFields(rate: number): readonly string[] {
  const tokens = Math.ceil(rate / 10)
  return [`    tokens_per_fill: ${tokens}`, `    fill_interval: ${formatSeconds(Math.ceil((1000 * tokens) / rate))}`]
}

/** Formats an Envoy local rate limit for `rate` requests per second, with a half-second burst. */
const localLimit = (rate: number): readonly string[] => [
  'name: envoy.filters.http.local_ratelimit',
  'typed_config:',
  '  "@type": type.googleapis.com/envoy.extensions.filters.http.local_ratelimit.v3.LocalRateLimit',
  '  stat_prefix: database_budget',
  '  token_bucket:',
  `    max_tokens: ${Math.ceil(rate / 2)}`,
  ...refillFields(rate),
  '  filter_enabled: { default_value: { numerator: 100, denominator: HUNDRED } }',
  '  filter_enforced: { default_value: { numerator: 100, denominator: HUNDRED } }',
]

const envoy = (values: BudgetParams): string =>
  fileText([
    ...formatComments('#', [
      'Local token bucket for each cell, set to its safe capacity. It needs no coordination.',
      'Each Envoy process has its own bucket, so divide the numbers among the proxies of a cell.',
      'To rebalance, the parent updates max_tokens and tokens_per_fill through xDS.',
    ]),
    ...localLimit(quarter(values)),
  ])

const envoyGlobal = ({ alone, budget }: BudgetParams): string =>
  fileText([
    '# Centralized limiting checks every request. The first filter locally rejects traffic above the total budget.',
    ...localLimit(budget),
    '---',
    '# The second filter. Its route needs: rate_limits: [{ actions: [{ generic_key: { descriptor_value: all } }] }]',
    'name: envoy.filters.http.ratelimit',
    'typed_config:',
    '  "@type": type.googleapis.com/envoy.extensions.filters.http.ratelimit.v3.RateLimit',
    '  domain: database',
    `  failure_mode_deny: ${alone !== 'goOn'} # Envoy fails closed or open`,
    '  rate_limit_service: { transport_api_version: V3, grpc_service: { envoy_grpc: { cluster_name: ratelimit } } }',
    '---',
    '# The rate limit service',
    'domain: database',
    `descriptors: [{ key: generic_key, value: all, rate_limit: { unit: second, requests_per_unit: ${budget} } }]`,
  ])

const quota = (values: BudgetParams): string =>
  fileText([
    ...formatComments('#', [
      'Use one namespace per cell. Quotas limit resources, so this assumes 10m of CPU per request/s.',
      'A ResourceQuota is static. To rebalance, your own controller must update it every ' +
        `${formatSeconds(values.reportEvery)}.`,
    ]),
    'apiVersion: v1',
    'kind: ResourceQuota',
    'metadata: { name: share, namespace: cell-1 }',
    `spec: { hard: { requests.cpu: ${quarter(values) * 10}m } }`,
    '---',
    '# The quota rejects pods without a CPU request. This LimitRange supplies a default.',
    'apiVersion: v1',
    'kind: LimitRange',
    'metadata: { name: defaults, namespace: cell-1 }',
    'spec: { limits: [{ type: Container, defaultRequest: { cpu: 100m } }] }',
  ])

const doormanLimitations = ({ alone, way }: BudgetParams): readonly string[] =>
  applicable(
    way !== 'handed' && 'Doorman leases quotas, but this run uses another strategy.',
    alone === 'goOn' && 'Doorman cannot keep the last limit: safe_capacity -1 removes the limit while Doorman is down.',
  )

const staticLimitations = ({ way }: BudgetParams): readonly string[] =>
  applicable(
    way !== 'own' && 'This file sets a static quota. Unlike this run, it does not give unused budget to a busy cell.',
  )

const globalLimitations = ({ alone, way }: BudgetParams): readonly string[] =>
  applicable(
    way !== 'central' && 'This file checks every request centrally, but this run enforces quotas in each cell.',
    alone === 'safe' &&
      'Envoy has no safe capacity, so this file rejects all requests while the rate limit service is down.',
  )

/** Exports the current settings as configuration for production systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'doorman', label: 'Doorman', language: 'yaml', text: doorman, limitations: doormanLimitations },
  {
    key: 'envoy',
    label: 'Envoy: local limit',
    evidence: envoySchema,
    language: 'yaml',
    text: envoy,
    limitations: staticLimitations,
  },
  {
    key: 'global',
    label: 'Envoy: global limit',
    evidence: envoySchema,
    language: 'yaml',
    text: envoyGlobal,
    limitations: globalLimitations,
  },
  {
    key: 'quota',
    label: 'Kubernetes quota',
    evidence: apiServer,
    language: 'yaml',
    text: quota,
    limitations: staticLimitations,
  },
]
