import type { Millis } from '../../../base/units.ts'
import type { MetricSpec } from '../../../engines/autoscaling/hpa/spec.ts'
import { fileText, formatComments, kubernetesName } from '../../../formats/export.ts'
import { formatDecimal, indentLines, toWholeSeconds } from '../../../kits/exporters/format.ts'
import { behaviorLines, formatResourceQuantity, toleranceNotes } from '../../../kits/exporters/hpa.ts'
import { scheduleOf } from '../model/config.ts'
import type { ScalingParams } from '../params/index.ts'
import { nearestHpa } from './nearest-hpa.ts'

const DAY: Millis = 86_400_000
const MINUTE: Millis = 60_000
/** In minutes after midnight. */
const NOON = 720

/** Exports a KEDA ScaledObject, from which KEDA generates an HPA. */
export function exportKeda(params: ScalingParams, name = 'shop'): string {
  const { spec, notes } = nearestHpa(params)
  const triggers = [
    ...(params.policy === 'scheduled' ? cronTriggers(params) : []),
    ...metricTriggers(params, spec.metrics, kubernetesName(name)),
  ]
  return fileText([
    ...formatComments('#', [
      ...(params.policy === 'scheduled' ? cronNotes(params) : notes),
      ...countNotes(triggers),
      ...addKedaToleranceNote(toleranceNotes(spec.behavior)),
    ]),
    'apiVersion: keda.sh/v1alpha1',
    'kind: ScaledObject',
    'metadata:',
    `  name: ${kubernetesName(name)}`,
    'spec:',
    '  scaleTargetRef:',
    `    name: ${kubernetesName(name)}`,
    `  pollingInterval: ${toWholeSeconds(params.metricPeriod, 1)}`,
    `  minReplicaCount: ${spec.min}`,
    `  maxReplicaCount: ${spec.max}`,
    ...(spec.behavior
      ? [
          '  advanced:',
          '    horizontalPodAutoscalerConfig:',
          '      behavior:',
          ...indentLines(behaviorLines(spec.behavior), 8),
        ]
      : []),
    '  triggers:',
    ...indentLines(triggers, 4),
  ])
}

/** Adds a warning that KEDA's own CRD must also support the `tolerance` field. */
const addKedaToleranceNote = (tolerance: readonly string[]): readonly string[] =>
  tolerance.length > 0 ? [...tolerance, 'KEDA versions built for an older API drop this field.'] : []

const countNotes = (triggers: readonly string[]): readonly string[] =>
  triggers.some((line) => line.includes('prometheus'))
    ? [
        'The query sums requests across all pods. Set serverAddress to your Prometheus server.',
        'The 1m range needs a scrape interval of 30 s or less. An empty result is an error, so it cannot cause a scale-in.',
      ]
    : []

function metricTriggers(params: ScalingParams, metrics: readonly MetricSpec[], app: string): readonly string[] {
  if (params.policy === 'scheduled' && !params.beneath) return []
  const result = metrics.flatMap((metric) => {
    if (metric.kind === 'resource') {
      const { name, target } = metric
      const [type, value] =
        target.kind === 'utilization'
          ? ['Utilization', target.percent]
          : ['AverageValue', formatResourceQuantity(name, target.value)]
      return [`- type: ${name}`, `  metricType: ${type}`, '  metadata:', `    value: "${value}"`]
    }
    const value = metric.kind === 'pods' ? metric.value : metric.target.value
    return [
      '- type: prometheus',
      '  metricType: AverageValue',
      '  metadata:',
      '    serverAddress: http://prometheus.monitoring:9090',
      `    query: sum(rate(http_requests_total{app="${app}"}[1m]))`,
      '    ignoreNullValues: "false"',
      `    threshold: "${formatDecimal(value / 1000)}"`,
    ]
  })
  return result.length > 0 ? result : ['- type: cpu', '  metricType: Utilization', '  metadata:', '    value: "80"']
}

function cronNotes(params: ScalingParams): readonly string[] {
  const stretched =
    params.planDay === DAY ? [] : [`The ${toWholeSeconds(params.planDay)} s schedule was stretched to a day.`]
  const beneath = params.beneath ? ['The CPU trigger approximates the thresholds. The highest replica count wins.'] : []
  return ['Each schedule entry becomes a cron trigger.', ...stretched, ...beneath]
}

/** Converts the schedule to cron triggers over a 24-hour day, dropping entries shorter than a minute. */
function cronTriggers(params: ScalingParams): readonly string[] {
  const { day, entries } = scheduleOf(params)
  const minute = (time: Millis): number => Math.round(((time / day) * DAY) / MINUTE) % (24 * 60)
  const periods = entries.flatMap(({ from, instances }, i) => {
    const until = entries[i + 1]?.from ?? day + entries[0]!.from
    if (minute(from) !== minute(until)) return { instances, start: minute(from), end: minute(until) }
    // KEDA rejects a trigger that starts when it ends, so a whole day needs two.
    return until - from > day / 2 ? [0, NOON].map((start) => ({ instances, start, end: NOON - start })) : []
  })
  return periods.flatMap(({ end, instances, start }) => {
    return [
      '- type: cron',
      '  metadata:',
      '    timezone: Etc/UTC',
      `    start: ${start % 60} ${Math.floor(start / 60)} * * *`,
      `    end: ${end % 60} ${Math.floor(end / 60)} * * *`,
      `    desiredReplicas: "${instances}"`,
    ]
  })
}
