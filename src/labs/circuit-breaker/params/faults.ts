import { choice, group, numberParam, when } from '../../../contract/declare.ts'
import { faultRateParams, serviceTimeParams } from '../../../contract/groups.ts'

/** Backend capacity and fault injection settings. */
export const faultParams = {
  ...group('faults', {
    backend: choice(
      'up',
      'Backend',
      'The backend’s condition. When it goes down, calls in progress are lost.',
      {
        up: ['Up', 'Serves calls at its usual speed.', 'fine'],
        slow: ['Slow', 'Service time is multiplied by the slowdown factor.', 'caution'],
        down: ['Down', 'Serves no calls.', 'failed'],
      },
      { as: 'segments' },
    ),
    slowFactor: numberParam(8, 'x', 'Slowdown factor', 'Service time multiplier for a slow backend.', {
      min: 1.5,
      max: 50,
      step: 0.5,
      scale: 'log',
      shownWhen: when('backend', 'slow'),
    }),
    downKind: choice(
      'silent',
      'Outage type',
      'Whether calls time out or fail immediately while the backend is down.',
      {
        silent: ['Unresponsive', 'Calls receive no response and time out.'],
        refusing: ['Connection refused', 'Connections are refused within milliseconds.'],
      },
      { advanced: true },
    ),
  }),
  ...faultRateParams(0.015),
  ...serviceTimeParams(40),
  ...group(
    'faults',
    {
      workers: numberParam(10, 'workers', 'Workers', 'Number of calls that the backend processes concurrently.', {
        min: 1,
        max: 200,
        scale: 'log',
      }),
      queueRoom: numberParam(
        100,
        'calls',
        'Queue capacity',
        'Number of calls that can wait for a worker. The backend returns 503 when the queue is full.',
        { min: 0, max: 10_000, scale: 'log' },
      ),
    },
    { advanced: true },
  ),
}
