import { choice, durationParam, group, numberParam, ratioParam, SUB_MILLISECOND, when } from './declare.ts'

/** Network parameters, read by `kits/network.ts`, and the processing delay of slow nodes, read by `kits/replicas/`. */
export const networkParams = (latency: number, loss: number) =>
  group('faults', {
    loss: ratioParam(loss, 'Message loss', 'Probability that the network drops a message. Losses are independent.', {
      max: 0.9,
      step: 0.005,
    }),
    latency: durationParam(latency, 'Latency', 'Mean one-way network delay of a message.', {
      min: 1,
      max: 2000,
      limits: SUB_MILLISECOND,
    }),
    latencyDistribution: choice(
      'constant',
      'Latency distribution',
      'How network latencies vary around their mean.',
      {
        constant: ['Constant', 'Every message has the same latency.'],
        exponential: ['Exponential', 'The standard deviation equals the mean.'],
        lognormal: ['Log-normal', 'Most values are near the mean, and some are well above it.'],
      },
      { as: 'menu', advanced: true },
    ),
    latencyVariation: numberParam(
      0.5,
      '',
      'Latency variation',
      'Standard deviation of latencies divided by their mean.',
      {
        min: 0.1,
        max: 3,
        step: 0.1,
        advanced: true,
        shownWhen: when('latencyDistribution', 'lognormal'),
      },
    ),
    jitter: numberParam(0, 'ms', 'Jitter', 'Maximum random delay added to each message.', {
      min: 0,
      max: 1000,
      step: 5,
      advanced: true,
    }),
    duplication: ratioParam(0, 'Duplicates', 'Percentage of messages that are delivered twice.', {
      max: 0.9,
      step: 0.005,
      advanced: true,
    }),
    slowDelay: durationParam(
      1000,
      'Slow node delay',
      'Mean time that a slow node takes to start processing an incoming message.',
      { min: 10, max: 20_000, step: 10, advanced: true },
    ),
  })
