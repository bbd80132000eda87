import { above, choice, durationParam, group, numberParam, ratioParam, SUB_MILLISECOND, when } from './declare.ts'

// Parameter groups shared by several labs. Their keys match the configuration types in `kits/`.

/** Open-loop load parameters, read by `kits/load.ts`. `rate` is the default in requests per second. */
export const loadParams = (rate: number, range: { readonly max?: number; readonly step?: number } = {}) =>
  group('load', {
    arrivalRate: numberParam(
      rate,
      '/s',
      'Arrival rate',
      'Requests sent per second. Clients send new requests without waiting for earlier responses.',
      { min: 0, max: 1000, scale: 'log', ...range },
    ),
    loadShape: choice(
      'steady',
      'Load shape',
      'How the arrival rate changes over time.',
      {
        steady: ['Steady', 'The arrival rate is constant.'],
        sine: ['Sine', 'The rate oscillates between the base rate and the peak.'],
        ramp: ['Ramp', 'The rate rises to the peak over one period and stays there.'],
        spike: ['Spike', 'A single spike occurs after the first period.'],
        bursts: ['Bursts', 'Traffic arrives at the peak rate for part of each period and stops for the rest.'],
      },
      { as: 'menu', advanced: true },
    ),
    peakFactor: numberParam(4, 'x', 'Peak multiplier', 'The peak rate as a multiple of the base arrival rate.', {
      min: 1,
      max: 20,
      step: 0.5,
      advanced: true,
      shownWhen: shaped,
    }),
    peakPeriod: durationParam(10_000, 'Period', 'Duration of one sine cycle, ramp or burst cycle.', {
      min: 1000,
      max: 120_000,
      limits: { min: 100, reason: 'faster changes in load average out between requests' },
      step: 500,
      advanced: true,
      shownWhen: shaped,
    }),
    peakShare: ratioParam(0.2, 'Peak duration', 'Duration of a spike or burst, as a percentage of the period.', {
      min: 0.05,
      step: 0.05,
      advanced: true,
      shownWhen: when('loadShape', 'spike', 'bursts'),
    }),
    arrivals: choice(
      'poisson',
      'Arrival pattern',
      'Whether requests arrive at random or at regular intervals.',
      {
        poisson: ['Random', 'Independent clients: a Poisson process.'],
        even: ['Even', 'Requests arrive at regular intervals.'],
      },
      { advanced: true },
    ),
  })

const shaped = when('loadShape', 'sine', 'ramp', 'spike', 'bursts')

/** Client retry parameters, read by `kits/retries.ts`. */
export const retryParams = () => {
  const retrying = above('retryShare')
  return group('load', {
    retryShare: ratioParam(
      0,
      'Clients that retry',
      'Percentage of clients that retry a failed request after a backoff delay.',
      {
        step: 0.05,
      },
    ),
    retryAttempts: numberParam(3, '', 'Maximum retries', 'Number of additional attempts after the first one fails.', {
      min: 1,
      max: 8,
      limits: { min: 0, max: 254, reason: 'an attempt number is stored in one byte' },
      shownWhen: retrying,
    }),
    retryBackoff: durationParam(
      200,
      'Initial backoff',
      'Delay before the first retry. The delay doubles with each further retry.',
      {
        min: 10,
        max: 5000,
        step: 10,
        shownWhen: retrying,
      },
    ),
    retryJitter: ratioParam(
      0.5,
      'Backoff jitter',
      'Percentage of the backoff delay that is randomised, so that clients do not all retry at once.',
      { step: 0.1, advanced: true, shownWhen: retrying },
    ),
  })
}

/** Per-request fault probabilities, read by `kits/faults.ts`. The argument is the default connection error rate. */
export const faultRateParams = (refused = 0) =>
  group('faults', {
    connectionErrors: ratioParam(
      refused,
      'Connection errors',
      'Percentage of requests whose connection is refused although the backend is up.',
      { step: 0.005 },
    ),
    lostAnswers: ratioParam(
      0,
      'Lost responses',
      'Percentage of requests that are processed but get no response, so the client times out.',
      { step: 0.005, advanced: true },
    ),
    serverErrors: ratioParam(0, 'Server errors (5xx)', 'Percentage of requests that fail with a server error.', {
      step: 0.005,
    }),
    clientErrors: ratioParam(
      0,
      'Client errors (4xx)',
      'Percentage of requests that fail because the request itself is invalid.',
      {
        step: 0.005,
      },
    ),
  })

/** Service time parameters, read by `kits/service-time.ts`. The third argument configures the slider for the mean. */
export const serviceTimeParams = (
  mean: number,
  distribution: 'constant' | 'exponential' = 'exponential',
  options: { readonly max?: number; readonly advanced?: boolean } = {},
) =>
  group(
    'faults',
    {
      serviceTime: durationParam(mean, 'Service time', 'Mean time that a worker takes to process one request.', {
        min: 1,
        max: 2000,
        limits: SUB_MILLISECOND,
        ...options,
      }),
      serviceDistribution: choice(
        distribution,
        'Service time distribution',
        'How service times vary around their mean.',
        {
          constant: ['Constant', 'Every request takes the same time.'],
          exponential: ['Exponential', 'The standard deviation equals the mean.'],
          lognormal: ['Log-normal', 'Most values are near the mean, and some are well above it.'],
          pareto: ['Pareto', 'A heavy-tailed distribution: a few requests take a very long time.'],
        },
        { as: 'menu' },
      ),
      serviceVariation: numberParam(
        0.5,
        '',
        'Service time variation',
        'Standard deviation of service times divided by their mean.',
        {
          min: 0.1,
          max: 3,
          step: 0.1,
          shownWhen: when('serviceDistribution', 'lognormal', 'pareto'),
        },
      ),
    },
    { advanced: true },
  )
