import type { Millis } from '../../base/units.ts'
import { choice, durationParam, group, numberParam, ratioParam, toggle, when } from '../../contract/declare.ts'
import { defineParams, type Values } from '../../contract/param.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'

const proportional = when('rule', 'share', 'sum', 'trend')
const thresholds = when('rule', 'thresholds')
const decides = when('rule', 'share', 'sum', 'trend', 'thresholds')

export const params = defineParams({
  ...group('load', {
    load: numberParam(1000, '/s', 'Load', 'Requests per second. Each instance serves 10 per second.', {
      min: 0,
      max: 2000,
      step: 10,
    }),
    moves: toggle(
      false,
      'Automatic load changes',
      'Changes the load three times without warning during the first 30 s.',
      {
        advanced: true,
      },
    ),
  }),
  ...group('mechanism', {
    rule: choice(
      'share',
      'Controller',
      'Algorithm that turns the error (required minus observed instances) into an adjustment.',
      {
        share: ['P', 'Proportional: corrects a fraction of the current error.'],
        sum: ['PI', 'Adds an integral term, which removes steady-state error.'],
        trend: ['PID', 'Adds integral and derivative terms, which respond to past error and its rate of change.'],
        thresholds: ['Thresholds', 'Adds or removes a fixed step when the error leaves the dead band.'],
        hand: ['Manual', 'You add and remove instances yourself.'],
      },
      { as: 'menu' },
    ),
    gain: ratioParam(0.5, 'Gain', 'Percentage of the error corrected per evaluation.', {
      min: 0.02,
      max: 2,
      scale: 'log',
      shownWhen: proportional,
    }),
    step: numberParam(5, 'instances', 'Step size', 'Instances added or removed per evaluation.', {
      min: 1,
      max: 10,
      shownWhen: thresholds,
    }),
    band: numberParam(5, 'instances', 'Dead band', 'Errors up to this size are ignored.', {
      min: 0,
      max: 30,
      shownWhen: thresholds,
    }),
    cure: choice(
      'none',
      'Mitigation',
      'Technique that the controller uses against oscillation.',
      {
        none: ['None', 'Acts directly on the delayed metrics.'],
        waits: ['Cooldown', 'Waits after each adjustment.'],
        remembers: [
          'Delay compensation',
          'Accounts for adjustments that are not yet visible in the metrics (a Smith predictor).',
        ],
        averages: ['Moving average', 'Acts on the mean of recent errors.'],
      },
      { as: 'menu', shownWhen: decides },
    ),
    wait: durationParam(2000, 'Cooldown', 'Time to wait after each adjustment.', {
      min: CONTROL_PERIOD,
      max: 10_000,
      step: CONTROL_PERIOD,
      shownWhen: when('cure', 'waits'),
    }),
    averaged: numberParam(5, '', 'Moving average length', 'Number of recent errors to average.', {
      min: 1,
      max: 20,
      limits: { max: 100, reason: 'the controller keeps 240 readings, which must also cover the metric delay' },
      shownWhen: when('cure', 'averages'),
    }),
    integralTime: numberParam(
      20,
      'evaluations',
      'Integral time',
      'Number of evaluations after which the integral term equals the proportional term, for a constant error.',
      {
        min: 1,
        max: 200,
        advanced: true,
        shownWhen: when('rule', 'sum', 'trend'),
      },
    ),
    derivativeTime: numberParam(
      2,
      'evaluations',
      'Derivative time',
      'Number of evaluations by which the derivative term extrapolates the error.',
      {
        min: 0,
        max: 20,
        step: 0.5,
        advanced: true,
        shownWhen: when('rule', 'trend'),
      },
    ),
    antiWindup: toggle(true, 'Anti-windup', 'Stops integrating the error while the output is saturated at a limit.', {
      advanced: true,
      shownWhen: when('rule', 'sum', 'trend'),
    }),
    goesOn: toggle(
      false,
      'Continue inside the band',
      'Repeats the last step while the error is inside the band, as a thermostat does.',
      {
        advanced: true,
        shownWhen: thresholds,
      },
    ),
    most: numberParam(200, 'instances', 'Maximum instances', 'Upper limit on the instance count.', {
      min: 10,
      max: 200,
      step: 10,
      advanced: true,
    }),
  }),
  ...group('faults', {
    delay: durationParam(2000, 'Metric delay', 'Age of the metrics when the controller sees them.', {
      min: 0,
      max: 6000,
      limits: {
        max: 60_000,
        step: CONTROL_PERIOD,
        reason: 'the controller keeps two minutes of readings, one every 500 ms',
      },
      step: CONTROL_PERIOD,
    }),
    blind: {
      ...toggle(
        false,
        'Hide actual state',
        'Limits views, charts and metrics to the delayed data that the controller sees.',
        {
          advanced: true,
        },
      ),
      markers: { on: 'actual values hidden', off: 'actual values shown' },
    },
    noise: numberParam(0.5, 'instances', 'Noise', 'Standard deviation of the noise in the measured demand.', {
      min: 0,
      max: 5,
      step: 0.1,
      advanced: true,
    }),
    lost: numberParam(0, '/s', 'Instance failure rate', 'Number of instances that fail per second.', {
      min: 0,
      max: 5,
      step: 0.1,
      advanced: true,
    }),
  }),
})

export type LoopParams = Values<typeof params>

/** Capacity of one instance, in requests per second. */
export const INSTANCE_CAPACITY = 10

/** Times and multipliers of the automatic load changes, latest first. */
const MOVES: readonly (readonly [at: Millis, times: number])[] = [
  [29_000, 1.3],
  [17_000, 0.9],
  [5000, 1.2],
]

/** Offered load at `now`, in requests per second. */
export const loadAt = ({ load, moves }: LoopParams, now: Millis): number =>
  load * ((moves && MOVES.find(([at]) => now >= at)?.[1]) || 1)

/** Number of instances required for the load at `now`. */
export const requiredInstances = (values: LoopParams, now: Millis): number => loadAt(values, now) / INSTANCE_CAPACITY
