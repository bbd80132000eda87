import { choice, durationParam, group, numberParam, ratioParam, when } from '../../contract/declare.ts'
import { loadParams } from '../../contract/groups.ts'
import { defineParams, type Values } from '../../contract/param.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'

const hasRetries = when('late', 'again')
const moves = when('waiting', 'added', 'taken')

const load = loadParams(200, { max: 600, step: 5 })
// A linear slider puts the service's capacity in the middle of the track.
const { scale: _, ...arrivalRate } = load.arrivalRate

export const params = defineParams({
  ...load,
  arrivalRate,
  ...group('mechanism', {
    late: choice(
      'again',
      'Client response',
      'How clients react when a request times out or fails.',
      {
        again: ['Retry', 'Reinforcing (positive) feedback: timeouts cause retries, which cause more timeouts.'],
        none: ['Give up', 'No feedback: failures do not affect the load.'],
        less: [
          'Throttle on failures',
          'Balancing (negative) feedback that acts late: clients send less once most requests fail.',
        ],
        limit: [
          'Throttle on latency',
          'Balancing (negative) feedback that acts early: slow responses lower a concurrency limit (AIMD).',
        ],
      },
      { as: 'menu' },
    ),
    tries: numberParam(1, '', 'Maximum retries', 'Additional attempts after the first (Envoy: num_retries).', {
      min: 0,
      max: 3,
      limits: { max: 254, reason: 'an attempt number is stored in one byte' },
      shownWhen: hasRetries,
    }),
    tryAfter: durationParam(
      0,
      'Retry delay',
      'The mean wait before a retry, jittered between 0 and twice this value. With 0, clients retry at once.',
      {
        min: 0,
        max: 30_000,
        step: 100,
        shownWhen: hasRetries,
      },
    ),
    budget: ratioParam(
      0,
      'Retry budget',
      'Maximum retries as a percentage of new requests in the last 10 s. 0 means unlimited.',
      {
        valueNames: { 0: 'Unlimited' },
        isZeroUnlimited: true,
        step: 0.05,
        advanced: true,
        shownWhen: hasRetries,
      },
    ),
    waiting: choice(
      'fixed',
      'Capacity feedback',
      'How the service’s capacity changes as its queue grows.',
      {
        added: ['Increases', 'Balancing (negative) feedback: a longer queue adds capacity, as with an autoscaler.'],
        fixed: ['Stays fixed', 'No feedback: the queue does not affect capacity.'],
        taken: [
          'Decreases',
          'Reinforcing (positive) feedback: a longer queue removes capacity, as when health checks fail under load.',
        ],
      },
      { as: 'menu' },
    ),
    strength: numberParam(0.5, '', 'Feedback gain', 'Relative change in capacity per second of queued work.', {
      min: 0.05,
      max: 2,
      step: 0.01,
      shownWhen: moves,
    }),
    actsAfter: durationParam(5000, 'Feedback delay', 'Time before capacity responds to the queue length.', {
      min: 0,
      max: 20_000,
      limits: { max: 100_000, reason: 'the loop keeps two minutes of readings' },
      step: CONTROL_PERIOD,
      shownWhen: moves,
    }),
    timeout: durationParam(1000, 'Client timeout', 'How long a client waits for each attempt.', {
      min: 200,
      max: 5000,
      step: 100,
      advanced: true,
    }),
    room: numberParam(5000, 'calls', 'Queue capacity', 'Requests are rejected immediately when the queue is full.', {
      min: 50,
      max: 5000,
      limits: { max: 50_000, reason: 'the model tracks at most that many requests' },
      step: 50,
      scale: 'log',
      advanced: true,
    }),
  }),
  ...group('faults', {
    errors: ratioParam(0, 'Error rate', 'Percentage of attempts that fail at random.'),
  }),
})

export type FeedbackParams = Values<typeof params>

export const isThrottled = ({ late }: Pick<FeedbackParams, 'late'>): boolean => late === 'less' || late === 'limit'
