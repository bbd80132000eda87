import type { Millis } from '../base/units.ts'

/** Joins lines into a file with a trailing newline, skipping undefined entries. */
export const fileText = (lines: readonly (string | undefined)[]): string =>
  `${lines.filter((line) => line !== undefined).join('\n')}\n`

/** Formats each sentence as a line comment, skipping undefined entries. */
export const formatComments = (marker: string, sentences: readonly (string | undefined)[]): readonly string[] =>
  sentences.flatMap((sentence) => (sentence === undefined ? [] : [`${marker} ${sentence}`]))

/** Formats a duration in seconds with millisecond precision, such as "1.5s". */
export const formatSeconds = (time: Millis): string => `${Number((time / 1000).toFixed(3))}s`

/** Formats a duration in seconds to six significant digits, preserving fractions of a millisecond. */
export const formatPreciseSeconds = (time: Millis): string => `${Number((time / 1000).toPrecision(6))}s`

/** Formats a duration for parsers that accept only integers, such as "2s" or "1500ms". */
export const wholeDuration = (time: Millis): string =>
  time > 0 && time % 1000 === 0 ? `${time / 1000}s` : `${Math.round(time)}ms`

/** Formats a duration as a Go expression, such as "2 * time.Second". */
export function goDuration(time: Millis): string {
  if (time === 0) return '0'
  return time % 1000 === 0 ? `${time / 1000} * time.Second` : `${Math.round(time)} * time.Millisecond`
}

/** A CloudWatch alarm that triggers the scaling policy of the same name. */
interface Alarm {
  readonly name: string
  readonly metric: string
  /** Whether the alarm fires strictly above the threshold. Otherwise it fires strictly below. */
  readonly above: boolean
  readonly threshold: number
  /** The period length, and the number of consecutive periods that must breach the threshold. */
  readonly minutes: number
  readonly evaluationPeriods: number
}

/** Generates Terraform for an alarm on the average of a custom metric. */
export const cloudWatchAlarmLines = ({
  name,
  metric,
  above,
  threshold,
  minutes,
  evaluationPeriods,
}: Alarm): readonly string[] => [
  `resource "aws_cloudwatch_metric_alarm" "${name}" {`,
  `  alarm_name          = "pool-${name}"`,
  '  namespace           = "Pool"',
  `  metric_name         = "${metric}"`,
  '  statistic           = "Average"',
  `  period              = ${minutes * 60}`,
  `  comparison_operator = "${above ? 'Greater' : 'Less'}ThanThreshold"`,
  `  threshold           = ${threshold}`,
  `  evaluation_periods  = ${evaluationPeriods}`,
  `  datapoints_to_alarm = ${evaluationPeriods}`,
  `  alarm_actions       = [aws_autoscaling_policy.${name}.arn]`,
  '}',
  '',
]

/** Filters a list of `condition && text` entries down to those that apply. */
export const applicable = (...entries: readonly (string | false | undefined)[]): readonly string[] =>
  entries.filter((entry) => typeof entry === 'string')

/** Formats a gRPC timeout. Fractions need nine digits, because grpc-js parses "0.5s" as 5 nanoseconds. */
export const grpcTimeout = (time: Millis): string => `${(time / 1000).toFixed(time % 1000 === 0 ? 0 : 9)}s`

/** Converts an imported name to a valid Kubernetes object name. */
export const kubernetesName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/-$/, '')

/** Comment lines for every export that sets an HPA tolerance. */
export const HPA_TOLERANCE_NOTES: readonly string[] = [
  'tolerance needs Kubernetes 1.33 or later with the HPAConfigurableTolerance feature gate enabled.',
  'Without the gate, the field is dropped without an error and 10% applies. Check with kubectl get hpa -o yaml.',
]

/** Kubernetes' default scale-down stabilization window, in seconds. */
const HPA_SCALE_DOWN_WINDOW = 300

/** Formats an HPA stabilization window in seconds, raising a scale-down window to at least Kubernetes' default. */
export const hpaWindowField = (direction: string, window: number): string =>
  direction === 'scaleDown' && window < HPA_SCALE_DOWN_WINDOW
    ? `stabilizationWindowSeconds: ${HPA_SCALE_DOWN_WINDOW} # Raised from ${window} to the default, to avoid flapping.`
    : `stabilizationWindowSeconds: ${window}`
