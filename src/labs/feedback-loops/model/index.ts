import { entryRow, oldest } from '../../../base/circular-log.ts'
import type { Millis } from '../../../base/units.ts'
import {
  createThrottle,
  recordAccepted,
  type ThrottleConfig,
  tryAdmitRequest,
} from '../../../engines/adaptive-throttle.ts'
import { type LimitConfig, netflixDefaults } from '../../../engines/backpressure/limit/config.ts'
import { createEstimate, updateLimit } from '../../../engines/backpressure/limit/estimate.ts'
import {
  acquireRetry,
  createRetryBudget,
  type RetryBudgetPolicy,
  recordRequest,
} from '../../../engines/retry-budget.ts'
import { CONTROL_PERIOD, createControlLoop, defineControlLoop, type EvaluateEvent } from '../../../kits/control/loop.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { OK, type Outcome, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import { nextArrival } from '../../../kits/load.ts'
import { createRequests, nextCallNumber, USER } from '../../../kits/requests/calls.ts'
import type { RequestEvent } from '../../../kits/requests/hooks.ts'
import { RequestKit } from '../../../kits/requests/kit.ts'
import { MAX_PENDING_RETRIES } from '../../../kits/retries.ts'
import { createTracking, startTracking } from '../../../kits/tracking.ts'
import type { Model, SimContext } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { FeedbackParams } from '../params.ts'
import { trackEdge } from './tracking.ts'

/** Nominal service capacity, in requests per second. */
export const NOMINAL_CAPACITY = 300
/** Limits on the capacity set by the feedback loop. */
const MIN_CAPACITY = NOMINAL_CAPACITY / 3
export const MAX_CAPACITY = NOMINAL_CAPACITY * 3
/** Time for a rejection to reach the client. */
const REJECTION_DELAY: Millis = 10
/** Health is assessed over this many evaluations (2 s), provided that enough requests arrived. */
const HEALTH_WINDOW = 4
const MIN_REQUESTS = 10

/** Adaptive throttling from Google's SRE book, chapter 21, with a shorter window. */
const throttling: ThrottleConfig = { multiplier: 2, windowTime: 10_000, windowBuckets: 10 }
const aimd = netflixDefaults('aimd')
/** The limit can double before a slow response reports it, so it backs off well before requests time out. */
export const limitOf = ({ timeout }: FeedbackParams): LimitConfig => ({ ...aimd, timeout: timeout / 5 })
/** Finagle's retry budget without the minimum retry allowance. */
const budgetOf = ({ budget }: FeedbackParams): RetryBudgetPolicy => ({
  rule: 'requests',
  ratio: budget,
  minPerSecond: 0,
  ttl: 10_000,
})

const createWorld = (now: Millis) => ({
  requests: createRequests(1, {}),
  tracking: createTracking(),
  /** Cumulative counters at each evaluation. */
  loop: createControlLoop({
    users: new Int32Array(),
    repeated: new Int32Array(),
    answered: new Int32Array(),
    held: new Int32Array(),
    failedAttempts: new Int32Array(),
    timeouts: new Int32Array(),
  }),
  throttle: createThrottle(throttling, now),
  concurrency: createEstimate(aimd, 0),
  budget: createRetryBudget({ rule: 'none' }),
  state: 'steady' as 'steady' | 'strained' | 'collapsed',
  capacity: NOMINAL_CAPACITY,
  /** Peak capacity so far. */
  peakCapacity: NOMINAL_CAPACITY,
  /** Set if capacity ever changed based on a reading newer than the configured delay. */
  early: false,
  /** Total user requests, followed by counts per outcome. Throttled requests also count as failed. */
  users: 0,
  answered: 0,
  lost: 0,
  held: 0,
  /** Total number of retries. */
  repeated: 0,
  /** Total number of failed attempts, and of the timeouts among them. */
  failedAttempts: 0,
  timeouts: 0,
  /** When the service last returned an error, and when its full queue last rejected an attempt. NaN if never. */
  erredAt: NaN,
  rejectedAt: NaN,
  /** End time of the last pause, or −1 before the first. */
  resumeAt: -1,
  collapsedAt: 0,
  /** Duration of the last collapse. NaN before the first recovery and during a collapse. */
  recovery: NaN,
})

export type FeedbackWorld = ReturnType<typeof createWorld>

/** A user-triggered pause, queue flush or load surge. */
interface UserEvent {
  readonly type: 'pauses' | 'empties' | 'surges'
  readonly lasts: Millis
}

