import type { HpaBehavior, HpaSpec, MetricSpec, ScalingRules } from '../../engines/autoscaling/hpa/spec.ts'
import { fileText, formatComments, HPA_TOLERANCE_NOTES, kubernetesName } from '../../formats/export.ts'
import { formatDecimal, indentLines, toWholeSeconds } from './format.ts'

/** Formats an autoscaling/v2 HorizontalPodAutoscaler manifest. `customMetric` names any per-pod metric. */
export function formatHpa(spec: HpaSpec, notes: readonly string[], name: string, customMetric: string): string {
  const metrics = spec.metrics.flatMap((metric) => metricLines(metric, customMetric))
  return fileText([
    ...formatComments('#', [...notes, ...metricNotes(spec.metrics, customMetric), ...toleranceNotes(spec.behavior)]),
    'apiVersion: autoscaling/v2',
    'kind: HorizontalPodAutoscaler',
    'metadata:',
    `  name: ${kubernetesName(name)}`,
    'spec:',
    '  scaleTargetRef:',
    '    apiVersion: apps/v1',
    '    kind: Deployment',
    `    name: ${kubernetesName(name)}`,
    `  minReplicas: ${spec.min}`,
    `  maxReplicas: ${spec.max}`,
    ...(spec.metrics.length > 0 ? ['  metrics:', ...indentLines(metrics, 4)] : []),
    ...(spec.behavior ? ['  behavior:', ...indentLines(behaviorLines(spec.behavior), 4)] : []),
  ])
}

function metricNotes(metrics: readonly MetricSpec[], customMetric: string): readonly string[] {
  if (metrics.length === 0) return ['No metric is enabled, so Kubernetes defaults to a target of 80% CPU.']
  return metrics.some(({ kind }) => kind === 'pods')
    ? [`${customMetric} must come from an adapter, such as prometheus-adapter.`]
    : []
}

const isDefault = (tolerance: number | undefined): boolean => tolerance === undefined || tolerance === 0.1

/** Explains the cluster requirements for a non-default tolerance, if one is set. */
export const toleranceNotes = (behavior: HpaBehavior | undefined): readonly string[] =>
  behavior && !(isDefault(behavior.up.tolerance) && isDefault(behavior.down.tolerance)) ? HPA_TOLERANCE_NOTES : []

function metricLines(metric: MetricSpec, customMetric: string): readonly string[] {
  if (metric.kind === 'resource') {
    const { name, target } = metric
    const metricTarget =
      target.kind === 'utilization'
        ? ['type: Utilization', `averageUtilization: ${target.percent}`]
        : ['type: AverageValue', `averageValue: ${formatResourceQuantity(name, target.value)}`]
    return ['- type: Resource', '  resource:', `    name: ${name}`, '    target:', ...indentLines(metricTarget, 6)]
  }
  const value = Math.round(metric.kind === 'pods' ? metric.value : metric.target.value)
  return [
    '- type: Pods',
    '  pods:',
    '    metric:',
    `      name: ${customMetric}`,
    '    target:',
    '      type: AverageValue',
    `      averageValue: ${value % 1000 === 0 ? `"${value / 1000}"` : `${value}m`}`,
  ]
}

/** Formats millicores or thousandths of a MiB as a Kubernetes quantity. */
export const formatResourceQuantity = (resource: 'cpu' | 'memory', value: number): string =>
  resource === 'cpu' ? `${value}m` : `${formatDecimal(value / 1000)}Mi`

/** Formats the contents of the `behavior` field as YAML. */
export const behaviorLines = ({ up, down }: HpaBehavior): readonly string[] => [
  'scaleUp:',
  ...indentLines(rulesLines(up), 2),
  'scaleDown:',
  ...indentLines(rulesLines(down), 2),
]

const rulesLines = ({ stabilization, select, policies, tolerance }: ScalingRules): readonly string[] => [
  `stabilizationWindowSeconds: ${toWholeSeconds(stabilization)}`,
  `selectPolicy: ${select}`,
  // Quoted because KEDA's CRD accepts a quantity only as a string or an integer.
  ...(isDefault(tolerance) ? [] : [`tolerance: "${formatDecimal(tolerance ?? 0)}"`]),
  ...(policies.length > 0 ? ['policies:'] : []),
  ...policies.flatMap(({ type, value, period }) => [
    `  - type: ${type}`,
    `    value: ${value}`,
    `    periodSeconds: ${toWholeSeconds(period, 1)}`,
  ]),
]
