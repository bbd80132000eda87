import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { validValue } from '../../../src/contract/param.ts'
import { exportKeda } from '../../../src/labs/autoscaling/exporters/keda.ts'
import { readHpa } from '../../../src/labs/autoscaling/importers/manifest.ts'
import { params, type ScalingParams } from '../../../src/labs/autoscaling/params/index.ts'
import { defaultParams } from './any-params.ts'

const read = async (text: string) => {
  const result = await readHpa(text)
  if ('failed' in result) throw new Error(result.failed)
  return result
}

const failure = async (text: string): Promise<string> => {
  const result = await readHpa(text)
  return 'failed' in result ? result.failed : ''
}

/** Reads a fixture file. */
const file = (name: string): string => readFileSync(new URL(`files/${name}.yaml`, import.meta.url), 'utf8')

const memoryUnknown = 'The pod’s resource request was not found. Set “Memory request”, which defines 100% utilization.'

type Case = readonly [name: string, set: Partial<ScalingParams>, notices?: readonly string[]]

const files: readonly Case[] = [
  ['hpa-v1', { maxInstances: 10, minInstances: 3, startInstances: 4, hpaCpu: 0.5, hpaBehavior: false }],
  [
    'hpa-v1-annotations',
    { hpaOnCpu: false, hpaRequests: 60, hpaDownPods: 1, hpaDownPodsPeriod: 30_000 },
    ['The metric http_requests (pods) was interpreted as requests per second per pod.'],
  ],
  ['hpa-v2beta1', { hpaCpu: 0.65, hpaMemoryBy: 'value', hpaMemoryValue: 512, hpaRequests: 10 }, [memoryUnknown]],
  ['hpa-v2beta2', { minInstances: 1, hpaOnCpu: false, hpaRequests: 1000 }],
  [
    'hpa-v2-external',
    { hpaOnCpu: false, hpaOnMemory: false, hpaOnRequests: true, hpaRequests: 50 },
    ['Ignored in spec: metrics.external.metric.selector.'],
  ],
  ['hpa-with-deployment', { startInstances: 4, podCpu: 0.3, podMemory: 320, hpaCpuBy: 'value', hpaCpuValue: 0.2 }],
  ['rendered-chart', { maxInstances: 5 }],
  ['values', { startInstances: 3, minInstances: 2, maxInstances: 12, hpaCpu: 0.7, hpaOnMemory: false }],
  ['values-bitnami', { minInstances: 2, maxInstances: 11, hpaCpu: 0.5, hpaOnMemory: true, hpaMemory: 0.6 }],
  ['keda-cpu', { minInstances: 1, maxInstances: 100, hpaCpu: 0.6, hpaBehavior: false }],
  [
    'keda-prometheus',
    { minInstances: 2, maxInstances: 30, hpaOnCpu: false, hpaRequests: 100.5 },
    [
      'Ignored in spec.triggers[0].metadata: serverAddress, activationThreshold.',
      'Ignored in spec: pollingInterval, cooldownPeriod.',
    ],
  ],
  [
    'keda-to-zero',
    { minInstances: 1, hpaOnMemory: true, hpaMemoryBy: 'value', hpaMemoryValue: 1024 },
    [
      'KEDA scales to zero when no trigger is active. The lab keeps at least one instance.',
      'Ignored in spec.triggers[1].metadata: queueName, mode.',
      'The metric rabbitmq (external) is not supported and was ignored.',
      memoryUnknown,
    ],
  ],
  [
    'keda-office-hours',
    { policy: 'scheduled', planNight: 2, planMorning: 10, planMorningFrom: 0.3333, planEveningFrom: 0.75 },
    ['Ignored in spec.triggers[0].metadata: timezone.'],
  ],
]

describe('imports settings from realistic manifests', () => {
  for (const [name, set, notices = []] of files) {
    test(name, async () => {
      const result = await read(file(name))
      expect(result.set).toMatchObject(set)
      expect(result.notices).toEqual(notices)
      for (const [key, value] of Object.entries(result.set))
        expect(validValue(params[key as keyof ScalingParams], value)).toBe(value)
    })
  }

  test('finds the autoscaler in a list of over 100,000 characters', async () => {
    const item = (i: number): string =>
      `- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    annotations:
      note: "${'x'.repeat(1400)}"
    name: web-${i}
  spec:
    scaleTargetRef: { name: web }
    maxReplicas: ${i + 7}
`
    const list = `apiVersion: v1\nkind: List\nitems:\n${Array.from({ length: 70 }, (_, i) => item(i)).join('')}`
    expect(await read(list)).toMatchObject({
      set: { maxInstances: 7, hpaCpu: 0.8 },
      notices: ['Imported the first entry: web-0. Ignored: web-1, web-2, web-3, web-4, web-5 and 64 more.'],
    })
  })
})

