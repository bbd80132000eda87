import { formatList } from '../../../base/word-list.ts'
import { noticeIf } from '../../../formats/config/config.ts'
import { type Fields, isFields } from '../../../formats/syntax/fields.ts'
import type { Notice } from '../../../formats/syntax/notice.ts'
import { FieldReader, scalarText } from '../../../formats/syntax/source.ts'

/** Maximum nesting depth to search. Subchart values are four levels deep. */
const MAX_DEPTH = 5
/** The maximum to assume if the values leave it to their chart, unless the minimum needs more. */
const ASSUMED_MAX_REPLICAS = 10
const HPA_KEY = /^(m(ax|in)Replicas$|targetCPU)/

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
    const isBlock = /autoscal|hpa/i.test(key) && Object.keys(inner).some((field) => HPA_KEY.test(field))
    return isBlock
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
  readonly assumed: readonly string[]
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
  const minReplicas = source.take('minReplicas')
  const maxReplicas = source.take('maxReplicas')
  const spec = {
    minReplicas,
    maxReplicas: maxReplicas ?? Math.max(ASSUMED_MAX_REPLICAS, 2 * Number(scalarText(minReplicas)) || 0),
    metrics: [
      ...resource('cpu', 'targetCPU'),
      ...resource('memory', 'targetMemory'),
      ...(source.list('metrics') ?? []),
    ],
    behavior: source.take('behavior'),
  }
  const omitted = Object.entries({
    minInstances: minReplicas === undefined && 'minReplicas 1',
    maxInstances: maxReplicas === undefined && `maxReplicas ${spec.maxReplicas}`,
    hpaCpu: spec.metrics.length === 0 && 'a CPU target of 80%',
  }).flatMap(([key, text]) => (text ? [{ key, text }] : []))
  const guesses = formatList(omitted.map(({ text }) => text))
  const status = { currentReplicas: parent['replicaCount'] ?? parent['replicas'] }
  return {
    object: { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', spec, status },
    notices: [...source.finish(), ...noticeIf(guesses, `Assumed in place of the chart’s own values: ${guesses}.`)],
    assumed: omitted.map(({ key }) => key),
  }
}
