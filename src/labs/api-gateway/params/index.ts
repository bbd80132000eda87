import {
  above,
  choice,
  durationParam,
  group,
  notBelow,
  numberParam,
  ratioParam,
  toggle,
  when,
} from '../../../contract/declare.ts'
import { loadParams, serviceTimeParams } from '../../../contract/groups.ts'
import { defineParams, type Values } from '../../../contract/param.ts'
import { filterOrders, type LimitScope, type LimitsConfig } from '../../../engines/gateway/limits.ts'
import { retries } from './retries.ts'
import { traffic, upTo } from './traffic.ts'

/** One-based numbers of the backends that have their own weight and fault setting. */
export const backendNumbers = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const

/** Builds an object with one numbered key per backend, such as `weight1` and `weight2`. */
export function createPerBackendEntries<Name extends string, const T>(name: Name, make: (backend: number) => T) {
  const entries = backendNumbers.map((backend) => [name + backend, make(backend)])
  return Object.fromEntries(entries) as Record<`${Name}${(typeof backendNumbers)[number]}`, T>
}

type Shown = ReturnType<typeof when>

const advanced = { advanced: true }
const seconds = (max: number, min = 1) => ({ min: min * 1000, max: max * 1000, step: 1000 })

const poolLimit = { max: 1000, reason: 'the gateway checks every backend for each attempt' }

function rateOf(limit: LimitScope, defaultValue: number, label: string) {
  const shownWhen: Shown = ({ gateOrder }) => {
    const { before, after } = filterOrders[gateOrder as LimitsConfig['gateOrder']]
    return [...before, ...after].includes(limit)
  }
  return numberParam(defaultValue, '/s', label, 'Refill rate of this limit’s token bucket. 0 disables the limit.', {
    valueNames: { 0: 'Unlimited' },
    isZeroUnlimited: true,
    ...upTo(10_000),
    step: 0.1,
    limits: { step: 1e-8, reason: 'a daily quota is a small fraction of a request per second' },
    shownWhen,
  })
}

const burstOf = (limit: LimitScope, defaultValue: number, label: string) =>
  numberParam(defaultValue, 'requests', label, 'Token bucket capacity: the largest burst allowed.', {
    ...upTo(10_000, 1),
    shownWhen: above(`${limit}Rate`),
  })

const main = {
  balance: choice(
    'twoChoices',
    'Load balancing',
    'How the gateway selects among the available backends (Envoy: lb_policy).',
    {
      roundRobin: ['Round robin', 'Selects backends in turn according to their weights, as NGINX does.'],
      random: ['Random', 'Selects each backend with equal probability.'],
      leastConnections: [
        'Least connections',
        'Selects the backend with the fewest in-flight requests relative to its weight.',
      ],
      twoChoices: ['Two choices', 'Samples two different backends at random and selects the less busy one.'],
      leastRequest: ['Two choices, Envoy', 'Like two choices, but may sample the same backend twice (LEAST_REQUEST).'],
      peakEwma: [
        'Peak EWMA',
        'Samples two backends and selects the lower moving average (EWMA) of latency × (requests in flight + 1), as ' +
          'Finagle does.',
      ],
      latency: [
        'Lowest latency',
        'Selects the lowest average latency and ignores in-flight requests, as Kong 3.2 does.',
      ],
    },
  ),
  guard: choice(
    'breaker',
    'Passive health check',
    'How the gateway detects failing backends and stops routing to them.',
    {
      none: ['None', 'Failing backends continue to receive traffic.'],
      breaker: [
        'Circuit breaker',
        'One breaker per backend that opens, waits and probes. Unrelated to Envoy’s circuit_breakers limits.',
      ],
      outlier: ['Outlier detection', 'Envoy ejects a backend temporarily, then restores it without probing.'],
      nginx: ['NGINX max_fails', 'NGINX skips a server for fail_timeout, then sends one probe.'],
    },
  ),
  gateOrder: choice('twoWalls', 'Filter order', 'Which rate limits run before and after authentication.', {
    twoWalls: ['IP limit, auth, user limit', 'IP limit, then token and scope checks, then user and global limits.'],
    nginx: [
      'Limits, then auth (NGINX)',
      'IP and global limits, then token and scope checks. There is no per-user limit.',
    ],
    kong: ['Auth, then user limit (Kong)', 'Token and scope checks, then a single per-user limit.'],
    envoy: [
      'Auth, then all limits (Envoy)',
      'Token and scope checks, then IP, user and global limits, each charged in turn.',
    ],
    together: [
      'Auth, then atomic limits',
      'Token and scope checks, then all limits, which are charged only if all pass.',
    ],
  }),
  addressRate: rateOf('address', 0, 'IP limit'),
  addressBurst: burstOf('address', 100, 'IP burst'),
  userRate: rateOf('user', 20, 'User limit'),
  userBurst: burstOf('user', 40, 'User burst'),
  globalRate: rateOf('global', 0, 'Global limit'),
  globalBurst: burstOf('global', 100, 'Global burst'),
  tries: numberParam(
    2,
    '',
    'Max attempts',
    'Attempts per request, including the first. Each uses a different backend (NGINX: proxy_next_upstream_tries).',
    { min: 1, max: 12, limits: { ...poolLimit, reason: 'each attempt uses another backend' } },
  ),
  tryTimeout: durationParam(
    1000,
    'Per-try timeout',
    'Timeout for one attempt. The backend keeps working after it expires (Envoy: per_try_timeout).',
    {
      min: 10,
      max: 60_000,
      step: 10,
    },
  ),
}