describe('infers the measured quantity from a Prometheus query', () => {
  const scaledBy = (query: string, threshold: string) =>
    read(`kind: ScaledObject
spec:
  minReplicaCount: 1
  triggers: [{ type: prometheus, metadata: { threshold: "${threshold}", query: '${query}' } }]
`)

  test.each([
    ['sum(rate(http_requests_total{path="/a"}[2m]))', '50', 50],
    ['sum(rate(http_request_duration_seconds_count[2m]))', '50', 50],
    ['sum(increase(http_requests_total[1m]))', '3000', 50],
  ])('%s', async (query, threshold, hpaRequests) => {
    expect((await scaledBy(query, threshold)).set).toMatchObject({ hpaOnRequests: true, hpaRequests })
  })

  test.each([
    'histogram_quantile(0.95, sum(rate(http_request_duration_seconds_bucket[2m])) by (le))',
    'sum(rate(container_network_receive_bytes_total[2m]))',
    'sum(rate(http_requests_total{code="500"}[2m])) / sum(rate(http_requests_total[2m]))',
  ])('%s is not a request rate', async (query) => {
    const result = await scaledBy(query, '0.5')
    expect(result.set).not.toHaveProperty('hpaRequests')
    expect(result.notices.join(' ')).toContain('is not supported and was ignored')
  })
})

test('imports a paused ScaledObject with a notice', async () => {
  const paused = `kind: ScaledObject
metadata: { annotations: { autoscaling.keda.sh/paused-replicas: "3" } }
spec:
  scaleTargetRef: { name: web }
  minReplicaCount: 2
  maxReplicaCount: 20
  triggers: [{ type: cpu, metadata: { value: "70" } }]
`
  expect(await read(paused)).toMatchObject({
    set: { minInstances: 2, hpaCpu: 0.7 },
    notices: ['The ScaledObject is paused by an annotation, which the lab ignores.'],
  })
})

describe('a KEDA export round-trips', () => {
  const cases: readonly Partial<ScalingParams>[] = [
    { policy: 'hpa', minInstances: 3, maxInstances: 17, hpaCpu: 0.62, hpaUpPods: 7, hpaDownWindow: 120_000 },
    { policy: 'hpa', hpaOnCpu: false, hpaOnRequests: true, hpaRequests: 77, hpaUpPodsPeriod: 60_000 },
    { policy: 'hpa', hpaOnMemory: true, hpaMemoryBy: 'value', hpaMemoryValue: 300, hpaToleranceDown: 0.2 },
    { policy: 'scheduled', planNight: 2, planMorning: 9, planMorningFrom: 0.25, planEvening: 5, planEveningFrom: 0.75 },
  ]

  test.each(cases)('%o', async (settings) => {
    const { set } = await read(exportKeda({ ...defaultParams, ...settings }))
    expect(set).toMatchObject(settings)
  })
})

test.each([
  ['kind: Deployment\nmetadata: { name: web }\nspec: { replicas: 3 }', 'ScaledObject was found, only Deployment.'],
  [
    '{{- if .Values.autoscaling.enabled }}\nkind: HorizontalPodAutoscaler\n{{- end }}',
    'Paste the output of `helm template`',
  ],
  ['replicaCount: 1\nautoscaling:\n  enabled: false\n  minReplicas: 1\n  maxReplicas: 100\n', 'disable autoscaling'],
  ['kind: ScaledObject\nspec:\n  maxReplicaCount: 3\n', 'The ScaledObject has no triggers.'],
  ['kind: HorizontalPodAutoscaler\nspec:\n\tmaxReplicas: 3', 'Line 3 is not valid YAML: a tab is used as indentation.'],
])('rejects input without an autoscaler and explains why: %j', async (text, sentence) => {
  expect(await failure(text)).toContain(sentence)
})

test.each(['rpc_rate_per_second', 'rpc_rate', 'http_requests'])(
  'the pod metric %s is the request rate, not the first',
  async (name) => {
    const metric = (own: string, value: number): string =>
      `{ type: Pods, pods: { metric: { name: ${own} }, target: { type: AverageValue, averageValue: ${value} } } }`
    const result = await readHpa(`apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec: { maxReplicas: 5, metrics: [${metric('tenants', 40)}, ${metric(name, 100)}] }`)
    expect(result).toMatchObject({ set: { hpaRequests: 100 } })
    expect(JSON.stringify(result)).toContain('The metric tenants (pods) is not supported')
  },
)
