import { endpointPath } from '../../../engines/health/endpoint.ts'
import type { OutlierConfig } from '../../../engines/health/outlier.ts'
import { fileText, formatComments, formatSeconds } from '../../../formats/export.ts'
import { type HealthSettings, roundToThousandths } from './settings.ts'

/** Higher jitter would make the minimum interval close to zero. */
const MAX_JITTER = 0.9

/** Active health checks, panic threshold and outlier detection of an Envoy cluster. */
export function exportEnvoy({ balancer }: HealthSettings): string {
  const { interval, jitter, timeout, rise, fall, panicThreshold, outliers } = balancer
  const varied = Math.min(jitter, MAX_JITTER)
  const percent = Math.round((200 * varied) / (1 - varied))
  return fileText([
    '# Part of an Envoy cluster',
    ...formatComments('#', [
      'The interval is measured from the end of the previous check.',
      jitter > 0 ? 'Envoy jitter only lengthens the interval, so this is the minimum interval.' : undefined,
      jitter > MAX_JITTER ? `Jitter is capped at ${100 * MAX_JITTER}% of the interval.` : undefined,
      'The first check of a host applies immediately, regardless of the thresholds.',
      outliers ? undefined : 'Outlier ejection is off, so there is no outlier_detection.',
    ]),
    'health_checks:',
    `  - timeout: ${formatSeconds(timeout)}`,
    `    interval: ${formatSeconds(Math.max(1, interval * (1 - varied)))}`,
    percent > 0 ? `    interval_jitter_percent: ${percent}` : undefined,
    `    healthy_threshold: ${rise}`,
    `    unhealthy_threshold: ${fall}`,
    '    http_health_check:',
    `      path: ${endpointPath.ready}`,
    '      retriable_statuses: # otherwise a single 503 marks the host unhealthy',
    '        - start: 500',
    '          end: 600',
    'common_lb_config:',
    '  healthy_panic_threshold:',
    `    value: ${roundToThousandths(100 * panicThreshold)}`,
    ...(outliers ? detection(outliers) : []),
  ])
}

const detection = (outliers: OutlierConfig): readonly string[] => [
  'outlier_detection:',
  ...(outliers.errorsInRow === 0
    ? ['  enforcing_consecutive_5xx: 0']
    : [`  consecutive_5xx: ${outliers.errorsInRow}`, '  enforcing_consecutive_5xx: 100']),
  `  interval: ${formatSeconds(outliers.interval)}`,
  `  base_ejection_time: ${formatSeconds(outliers.baseEjection)}`,
  `  max_ejection_time: ${formatSeconds(Math.max(outliers.baseEjection, outliers.maxEjectionTime))}`,
  `  max_ejection_percent: ${Math.round(100 * outliers.maxEjectionRatio)}`,
  `  always_eject_one_host: ${outliers.alwaysOne}`,
  '  enforcing_success_rate: 0',
]