export type FeedbackEvent = RequestEvent | EvaluateEvent | UserEvent | { readonly type: 'sendOne' }
type Streams = 'arrivals' | 'sensor' | 'callers'
type FeedbackContext = SimContext<FeedbackParams, FeedbackEvent, Streams>

const { call, condition } = partRegistry.parts

const kit: RequestKit<FeedbackWorld, FeedbackContext> = new RequestKit<FeedbackWorld, FeedbackContext>({
  onRequest: (world, _caller, attempt, ctx) => sendAttempt(world, attempt, ctx),
  networkDelay: (_, outcome) => (outcome === REFUSED ? REJECTION_DELAY : 0),
  workers: () => 1,
  queueCapacity: (_, { params }) => params.room,
  startWork: ({ resumeAt, capacity }, _, { now }) => Math.max(0, resumeAt - now) + 1000 / capacity,
  onWorkDone(world, row, ctx) {
    const fails = ctx.random.callers.bernoulli(ctx.params.errors)
    kit.respond(world, row, fails ? SERVER_ERROR : OK, ctx)
  },
  onComplete: onAttemptEnd,
})

/** Returns the number that the next attempt will have. */
function reserveNumber({ requests }: FeedbackWorld): number {
  requests.reservedNumber = nextCallNumber(requests)
  return requests.reservedNumber
}

export const countPending = ({ answered, lost, users }: FeedbackWorld): number => users - answered - lost

/** Whether the clients send a new request, which already counts as pending. */
function admit(world: FeedbackWorld, { now, params, random }: FeedbackContext): boolean {
  if (params.late === 'limit') return countPending(world) <= world.concurrency.limit
  return params.late !== 'less' || tryAdmitRequest(world.throttle, throttling, now, random.callers.uniform())
}

function sendAttempt(world: FeedbackWorld, attempt: number, ctx: FeedbackContext): void {
  const { now, params } = ctx
  if (attempt === 1) {
    world.users += 1
    recordRequest(world.budget, budgetOf(params), now)
    if (!admit(world, ctx)) {
      world.held += 1
      world.lost += 1
      ctx.recordPart(call.holds, world.requests.reservedNumber)
      trackEdge(world.tracking, world.requests.reservedNumber, 'holds', now)
      return
    }
  } else world.repeated += 1
  const row = kit.call(world, USER, attempt, ctx)
  ctx.recordPart(attempt === 1 ? call.sends : call.again, world.requests.calls.number[row]!)
  trackEdge(world.tracking, world.requests.calls.number[row]!, attempt === 1 ? 'sends' : 'again', now)
  kit.send(world, row, 0, now + params.timeout, ctx)
}

function onAttemptEnd(world: FeedbackWorld, row: number, outcome: Outcome, ctx: FeedbackContext): void {
  const { calls, pendingRetries } = world.requests
  const { now, params, random } = ctx
  const attempt = calls.attempt[row]!
  const number = calls.number[row]!
  const latency = now - calls.sentAt[row]!
  if (params.late === 'limit')
    updateLimit(world.concurrency, limitOf(params), latency, countPending(world), outcome === REFUSED, 0)
  if (outcome === OK) {
    world.answered += 1
    ctx.recordPart(call.answers, number, latency)
    trackEdge(world.tracking, number, 'answers', now)
    if (params.late === 'less') recordAccepted(world.throttle, throttling, now)
    return
  }
  world.failedAttempts += 1
  if (outcome === TIMEOUT) world.timeouts += 1
  else if (outcome === REFUSED) world.rejectedAt = now
  else world.erredAt = now
  ctx.recordPart(outcome === TIMEOUT ? call.expires : call.fails, number)
  trackEdge(world.tracking, number, outcome === TIMEOUT ? 'expires' : 'fails', now)
  const canRetry = params.late === 'again' && attempt <= params.tries && pendingRetries < MAX_PENDING_RETRIES
  if (canRetry && (params.budget === 0 || acquireRetry(world.budget, budgetOf(params), true, 0, now) > 0)) {
    const wait = params.tryAfter * 2 * random.callers.uniform()
    kit.scheduleRetry(world, USER, attempt + 1, wait, ctx, number)
  } else {
    world.lost += 1
    ctx.recordPart(call.leaves, number, attempt, Number(outcome === TIMEOUT), Number(outcome === REFUSED))
    trackEdge(world.tracking, number, 'leaves', now)
  }
}

/** Capacity set by the feedback loop for an observed backlog, in seconds of work. */
function capacityFor(seconds: number, { strength, waiting }: FeedbackParams): number {
  if (waiting === 'added') return Math.min(MAX_CAPACITY, NOMINAL_CAPACITY * (1 + strength * seconds))
  return waiting === 'taken' ? Math.max(MIN_CAPACITY, NOMINAL_CAPACITY / (1 + strength * seconds)) : NOMINAL_CAPACITY
}

