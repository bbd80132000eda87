import { choice, durationParam, group, numberParam, ratioParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { isLockService } from './election.ts'

const isSingleNode = ({ service }: ParamValues): boolean => service === 'single'
const isRedlock = ({ service }: ParamValues): boolean => service === 'quorum'
const isEtcd = ({ service }: ParamValues): boolean => service === 'lease'
const hasBackoff = ({ backoff, service }: ParamValues): boolean => service !== 'election' && backoff !== 'none'
const hasGrowingBackoff = (values: ParamValues): boolean => {
  const { backoff } = values
  return hasBackoff(values) && backoff !== 'fixed'
}

/** Parameters for the lock service and for acquiring locks. */
export const acquisitionParams = group('mechanism', {
  service: choice(
    'single',
    'Lock service',
    'The system that manages locks. With Redlock, the life cycle diagram shows node 1.',
    {
      single: ['Single Redis node', 'Acquires locks with SET NX PX and issues fencing tokens with INCR.'],
      quorum: [
        'Redlock (five nodes)',
        'Three of five independent nodes must grant the lock. There is no fencing token.',
      ],
      lease: ['etcd leases', 'Each client creates a key attached to a lease. The key’s revision is the fencing token.'],
      election: [
        'Leader election',
        'Kubernetes candidates poll a Lease and time its expiry on their own clocks. client-go provides no ' +
          'fencing, so this lab uses leaderTransitions as a token.',
      ],
    },
    { as: 'menu', restarts: true },
  ),
  ttl: durationParam(1500, 'TTL', 'Time to live: how long a lock lasts without a heartbeat (PX in Redis).', {
    min: 100,
    max: 600_000,
    step: 10,
    shownWhen: isLockService,
  }),
  acquireTimeout: durationParam(
    5000,
    'Acquire timeout',
    'How long a client tries to acquire a lock before giving up. 0 makes a single attempt.',
    { min: 0, max: 600_000, step: 50, shownWhen: isLockService },
  ),
  backoff: choice(
    'fullJitter',
    'Retry backoff',
    'How long a client waits before retrying a denied request.',
    {
      none: ['None', 'Retries immediately.', 'failed'],
      fixed: ['Fixed', 'Always waits for the base delay.'],
      exponential: ['Exponential', 'Doubles the delay on each attempt. Clients that collide stay synchronized.'],
      equalJitter: ['Equal jitter', 'Waits a random 50% to 100% of the exponential delay.'],
      fullJitter: ['Full jitter', 'Waits a random time between zero and the exponential delay.'],
      decorrelated: [
        'Decorrelated jitter',
        'Waits a random time between the base delay and three times the previous delay.',
      ],
    },
    { as: 'menu', shownWhen: isLockService },
  ),
  backoffBase: durationParam(
    50,
    'Base backoff delay',
    'The delay for fixed backoff, or the initial delay for the other strategies.',
    {
      min: 1,
      max: 5000,
      shownWhen: hasBackoff,
    },
  ),
  backoffLongest: durationParam(800, 'Maximum backoff', 'The upper limit on the delay between retries.', {
    min: 10,
    max: 30_000,
    step: 10,
    advanced: true,
    shownWhen: hasGrowingBackoff,
  }),
  waiting: choice(
    'none',
    'Wait strategy',
    'How clients wait while another client holds the lock.',
    {
      none: ['Polling', 'The request is denied, and the client retries after a backoff.'],
      line: ['FIFO queue', 'Clients get the lock in arrival order. Each watches only its predecessor.'],
      herd: ['Wake all waiters', 'Every release wakes all waiting clients, causing a thundering herd.', 'caution'],
    },
    { as: 'menu', shownWhen: isSingleNode },
  ),
  answerTimeout: durationParam(
    300,
    'Request timeout',
    'How long a client waits for the service or storage to respond before retrying.',
    { min: 10, max: 10_000, step: 10, advanced: true },
  ),
  repeated: choice(
    'refused',
    'Repeated acquire request',
    'What happens when the current owner retries its request because the first response was lost.',
    {
      refused: ['Deny', 'As with SET NX, the client is blocked by its own lock until the TTL expires.'],
      sameToken: ['Return same token', 'The request is idempotent and returns the original grant.'],
    },
    { advanced: true, shownWhen: isSingleNode },
  ),
  releaseBy: choice(
    'owner',
    'Release permission',
    'Whether a release must carry the owner ID that was used to acquire the lock.',
    {
      owner: ['Owner', 'The service checks the owner ID and deletes the lock atomically.', 'fine'],
      anyone: ['Anyone', 'With a plain DEL, a delayed release can free another client’s lock.', 'failed'],
    },
    { as: 'segments', advanced: true, shownWhen: (params) => isSingleNode(params) || isRedlock(params) },
  ),
  noticed: choice(
    'timer',
    'Expiry detection',
    'Whether the service expires locks with a timer or only when they are accessed.',
    {
      timer: ['Timer', 'The service expires the lock at its deadline.'],
      asked: [
        'On access',
        'The next request or heartbeat detects the expiry. A service with a wait queue always uses a timer.',
      ],
    },
    { as: 'segments', advanced: true, shownWhen: (params) => isSingleNode(params) || isRedlock(params) },
  ),
  over: choice(
    'atOrAfter',
    'Expiry boundary',
    'Whether a lock counts as expired at the exact deadline.',
    {
      atOrAfter: ['At the deadline', 'now ≥ deadline, as in etcd and client-go.'],
      after: ['After the deadline', 'now > deadline in whole milliseconds, as in Redis.'],
    },
    { advanced: true, shownWhen: isSingleNode },
  ),
  sweepEvery: numberParam(
    0,
    'ms',
    'Sweep interval',
    'How often the service looks for expired locks, which stay unavailable until then. 0 frees them immediately.',
    {
      min: 0,
      max: 5000,
      step: 50,
      advanced: true,
      shownWhen: isSingleNode,
    },
  ),
  electionTimeout: durationParam(
    1000,
    'Election timeout',
    'etcd replaces a failed leader after 1 to 2 times this value (election-timeout). The minimum lease TTL is ' +
      '1.5 times this value.',
    { min: 100, max: 50_000, step: 100, advanced: true, shownWhen: isEtcd },
  ),
  clockDriftShare: ratioParam(
    0.01,
    'Clock drift allowance',
    'The percentage of the TTL that a Redlock client subtracts for clock drift (driftFactor).',
    { max: 0.2, step: 0.005, advanced: true, shownWhen: isRedlock },
  ),
})
