import type { Millis } from '../../base/units.ts'
import type { Handlers } from '../events.ts'
import { OK } from '../faults.ts'
import { type Load, nextArrival } from '../load.ts'
import { MAX_PENDING_RETRIES } from '../retries.ts'
import { CallKit } from './call-kit.ts'
import { FINISHED, nextCallNumber, type Requests, USER } from './calls.ts'
import type { RequestContext, RequestEvent, RequestHooks } from './hooks.ts'

const loadNames = [
  'arrivalRate',
  'loadShape',
  'peakFactor',
  'peakPeriod',
  'peakShare',
  'arrivals',
  'simultaneous',
] as const

/**
 * Adds open-loop users and retry timers to `CallKit`. When a user arrives or a retry is due, `onRequest` creates a call
 * and sends it.
 */
export class RequestKit<World extends { readonly requests: Requests }, M extends RequestContext> extends CallKit<
  World,
  M
> {
  readonly #hooks: RequestHooks<World, M>
  /** Spread these into the model's event handlers. */
  readonly handlers: Handlers<World, RequestEvent, M>

  constructor(hooks: RequestHooks<World, M>) {
    super(hooks)
    this.#hooks = hooks
    this.handlers = {
      arrive: (world, { call, generation }, ctx) => this.#handleArrival(world, call, generation, ctx),
      ...this.callHandlers,
      again: (world, { row, generation, attempt }, ctx) => this.#handleRetry(world, row, generation, attempt, ctx),
    }
  }

  /** Schedules the next user arrival. */
  start(world: World, ctx: M): void {
    const due = nextArrival(ctx.params, ctx.now, ctx.random.arrivals)
    if (due === Infinity) return
    const call = nextCallNumber(world.requests)
    ctx.at(due, { type: 'arrive', call, row: USER, generation: world.requests.generation, attempt: 1, outcome: OK })
  }

  #handleArrival(world: World, call: number, generation: number, ctx: M): void {
    if (generation !== world.requests.generation) return
    this.start(world, ctx)
    world.requests.reservedNumber = call
    for (let left = ctx.params.simultaneous ?? 1; left > 0; left -= 1) this.#hooks.onRequest(world, USER, 1, ctx)
  }

  /** Applies changed parameters: starts any new workers and reschedules arrivals if the load changed. */
  reconfigure(world: World, before: Load, ctx: M): void {
    const { requests } = world
    for (let service = 0; service < requests.services.busy.length; service += 1) this.serve(world, service, ctx)
    if (loadNames.every((name) => ctx.params[name] === before[name])) return
    requests.generation += 1
    this.start(world, ctx)
  }

  /**
   * Schedules another attempt after `wait`, unless the calling request has finished by then. User retries are dropped
   * once `MAX_RETURNING` are pending. `after` is the number of the user's failed call.
   */
  scheduleRetry(world: World, caller: number, attempt: number, wait: Millis, ctx: M, after = 0): void {
    const { requests } = world
    const { calls } = requests
    if (caller === USER) {
      if (requests.pendingRetries >= MAX_PENDING_RETRIES) return
      requests.pendingRetries += 1
    }
    const [call, generation] = caller === USER ? [after, 0] : [calls.number[caller]!, calls.generation[caller]!]
    ctx.after(wait, { type: 'again', call, row: caller, generation, attempt, outcome: OK })
  }

  #handleRetry(world: World, caller: number, generation: number, attempt: number, ctx: M): void {
    const { calls } = world.requests
    if (caller === USER) world.requests.pendingRetries -= 1
    else if (calls.generation[caller] !== generation || calls.phase[caller] === FINISHED) return
    this.#hooks.onRequest(world, caller, attempt, ctx)
  }
}
