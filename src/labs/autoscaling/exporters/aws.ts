import type { Millis } from '../../../base/units.ts'
import { applicable, fileText, formatComments } from '../../../formats/export.ts'
import { formatDecimal, indentLines, toWholeSeconds } from '../../../kits/exporters/format.ts'
import { instanceLimits, stepConfig } from '../model/config.ts'
import type { ScalingParams } from '../params/index.ts'

/** Formats a Terraform resource block. */
const resource = (type: string, name: string, lines: readonly string[]): readonly string[] => [
  `resource "${type}" "${name}" {`,
  ...indentLines(lines, 2),
  '}',
]

const block = (name: string, lines: readonly string[]): readonly string[] => [
  `${name} {`,
  ...indentLines(lines, 2),
  '}',
]

/** Alarm period in seconds, rounded up to whole minutes because EC2 publishes CPU at most once a minute. */
const alarmPeriod = (time: Millis): number => 60 * Math.max(1, Math.ceil(time / 60_000))

/** Exports a target tracking policy for an ECS service as Terraform. */
export function exportTargetTracking(params: ScalingParams, name = 'shop-cpu'): string {
  const { min, max } = instanceLimits(params)
  const { target, cooldownOut, cooldownIn, disableScaleIn } = params

  return fileText([
    ...resource('aws_appautoscaling_target', 'shop', [
      'service_namespace  = "ecs"',
      'resource_id        = "service/cluster/shop"',
      'scalable_dimension = "ecs:service:DesiredCount"',
      `min_capacity       = ${min}`,
      `max_capacity       = ${max}`,
    ]),
    '',
    ...resource('aws_appautoscaling_policy', 'shop_cpu', [
      `name               = "${name}"`,
      'policy_type        = "TargetTrackingScaling"',
      'service_namespace  = aws_appautoscaling_target.shop.service_namespace',
      'resource_id        = aws_appautoscaling_target.shop.resource_id',
      'scalable_dimension = aws_appautoscaling_target.shop.scalable_dimension',
      '',
      ...block('target_tracking_scaling_policy_configuration', [
        `target_value       = ${formatDecimal(target * 100)}`,
        `scale_out_cooldown = ${toWholeSeconds(cooldownOut)}`,
        `scale_in_cooldown  = ${toWholeSeconds(cooldownIn)}`,
        `disable_scale_in   = ${disableScaleIn}`,
        '',
        ...block('predefined_metric_specification', ['predefined_metric_type = "ECSServiceAverageCPUUtilization"']),
      ]),
    ]),
  ])
}

/** Exports step scaling for an EC2 Auto Scaling group as Terraform: two policies and their alarms. */
export function exportStepScaling(params: ScalingParams, name = 'shop'): string {
  const config = stepConfig(params)
  const notes = [
    'Define the Auto Scaling group (min_size, max_size) separately. CPU is averaged across its instances.',
    ...periodNotes(params),
  ]
  const steps = config.high.steps.filter(({ from }, i, all) => from !== all[i + 1]?.from)
  const up = steps.map(({ from, change }, i) => step(config.adjusts, change, from, steps[i + 1]?.from, 'up'))
  const down = config.low.steps.map(({ from, change }, i) =>
    step(config.adjusts, -change, from, config.low.steps[i + 1]?.from, 'down'),
  )
  return fileText([
    ...formatComments('#', notes),
    ...policy(params, name, 'up', up),
    '',
    ...policy(params, name, 'down', down),
    '',
    ...alarm('up', 'GreaterThanOrEqualToThreshold', config.high.threshold, config.periodsHigh, params.evaluatePeriod),
    '',
    ...alarm('down', 'LessThanOrEqualToThreshold', config.low.threshold, config.periodsLow, params.evaluatePeriod),
  ])
}

