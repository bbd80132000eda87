import type { Millis } from '../../../base/units.ts'
import type { HasCode } from '../../../design/code/project.ts'
import { createPeers } from '../../../engines/balance.ts'
import { createLimitChain } from '../../../engines/gateway/limits.ts'
import { backendMachine } from '../../../engines/gateway/machine.ts'
import { createPassiveHealth } from '../../../engines/gateway/passive-health.ts'
import { createRetryBudget, type RetryBudgetPolicy, retryBudgetPolicies } from '../../../engines/retry-budget.ts'
import { createRequests } from '../../../kits/requests/calls.ts'
import type { RequestEvent } from '../../../kits/requests/hooks.ts'
import type { SimContext } from '../../../sim/model.ts'
import { backendValues, type GatewayParams } from '../params/index.ts'
import { createInvariantAudit } from './audit.ts'
import type { AbusiveClient, GatewayRequest, GatewayStage, TraceStep } from './request.ts'

/** Interval between the counter snapshots used to compute rates. */
export const TICK_INTERVAL: Millis = 250
/** A successful request that takes longer counts as slow. */
export const SLOW_THRESHOLD: Millis = 250
/** The error rate of legitimate requests at which an incident begins. */
export const INCIDENT_ERROR_RATE = 0.05
export const streams = [
  'arrivals',
  'callers',
  'offenders',
  'balance',
  'faults',
  'service',
  'backoff',
  'connections',
] as const

export type GatewayEvent =
  | RequestEvent
  | { readonly type: 'verified'; readonly row: number; readonly call: number }
  | { readonly type: 'offend'; readonly who: AbusiveClient; readonly generation: number }
  | { readonly type: 'tick' | 'poison' | 'newKey' | 'tracked' }

export type GatewayContext = SimContext<GatewayParams, GatewayEvent, (typeof streams)[number]>

/** A user's long-lived connection. It lasts `jitter` times the maximum connection age. */
export interface Connection {
  readonly backend: number
  readonly openedAt: Millis
  readonly jitter: number
}

const createCounts = (backends: number) => ({
  arrived: 0,
  responses: { ok: 0, denied: 0, limited: 0, failed: 0 },
  legitimateArrivals: 0,
  /** Completed legitimate requests. Of these, `failed` did not get a 200 and `slow` got it after more than 250 ms. */
  legitimate: 0,
  failed: 0,
  slow: 0,
  /** Unsuccessful requests by stage. `failedAt` counts only legitimate requests. */
  stopped: { address: 0, token: 0, scope: 0, user: 0, global: 0, balancer: 0, backend: 0 },
  failedAt: { address: 0, token: 0, scope: 0, user: 0, global: 0, balancer: 0, backend: 0 },
  /** Legitimate requests that failed at a backend, by the reason why no further attempt was made. */
  notRetried: { noBudget: 0, postSent: 0, notRetried: 0, noTries: 0, noTime: 0, nobody: 0 },
  /** Requests from abusive clients that ended unsuccessfully at each stage, and that were sent to a backend. */
  abusiveStopped: { address: 0, token: 0, scope: 0, user: 0, global: 0, balancer: 0, backend: 0 },
  abusiveForwarded: 0,
  firstAttempts: 0,
  attempts: 0,
  attemptsEnded: 0,
  sent: new Array<number>(backends).fill(0),
})

/** Totals since the run began. */
export type GatewayCounters = ReturnType<typeof createCounts>

export type NoRetryReason = keyof GatewayCounters['notRetried']

/** Returns the configured retry budget policy. */
export const getRetryBudgetPolicy = ({ budget, budgetShare }: GatewayParams): RetryBudgetPolicy =>
  budget === 'none' ? { rule: 'none' } : { ...retryBudgetPolicies[budget], ratio: budgetShare }

/** Returns the first faulty backend, or else the one that the "Break a backend" action targets. */
function firstWatched(params: GatewayParams): number {
  const faulty = backendValues(params, 'backend').findIndex((condition) => condition !== 'healthy')
  return faulty < 0 ? Math.min(2, params.backends - 1) : faulty
}

/** Why an attempt failed. A healthy backend with a queue is an `overload`, and one without is only `late`. */
export type Obstacle = Exclude<GatewayRequest['met'], 'healthy'> | 'overload' | 'late'

