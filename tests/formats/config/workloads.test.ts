// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the fixtures contain placeholders

import { expect, test } from 'vitest'
import { autoscaling as coreAutoscaling } from '../../../src/labs/autoscaling/lab.ts'
import { deploymentController as coreDeploymentController } from '../../../src/labs/deployment-controller/lab.ts'
import { importersOf, importText as importWithLine } from '../../../src/scenario/config/import.ts'
import { withTools } from '../../labs/with-tools.ts'
import { type ImporterName, importText } from './import.ts'

const autoscaling = await withTools(coreAutoscaling)
const deploymentController = await withTools(coreDeploymentController)

async function imported(importer: Parameters<typeof importText>[0], text: string) {
  const result = await importText(importer, text)
  if ('failed' in result) throw new Error(result.failed)
  return result
}

const hpa = (spec: string) => `kind: HorizontalPodAutoscaler\nspec: { maxReplicas: 9, ${spec} }`
const keda = (spec: string) =>
  `kind: ScaledObject\nspec: { triggers: [{ type: cpu, metadata: { value: 50 } }], ${spec} }`
const tracking = (field: string) =>
  `{ TargetValue: 50, PredefinedMetricSpecification: { PredefinedMetricType: ASGAverageCPUUtilization }, ${field} }`
const template = (metric: string) => `kind: Rollout
spec: { strategy: { canary: { analysis: { templates: [{ templateName: t }] } } } }
---
kind: AnalysisTemplate
metadata: { name: t }
spec: { metrics: [{ name: errors, interval: 1m, successCondition: result < 0.1,
  provider: { prometheus: { query: a/b } }, ${metric} }] }`

test.each<[string, ImporterName, string]>([
  ['minInstances', 'hpa', hpa('minReplicas: "${X}"')],
  ['hpaCpu', 'hpa', hpa('targetCPUUtilizationPercentage: "${X}"')],
  ['hpaCpu', 'hpa', hpa('metrics: "${X}"')],
  ['hpaDownWindow', 'hpa', hpa('behavior: { scaleDown: { stabilizationWindowSeconds: "${X}" } }')],
  ['hpaToleranceUp', 'hpa', hpa('behavior: { scaleUp: { tolerance: "${X}" } }')],
  ['hpaUpPods', 'hpa', hpa('behavior: { scaleUp: { policies: [{ type: Pods, value: "${X}", periodSeconds: 9 }] } }')],
  ['maxInstances', 'hpa', keda('maxReplicaCount: "${X}"')],
  ['minInstances', 'hpa', keda('minReplicaCount: "${X}"')],
  ['hpaCpu', 'hpa', 'autoscaling: { maxReplicas: 9, targetCPU: "${X}" }'],
  ['livePeriod', 'probes', 'livenessProbe: { periodSeconds: "${X}" }'],
  ['replicas', 'probes', 'replicaCount: "${X}"\nlivenessProbe: {}'],
  ['liveReads', 'checks', 'management.endpoint.health.group.liveness.include=${X}'],
  ['cooldownIn', 'aws', tracking('ScaleInCooldown: "${X}"')],
  ['disableScaleIn', 'aws', tracking('DisableScaleIn: "${X}"')],
  ['initialDelay', 'release', template('initialDelay: "${X}"')],
  ['shrinkStable', 'release', 'kind: Rollout\nspec: { strategy: { canary: { dynamicStableScale: "${X}" } } }'],
])('no default replaces an unreadable value of %s in the %s import (%#)', async (name, importer, text) => {
  const { notices, set } = await imported(importer, text)
  expect(set).not.toHaveProperty(name)
  expect(notices.join()).toContain('${X} has no value')
})

test('an autoscaler is selected by its workload, its kind or its key in Helm values', async () => {
  const manifests = `${hpa('scaleTargetRef: { name: web }')}\n---\n${keda('scaleTargetRef: { name: cart }')}`
  for (const name of ['cart', 'ScaledObject/unnamed'])
    expect((await imported(`hpa#${name}`, manifests)).set).toMatchObject({ maxInstances: 100 })
  const values = 'web: { autoscaling: { maxReplicas: 4 } }\ncart: { autoscaling: { maxReplicas: 7 } }'
  expect((await imported('hpa#cart', values)).set).toMatchObject({ maxInstances: 7 })
})

const deployment = (name: string, type: string) =>
  `kind: Deployment\nmetadata: { name: ${name} }\nspec:\n  strategy:\n    type: ${type}\n`
const policy = (lines: string) => `variable "x" {}\nresource "aws_autoscaling_policy" "up" {\n${lines}\n}`

test.each([
  [11, deploymentController, `${deployment('web', 'Recreate')}---\n${deployment('cart', 'Canary')}`, 'cart'],
  [4, deploymentController, 'kind: Rollout\nspec:\n  replicas: 2\n  strategy: {}', undefined],
  [5, deploymentController, 'kind: Canary\nspec:\n  analysis:\n    interval: 1m\n    iterations: 10', undefined],
  [4, autoscaling, policy('scaling_adjustment = 3\nadjustment_type = "ExactCapacity"'), undefined],
  [4, autoscaling, policy('scaling_adjustment = 3\nadjustment_type = var.x'), undefined],
  [4, autoscaling, policy('adjustment_type = "ChangeInCapacity"\nscaling_adjustment = var.x'), undefined],
  [3, autoscaling, 'TargetValue: 5\nPredefinedMetricSpecification:\n  PredefinedMetricType: Memory', undefined],
  [4, autoscaling, 'kind: HorizontalPodAutoscaler\nspec:\n  maxReplicas: 2\n  minReplicas: 3', undefined],
])('an error names line %i (%#)', async (line, lab, text, wanted) => {
  expect(await importWithLine(importersOf(lab, lab), text, wanted)).toMatchObject({
    failed: expect.stringMatching(new RegExp(`^Line ${line}: `)),
  })
})

// Comparing every policy with every group and alarm takes minutes at this size.
test('the last of 2,000 AWS policies gets its own group and alarm', async () => {
  const resources = Array.from({ length: 2000 }, (_, i) => [
    [`G${i}`, { MaxSize: i + 1 }],
    [`P${i}`, { AutoScalingGroupName: { Ref: `G${i}` }, AdjustmentType: 'ChangeInCapacity', ScalingAdjustment: 1 }],
    [`A${i}`, { AlarmActions: [{ Ref: `P${i}` }], MetricName: 'CPU', ComparisonOperator: 'Greater', Period: i + 1 }],
  ])
  const { set } = await imported('aws#P1999', JSON.stringify({ Resources: Object.fromEntries(resources.flat()) }))
  expect(set).toMatchObject({ maxInstances: 2000, evaluatePeriod: 2_000_000 })
}, 60_000)