const connections = {
  longLived: toggle(
    false,
    'Long-lived connections',
    'Each user keeps one connection, and the balancer selects a backend only when it opens. This is how gRPC and ' +
      'WebSockets behave behind a layer 4 load balancer or a Kubernetes Service.',
  ),
  maxConnectionAge: durationParam(
    0,
    'Max connection age',
    'Closes a connection gracefully after this time, ±10%, so that the user reconnects. 0 means never (gRPC: ' +
      'MaxConnectionAge).',
    { valueNames: { 0: 'Never' }, ...seconds(600, 0), shownWhen: when('longLived', true) },
  ),
}

const details = {
  timeout: durationParam(
    3000,
    'Request timeout',
    'Total time allowed for all attempts of a request (Envoy: timeout).',
    {
      min: 10,
      max: 720_000,
      step: 10,
    },
  ),
  choices: numberParam(2, '', 'Backends compared', 'Number of backends sampled and compared (Envoy: choice_count).', {
    min: 2,
    max: 12,
    limits: { ...poolLimit, min: 2, reason: 'a choice is among 2 or more of the at most 1,000 backends' },
    shownWhen: when('balance', 'twoChoices', 'leastRequest', 'peakEwma'),
  }),
  limit503: toggle(
    false,
    'Rate limit with 503',
    'Returns 503, the NGINX default, instead of 429 with Retry-After (limit_req_status).',
  ),
  audience403: toggle(
    true,
    'Reject wrong audience with 403',
    'A token issued for another service gets 403, as in Envoy, instead of the 401 specified by RFC 6750.',
  ),
  verifyCost: durationParam(
    0.2,
    'Signature check time',
    'Time to verify one signature. Checks run serially; a request that would queue for over 1 s gets 503.',
    {
      ...upTo(20),
      step: 0.1,
    },
  ),
  skew: durationParam(
    60_000,
    'Clock skew allowed',
    'Tolerance when checking a token’s validity period (Envoy: clock_skew_seconds).',
    seconds(600, 0),
  ),
  keysEvery: durationParam(
    300_000,
    'Key refresh interval',
    'How often signing keys are fetched. An unknown key does not trigger a refresh (Envoy: cache_duration).',
    seconds(3600),
  ),
  tokenLife: durationParam(
    60_000,
    'Token lifetime',
    'How long a token is valid before the user fetches a new one.',
    seconds(3600),
  ),
  backends: numberParam(
    6,
    '',
    'Backends',
    'Number of backends. It can change during a run: a removed backend finishes its requests.',
    {
      min: 1,
      max: 12,
      limits: poolLimit,
    },
  ),
  backups: numberParam(
    0,
    '',
    'Backup backends',
    'How many of the last backends get a request only if no other is available or left to try (NGINX: backup).',
    { min: 0, max: 11, limits: poolLimit, within: ({ backends }) => ({ max: Number(backends) - 1 }), advanced: true },
  ),
  workers: numberParam(
    4,
    'workers',
    'Workers per backend',
    'Requests that a backend processes concurrently. It queues 100 more.',
    upTo(200, 1),
  ),
  maxRequests: numberParam(
    4096,
    'requests',
    'Max concurrent requests',
    'Requests that the gateway holds at once. This model returns 503 for further ones. ' +
      'NGINX’s worker_connections differs: each proxied request needs two connections, and excess ones are closed ' +
      'without a response.',
    { ...upTo(20_000, 1), limits: { max: 20_000, reason: 'the simulation keeps the trace of every pending request' } },
  ),
  errorsInRow: numberParam(
    5,
    '',
    'Consecutive failures',
    'Consecutive failures that eject a backend (Envoy: consecutive_5xx).',
    {
      ...upTo(100, 1),
      shownWhen: when('guard', 'breaker', 'outlier'),
    },
  ),
}

const breaker = {
  openWait: durationParam(
    5000,
    'Recovery timeout',
    'How long the breaker stays open before probing. Each failed probe doubles it.',
    seconds(300),
  ),
  openWaitLongest: durationParam(30_000, 'Max recovery timeout', 'Upper limit on the recovery timeout after backoff.', {
    ...seconds(300),
    within: notBelow('openWait'),
  }),
  probesToClose: numberParam(2, '', 'Probes to close', 'Consecutive successful probes required to close the breaker.', {
    min: 1,
    max: 10,
  }),
}

