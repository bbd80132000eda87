import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import { isLockService } from './election.ts'

/** Parameters that apply while a client holds a lock: fencing, heartbeats and expiry checks. */
export const holdingParams = group('mechanism', {
  fencing: choice(
    'none',
    'Fencing token check',
    'Whether the storage rejects writes with a token below the highest it has seen, and how it learns new tokens.',
    {
      none: ['Off', 'The storage accepts every write, so the lock is only advisory.', 'failed'],
      maxSeen: ['Highest token seen', 'The storage rejects a token once it has received a write with a higher one.'],
      stamped: [
        'Latest token from holder',
        'The new holder registers its token with the storage before it starts working.',
        'fine',
      ],
      published: [
        'Latest token from service',
        'The lock service registers the new token with the storage before granting the lock.',
        'fine',
      ],
    },
    { as: 'menu' },
  ),
  guard: choice(
    'none',
    'Pre-write check',
    'How a client checks that it still holds the lock. The lock can still expire before the write arrives.',
    {
      none: ['None', 'The client writes unless it has already been told that its token is invalid.'],
      ownClock: ['Check local clock', 'The client stops if the lock has expired on its own clock.'],
      service: ['Check with service', 'The client validates its token with the lock service before writing.'],
    },
    { as: 'menu', shownWhen: isLockService },
  ),
  heartbeat: durationParam(
    500,
    'Heartbeat interval',
    'How often the holder renews its lock for a full TTL. 0 disables heartbeats.',
    {
      valueNames: { 0: 'Off' },
      min: 0,
      max: 300_000,
      step: 10,
      shownWhen: isLockService,
    },
  ),
  writeDelay: numberParam(
    5,
    'ms',
    'Check-to-write delay',
    'The time between the pre-write check and sending the write. A pause in this window defeats the check.',
    {
      min: 0,
      max: 1000,
      advanced: true,
      shownWhen: ({ guard, service }) => service !== 'election' && guard !== 'none',
    },
  ),
  validity: choice(
    'sent',
    'TTL reference point',
    'How the client calculates when its lock expires.',
    {
      sent: [
        'Request sent',
        'Counts the TTL from when the request is sent, so it never starts later than on the service.',
        'fine',
      ],
      arrived: [
        'Response received',
        'Ignores the response latency, so the client overestimates the remaining time.',
        'caution',
      ],
      serverTime: [
        'Service timestamp',
        'Compares the service’s deadline with the client’s wall clock, which is sensitive to clock skew.',
        'failed',
      ],
    },
    { as: 'menu', advanced: true, shownWhen: ({ service }) => service === 'single' || service === 'lease' },
  ),
  margin: numberParam(
    20,
    'ms',
    'Safety margin',
    'Time that the client subtracts from the TTL to allow for clock drift.',
    {
      min: 0,
      max: 60_000,
      step: 10,
      advanced: true,
      shownWhen: isLockService,
    },
  ),
  ttlClock: choice(
    'monotonic',
    'TTL clock',
    'The clock that services and clients use to measure TTLs.',
    {
      monotonic: ['Monotonic', 'Measures elapsed time and never jumps.', 'fine'],
      wall: ['Wall clock', 'Jumps when NTP or an operator adjusts the time.', 'caution'],
    },
    { as: 'segments', shownWhen: isLockService },
  ),
})
