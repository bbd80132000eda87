import { choice, durationParam, group, numberParam, ratioParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const hasPauses = ({ pauseRate }: ParamValues): boolean => Number(pauseRate) > 0

const rareEvents = { step: 0.000_001, reason: 'a fault can be as rare as once in several days' }

/** Parameters for network, process and clock faults. */
export const faultParams = group('faults', {
  latency: durationParam(12, 'Latency', 'The mean one-way network delay.', { min: 1, max: 2000 }),
  latencyDistribution: choice(
    'lognormal',
    'Latency distribution',
    'How latency varies around its mean.',
    {
      constant: ['Constant', 'Every message has the same latency.'],
      exponential: ['Exponential', 'The standard deviation equals the mean, so messages are often reordered.'],
      lognormal: ['Log-normal', 'Most latencies are near the mean, with a long tail.'],
    },
    { as: 'menu', advanced: true },
  ),
  latencyVariation: numberParam(
    0.4,
    '',
    'Latency variation',
    'Standard deviation of latencies divided by their mean.',
    {
      min: 0.1,
      max: 3,
      step: 0.1,
      advanced: true,
      shownWhen: ({ latencyDistribution }) => latencyDistribution === 'lognormal',
    },
  ),
  jitter: numberParam(
    0,
    'ms',
    'Jitter',
    'The maximum random delay added to each message. Jitter can reorder messages.',
    {
      min: 0,
      max: 5000,
      step: 10,
      advanced: true,
    },
  ),
  loss: ratioParam(0, 'Message loss', 'The percentage of messages that the network drops at random.'),
  duplication: ratioParam(
    0,
    'Message duplication',
    'The percentage of messages delivered twice, each time with its own latency.',
    {
      advanced: true,
    },
  ),
  pauseRate: numberParam(
    0,
    '/s',
    'Pause rate',
    'How often each client pauses, as in garbage collection. It handles messages after it resumes.',
    { min: 0, max: 0.5, step: 0.01, limits: rareEvents },
  ),
  pauseTime: durationParam(1500, 'Pause duration', 'The mean duration of a pause, exponentially distributed.', {
    min: 10,
    max: 600_000,
    step: 10,
    shownWhen: hasPauses,
  }),
  crashRate: numberParam(
    0,
    '/s',
    'Crash rate',
    'How often each client crashes. Its lock stays held until the TTL expires.',
    { min: 0, max: 1, step: 0.01, limits: rareEvents, advanced: true },
  ),
  restartTime: durationParam(3000, 'Restart time', 'How long a crashed client takes to restart. It loses all state.', {
    min: 100,
    max: 60_000,
    step: 100,
    advanced: true,
  }),
  clockDrift: ratioParam(0, 'Clock drift', 'The maximum percentage by which each clock runs fast or slow.', {
    max: 0.3,
    step: 0.005,
    advanced: true,
  }),
  clockSkew: numberParam(
    0,
    'ms',
    'Clock skew',
    'The maximum wall clock offset. It affects deadlines sent between nodes, but not locally measured durations.',
    { min: 0, max: 10_000, step: 50, advanced: true },
  ),
})
