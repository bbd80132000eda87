import type { Millis } from '../../../base/units.ts'
import {
  type AdaptiveThrottle,
  createThrottle,
  recordAccepted,
  tryAdmitRequest,
} from '../../../engines/adaptive-throttle.ts'
import { type Breaker, createBreaker } from '../../../engines/circuit-breaker/breaker.ts'
import { admitCall, recordCallResult } from '../../../engines/circuit-breaker/call.ts'
import { createBreakerConfig } from '../../../engines/circuit-breaker/configuration.ts'
import { libraryDefaults, neutralBreakerSettings } from '../../../engines/circuit-breaker/profile.ts'
import { propagatedDeadline, timeoutAt } from '../../../engines/deadline.ts'
import {
  acquireRetry,
  createRetryBudget,
  type RetryBudget,
  recordRequest,
  recordResult,
  retryBudgetPolicies,
} from '../../../engines/retry-budget.ts'
import { CONNECTION_ERROR, OK, type Outcome, REFUSED, RETRIED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import type { Load } from '../../../kits/load.ts'
import { type Requests, USER } from '../../../kits/requests/calls.ts'
import type { RequestEvent } from '../../../kits/requests/hooks.ts'
import type { RequestKit } from '../../../kits/requests/kit.ts'
import { type CallSettings, retryDelay, retryLimit } from '../../../kits/requests/settings.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { retryFlow } from '../diagrams/retry-flow.ts'
import { createRetryLedger, isWithinBudget } from './audit.ts'

/** Circuit breaker settings for every hop: the Hystrix defaults. */
const breakerRules = createBreakerConfig('hystrix', {
  ...neutralBreakerSettings,
  ...libraryDefaults.hystrix,
})

/** K = 2 over two minutes, as in the SRE book. */
const throttleRules = { multiplier: 2, windowTime: 120_000, windowBuckets: 60 }

/** A service's client-side state for calling the next service. */
interface ClientState {
  /** Number of outstanding downstream calls. */
  active: number
  budget: RetryBudget
  ledger: ReturnType<typeof createRetryLedger>
  readonly breaker: Breaker
  readonly throttle: AdaptiveThrottle
}

/** Extra per-call columns to pass to `createRequests`. */
export const callerColumns = {
  /** Downstream attempts made so far, followed by the attempt limit and the overall deadline. */
  tries: new Uint8Array(),
  allowed: new Uint8Array(),
  until: new Float64Array(),
  /** Budget reserved for this call's next retry. `paid` is the budget that this call cost its caller. */
  price: new Uint8Array(),
  paid: new Uint8Array(),
  /** The circuit breaker's generation when it admitted the call. */
  admitted: new Int32Array(),
  /** When an upstream caller abandoned the call, or 0. */
  orphanAt: new Float64Array(),
}

const createClientState = (rules: CallSettings, now: Millis): ClientState => ({
  active: 0,
  budget: createRetryBudget(retryBudgetPolicies[rules.budget]),
  ledger: createRetryLedger(now),
  breaker: createBreaker(breakerRules, now),
  throttle: createThrottle(throttleRules, now),
})

/** Creates the state used by `Callers`, for `count` services that each call the next. */
export const createCallers = (rules: CallSettings, count: number, now: Millis) => ({
  rules,
  clients: Array.from({ length: count }, () => createClientState(rules, now)),
  /** Invariant violations: calls beyond the attempt limit. */
  excessAttempts: 0,
  /** Invariant violations: calls with a later deadline than their caller despite propagation. */
  deadlineViolations: 0,
  /** Invariant violations: retries over budget, responses accepted after the deadline, and late cancellations. */
  budgetViolations: 0,
  lateAccepts: 0,
  lateCancellations: 0,
  changedAt: now,
})

/** The simulation state that `Callers` requires. */
export interface CallersWorld extends ReturnType<typeof createCallers> {
  readonly requests: Requests<typeof callerColumns>
}

interface Users extends Load {
  readonly patience: Millis
  readonly userRetries: number
  readonly hopTime: Millis
}

type CallersContext = SimContext<Users, RequestEvent, 'arrivals' | 'backoff' | 'throttle'>

type RetryEdge = keyof typeof retryFlow.edges

/** Decisions that take the place of the timeout and retry settings. `caller` is the row of the call being handled. */
export interface CallDecisions<World, M> {
  /** Returns the timeout of the next attempt. If it is not positive, the service gives up. */
  timeout(world: World, caller: number, ctx: M): Millis
  /** Returns the backoff before another attempt, or undefined to give up. */
  onFailure(world: World, caller: number, outcome: Outcome, ctx: M): Millis | undefined
  onSuccess(world: World, caller: number, latency: Millis, ctx: M): void
}

/** Callbacks through which a lab observes calls and retries. */
interface CallerHooks<World, M> {
  /** Returns the learner's decisions while their code runs. */
  readonly decisions: (world: World) => CallDecisions<World, M> | undefined
  /** Called just before a call is sent. */
  readonly onSend: (world: World, row: number, service: number, deadline: Millis, ctx: M) => void
  /** Called when `caller` takes an edge of `retryFlow`. */
  readonly onRetryStep: (world: World, caller: number, edge: RetryEdge, ctx: M) => void
}

/**
 * Client-side behaviour in a chain of services: timeouts, budgeted retries, hedging, circuit breakers and adaptive
 * throttling.
 */
export class Callers<World extends CallersWorld, M extends CallersContext> {
  readonly #kit: RequestKit<World, M>
  readonly #hooks: CallerHooks<World, M>

  constructor(kit: RequestKit<World, M>, hooks: CallerHooks<World, M>) {
    this.#kit = kit
    this.#hooks = hooks
  }

  /** Starts an attempt for a user or an upstream call. Call this from `RequestHooks.onRequest`. */
  startAttempt(world: World, caller: number, attempt: number, ctx: M): void {
    const decisions = this.#hooks.decisions(world)
    if (caller === USER) this.#send(world, this.#call(world, USER, attempt, ctx), 0, ctx.now + ctx.params.patience, ctx)
    else if (decisions) this.#callAsDecided(world, caller, attempt, decisions, ctx)
    else this.#callDownstream(world, caller, attempt, ctx)
  }

  #callAsDecided(world: World, caller: number, attempt: number, decisions: CallDecisions<World, M>, ctx: M): void {
    const { calls } = world.requests
    const service = calls.service[caller]!
    calls.tries[caller] = attempt
    if (attempt > 1) this.#hooks.onRetryStep(world, caller, 'waited', ctx)
    const timeout = decisions.timeout(world, caller, ctx)
    if (timeout <= 0) {
      this.#hooks.onRetryStep(world, caller, 'held', ctx)
      this.#kit.respond(world, caller, REFUSED, ctx)
      return
    }
    if (attempt > 1) this.#hooks.onRetryStep(world, caller, 'sent', ctx)
    world.clients[service]!.active += 1
    this.#send(world, this.#call(world, caller, attempt, ctx), service + 1, ctx.now + timeout, ctx)
  }

  #retryAsDecided(world: World, caller: number, outcome: Outcome, decisions: CallDecisions<World, M>, ctx: M): void {
    const pause = decisions.onFailure(world, caller, outcome, ctx)
    const path: readonly RetryEdge[] = pause === undefined ? ['counts', 'noMore'] : ['counts', 'more', 'inTime', 'paid']
    for (const edge of path) this.#hooks.onRetryStep(world, caller, edge, ctx)
    if (pause === undefined) this.#kit.respond(world, caller, outcome === REFUSED ? REFUSED : SERVER_ERROR, ctx)
    else this.#kit.scheduleRetry(world, caller, world.requests.calls.tries[caller]! + 1, pause, ctx)
  }

  #call(world: World, caller: number, attempt: number, ctx: M): number {
    const row = this.#kit.call(world, caller, attempt, ctx)
    const { calls } = world.requests
    calls.tries[row] = 0
    calls.orphanAt[row] = 0
    calls.price[row] = 0
    calls.paid[row] = caller === USER ? 0 : calls.price[caller]!
    return row
  }

  #send(world: World, row: number, service: number, deadline: Millis, ctx: M): void {
    this.#hooks.onSend(world, row, service, deadline, ctx)
    this.#kit.send(world, row, service, deadline, ctx)
  }

  /** Starts an attempt from one service to the next. */
  #callDownstream(world: World, caller: number, attempt: number, ctx: M): void {
    const { clients, requests, rules } = world
    const { calls } = requests
    // Skip the hedge timer if a failure already triggered this attempt.
    if (attempt <= calls.tries[caller]!) return
    const { now } = ctx
    const service = calls.service[caller]!
    const { breaker, budget, throttle } = clients[service]!
    const first = attempt === 1
    // Unlike a retry, a hedged request has not been charged to the budget yet.
    const isHedge = !first && calls.price[caller] === 0
    const limit = propagatedDeadline(rules, calls.deadline[caller]!)
    const timeout = timeoutAt(rules, service)
    if (first) {
      calls.allowed[caller] = maxAttempts(rules, service, clients.length)
      recordRequest(budget, retryBudgetPolicies[rules.budget], now)
      clients[service]!.ledger.requests += 1
      calls.until[caller] = Math.min(now + (rules.perAttempt ? rules.totalTimeout || Infinity : timeout), limit)
    } else if (isHedge) {
      calls.price[caller] = acquireRetry(
        budget,
        retryBudgetPolicies[rules.budget],
        false,
        clients[service]!.active,
        now,
      )
      if (calls.price[caller] === 0) return
    } else this.#hooks.onRetryStep(world, caller, 'waited', ctx)
    calls.tries[caller] = attempt
    const admission = rules.breaker ? admitCall(breaker, breakerRules, now) : 'call'
    const held = rules.throttle && !tryAdmitRequest(throttle, throttleRules, now, ctx.random.throttle.uniform())
    if (admission === 'refused' || held) {
      this.#hooks.onRetryStep(world, caller, 'held', ctx)
      // Release the breaker's permit when the throttle rejects a call that the breaker admitted.
      if (rules.breaker && admission !== 'refused')
        recordCallResult(breaker, breakerRules, breaker.generation, 'ignored', 0, now)
      releaseRetry(world, caller)
      if (calls.newest[caller]! < 0) this.#kit.respond(world, caller, REFUSED, ctx)
      return
    }
    if (!first) {
      if (!isHedge) this.#hooks.onRetryStep(world, caller, 'sent', ctx)
      if (attempt > calls.allowed[caller]!) world.excessAttempts += 1
    }
    clients[service]!.active += 1
    const row = this.#call(world, caller, attempt, ctx)
    calls.admitted[row] = breaker.generation
    calls.price[caller] = 0
    // Apply the propagated deadline again, in case propagation was enabled after the first attempt.
    const deadline = Math.min(now + timeout, calls.until[caller]!, limit)
    if (rules.passesDeadline && deadline > calls.deadline[caller]!) world.deadlineViolations += 1
    this.#send(world, row, service + 1, deadline, ctx)
    if (first && rules.hedgeAfter > 0) this.#kit.scheduleRetry(world, caller, 2, rules.hedgeAfter, ctx)
  }

  /** Records a call's outcome, then responds upstream or retries. Call this from `RequestHooks.onComplete`. */
  handleComplete(world: World, row: number, outcome: Outcome, ctx: M): void {
    const { clients, requests, rules } = world
    const { calls } = requests
    const caller = calls.caller[row]!
    const succeeded = outcome === OK
    if (succeeded && ctx.now > calls.deadline[row]!) world.lateAccepts += 1
    if (outcome === TIMEOUT && rules.cancels) this.#kit.cancel(world, row, ctx)
    if (caller === USER) {
      const attempt = calls.attempt[row]!
      if (!succeeded && attempt <= ctx.params.userRetries)
        this.#kit.scheduleRetry(world, USER, attempt + 1, retryDelay(rules, attempt, ctx.random.backoff.uniform()), ctx)
      return
    }
    const client = clients[calls.service[caller]!]!
    const { breaker, budget, throttle } = client
    client.active -= 1
    if (succeeded) client.ledger.successes += 1
    // A timeout shared by all attempts is gRPC's DEADLINE_EXCEEDED, which is never retryable. An attempt that was sent
    // before the settings changed can still have a timeout of its own.
    const hasOwnTimeout = rules.perAttempt || calls.deadline[row]! < calls.until[caller]!
    const retryable = matchesRetryPolicy(rules, outcome) && (hasOwnTimeout || outcome !== TIMEOUT)
    recordResult(budget, retryBudgetPolicies[rules.budget], succeeded, calls.paid[row]!, retryable)
    if (rules.breaker) {
      const took = ctx.now - calls.sentAt[row]!
      recordCallResult(breaker, breakerRules, calls.admitted[row]!, succeeded ? 'success' : 'failure', took, ctx.now)
    }
    if (rules.throttle && succeeded) recordAccepted(throttle, throttleRules, ctx.now)
    const decisions = this.#hooks.decisions(world)
    if (succeeded) {
      decisions?.onSuccess(world, caller, ctx.now - calls.sentAt[row]!, ctx)
      if (rules.cancels)
        for (let other = calls.newest[caller]!; other >= 0; other = calls.older[other]!)
          this.#kit.cancel(world, other, ctx)
      this.#kit.respond(world, caller, OK, ctx)
    } else if (decisions) this.#retryAsDecided(world, caller, outcome, decisions, ctx)
    else this.#handleFailure(world, caller, outcome, ctx)
  }

  /** Retries a failed attempt if allowed, and otherwise returns the failure upstream. */
  #handleFailure(world: World, caller: number, outcome: Outcome, ctx: M): void {
    const { calls } = world.requests
    this.#hooks.onRetryStep(world, caller, 'counts', ctx)
    const pause =
      world.rules.hedgeAfter > 0 ? 0 : retryDelay(world.rules, calls.tries[caller]!, ctx.random.backoff.uniform())
    const isFinal = outcome === RETRIED || !matchesRetryPolicy(world.rules, outcome)
    const end = isFinal ? 'noMore' : this.#tryReserveRetry(world, caller, outcome === TIMEOUT, pause, ctx)
    if (end === undefined) {
      this.#hooks.onRetryStep(world, caller, 'paid', ctx)
      this.#kit.scheduleRetry(world, caller, calls.tries[caller]! + 1, pause, ctx)
      return
    }
    this.#hooks.onRetryStep(world, caller, end, ctx)
    // A hedged request is still in flight and may succeed.
    if (calls.newest[caller]! >= 0) return
    const { retriesAt, retryAttempts } = world.rules
    const message =
      retriesAt === 'nearest' && retryAttempts > 0 ? RETRIED : outcome === REFUSED ? REFUSED : SERVER_ERROR
    this.#kit.respond(world, caller, message, ctx)
  }

  /** Charges a retry to the budget and returns undefined, or returns the `retryFlow` edge that explains the denial. */
  #tryReserveRetry(world: World, caller: number, afterTimeout: boolean, pause: Millis, ctx: M): RetryEdge | undefined {
    const { clients, rules } = world
    const { calls } = world.requests
    const service = calls.service[caller]!
    calls.allowed[caller] = maxAttempts(rules, service, clients.length)
    if (calls.tries[caller]! >= calls.allowed[caller]!) return 'noMore'
    this.#hooks.onRetryStep(world, caller, 'more', ctx)
    if (ctx.now + pause >= calls.until[caller]!) return 'tooLate'
    this.#hooks.onRetryStep(world, caller, 'inTime', ctx)
    const { active, budget, ledger } = clients[service]!
    releaseRetry(world, caller)
    calls.price[caller] = acquireRetry(budget, retryBudgetPolicies[rules.budget], afterTimeout, active, ctx.now)
    if (calls.price[caller] === 0) return 'spent'
    ledger.retries += 1
    if (!isWithinBudget(ledger, retryBudgetPolicies[rules.budget], budget.retrying, active, ctx.now))
      world.budgetViolations += 1
    return undefined
  }

  /** Records when a call was abandoned. Call this from `RequestHooks.onOrphan`. */
  handleOrphan(world: World, row: number, now: Millis): void {
    world.requests.calls.orphanAt[row] = now
  }

  /**
   * Releases the budget and breaker permits of a call's outstanding attempts. Call this from `RequestHooks.onLeave`.
   */
  handleLeave(world: World, row: number, { now, params }: M): void {
    const { calls } = world.requests
    const service = calls.service[row]!
    const since = calls.orphanAt[row]!
    const lingers = Math.round(now - since) > (service + 1) * params.hopTime
    if (world.rules.cancels && since > world.changedAt && lingers) world.lateCancellations += 1
    releaseRetry(world, row)
    for (let child = calls.newest[row]!; child >= 0; child = calls.older[child]!) {
      const client = world.clients[service]!
      client.active -= 1
      if (calls.paid[child]! > 0) client.budget.retrying -= 1
      if (world.rules.breaker) recordCallResult(client.breaker, breakerRules, calls.admitted[child]!, 'ignored', 0, now)
    }
  }

  /** Applies changed settings. Switching the budget policy starts with a full budget. */
  reconfigure(world: World, rules: CallSettings, now: Millis): void {
    if (rules.budget !== world.rules.budget) {
      for (const client of world.clients) {
        client.budget = { ...createRetryBudget(retryBudgetPolicies[rules.budget]), retrying: client.budget.retrying }
        client.ledger = createRetryLedger(now)
      }
    }
    world.rules = rules
    world.changedAt = now
  }
}

function matchesRetryPolicy(rules: CallSettings, outcome: Outcome): boolean {
  if (outcome === TIMEOUT) return rules.retryTimeouts
  if (outcome === CONNECTION_ERROR) return rules.retryConnect ?? rules.retryErrors
  return outcome === REFUSED ? rules.retryRejections : rules.retryErrors
}

/** Returns the attempt limit per call. A hedged request counts as the first retry. */
const maxAttempts = (rules: CallSettings, service: number, callers: number): number =>
  1 + Math.max(rules.hedgeAfter > 0 ? 1 : 0, retryLimit(rules, service, callers))

/** Releases the reservation for a retry that will not be sent. */
function releaseRetry({ clients, requests: { calls } }: CallersWorld, caller: number): void {
  if (calls.price[caller]! > 0) clients[calls.service[caller]!]!.budget.retrying -= 1
  calls.price[caller] = 0
}
