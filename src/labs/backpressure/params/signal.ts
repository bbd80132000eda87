import { choice, durationParam, group, numberParam, ratioParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const usesStrategy =
  (how: string) =>
  (params: ParamValues): boolean =>
    params['reaction'] === how

/** Settings for the backpressure signal and the producers' response. */
export const signalParams = group('mechanism', {
  reaction: choice(
    'pause',
    'Producer strategy',
    'How producers respond to backpressure.',
    {
      ignore: ['Ignore backpressure', 'Producers keep their rate even when the queue is full.'],
      pause: ['Pause and resume', 'Producers pause at the high watermark and resume when the queue has drained.'],
      fixedDelay: ['Add a fixed delay', 'Producers delay each item while the queue applies backpressure.'],
      aimd: [
        'AIMD',
        'Additive increase, multiplicative decrease: the rate rises steadily without backpressure and is cut sharply under it.',
      ],
      credit: [
        'Credit-based',
        'Producers send only as many items as consumers request, like request(n) in Reactive Streams.',
      ],
    },
    { as: 'menu' },
  ),
  feedbackDelay: durationParam(
    200,
    'Feedback delay',
    'Time for a signal, rejection or credit to reach the producers.',
    { min: 0, max: 5000, step: 10 },
  ),
  pausesAt: choice(
    'yellow',
    'Pause signal level',
    'The lowest signal level that pauses producers.',
    {
      yellow: ['Yellow', 'Producers pause as soon as backpressure starts.'],
      red: ['Red', 'Producers pause only when the queue is full.'],
    },
    { shownWhen: usesStrategy('pause') },
  ),
  addedDelay: numberParam(
    100,
    'ms',
    'Added delay',
    'Extra delay before each item while the queue applies backpressure.',
    {
      min: 0,
      max: 2000,
      step: 10,
      shownWhen: usesStrategy('fixedDelay'),
    },
  ),
  increase: numberParam(
    2,
    '/s',
    'Additive increase',
    'Items per second added to each producer’s rate in every period without backpressure.',
    { min: 0.1, max: 20, step: 0.1, shownWhen: usesStrategy('aimd') },
  ),
  decrease: ratioParam(
    0.5,
    'Decrease factor',
    'Multiplies the rate after a backpressure signal or a rejection, at most once per AIMD round.',
    { min: 0.1, max: 0.95, step: 0.05, shownWhen: usesStrategy('aimd') },
  ),
  period: numberParam(
    500,
    'ms',
    'AIMD period',
    'How often a rate is raised or cut. A round is a period, or twice the feedback delay if that is longer.',
    { min: 100, max: 5000, step: 100, shownWhen: usesStrategy('aimd') },
  ),
  prefetch: numberParam(
    16,
    '',
    'Credit per producer',
    'Maximum number of outstanding items per producer (prefetch in Reactor).',
    { min: 1, max: 500, scale: 'log', shownWhen: usesStrategy('credit') },
  ),
  refill: ratioParam(
    0.75,
    'Replenish threshold',
    'Percentage of the credit that is consumed before more is requested.',
    {
      min: 0.05,
      step: 0.05,
      advanced: true,
      shownWhen: usesStrategy('credit'),
    },
  ),
})
