import { formatDuration, type Millis } from '../../base/units.ts'
import {
  atPhase,
  type BreakingPoint,
  faultLasting,
  type LabBreakingPoints,
  roundDown,
  roundUp,
  workersFor,
} from '../../contract/breaking-point.ts'
import type { Finding, Limit, WhatIf } from '../../contract/limit.ts'
import { serviceCapacity, shortestTimeout } from './charts.ts'
import { NO_TIMEOUT, WORKERS } from './import-world.ts'
import type { ChainParams } from './params/index.ts'

const SECOND = 1000
const MINUTE = 60_000

const settings = [
  'retryAttempts',
  'callTimeout',
  'queueRoom',
  'workers',
  'cancels',
  'passesDeadline',
  'begins',
] as const

/**
 * Settings with which the backend works on every call, even if its caller has given up, as most servers do by default.
 */
const withoutSafeguards = { begins: 'anything', cancels: false, passesDeadline: false } as const

/** A call's timeout, or 0 if it has none. */
const timeoutOf = ({ callTimeout }: ChainParams): Millis => (callTimeout === NO_TIMEOUT ? 0 : callTimeout)

/** The longer of a call's timeout and the user's timeout, in milliseconds, rounded up to a whole second. */
const longestWaitOf = (values: ChainParams): Millis =>
  SECOND * Math.ceil(Math.max(timeoutOf(values), values.patience) / SECOND)

const whatIf = ({ begins, cancels, passesDeadline }: ChainParams): WhatIf<ChainParams> | undefined =>
  begins !== 'anything' || cancels || passesDeadline
    ? { text: 'If nothing checks deadlines or cancels calls', set: withoutSafeguards }
    : undefined

/** The time that the system gets to recover from an outage: five of the longest timeouts, in whole minutes. */
const recoveryTimeOf = (values: ChainParams): Millis => MINUTE * Math.ceil((5 * longestWaitOf(values)) / MINUTE)

const whyNot = ({ hasOtherServers }: ChainParams): string | undefined =>
  hasOtherServers
    ? 'After failures, NGINX sends requests to another server, or skips one for its fail_timeout. The lab has one ' +
      'backend that gets every retry, so it cannot test the recovery.'
    : undefined

const caveats = (values: ChainParams, held: number | undefined): readonly (string | false)[] => [
  held !== undefined &&
    `“Holds” means that 95% of requests succeed again within ${formatDuration(recoveryTimeOf(values))} after the ` +
      'outage. Until then, they can keep failing.',
  !values.breaker && 'It assumes that no circuit breaker, ejection or fail_timeout rejects calls after the outage.',
  values.cancels && 'It assumes that the backend stops work on a cancelled call, which its own code has to do.',
]

/** Plans a simulation that stops the backend for `length`, and then waits for the recovery. */
function recoverFrom(length: Millis, values: ChainParams, phase: number) {
  const at = atPhase(2 * SECOND, SECOND, phase)
  const period = recoveryTimeOf(values)
  return {
    acts: faultLasting(length, at, 'stop', 'start'),
    until: at + length + period,
    success: { probe: 'recovery', atMost: period },
    // The probe `failedBefore` is measured when an outage begins, so the control run must end by starting one.
    control: {
      acts: [{ at: period, do: 'stop' }],
      until: period + SECOND,
      failure: [{ probe: 'failedBefore', atLeast: 0.05 }],
      failureText: 'requests fail',
    },
    period: formatDuration(period),
  }
}

/** The most workers to simulate in a test of an outage, if a scaled-down copy of the system behaves the same. */
const MAX_WORKERS = 4
/** A system is scaled down only if more requests than this arrive within its longest timeout. */
const MAX_WAITING = 400
/** The queue capacity that stands for an unbounded queue. */
const UNBOUNDED = 10_000

/**
 * Scales the workers and the load down together, to keep a long outage within the search's budget. A backlog then
 * drains in the same time, unless a bounded queue, a retry budget or a breaker counts calls.
 */
function scaleDown(values: ChainParams): Partial<ChainParams> {
  const { arrivalRate, breaker, budget, queueRoom, rules, throttle, workers } = values
  const countsCalls = queueRoom !== UNBOUNDED || budget !== 'none' || breaker || throttle || rules !== 'own'
  const isSmall = workers <= MAX_WORKERS || (arrivalRate * longestWaitOf(values)) / SECOND <= MAX_WAITING
  if (countsCalls || isSmall) return {}
  return { workers: MAX_WORKERS, arrivalRate: Number(((arrivalRate * MAX_WORKERS) / workers).toPrecision(3)) }
}

/** The shortest timeout of a call between two services. */
const callLimitOf = (values: ChainParams): Millis => shortestTimeout({ ...values, patience: Infinity })

