import { durationParam, group, numberParam, ratioParam } from '../../contract/declare.ts'
import { defineParams, type Values } from '../../contract/param.ts'
import { MAX_AVERAGED, type SwitchRules } from '../../engines/switching.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'

export const params = defineParams({
  ...group('load', {
    level: ratioParam(0.7, 'Pool utilization', 'True utilization of the primary pool, before measurement noise.'),
  }),
  ...group('mechanism', {
    band: ratioParam(0.1, 'Hysteresis', 'Distance of the upper and lower thresholds from the center threshold.', {
      max: 0.2,
    }),
    inARow: numberParam(
      1,
      '',
      'Consecutive readings',
      'Number of consecutive readings that must cross the threshold before the switch changes state.',
      {
        min: 1,
        max: 10,
      },
    ),
    hold: durationParam(0, 'Cooldown', 'Minimum time between state changes.', {
      min: 0,
      max: 60_000,
      step: CONTROL_PERIOD,
    }),
    averaged: numberParam(
      1,
      '',
      'Moving average length',
      'Number of readings averaged before comparing with the thresholds.',
      {
        min: 1,
        max: 20,
        limits: { max: MAX_AVERAGED, reason: 'the switch keeps only that many readings' },
      },
    ),
    threshold: ratioParam(
      0.8,
      'Center threshold',
      'Utilization above which the spare pool is needed. The upper and lower thresholds are centered on it.',
      {
        min: 0.5,
        max: 0.95,
        advanced: true,
      },
    ),
  }),
  ...group('faults', {
    noise: ratioParam(0.05, 'Noise', 'Standard deviation of the measurement error, in percentage points.', {
      max: 0.2,
    }),
    keeps: ratioParam(
      0,
      'Noise correlation',
      'Percentage of each measurement error that carries over to the next reading.',
      {
        max: 0.95,
        step: 0.05,
        advanced: true,
      },
    ),
  }),
})

export type SwitchingParams = Values<typeof params>

/** Rounds to the finest valid step to remove floating-point error. */
const rounded = (share: number): number => Math.round(share * 10_000) / 10_000

/** Settings for the comparison switch: one threshold and no damping. */
export const singleThresholdRules = ({ threshold }: SwitchingParams): SwitchRules => ({
  high: threshold,
  low: threshold,
  averaged: 1,
  inARow: 1,
  hold: 0,
})

/** Settings for the user-configured switch. */
export const userSwitchRules = ({ averaged, band, hold, inARow, threshold }: SwitchingParams): SwitchRules => ({
  high: rounded(threshold + band),
  low: rounded(threshold - band),
  averaged,
  inARow,
  hold: hold / CONTROL_PERIOD,
})