/** Time needed to drain the current queue, in seconds. */
export const backlogSeconds = ({ capacity, requests: { services } }: FeedbackWorld): number =>
  services.waiting[0]! / capacity

/** Increase of a counter over the last `since` evaluations, or over the whole history if that is shorter. */
export function counterIncrease(
  { loop: { history } }: FeedbackWorld,
  counter: 'users' | 'repeated' | 'answered' | 'held' | 'failedAttempts' | 'timeouts',
  since: number,
): number {
  const last = history.total - 1
  if (last < 0) return 0
  return (
    history[counter][entryRow(history, last)]! -
    history[counter][entryRow(history, Math.max(oldest(history), last - since))]!
  )
}

/** Updates the health state from the queue length and the success rate over the last 2 s. */
function updateHealth(world: FeedbackWorld, ctx: FeedbackContext): void {
  const users = counterIncrease(world, 'users', HEALTH_WINDOW)
  const share = users < MIN_REQUESTS ? 1 : Math.min(1, counterIncrease(world, 'answered', HEALTH_WINDOW) / users)
  const work = backlogSeconds(world) * 1000
  const { now, params } = ctx
  if (world.state === 'collapsed') {
    if (share < 0.5) return
    world.state = 'strained'
    world.recovery = now - world.collapsedAt
    ctx.recordPart(condition.recovers, world.recovery)
  } else if (share < 0.5) {
    world.state = 'collapsed'
    world.collapsedAt = now
    world.recovery = NaN
    ctx.recordPart(condition.collapses, share, work)
  } else if (world.state === 'steady' && work > params.timeout / 2) {
    world.state = 'strained'
    ctx.recordPart(condition.strains, work)
  } else if (world.state === 'strained' && work <= params.timeout / 2) {
    world.state = 'steady'
    ctx.recordPart(condition.eases, work)
  }
}

const loop = defineControlLoop<FeedbackWorld, FeedbackContext>({
  sense: backlogSeconds,
  noise: () => ({ deviation: 0, correlation: 0 }),
  delay: ({ params }) => params.actsAfter / CONTROL_PERIOD,
  decide(world, at, seen, ctx) {
    const { history } = world.loop
    history.users[at] = world.users
    history.repeated[at] = world.repeated
    history.answered[at] = world.answered
    history.held[at] = world.held
    history.failedAttempts[at] = world.failedAttempts
    history.timeouts[at] = world.timeouts
    const capacity = capacityFor(history.reading[seen]!, ctx.params)
    if (capacity !== NOMINAL_CAPACITY && ctx.now - history.time[seen]! < ctx.params.actsAfter) world.early = true
    world.capacity = capacity
    world.peakCapacity = Math.max(world.peakCapacity, capacity)
    updateHealth(world, ctx)
  },
})

/** Simulates clients and one service, coupled by the client and capacity feedback loops. */
export const model: Model<FeedbackParams, FeedbackWorld, FeedbackEvent, Streams> = {
  streams: ['arrivals', 'sensor', 'callers'],
  start(ctx) {
    const world = createWorld(ctx.now)
    kit.start(world, ctx)
    loop.start(world, ctx)
    return world
  },
  handle: createDispatcher<FeedbackWorld, FeedbackEvent, FeedbackContext>({
    ...kit.handlers,
    ...loop.handlers,
    sendOne(world, _, ctx) {
      startTracking(world.tracking, reserveNumber(world), {
        at: ctx.now,
        object: 'clients',
        parts: [],
        text: 'was created',
      })
      sendAttempt(world, 1, ctx)
    },
    again(world, event, ctx) {
      if (event.call === world.tracking.id) world.tracking.id = reserveNumber(world)
      kit.handlers.again(world, event, ctx)
    },
    pauses(world, { lasts }, { now }) {
      world.resumeAt = Math.max(world.resumeAt, now + lasts)
    },
    surges(world, { lasts }, ctx) {
      sendAttempt(world, 1, ctx)
      const gap = nextArrival(ctx.params, ctx.now, ctx.random.callers) - ctx.now
      if (gap < lasts) ctx.after(gap, { type: 'surges', lasts: lasts - gap })
    },
    empties(world, _, ctx) {
      const { services } = world.requests
      // Clients are not notified, so they wait until their timeout.
      while (services.waiting[0]! > 0) kit.respond(world, services.queues.first[0]!, TIMEOUT, ctx)
    },
  }),
  changed: (world, before, ctx) => kit.reconfigure(world, before, ctx),
}