/** Creates an available backend. `changedBy` and `changedAt` give the event that last changed its condition. */
export const createBackend = (condition: GatewayParams['backend1']) => ({
  condition,
  state: backendMachine.initial,
  /** When it entered that state. */
  since: 0,
  crashedUntil: 0,
  changedBy: 0,
  changedAt: NaN,
  /** Why and when an attempt last failed there. */
  lastFailure: 'fails' as Obstacle,
  failedAt: NaN,
  failedAttempts: 0,
})

/** Creates an idle gateway. In the request kit, each request is a parent call and each attempt is a child call. */
export const createWorld = (params: GatewayParams) => ({
  requests: createRequests(params.backends, { guardGeneration: new Int32Array(), poison: new Uint8Array() }),
  /** Pending requests, indexed by their row in the request kit. */
  open: [] as (GatewayRequest | null)[],
  /** Recently completed requests by outcome, for the views. */
  recent: { ok: [], denied: [], limited: [], failed: [] } as Record<
    keyof GatewayCounters['responses'],
    GatewayRequest[]
  >,
  sample: [] as GatewayRequest[],
  /** The latest completed requests that reached a backend, oldest first. */
  forwarded: [] as GatewayRequest[],
  /** The latest request sent by hand: its row while it is pending, and then the request itself. */
  tracked: { row: -1, finished: null as GatewayRequest | null },
  limitChains: { before: createLimitChain(params, 'before', 0), after: createLimitChain(params, 'after', 0) },
  /** Tokens issued from `unknownKeyFrom` on are signed with a key that the gateway has not fetched. */
  verifier: { freeAt: 0, fetchedAt: 0, unknownKeyFrom: Infinity },
  peers: createPeers(backendValues(params, 'weight')),
  health: createPassiveHealth(params, 0),
  backends: backendValues(params, 'backend').map(createBackend),
  /** Number of backends in the pool. Any further entries of `backends` and `peers` have been removed. */
  poolSize: params.backends,
  /** Long-lived connections, indexed by user. */
  connections: [] as (Connection | null)[],
  /** The balancer's state for connections: `inFlight` counts the open ones. */
  connectionPeers: createPeers(backendValues(params, 'weight')),
  /** The backend highlighted in views and charts; a faulty one if there is any. */
  watched: firstWatched(params),
  budget: createRetryBudget(getRetryBudgetPolicy(params)),
  budgetRule: getRetryBudgetPolicy(params),
  abuserGenerations: { noisy: 0, forged: 0, accounts: 0, poison: 0 },
  counts: createCounts(params.backends),
  /** Counter snapshots from the last five ticks, used to compute per-second rates. */
  history: [createCounts(params.backends)],
  incident: {
    open: false,
    began: 0,
    lastFailureAt: 0,
    lasted: NaN,
    /** Where a legitimate request last failed, and why one last failed the token check. */
    stage: 'backend' as GatewayStage,
    tokenFailure: 'key' as TraceStep['result'],
  },
  /** Set once half of the last second's legitimate requests are slow, until fewer than a quarter are. */
  isSlow: false,
  audit: createInvariantAudit(),
})

export type GatewayWorld = ReturnType<typeof createWorld> & HasCode

/** Returns the backends that are currently in the pool. */
export const pooledBackends = ({ backends, poolSize }: GatewayWorld) => backends.slice(0, poolSize)

/** Returns a counter's increase during the second before the last tick. */
export const countInLastSecond = ({ history }: GatewayWorld, read: (counts: GatewayCounters) => number): number =>
  read(history.at(-1)!) - read(history[0]!)

/** Returns the error rate of legitimate requests in the last second, or NaN if none completed. */
export const recentErrorRate = (world: GatewayWorld): number =>
  countInLastSecond(world, ({ failed }) => failed) / countInLastSecond(world, ({ legitimate }) => legitimate)

/** Returns a counter's recent rate per second, also during the first second of a run. */
export const recentRate = (world: GatewayWorld, read: (counts: GatewayCounters) => number): number =>
  (1000 * countInLastSecond(world, read)) / (Math.max(1, world.history.length - 1) * TICK_INTERVAL)
