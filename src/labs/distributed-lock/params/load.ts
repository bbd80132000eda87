import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import { isLockService } from './election.ts'

/** The limit on the number of clients. */
export const sizeLimits = { max: 1000, reason: 'every client is simulated as its own process' }

/** Parameters for the client workload. */
export const loadParams = group('load', {
  clients: numberParam(
    4,
    '',
    'Clients',
    'The number of competing clients. Each repeatedly idles, acquires a lock, works, writes and releases.',
    { min: 1, max: 16, limits: sizeLimits, restarts: true },
  ),
  resources: numberParam(
    1,
    '',
    'Resources',
    'The number of protected resources, each with its own lock. Clients pick one at random.',
    {
      min: 1,
      max: 4,
      limits: { ...sizeLimits, reason: 'every lock is checked after each event' },
      restarts: true,
      shownWhen: isLockService,
    },
  ),
  thinkTime: durationParam(
    900,
    'Think time',
    'The mean idle time before a client needs a lock again, exponentially distributed.',
    { min: 10, max: 600_000, step: 10, shownWhen: isLockService },
  ),
  workTime: durationParam(
    400,
    'Work time',
    'The mean time that a client works while holding the lock, excluding network latency.',
    { min: 100, max: 20_000, step: 10 },
  ),
  workDistribution: choice(
    'exponential',
    'Work time distribution',
    'Whether the work time is constant or random.',
    {
      constant: ['Constant', 'The work always takes the same time.'],
      exponential: ['Exponential', 'Work times are exponentially distributed.'],
    },
    { as: 'segments', advanced: true },
  ),
  writes: numberParam(
    1,
    '',
    'Writes per lock',
    'The number of writes spread over the work time. The client releases the lock after the last one.',
    { min: 1, max: 5, advanced: true },
  ),
  traced: numberParam(
    1,
    '',
    'Traced client',
    'The client shown in the sequence diagrams and Messages view. ' +
      '0 follows the client that was last paused or crashed. Values above the client count select the last client.',
    { min: 0, valueNames: { 0: 'Affected' }, max: 16, limits: sizeLimits, advanced: true },
  ),
})
