import { formatCount } from '../../../base/units.ts'
import { applicable, fileText, formatComments, formatSeconds, wholeDuration } from '../../../formats/export.ts'
import { destinationRuleLines, envoyClusterFields } from '../cluster.ts'
import { consecutiveFailuresPerHost, volumePerHost } from './per-host.ts'
import {
  type BreakerExportSettings,
  createExportSource,
  type ExportSource,
  failuresNeeded,
  isStreakRule,
  replicaNotes,
  toPercent,
  toTimeWindowRule,
} from './translation.ts'

const hasTimeout = ({ callTimeout }: BreakerExportSettings): boolean => callTimeout < Infinity

const ejectionNotes = [
  'Every count is per host: each proxy ejects single hosts by the calls that it has sent to them.',
  'There is no half-open state: a host receives full traffic when its ejection ends.',
  'Backoff is always linear: the nth ejection lasts n times the base time, up to the maximum.',
  'Callers get a 503 while all hosts are ejected. Any fallback must be implemented in the caller.',
]

/** Ejections end only at a sweep, so the default interval would prolong them by up to 10 s. */
const SWEEP_INTERVAL = 'interval: 1s'

/** Exports Envoy outlier detection, which acts as a per-host circuit breaker. */
export function exportEnvoy(params: BreakerExportSettings, name?: string): string {
  const source = createExportSource(params)
  const { config } = source
  const { openWait, openWaitLongest, openWaitJitter } = config
  const grows = config.openWaitGrowth > 1
  return fileText([
    '# Part of an Envoy cluster',
    ...formatComments('#', [
      ...replicaNotes(source),
      ...(isStreakRule(config) ? [] : volumeNotes(source)),
      ...ejectionNotes,
    ]),
    `# Set the call timeout on the route: timeout: ${hasTimeout(params) ? formatSeconds(params.callTimeout) : '0s'}`,
    name && `name: ${name}`,
    ...envoyClusterFields({ timeout: Infinity, balancer: params.balancer }),
    'outlier_detection:',
    ...(isStreakRule(config) ? [`  ${SWEEP_INTERVAL}`, ...consecutiveErrorFields(source)] : failurePercentage(source)),
    '  enforcing_success_rate: 0',
    `  base_ejection_time: ${formatSeconds(openWait)}`,
    `  max_ejection_time: ${formatSeconds(grows ? Math.max(openWait, openWaitLongest) : openWait)}`,
    openWaitJitter > 0 ? `  max_ejection_time_jitter: ${formatSeconds(openWait * openWaitJitter)}` : undefined,
    '  max_ejection_percent: 100',
    'common_lb_config:',
    '  healthy_panic_threshold:',
    '    value: 0 # disables panic mode, which would route to ejected hosts',
  ])
}

/** Exports an Istio DestinationRule, which exposes a subset of Envoy's fields. */
export function exportIstio(params: BreakerExportSettings, name = 'backend'): string {
  const source = createExportSource(params)
  const { config } = source
  const failures = consecutiveFailuresPerHost(source)
  const key = params.countsServerErrors ? 'consecutive5xxErrors' : 'consecutiveLocalOriginFailures'
  return fileText([
    ...formatComments('#', [...replicaNotes(source), ...ejectionNotes]),
    hasTimeout(params)
      ? `# Set the call timeout on the VirtualService: timeout: ${wholeDuration(params.callTimeout)}`
      : undefined,
    // A system's timeout export writes the same rule, so this one keeps its settings when it replaces it.
    ...destinationRuleLines(
      { timeout: Infinity, balancer: params.balancer, ...params.cluster },
      name,
      applicable(
        !params.countsServerErrors && 'splitExternalLocalOriginErrors: true',
        !params.countsServerErrors && 'consecutive5xxErrors: 0 # disables the default of 5',
        `${key}: ${failures}`,
        SWEEP_INTERVAL,
        `baseEjectionTime: ${wholeDuration(config.openWait)}`,
        'maxEjectionPercent: 100',
        'minHealthPercent: 0',
      ),
    ),
  ])
}

function consecutiveErrorFields({ config, params }: ExportSource): readonly string[] {
  const failures = failuresNeeded(config)
  return params.countsServerErrors
    ? [`  consecutive_5xx: ${failures}`, '  enforcing_consecutive_5xx: 100']
    : [
        '  split_external_local_origin_errors: true',
        `  consecutive_local_origin_failure: ${failures}`,
        '  enforcing_consecutive_local_origin_failure: 100',
        '  enforcing_consecutive_5xx: 0',
      ]
}

/** States the traffic that each host needs, because the request volume applies per host. */
function volumeNotes(source: ExportSource): readonly string[] {
  const { arrivalRate, hosts } = source.params
  if (hosts === undefined)
    return [
      ...toTimeWindowRule(source).notes,
      'These figures assume one host. Divide the request volume by your hosts.',
    ]
  const { interval, volume } = volumePerHost(source)
  const round = (rate: number): number => Number(rate.toPrecision(2))
  return [
    `The request volume is sized for ${formatCount(hosts, 'hosts')} and ` +
      `${round(arrivalRate / hosts)} calls/s per host from each proxy.`,
    `Resize it for your traffic: below ${round((1000 * volume) / interval)} calls/s per host, no host is ejected.`,
  ]
}

function failurePercentage({ config, params }: ExportSource): readonly string[] {
  const rule = toTimeWindowRule({ config, params })
  const { interval, volume } = volumePerHost({ config, params })
  const [used, other] = params.countsServerErrors ? ['', '_local_origin'] : ['_local_origin', '']
  return [
    params.countsServerErrors ? undefined : '  split_external_local_origin_errors: true',
    `  interval: ${formatSeconds(interval)} # each interval is evaluated separately`,
    `  failure_percentage_threshold: ${Math.ceil(toPercent(rule.share))}`,
    `  failure_percentage_request_volume: ${volume} # per host`,
    '  failure_percentage_minimum_hosts: 1',
    `  enforcing_failure_percentage${used}: 100`,
    `  enforcing_failure_percentage${other}: 0`,
    '  enforcing_consecutive_5xx: 0',
    params.countsServerErrors ? undefined : '  enforcing_consecutive_local_origin_failure: 0',
  ].filter((line) => line !== undefined)
}
