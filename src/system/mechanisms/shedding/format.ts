import { duration, oneOf, type SectionOf } from '../../format/field.ts'
import { UNLIMITED } from '../../format/limits.ts'
import type { LoadSheddingSpec } from '../../format/types.ts'
import { NEVER_QUEUED } from '../../format/warnings/finding.ts'
import type { ServiceFormat } from '../format.ts'

const section: SectionOf<LoadSheddingSpec> = {
  label: 'Load shedding',
  help: 'Rejects queued requests instead of processing them late.',
  fields: {
    policy: oneOf(
      'Shedding policy',
      'Which queued requests are rejected.',
      {
        'max-wait': ['Maximum wait', 'Rejects every request that has waited longer than the target.'],
        codel: ['CoDel', 'Rejects at an increasing rate once the wait has exceeded the target for an interval.'],
        deadline: [
          'Deadline',
          'Rejects requests that have less than the mean service time until their deadline. ' +
            'Callers send their timeout as the deadline, unless they declare `propagateDeadline: false`.',
        ],
      },
      { structural: true },
    ),
    target: duration('Target wait', 'The acceptable time in the queue.', { usual: [5, 30_000], default: 100, min: 1 }),
    interval: duration('CoDel interval', 'How long the wait must exceed the target before CoDel rejects.', {
      default: 100,
      min: 1,
    }),
  },
}

export const sheddingFormat: ServiceFormat<LoadSheddingSpec> = {
  section,
  check(reader, { entries }, { loadShedding }) {
    const { policy } = loadShedding!
    const interval = entries.get('interval')
    const target = entries.get('target')
    if (interval && policy !== 'codel') reader.report(interval, '“interval” applies only to the codel policy.')
    if (target && policy === 'deadline') reader.report(target, '“target” does not apply to the deadline policy.')
  },
  warnings({ loadShedding, queue, workers }, { getsDeadline }) {
    if (workers === UNLIMITED) return [['loadShedding', `Load shedding has no effect: ${NEVER_QUEUED}`]]
    if (queue === 0)
      return [['loadShedding', 'Load shedding has no effect: it rejects only queued requests, and “queue” is 0.']]
    return [
      loadShedding!.policy === 'deadline' &&
        !getsDeadline && [
          'loadShedding.policy',
          'Load shedding by deadline has no effect: no caller sends a deadline. ' +
            'Set “timeout” on a call or traffic source to this service, without “propagateDeadline: false”.',
        ],
    ]
  },
}
