import { choice, durationParam, group, notBelow, numberParam, ratioParam, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { whenPolicy } from './conditions.ts'

const predictive = whenPolicy('predictive')
const scheduled = whenPolicy('scheduled')
const seasonal = (params: ParamValues): boolean => predictive(params) && params['forecastBy'] === 'season'

/** Settings for predictive and scheduled scaling. */
export const predictionParams = group('mechanism', {
  forecastBy: choice(
    'trend',
    'Forecast method',
    'Extrapolate the recent trend, or expect the load to repeat in cycles.',
    {
      trend: ['Trend', 'Fits a least-squares line to recent samples.'],
      season: ['Seasonal', 'Averages the load at the same point in earlier cycles.'],
    },
    { as: 'segments', shownWhen: predictive },
  ),
  forecastWindow: durationParam(120_000, 'Trend window', 'Time span of the samples used to fit the trend.', {
    min: 15_000,
    max: 3_600_000,
    step: 1000,
    shownWhen: (params: ParamValues) => predictive(params) && params['forecastBy'] === 'trend',
  }),
  season: durationParam(600_000, 'Season length', 'Period after which the load is expected to repeat.', {
    min: 30_000,
    max: 86_400_000,
    step: 1000,
    shownWhen: seasonal,
  }),
  seasonParts: numberParam(
    48,
    '',
    'Buckets per season',
    'The forecast tracks a separate average for each time bucket.',
    {
      min: 4,
      max: 288,
      advanced: true,
      shownWhen: seasonal,
      limits: { max: 10_080, reason: 'each bucket is stored, and this many cover a week by the minute' },
    },
  ),
  newestWeight: ratioParam(0.5, 'Latest season weight', 'Weight of the most recent season in the moving average.', {
    min: 0.05,
    step: 0.05,
    advanced: true,
    shownWhen: seasonal,
  }),
  lead: durationParam(
    90_000,
    'Forecast horizon',
    'How far ahead to predict. Set it to about the instance startup time.',
    {
      min: 0,
      max: 3_600_000,
      step: 1000,
      shownWhen: predictive,
    },
  ),
  perInstance: numberParam(180, '/s', 'Load per instance', 'Target requests per second per instance.', {
    min: 1,
    max: 2000,
    scale: 'log',
    shownWhen: predictive,
  }),
  coversPresent: toggle(
    true,
    'Never scale below current load',
    'Provisions for at least the current load, even if the forecast is lower.',
    { shownWhen: predictive },
  ),
  planDay: durationParam(600_000, 'Schedule length', 'Time after which the schedule repeats.', {
    min: 60_000,
    max: 86_400_000,
    step: 1000,
    shownWhen: scheduled,
  }),
  planNight: numberParam(3, 'instances', 'Period 1 instances', 'Instance count in the schedule’s first period.', {
    min: 1,
    max: 100,
    shownWhen: scheduled,
  }),
  planMorningFrom: ratioParam(0.3, 'Period 2 start', 'Start time as a percentage of the schedule length.', {
    min: 0.0001,
    max: 0.9999,
    step: 0.0001,
    shownWhen: scheduled,
  }),
  planMorning: numberParam(8, 'instances', 'Period 2 instances', 'Instance count in the schedule’s second period.', {
    min: 1,
    max: 100,
    shownWhen: scheduled,
  }),
  planEveningFrom: ratioParam(0.85, 'Period 3 start', 'Start time as a percentage of the schedule length.', {
    min: 0.0001,
    max: 0.9999,
    step: 0.0001,
    within: notBelow('planMorningFrom'),
    shownWhen: scheduled,
  }),
  planEvening: numberParam(4, 'instances', 'Period 3 instances', 'Instance count in the schedule’s third period.', {
    min: 1,
    max: 100,
    shownWhen: scheduled,
  }),
  beneath: toggle(
    false,
    'Combine with thresholds',
    'Also applies the CPU thresholds. The higher instance count wins.',
    {
      shownWhen: whenPolicy('predictive', 'scheduled'),
    },
  ),
})