const outlier = {
  baseEjection: durationParam(
    30_000,
    'Base ejection time',
    'Ejection time, multiplied by the number of ejections and checked every 10 s (base_ejection_time).',
    seconds(300),
  ),
  mostEjected: ratioParam(
    0.1,
    'Max ejection percentage',
    'Limit on ejected backends. With fewer than ten backends, 10% ejects none (max_ejection_percent).',
  ),
  alwaysOne: toggle(
    false,
    'Always eject one',
    'Allows one ejection regardless of the maximum percentage (always_eject_one_host).',
  ),
  panic: ratioParam(
    0.5,
    'Panic threshold',
    'Below this percentage of available backends, traffic goes to ejected ones too (healthy_panic_threshold).',
  ),
}

const nginx = {
  maxFails: numberParam(
    1,
    '',
    'max_fails',
    'Failures that mark a server unavailable. Up to NGINX 1.31.11, only a retried 5xx counts.',
    upTo(100, 1),
  ),
  failTimeout: durationParam(10_000, 'fail_timeout', 'How long a failed server stays unavailable.', seconds(600)),
  spareServer: toggle(
    false,
    'Server marked down',
    'NGINX ignores max_fails in an upstream with one server, unless it also lists one as down.',
    { shownWhen: (values) => values['guard'] === 'nginx' && values['backends'] === 1 },
  ),
}

const serversDiffer = toggle(
  false,
  'Servers differ',
  'NGINX’s servers differ in max_fails or fail_timeout. This affects only the breaking points.',
  { shownWhen: when('guard', 'nginx', 'none') },
)

/** Whether the selected load balancing algorithm uses weights. */
export const usesBackendWeights = when('balance', 'roundRobin', 'leastConnections', 'latency')

const weights = createPerBackendEntries('weight', (backend) =>
  numberParam(
    1,
    '',
    `Weight of backend ${backend}`,
    'Relative weight. A backend with twice the weight should receive twice the load.',
    {
      ...upTo(100, 1),
      shownWhen: (values) => usesBackendWeights(values) && above('backends', backend - 1)(values),
    },
  ),
)

const otherWeight = numberParam(
  1,
  '',
  'Weight of further backends',
  'Relative weight of each backend after the twelfth.',
  {
    ...upTo(100, 1),
    shownWhen: (values) => usesBackendWeights(values) && above('backends', backendNumbers.length)(values),
  },
)

const conditions = {
  healthy: ['Healthy', 'Returns 200.', 'fine'],
  fails: ['Fails fast (500)', 'Returns HTTP 500 after 2 ms.', 'failed'],
  silent: ['Unresponsive', 'Never responds.', 'failed'],
  refuses: ['Connection refused', 'Refuses the connection after 1 ms.', 'failed'],
  slow: ['Slow', 'Service time is multiplied by the slowdown factor.', 'caution'],
} as const

const faults = {
  flaky: ratioParam(0, 'Connection errors', 'Percentage of attempts that fail to connect, on any backend.', {
    step: 0.005,
    advanced: false,
  }),
  ...createPerBackendEntries('backend', (backend) => {
    const display = { as: 'menu', advanced: backend !== 3, shownWhen: above('backends', backend - 1) } as const
    return choice('healthy', `Backend ${backend}`, 'How this backend responds to requests.', conditions, display)
  }),
  slowFactor: numberParam(10, 'x', 'Slowdown factor', 'Service time multiplier for a slow backend.', upTo(100, 2)),
  poisonEvery: durationParam(
    0,
    'Poison request interval',
    'Time between poison requests, which crash the backend that processes them. 0 disables them.',
    { ...seconds(120, 0), valueNames: { 0: 'Never' } },
  ),
  crashTime: durationParam(2000, 'Restart time', 'How long a crashed backend refuses connections.', seconds(60)),
  issuerAhead: durationParam(
    0,
    'Issuer clock offset',
    'How far ahead the issuer’s clock runs. Beyond the allowed skew, new tokens are rejected as not yet valid.',
    seconds(600, 0),
  ),
}

export const params = defineParams({
  ...loadParams(240),
  ...group('load', traffic, advanced),
  ...group('mechanism', main),
  ...group('mechanism', retries, { shownWhen: (values) => values['tries'] !== 1 }),
  ...group('mechanism', connections, advanced),
  ...group('mechanism', details, advanced),
  ...group('mechanism', breaker, { ...advanced, shownWhen: when('guard', 'breaker') }),
  ...group('mechanism', outlier, { ...advanced, shownWhen: when('guard', 'outlier') }),
  ...group('mechanism', nginx, { ...advanced, shownWhen: when('guard', 'nginx') }),
  ...group('mechanism', { serversDiffer, ...weights, otherWeight }, advanced),
  ...group('faults', faults, advanced),
  ...serviceTimeParams(40),
})

export type GatewayParams = Values<typeof params>

/** Returns the number of backends that are not backups. They come first. */
export const countPrimaries = ({ backends, backups }: GatewayParams): number => Math.max(1, backends - backups)

/** Returns one setting for all backends in use. Those after the twelfth are healthy and share `otherWeight`. */
export function backendValues<Name extends 'weight' | 'backend'>(values: GatewayParams, name: Name) {
  const own = backendNumbers.map((backend) => values[`${name}${backend}`])
  const other = (name === 'weight' ? values.otherWeight : 'healthy') as (typeof own)[number]
  return Array.from({ length: values.backends }, (_, index) => own[index] ?? other)
}
