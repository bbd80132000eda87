import { percent } from '../../base/math.ts'
import type { Exporter } from '../../contract/tools.ts'
import {
  applicable,
  cloudWatchAlarmLines,
  fileText,
  formatComments,
  HPA_TOLERANCE_NOTES,
  hpaWindowField,
} from '../../formats/export.ts'
import { apiServer, compared, envoySchema } from '../../formats/export-evidence.ts'
import { type params, type SwitchingParams, userSwitchRules } from './params.ts'

/** Evaluation interval of exported rules, in seconds. One lab reading maps to one evaluation. */
const EVERY = 60

function prometheus(values: SwitchingParams): string {
  const { averaged, high, hold, inARow, low } = userSwitchRules(values)
  const metric = averaged > 1 ? `avg_over_time(pool_utilization[${averaged}m])` : 'pool_utilization'
  const firing = 'ALERTS{alertname="SecondPoolNeeded", alertstate="firing"}'
  return fileText([
    ...formatComments('#', ['Each lab reading corresponds to a one-minute evaluation.']),
    'groups:',
    '  - name: pool',
    `    interval: ${EVERY}s`,
    '    rules:',
    '      - alert: SecondPoolNeeded',
    '        expr: >-',
    `          ${metric} > ${high}`,
    ...(high > low ? [`          or (${metric} >= ${low} and on (pool) ${firing})`] : []),
    ...(inARow > 1 ? [`        for: ${inARow - 1}m`] : []),
    ...(hold > 0 ? [`        keep_firing_for: ${Math.ceil(hold)}m`] : []),
  ])
}

function cloudWatch(values: SwitchingParams): string {
  const { averaged, high, hold, inARow, low } = userSwitchRules(values)
  const alarm = { metric: 'Utilization', minutes: averaged, evaluationPeriods: inARow }
  return fileText([
    ...formatComments('#', [
      'Each lab reading corresponds to one minute. Unlike the lab’s moving average, periods do not overlap.',
      hold > 0 ? `The scaling policies need a cooldown of ${Math.ceil(hold) * EVERY} s.` : undefined,
    ]),
    ...cloudWatchAlarmLines({ ...alarm, name: 'on', above: true, threshold: percent(high) }),
    ...cloudWatchAlarmLines({ ...alarm, name: 'off', above: false, threshold: percent(low) }),
  ]).trimEnd()
}

function netty(values: SwitchingParams): string {
  const { high, low } = userSwitchRules(values)
  // With a low watermark of 0, the channel would never become writable again.
  const bytes = (share: number): number => Math.max(1, Math.round(share * 64 * 1024))
  return fileText([
    ...formatComments('//', [
      'Assumes a 64 KiB buffer. The channel becomes unwritable above the high watermark ' +
        'and writable below the low one.',
    ]),
    'bootstrap.childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,',
    `    new WriteBufferWaterMark(${bytes(low)}, ${bytes(high)}));`,
  ])
}

function hpa(values: SwitchingParams): string {
  const { band, inARow, threshold } = values
  const side = (name: string): readonly string[] => [
    `  ${name}:`,
    `    tolerance: "${Number((band / threshold).toFixed(3))}"`,
    `    ${hpaWindowField(name, inARow > 1 ? inARow * 15 - 1 : 0)}`,
  ]
  return fileText([
    ...formatComments('#', [
      'The tolerance is relative to the target.',
      ...HPA_TOLERANCE_NOTES,
      'The stabilization window emulates consecutive readings: all of its evaluations, 15 s apart, must agree.',
    ]),
    'metrics:',
    '  - type: Resource',
    `    resource: { name: cpu, target: { type: Utilization, averageUtilization: ${percent(threshold)} } }`,
    'behavior:',
    ...['scaleUp', 'scaleDown'].flatMap(side),
  ])
}

const envoy = ({ inARow }: SwitchingParams): string =>
  fileText([
    ...formatComments('#', [
      'Health checks only pass or fail, so only the number of consecutive readings is exported.',
      'Without retriable_statuses, a single error status marks a host unhealthy regardless of the threshold.',
    ]),
    'health_checks:',
    '  - interval: 5s',
    '    timeout: 1s',
    `    unhealthy_threshold: ${inARow} # HAProxy: fall`,
    `    healthy_threshold: ${inARow} # HAProxy: rise`,
    '    http_health_check: { path: /healthz, retriable_statuses: [{ start: 500, end: 600 }] }',
  ])

const featureLabels = {
  band: 'dead band',
  averaged: 'moving average',
  inARow: 'count of consecutive readings',
  hold: 'cooldown',
}

/** Creates a `limitations` function that reports each unsupported feature that is in use. */
const omits =
  (...features: readonly (keyof typeof featureLabels)[]) =>
  (values: SwitchingParams): readonly string[] => {
    const isUsed = {
      band: values.band > 0,
      averaged: values.averaged > 1,
      inARow: values.inARow > 1,
      hold: values.hold > 0,
    }
    return features
      .filter((feature) => isUsed[feature])
      .map((feature) => `This format cannot express the ${featureLabels[feature]}.`)
  }

const prometheusLimitations = ({ hold, inARow }: SwitchingParams): readonly string[] =>
  applicable(
    inARow > 1 && '"for" requires consecutive readings before firing, but not before resolving.',
    hold > 0 &&
      '"keep_firing_for" is not a cooldown. It restarts whenever the condition is true, so a noisy alert may never resolve.',
  )

/** Exports the current settings as configuration for production systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  {
    key: 'prometheus',
    label: 'Prometheus rule',
    evidence: compared('promtool 2.42.0'),
    language: 'yaml',
    text: prometheus,
    limitations: prometheusLimitations,
  },
  {
    key: 'cloudwatch',
    label: 'CloudWatch alarms',
    language: 'hcl',
    text: cloudWatch,
    limitations: omits('averaged', 'hold'),
  },
  {
    key: 'netty',
    label: 'Netty watermarks',
    language: 'java',
    text: netty,
    limitations: omits('averaged', 'inARow', 'hold'),
  },
  {
    key: 'hpa',
    label: 'Kubernetes HPA behavior',
    evidence: apiServer,
    language: 'yaml',
    text: hpa,
    limitations: omits('averaged', 'hold'),
  },
  {
    key: 'envoy',
    label: 'Envoy health checks',
    evidence: envoySchema,
    language: 'yaml',
    text: envoy,
    limitations: omits('band', 'averaged', 'hold'),
  },
]
