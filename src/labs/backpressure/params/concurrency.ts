import { choice, durationParam, group, numberParam, ratioParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { netflixDefaults } from '../../../engines/backpressure/limit/config.ts'

const hasLimiter = (params: ParamValues): boolean => params['limiter'] !== 'none'

/** Concurrency limit and contention settings for the consumers. */
export const concurrencyParams = {
  ...group('mechanism', {
    limiter: choice(
      'none',
      'Concurrency limit',
      'Limits how many items are processed at once. Adaptive limits follow the measured latency.',
      {
        none: ['None', 'Every free consumer takes an item.'],
        fixed: ['Fixed', 'The limit stays at its initial value.'],
        aimd: {
          label: 'AIMD',
          help: 'Adds 1 per success while at least half the limit is in use, and cuts 10% on a timeout.',
          impliedParams: { limitTimeout: netflixDefaults('aimd').timeout },
        },
        vegas: ['Vegas', 'Estimates queueing by comparing latency with the lowest value seen.'],
        gradient2: ['Gradient2', 'Scales the limit by the ratio of long-term average latency to current latency.'],
      },
      { as: 'menu', advanced: true },
    ),
    initialLimit: numberParam(8, '', 'Initial limit', 'Concurrency limit at the start of the run (initialLimit).', {
      min: 1,
      max: 32,
      advanced: true,
      restarts: true,
      shownWhen: hasLimiter,
    }),
    limitTimeout: durationParam(
      100,
      'Limiter timeout',
      'An item that takes longer than this counts as timed out, which lowers the concurrency limit.',
      {
        min: 10,
        max: 60_000,
        step: 10,
        advanced: true,
        shownWhen: (params: ParamValues) => params['limiter'] === 'aimd',
      },
    ),
  }),
  ...group('load', {
    cores: numberParam(
      32,
      '',
      'Cores',
      'Number of items processed at full speed. Beyond this, items share the cores and slow down.',
      { min: 1, max: 32, advanced: true },
    ),
    contention: ratioParam(0, 'Contention', 'Extra slowdown for each concurrent item beyond the core count.', {
      max: 0.5,
      advanced: true,
      shownWhen: (params: ParamValues) => Number(params['cores']) < Math.max(32, Number(params['consumers'])),
    }),
  }),
}
