import type { Exporter } from '../../contract/tools.ts'
import {
  applicable,
  cloudWatchAlarmLines,
  fileText,
  formatComments,
  HPA_TOLERANCE_NOTES,
  hpaWindowField,
} from '../../formats/export.ts'
import { apiServer, goCompiler } from '../../formats/export-evidence.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'
import type { LoopParams, params } from './params.ts'

const seconds = (time: number): number => Math.ceil(time / 1000)

const hasIntegralTerm = ({ rule }: LoopParams): boolean => rule === 'sum' || rule === 'trend'

/** Generates the Go statements that compute the adjustment. */
function orderLines(values: LoopParams): readonly string[] {
  const { band, derivativeTime, gain, goesOn, integralTime, rule, step } = values
  if (rule === 'thresholds')
    return [
      `\tif math.Abs(difference) > ${band} {`,
      `\t\tc.order = math.Copysign(${step}, difference)`,
      ...(goesOn ? ['\t}'] : ['\t} else {', '\t\tc.order = 0', '\t}']),
      '\torder := c.order',
    ]
  const trend = [
    `\tconst filter = ${derivativeTime} / 4.0`,
    `\tc.trend = (filter*c.trend + ${gain * derivativeTime}*(difference-c.before)) / (filter + 1)`,
    '\tc.before = difference',
  ]
  return [
    `\tshare := ${gain} * difference`,
    ...(hasIntegralTerm(values) ? [`\tsum := c.sum + share/${integralTime}`] : []),
    ...(rule === 'trend' ? trend : []),
    `\torder := share${hasIntegralTerm(values) ? ' + sum' : ''}${rule === 'trend' ? ' + c.trend' : ''}`,
  ]
}

/** Exports the controller as a Go method to be called at every evaluation. */
function go(values: LoopParams): string {
  const { antiWindup, averaged, cure, delay, most: max, wait } = values
  const mitigationNotes = {
    none: delay > 0 ? `Metrics are ${delay} ms old. This controller does not compensate for the delay.` : undefined,
    waits: `After an adjustment, wait ${wait} ms before the next call.`,
    remembers: 'Subtract adjustments that are not yet visible in the metrics from difference.',
    averages: `Pass the mean of the last ${averaged} differences.`,
  }
  return fileText([
    ...formatComments('//', [
      `Call Desired every ${CONTROL_PERIOD} ms with difference = required - observed instances.`,
      mitigationNotes[cure],
    ]),
    'type Controller struct{ sum, trend, before, order float64 }',
    '',
    'func (c *Controller) Desired(ready, difference float64) float64 {',
    ...orderLines(values),
    `\tdesired := math.Min(${max}, math.Max(0, ready+order))`,
    ...(hasIntegralTerm(values) && antiWindup
      ? ['\tif held := (ready+order-desired)*difference > 0; !held {', '\t\tc.sum = sum', '\t}']
      : hasIntegralTerm(values)
        ? ['\tc.sum = sum']
        : []),
    '\treturn desired',
    '}',
  ])
}

/** Exports the HPA behavior that best approximates the controller's damping. */
function hpa({ band, cure, delay, gain, most: max, rule, step, wait }: LoopParams): string {
  const steps = rule === 'thresholds'
  const policy = steps
    ? `{ type: Pods, value: ${step}, periodSeconds: 15 }`
    : `{ type: Percent, value: ${Math.max(1, Math.round(gain * 100))}, periodSeconds: 15 }`
  const side = (name: string): readonly string[] => [
    `  ${name}:`,
    `    ${hpaWindowField(name, cure === 'waits' ? seconds(wait) : 0)}`,
    ...(steps && band > 0 ? [`    tolerance: "${band / 100}" # Equals the dead band at 100 replicas.`] : []),
    `    policies: [${policy}]`,
  ]
  return fileText([
    ...formatComments('#', [
      ...(steps && band > 0 ? HPA_TOLERANCE_NOTES : []),
      cure === 'remembers'
        ? 'The HPA accounts for pending changes by counting pods that are not ready yet.'
        : undefined,
      cure === 'averages' ? 'Apply averaging in the metric source. Note that it adds delay.' : undefined,
      `The stabilization window should cover the metric delay (${seconds(delay)} s) plus pod startup time.`,
    ]),
    `maxReplicas: ${max}`,
    'behavior:',
    ...side('scaleUp'),
    ...side('scaleDown'),
  ])
}

/** Exports AWS step scaling, using instance warm-up to account for pending scale-outs. */
function stepScaling({ averaged, band, cure, delay, step }: LoopParams): string {
  const minutes = cure === 'averages' ? averaged : 1
  const side = (name: string, sign: number): readonly string[] => [
    `resource "aws_autoscaling_policy" "${name}" {`,
    `  name                      = "${name}"`,
    '  autoscaling_group_name    = aws_autoscaling_group.pool.name',
    '  policy_type               = "StepScaling"',
    '  adjustment_type           = "ChangeInCapacity"',
    `  estimated_instance_warmup = ${(delay / CONTROL_PERIOD) * 60}`,
    '  step_adjustment {',
    `    metric_interval_${sign > 0 ? 'lower' : 'upper'}_bound = 0`,
    `    scaling_adjustment          = ${sign * step}`,
    '  }',
    '}',
    '',
    ...cloudWatchAlarmLines({
      name,
      metric: 'InstancesMissing',
      above: sign > 0,
      threshold: sign * band,
      minutes,
      evaluationPeriods: 1,
    }),
  ]
  return fileText([
    ...formatComments('#', [
      'One lab evaluation maps to one minute. Publish InstancesMissing as required minus in-service instances.',
      'Warming instances count toward capacity, which compensates for the delay. Scale-in has no equivalent.',
    ]),
    ...side('up', 1),
    ...side('down', -1),
  ]).trimEnd()
}

const goLimitations = ({ cure }: LoopParams): readonly string[] =>
  applicable(
    cure !== 'none' &&
      'This code does not include the selected mitigation. The caller must apply it as described below.',
  )

const hpaLimitations = ({ rule }: LoopParams): readonly string[] => [
  rule === 'thresholds'
    ? 'An HPA scales in proportion to the error. The step size is only an upper limit.'
    : 'An HPA has no gain, integral or derivative setting. Its policies only limit the step size.',
]

const stepLimitations = ({ cure, delay, goesOn, rule }: LoopParams): readonly string[] =>
  applicable(
    rule !== 'thresholds' &&
      'Step scaling has no gain, so this file uses the step and dead band of the Thresholds rule.',
    rule === 'thresholds' &&
      goesOn &&
      'Unlike the simulation, AWS step scaling makes no adjustment between the thresholds.',
    cure === 'waits' && 'Step scaling has no cooldown.',
    delay > 0 &&
      'Instance warm-up compensates for the delay when scaling out but not when scaling in, unlike the simulation.',
  )

/** Exports the current settings as configuration for production systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'go', label: 'Controller in Go', evidence: goCompiler, language: 'go', text: go, limitations: goLimitations },
  {
    key: 'hpa',
    label: 'Kubernetes HPA behavior',
    evidence: apiServer,
    language: 'yaml',
    text: hpa,
    limitations: hpaLimitations,
  },
  { key: 'steps', label: 'AWS step scaling', language: 'hcl', text: stepScaling, limitations: stepLimitations },
]
