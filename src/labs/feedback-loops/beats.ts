import { formatCount, formatDuration, formatPercent, formatRoundedDuration } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { measureLoad } from './captions.ts'
import { partRegistry } from './diagrams/parts.ts'
import { backlogSeconds, type FeedbackWorld, NOMINAL_CAPACITY } from './model/index.ts'
import type { params } from './params.ts'

type Run = Instant<typeof params, FeedbackWorld>

const { call, condition } = partRegistry.parts
const { onEvent, onState } = createBeatRules<typeof params, FeedbackWorld>()

/** A change of capacity by this share is told. */
const NOTABLE_CHANGE = 0.1

const isPaused = ({ now, world }: Run): boolean => now < world.resumeAt

/** Whether the service could handle the new requests, but not with the retries. */
function isKeptBusyByRetries(run: Run): boolean {
  const { attempts, capacity, retries } = measureLoad(run.world)
  return (
    !isPaused(run) &&
    run.world.state !== 'steady' &&
    retries > 0 &&
    attempts > capacity &&
    run.params.arrivalRate < capacity
  )
}

function explainCollapse(run: Run): string {
  if (isPaused(run)) return ' The service is paused, so clients time out.'
  return backlogSeconds(run.world) * 1000 > run.params.timeout
    ? ' The queue is so long that clients give up before the service reaches their request.'
    : ''
}

function standing(run: Run): Standing {
  const { before, world } = run
  const failed = world.lost - before.lost
  const losses =
    failed > 0 ? `${formatCount(failed, 'requests')} failed along the way.` : 'No request has failed for good.'
  if (isPaused(run))
    return [
      'caution',
      'The service is still paused.',
      `The service is still **paused**, and its queue is growing. ${losses}`,
    ]
  if (isKeptBusyByRetries(run))
    return [
      'failed',
      'The service has not recovered.',
      `The service has **not recovered**. It could handle the new requests, but retries keep it overloaded. ${losses}`,
    ]
  if (run.params.arrivalRate > world.capacity)
    return [
      'failed',
      'Demand exceeds the capacity.',
      `Users make **more requests than the service can handle**, even without retries. ${losses}`,
    ]
  if (run.params.errors > 0)
    return [
      'caution',
      'The errors continue.',
      `The service still **returns errors** for ${formatPercent(run.params.errors)} of attempts. ${losses}`,
    ]
  if (world.state !== 'steady')
    return [
      'caution',
      'The service is still behind.',
      'The service has **not recovered yet**. ' +
        `Its queue holds ${formatRoundedDuration(backlogSeconds(world) * 1000)} of work. ${losses}`,
    ]
  if (run.isRecent(call.holds))
    return [
      'caution',
      'Clients still hold back.',
      `The queue is short, but clients still **drop some requests** themselves. ${losses}`,
      'clients',
    ]
  return ['fine', 'The service responds in time.', `The queue is short, so the service **responds in time**. ${losses}`]
}

export const beats: LabBeats<typeof params, FeedbackWorld> = {
  buttons: {
    pause: [
      'paused the service',
      'the service paused',
      'It does no work for 2 s, while requests keep arriving.',
      'service',
    ],
    surge: ['doubled the load', 'the load doubled', 'It returns to normal after 5 s.', 'clients'],
  },
  settings: {
    arrivalRate: [`The service can normally handle ${NOMINAL_CAPACITY} requests per second.`, 'clients'],
    errors: ['The service fails that share of attempts.', 'service'],
    tries: ['A client may repeat a failed request that many times.', 'clients'],
  },
  mechanism: {
    object: 'service',
    purpose: () => [
      'Clients wait for responses.',
      'Clients react only when responses are late or fail. If their reaction changes the load, that is a **feedback loop**.',
    ],
    rules: [
      onEvent([call.again], { role: 'response', object: 'clients' }, () => [
        'Clients retried.',
        'An attempt failed or took too long, so its client **retries**. Each retry is more work for the same service.',
      ]),
      onEvent([call.holds], { role: 'response', object: 'clients' }, () => [
        'Clients held back.',
        'Recent attempts failed or were slow, so clients **throttle** themselves: ' +
          'they drop some requests unsent. That takes load off the service.',
      ]),
      onEvent([condition.strains], { role: 'harm', row: 'signal' }, ({ work }, run) => [
        'The queue grew.',
        `Attempts arrive faster than they are served, so the **queue** holds ${formatRoundedDuration(work)} ` +
          `of work. Clients wait only ${formatDuration(run.params.timeout)} for a response.`,
      ]),
      onState(
        { role: 'harm', object: 'attempts', row: 'response' },
        (run) =>
          run.world.state === 'collapsed' &&
          run.isRecent(call.expires) &&
          isKeptBusyByRetries(run) && [
            'Retries fed the overload.',
            'Retries lengthen the queue, so more attempts time out, which causes more retries. ' +
              'This **positive feedback loop** prolongs the overload.',
          ],
      ),
      onState(
        { role: 'response', object: 'capacity' },
        ({ world: { capacity } }) =>
          Math.abs(capacity / NOMINAL_CAPACITY - 1) > NOTABLE_CHANGE &&
          (capacity > NOMINAL_CAPACITY
            ? [
                'The service added capacity.',
                'The queue made the service **add capacity**, which drains the queue faster. ' +
                  'This is negative feedback: it counters the problem.',
              ]
            : [
                'The service lost capacity.',
                'The queue made the service **lose capacity**, so the queue drains more slowly. ' +
                  'This is positive feedback: it worsens the problem.',
              ]),
      ),
      onEvent([condition.collapses], { role: 'harm', object: 'failed' }, ({ answered }, run) => [
        'Most requests stopped succeeding.',
        `${answered > 0 ? `Only **${formatPercent(answered)}**` : '**None**'} of the recent requests succeeded.` +
          explainCollapse(run),
      ]),
      onEvent([call.leaves], { role: 'harm', object: 'failed', isDetail: true }, () => [
        'A client gave up.',
        'An attempt did not succeed and its client will not try again, so that user’s request **failed** for good.',
      ]),
    ],
    standing,
  },
}