function policy(
  params: ScalingParams,
  name: string,
  direction: 'up' | 'down',
  steps: readonly (readonly string[])[],
): readonly string[] {
  const share = params.adjusts === 'share'
  return resource('aws_autoscaling_policy', `shop_${direction}`, [
    `name                      = "${name}-${direction}"`,
    'autoscaling_group_name    = aws_autoscaling_group.shop.name',
    'policy_type               = "StepScaling"',
    `adjustment_type           = "${share ? 'PercentChangeInCapacity' : 'ChangeInCapacity'}"`,
    ...(share ? ['min_adjustment_magnitude  = 1'] : []),
    `estimated_instance_warmup = ${toWholeSeconds(params.startUp + params.warmUp)}`,
    ...steps.flat(),
  ])
}

/** Formats a step adjustment. Bounds are in CPU percentage points relative to the alarm threshold. */
function step(
  adjusts: 'count' | 'share',
  change: number,
  from: number,
  to: number | undefined,
  direction: 'up' | 'down',
): readonly string[] {
  const near = formatDecimal((direction === 'up' ? 1 : -1) * from * 100)
  const far = to === undefined ? undefined : formatDecimal((direction === 'up' ? 1 : -1) * to * 100)
  const [lower, upper] = direction === 'up' ? [near, far] : [far, near]
  return [
    '',
    ...block('step_adjustment', [
      `scaling_adjustment          = ${formatDecimal(adjusts === 'share' ? change * 100 : change)}`,
      ...(lower === undefined ? [] : [`metric_interval_lower_bound = ${lower}`]),
      ...(upper === undefined ? [] : [`metric_interval_upper_bound = ${upper}`]),
    ]),
  ]
}

const alarm = (
  direction: 'up' | 'down',
  comparison: string,
  threshold: number,
  periods: number,
  period: Millis,
): readonly string[] =>
  resource('aws_cloudwatch_metric_alarm', `shop_${direction}`, [
    `alarm_name          = "shop-${direction}"`,
    'namespace           = "AWS/EC2"',
    'metric_name         = "CPUUtilization"',
    'statistic           = "Average"',
    `comparison_operator = "${comparison}"`,
    `threshold           = ${formatDecimal(threshold * 100)}`,
    `period              = ${alarmPeriod(period)}`,
    `evaluation_periods  = ${periods}`,
    `alarm_actions       = [aws_autoscaling_policy.shop_${direction}.arn]`,
    'dimensions          = { AutoScalingGroupName = aws_autoscaling_group.shop.name }',
  ])

const otherPolicy = (
  { policy: present }: ScalingParams,
  own: ScalingParams['policy'],
  name: string,
): readonly string[] =>
  present === own ? [] : [`The lab is running a different policy. This export uses its inactive ${name} settings.`]

export const trackingLimitations = (params: ScalingParams): readonly string[] =>
  applicable(
    ...otherPolicy(params, 'tracking', 'target tracking'),
    (params.periodsHigh !== 3 ||
      params.periodsLow !== 15 ||
      params.lowShare !== 0.9 ||
      params.evaluatePeriod !== 60_000) &&
      'AWS manages the alarms (3 minutes above the target, 15 below 90% of it). They are not configurable.',
  )

export const stepLimitations = (params: ScalingParams): readonly string[] =>
  applicable(
    ...otherPolicy(params, 'steps', 'step scaling'),
    params.evaluatePeriod < 60_000 &&
      'EC2 publishes CPU at most once a minute, so these alarms react more slowly than the simulated ones.',
  )

function periodNotes({ evaluatePeriod }: ScalingParams): readonly string[] {
  const period = alarmPeriod(evaluatePeriod)
  return [
    'EC2 publishes CPU every minute with detailed monitoring, otherwise every 5 minutes.',
    ...(period * 1000 === evaluatePeriod
      ? []
      : [
          `Alarm period rounded from ${toWholeSeconds(evaluatePeriod)} s to ${period} s. ` +
            'Periods of 10 and 30 s need custom metrics.',
        ]),
  ]
}
