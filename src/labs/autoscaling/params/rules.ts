import {
  choice,
  durationParam,
  group,
  notAbove,
  notBelow,
  numberParam,
  ratioParam,
  toggle,
} from '../../../contract/declare.ts'
import { defaultMatrixConfig } from '../../../engines/autoscaling/matrix.ts'
import { usesThresholds, whenPolicy } from './conditions.ts'

const matrix = whenPolicy('matrix')
const steps = whenPolicy('steps')
const tracking = whenPolicy('tracking')

const tenths = 'In instances or units of 10%, depending on the adjustment type.'

/** Settings for the threshold, matrix, step scaling and target tracking policies. */
export const ruleParams = group('mechanism', {
  upper: ratioParam(0.8, 'Scale-up threshold', 'Adds instances when CPU utilization exceeds this value.', {
    min: 0.01,
    shownWhen: usesThresholds,
  }),
  lower: ratioParam(0.3, 'Scale-down threshold', 'Removes instances when CPU utilization is below this value.', {
    min: 0.01,
    within: notAbove('upper'),
    shownWhen: usesThresholds,
  }),
  addStep: numberParam(1, 'instances', 'Scale-up step', 'Number of instances added per scaling action.', {
    min: 1,
    max: 20,
    shownWhen: usesThresholds,
  }),
  removeStep: numberParam(1, 'instances', 'Scale-down step', 'Number of instances removed per scaling action.', {
    min: 1,
    max: 20,
    shownWhen: usesThresholds,
  }),
  heavyCpu: ratioParam(defaultMatrixConfig.heavyCpu, 'High CPU threshold', 'CPU above this value adds 2 instances.', {
    min: 0.01,
    shownWhen: matrix,
  }),
  fullMemory: ratioParam(
    defaultMatrixConfig.fullMemory,
    'High memory threshold',
    'Memory at or above this value adds 3 instances if CPU and request rate are also high.',
    { min: 0.01, shownWhen: matrix },
  ),
  manyRequests: numberParam(
    defaultMatrixConfig.manyRequests,
    '/s',
    'High request rate',
    'A per-instance request rate at or above this value counts as high.',
    { min: 1, max: 2000, scale: 'log', shownWhen: matrix },
  ),
  idleCpu: ratioParam(defaultMatrixConfig.idleCpu, 'Idle CPU threshold', 'CPU below this value removes 2 instances.', {
    min: 0.01,
    within: notAbove('heavyCpu'),
    shownWhen: matrix,
  }),
  lowCpu: ratioParam(
    defaultMatrixConfig.lowCpu,
    'Low CPU threshold',
    'CPU at or below this value removes 1 instance if memory and request rate are also low.',
    { min: 0.01, within: notAbove('heavyCpu'), shownWhen: matrix },
  ),
  lowMemory: ratioParam(
    defaultMatrixConfig.lowMemory,
    'Low memory threshold',
    'Memory utilization at or below this value counts as low.',
    {
      min: 0.01,
      within: notAbove('fullMemory'),
      shownWhen: matrix,
    },
  ),
  fewRequests: numberParam(
    defaultMatrixConfig.fewRequests,
    '/s',
    'Low request rate',
    'A per-instance request rate below this value counts as low.',
    { min: 1, max: 2000, scale: 'log', within: notAbove('manyRequests'), shownWhen: matrix },
  ),
  highAlarm: ratioParam(
    0.7,
    'High alarm threshold',
    'CPU at or above this value fires the alarm that adds instances (scale-out).',
    {
      min: 0.01,
      shownWhen: steps,
    },
  ),
  lowAlarm: ratioParam(
    0.3,
    'Low alarm threshold',
    'CPU at or below this value fires the alarm that removes instances (scale-in).',
    {
      min: 0.01,
      within: notAbove('highAlarm'),
      shownWhen: steps,
    },
  ),
  firstStep: numberParam(1, '', 'First step', `Capacity added when the high alarm fires. ${tenths}`, {
    min: 1,
    max: 20,
    shownWhen: steps,
  }),
  secondFrom: ratioParam(
    0.1,
    'Second step offset',
    'Distance above the high alarm at which this step applies (MetricIntervalLowerBound).',
    { min: 0.01, shownWhen: steps },
  ),
  secondStep: numberParam(2, '', 'Second step', `Capacity added by this step (ScalingAdjustment). ${tenths}`, {
    min: 1,
    max: 20,
    shownWhen: steps,
  }),
  thirdFrom: ratioParam(
    0.2,
    'Third step offset',
    'Distance above the high alarm at which this step applies (MetricIntervalLowerBound).',
    {
      min: 0.01,
      within: notBelow('secondFrom'),
      shownWhen: steps,
    },
  ),
  thirdStep: numberParam(4, '', 'Third step', `Capacity added by this step (ScalingAdjustment). ${tenths}`, {
    min: 1,
    max: 40,
    shownWhen: steps,
  }),
  downStep: numberParam(1, '', 'Scale-in step', `Capacity removed when the low alarm fires. ${tenths}`, {
    min: 1,
    max: 20,
    shownWhen: steps,
  }),
  adjusts: choice(
    'count',
    'Adjustment type',
    'Whether steps are instance counts or percentages of the warmed-up instances (AdjustmentType).',
    {
      count: ['Instances', 'A step of 2 is two instances.'],
      share: ['Units of 10%', 'A step of 2 is 20% of the instances, and at least one.'],
    },
    { as: 'segments', advanced: true, shownWhen: steps },
  ),
  alarmPeriods: numberParam(
    1,
    '',
    'Evaluation periods',
    'Consecutive evaluations beyond a threshold that are required to fire an alarm (EvaluationPeriods).',
    {
      min: 1,
      max: 20,
      advanced: true,
      shownWhen: steps,
    },
  ),
  target: ratioParam(0.5, 'Target CPU', 'Average CPU utilization to maintain (TargetValue).', {
    min: 0.01,
    shownWhen: tracking,
  }),
  lowShare: ratioParam(0.9, 'Scale-in threshold', 'Percentage of the target below which instances may be removed.', {
    min: 0.01,
    advanced: true,
    shownWhen: tracking,
  }),
  periodsHigh: numberParam(
    3,
    '',
    'Scale-out periods',
    'Consecutive evaluations above the target required to scale out.',
    {
      min: 1,
      max: 60,
      shownWhen: tracking,
    },
  ),
  periodsLow: numberParam(
    15,
    '',
    'Scale-in periods',
    'Consecutive evaluations below the scale-in threshold required to scale in.',
    {
      min: 1,
      max: 60,
      shownWhen: tracking,
    },
  ),
  cooldownOut: durationParam(
    300_000,
    'Scale-out cooldown',
    'Time during which added capacity counts toward the next scale-out (ScaleOutCooldown).',
    {
      min: 0,
      max: 3_600_000,
      step: 1000,
      shownWhen: tracking,
    },
  ),
  cooldownIn: durationParam(
    300_000,
    'Scale-in cooldown',
    'Minimum time between scale-ins (ScaleInCooldown). A scale-out cancels it.',
    {
      min: 0,
      max: 3_600_000,
      step: 1000,
      shownWhen: tracking,
    },
  ),
  disableScaleIn: toggle(false, 'Disable scale-in', 'Prevents the policy from removing instances (DisableScaleIn).', {
    advanced: true,
    shownWhen: tracking,
  }),
})
