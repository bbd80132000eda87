import { type Fields, isFields } from '../../../formats/syntax/fields.ts'
import type { Notice } from '../../../formats/syntax/notice.ts'
import { FieldReader } from '../../../formats/syntax/source.ts'

/** Maximum nesting depth to search. Subchart values are four levels deep. */
const MAX_DEPTH = 5

/** An autoscaling block in Helm values, with its parent object and the keys that lead to it. */
export interface AutoscalingValues {
  readonly values: Fields
  readonly parent: Fields
  readonly path: readonly string[]
}

/** Finds the autoscaling blocks of a chart and its subcharts. */
export function findAutoscalingValues(value: unknown, path: readonly string[] = []): readonly AutoscalingValues[] {
  if (!isFields(value) || path.length > MAX_DEPTH) return []
  return Object.entries(value).flatMap(([key, inner]) => {
    if (!isFields(inner)) return []
    const limited = 'maxReplicas' in inner && /autoscal|hpa/i.test(key)
    return limited
      ? [{ values: inner, parent: value, path: [...path, key] }]
      : findAutoscalingValues(inner, [...path, key])
  })
}

export const isEnabled = ({ values }: AutoscalingValues): boolean =>
  new FieldReader(values, 'values').flag('enabled') !== false

/** Charts leave a value out by setting it to an empty string, list or object. */
const isEmpty = (value: unknown): boolean =>
  value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)

/** Converts an autoscaling block to the HPA that a `helm create` chart would render, and lists its other keys. */
export function renderHelmValues({ parent, path, values }: AutoscalingValues): {
  readonly object: Fields
  readonly notices: readonly Notice[]
} {
  const filled = Object.fromEntries(Object.entries(values).filter(([, value]) => !isEmpty(value)))
  const source = new FieldReader(filled, path.join('.').slice(0, 120))
  source.flag('enabled')
  const resource = (name: string, prefix: string) => {
    const key = ['UtilizationPercentage', 'Utilization', '']
      .map((suffix) => prefix + suffix)
      .find((item) => source.has(item))
    return key ? [{ type: 'Resource', resource: { name, target: { averageUtilization: source.take(key) } } }] : []
  }
  const spec = {
    minReplicas: source.take('minReplicas'),
    maxReplicas: source.take('maxReplicas'),
    metrics: [
      ...resource('cpu', 'targetCPU'),
      ...resource('memory', 'targetMemory'),
      ...(source.list('metrics') ?? []),
    ],
    behavior: source.take('behavior'),
  }
  const status = { currentReplicas: parent['replicaCount'] ?? parent['replicas'] }
  return {
    object: { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', spec, status },
    notices: source.finish(),
  }
}