function calculateSlowResponse(values: ChainParams): Limit<ChainParams> | Finding<ChainParams> {
  const { callTimeout, perAttempt } = values
  const total = (perAttempt && values.totalTimeout) || Infinity
  const limit = Math.min(callTimeout, total)
  // An import gives the same value to a timeout of that length and to a missing one.
  if (limit === NO_TIMEOUT)
    return { text: `No timeout in these settings ends a call within ${formatDuration(limit)}.`, decidedBy: [] }
  const range = { safe: limit, fatal: limit }
  const attempts = perAttempt && callTimeout !== NO_TIMEOUT && values.retryTimeouts ? values.retryAttempts + 1 : 1
  if (attempts === 1)
    return {
      ...range,
      text: `The timeout is ${formatDuration(limit)}.`,
      decidedBy: [total < callTimeout ? 'totalTimeout' : 'callTimeout'],
    }
  const each = `Each of ${attempts} attempts may take ${formatDuration(callTimeout)}`
  const decidedBy = ['callTimeout', 'retryAttempts'] as const
  const longest = formatDuration(Math.min(total, attempts * callTimeout))
  const fitting = Math.ceil(total / callTimeout)
  if (fitting >= attempts)
    return {
      ...range,
      text: `${each}, so a slow call repeats its work and takes up to ${longest}, plus any backoff.`,
      decidedBy,
    }
  return {
    ...range,
    text: `${each}, but the total timeout of ${formatDuration(total)} leaves time to start only ${fitting}.`,
    decidedBy: [...decidedBy, 'totalTimeout'],
    isProblem: true,
  }
}

/** The longest response time that no timeout cuts short. */
const slowResponsePoint: BreakingPoint<ChainParams> = {
  key: 'slowResponse',
  question: 'How slow may a response be?',
  quantityPhrase: 'A response time of',
  quantity: { kind: 'setting', key: 'serviceTime' },
  typical: 5 * SECOND,
  settings: ['callTimeout', 'totalTimeout'],
  formula: {
    appliesTo: ({ rules, timeouts }) => rules === 'own' && timeouts === 'equal',
    calculate: calculateSlowResponse,
  },
  caveats: () => ['It assumes no shorter timeout elsewhere, such as the client’s or a load balancer’s.'],
  range: (values) => [callLimitOf(values) / 10, 1.5 * callLimitOf(values)],
  testRun(values) {
    const limit = callLimitOf(values)
    return {
      // A few calls that never queue, from a user who waits longer than any tested response takes.
      set: {
        arrivalRate: roundUp(SECOND / limit),
        arrivals: 'even',
        serviceDistribution: 'constant',
        workers: Math.max(values.workers, 50),
        ownWork: 0,
        patience: 2 * limit,
      },
      until: 5 * limit + SECOND,
      failure: [{ probe: 'failed', atLeast: 1 }],
      failureText: `requests exceed the timeout of ${formatDuration(limit)} and fail`,
    }
  },
}

export const breakingPoints: LabBreakingPoints<ChainParams> = {
  calm: { service: 'running', slowShare: 0, errorShare: 0, connectionErrors: 0, loss: 0, loadShape: 'steady' },
  assume: (values) => ({
    ...withoutSafeguards,
    patience: Math.max(5 * SECOND, timeoutOf(values) * (values.perAttempt ? values.retryAttempts + 1 : 1)),
    serviceTime: Math.min(500, roundDown(shortestTimeout(values) / 4)),
    arrivalRate: roundDown(Math.min(50, serviceCapacity(values) / 2)),
  }),
  sizeForLoad: ({ arrivalRate, serviceTime }) => ({ workers: Math.max(WORKERS, workersFor(arrivalRate, serviceTime)) }),
  unstated: [
    'timeouts',
    'arrivals',
    'serviceDistribution',
    'patience',
    'depth',
    'wider',
    'holdsWorker',
    'order',
    'retriesAt',
  ],
  points: [
    {
      key: 'outage',
      assumesDependency: true,
      question: 'How long may the backend be down?',
      quantityPhrase: 'An outage of',
      quantity: { kind: 'length', act: 'stop' },
      typical: MINUTE,
      settings,
      circumstances: ['arrivalRate', 'serviceTime', 'workers', 'breaker'],
      needs: () => ['arrivalRate', 'serviceTime', 'workers'],
      whatIf,
      caveats: (values, held) => [
        ...caveats(values, held),
        'workers' in scaleDown(values) && `The test runs have ${MAX_WORKERS} workers, at the same utilization.`,
      ],
      whyNot: (values) => (values.arrivalRate > 0 ? whyNot(values) : 'There are no requests to recover.'),
      range: (values) => [SECOND / 2, Math.max(5 * MINUTE, 10 * longestWaitOf(values))],
      testRun(values, length, phase) {
        const { period, ...testRun } = recoverFrom(length, values, phase)
        return {
          ...testRun,
          set: scaleDown(values),
          failureText: `requests still fail ${period} after the backend is back`,
        }
      },
    },
    {
      key: 'load',
      assumesDependency: true,
      question: 'At how high a load does it recover?',
      quantityPhrase: 'Within the backend’s capacity, a load of',
      quantity: { kind: 'setting', key: 'arrivalRate' },
      typical: 5,
      settings,
      circumstances: ['serviceTime', 'workers', 'breaker'],
      needs: () => ['serviceTime', 'workers'],
      whatIf,
      whyNot,
      caveats,
      // The range ends at the backend's capacity: above it, a few successes in a row would be mistaken for a recovery.
      range: (values) => [serviceCapacity(values) / 10, serviceCapacity(values)],
      testRun(values, _, phase) {
        const length = 2 * longestWaitOf(values)
        const { period, ...testRun } = recoverFrom(length, values, phase)
        return {
          ...testRun,
          failureText: `requests still fail ${period} after an outage of ${formatDuration(length)}`,
          control: { ...testRun.control, keepsLoad: true, failureText: 'requests fail even without an outage' },
        }
      },
    },
    slowResponsePoint,
  ],
}
