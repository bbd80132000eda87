import type { Millis } from '../base/units.ts'
import { type AdvanceResult, BUDGET_CHECK_INTERVAL, type Budget, UNBOUNDED } from './budget.ts'
import { copyForSimulation, deepCopy, withStableShape } from './copy.ts'
import { Digest, mixWord } from './digest.ts'
import { negativeDelayError, pastEventError, unknownPartError } from './errors.ts'
import { EventQueue, type QueueSnapshot } from './event-queue.ts'
import { SampleGrid } from './grid.ts'
import { type ExceededLimit, LimitMonitor } from './limits.ts'
import type { HaltReason, Intervention, Model, ModelNote, Observer, Position, SimContext } from './model.ts'
import { namedStreams, type Random, seededStreams } from './random.ts'
import { createTally, fillTally, TALLY_COLUMNS, type Tally } from './tally.ts'

/** Number of values recorded with each occurrence of a part. */
export const VALUES_PER_PART = 4

export interface Snapshot<Params, World, Event> {
  readonly position: Position
  readonly params: Params
  readonly world: World
  readonly queue: QueueSnapshot<Event>
  readonly streams: Int32Array
  readonly tally: Float64Array
  readonly eventTimes: Int32Array
  readonly partOrder: Int32Array
  readonly acts: number
  readonly external: unknown
  readonly halted: HaltReason | undefined
}

/**
 * The inputs of a run. `parts` is the number of parts that the model can record, and `every` is the sampling period.
 */
export interface SimulationSetup<Params, World, Event, Stream extends string> {
  readonly model: Model<Params, World, Event, Stream>
  readonly params: Params
  readonly seed: number
  readonly parts: number
  readonly every?: Millis
  /** Enforces constraints between parameters. Returns the same object if nothing changes. */
  normalizeParams?(params: Params): Params
}

/**
 * A deterministic discrete-event simulation. An intervention at time t runs after all events due at or before t, so
 * the setup and the timed interventions are enough to replay a run.
 */
export class Simulation<Params, World, Event, Stream extends string = string>
  implements SimContext<Params, Event, Stream>
{
  readonly #model: Model<Params, World, Event, Stream>
  readonly #setup: SimulationSetup<Params, World, Event, Stream>
  readonly #queue = new EventQueue<Event>(() => this.#stopAtLimit('waiting'))
  readonly #limits = new LimitMonitor()
  readonly #streams: Int32Array
  readonly #eventTimes = new Digest()
  readonly #partOrder = new Digest()
  readonly #samples: SampleGrid
  readonly #tally: Tally
  readonly #rows: Float64Array
  /** The clock is stored in a typed array to avoid boxing and to expose its bits for hashing. */
  readonly #clock = new Float64Array(1)
  readonly #clockBits = new Int32Array(this.#clock.buffer)
  #acts: readonly Intervention<Params, Event>[] = []
  #acted = 0
  /** When the next intervention is due; ∞ when none is. */
  #actAt: Millis = Infinity
  #stopping = false
  number = 0
  params: Params
  world: World
  readonly random: Readonly<Record<Stream, Random>>
  observer: Observer<Event> | undefined
  derived: unknown
  isMeasuredOnly = false
  /** The resource limit that was exceeded. The run can then only continue from a snapshot. */
  excess: ExceededLimit | undefined
  /** Set if the model ended the run. `excess` is then 'halted'. */
  halted: HaltReason | undefined

  /** Starts at time 0, or from a snapshot of a run with the same setup. */
  constructor(setup: SimulationSetup<Params, World, Event, Stream>, from?: Snapshot<Params, World, Event>) {
    this.#model = setup.model
    this.#setup = setup
    this.#samples = new SampleGrid(setup.every ?? Infinity)
    this.params = withStableShape(setup.normalizeParams?.(setup.params) ?? setup.params)
    this.#streams = seededStreams(setup.seed, setup.model.streams)
    this.random = namedStreams(this.#streams, setup.model.streams)
    this.#tally = createTally(setup.parts)
    this.#rows = new Float64Array(setup.parts * TALLY_COLUMNS)
    this.world = setup.model.start(this)
    // Restoring now gives the state the same hidden classes as after a seek, so that the JIT compiles handlers only
    // once. The snapshot's own copy looks redundant, but long runs of some labs are slower without it.
    this.restore(from ?? this.snapshot())
  }

  get now(): Millis {
    return this.#clock[0] as number
  }

  /** The current part statistics. Each access updates and returns the same object. */
  get tally(): Tally {
    return fillTally(this.#tally, this.#rows)
  }

  /** How often a part has occurred. */
  countOf(part: number): number {
    return this.#rows[part * TALLY_COLUMNS] as number
  }

  get position(): Position {
    return { time: this.now, event: this.number }
  }

  /** The time of the next event or intervention, or Infinity if there is none. */
  get next(): Millis {
    return Math.min(this.#actAt, this.#queue.next)
  }

  /** The number of pending events. */
  get waiting(): number {
    return this.#queue.size
  }

  /** Replaces the interventions, which must be sorted by time. Those already applied are not repeated. */
  plan(acts: readonly Intervention<Params, Event>[]): void {
    this.#acts = acts
    this.#actAt = acts[this.#acted]?.at ?? Infinity
  }

  /** The number of interventions applied so far. */
  get acted(): number {
    return this.#acted
  }

  /** Makes `advance` return 'stopped' after the current event. Intended for observers. */
  stop(): void {
    this.#stopping = true
  }

  at(due: Millis, event: Event): void {
    const queue = this.#queue
    if (!(due >= this.now)) throw pastEventError(due, this.now)
    queue.dueToPush[0] = due
    queue.pushDue(event, this.number)
  }

  after(delay: Millis, event: Event): void {
    const queue = this.#queue
    if (!(delay >= 0)) throw negativeDelayError(delay)
    queue.dueToPush[0] = this.now + delay
    queue.pushDue(event, this.number)
  }

  withdraw(due: Millis, accepts: (event: Event) => boolean): Event | undefined {
    return this.#queue.withdraw(due, accepts)
  }

  recordPart(part: number, a = 0, b = 0, c = 0, d = 0): void {
    const rows = this.#rows
    const at = part * TALLY_COLUMNS
    const count = rows[at]
    if (count === undefined) throw unknownPartError(part)
    rows[at] = count + 1
    rows[at + 1] = this.#clock[0] as number
    rows[at + 2] = this.number
    rows[at + 3] = a
    rows[at + 4] = b
    rows[at + 5] = c
    rows[at + 6] = d
    rows[at + 7] = mixWord(rows[at + 7] as number, this.number)
    this.#partOrder.word(part)
    this.observer?.onPart?.(part, a, b, c, d)
  }

  because(number: number): void {
    this.observer?.because?.(number)
  }

  halt(reason: HaltReason): void {
    this.halted = reason
    this.#stopAtLimit('halted')
  }

  note(note: ModelNote): void {
    this.observer?.onNote?.(note)
  }

  /** Runs until `to.event` events are handled or nothing more is due at or before `to.time`, whichever comes first. */
  advance(to: Position, budget: Budget = UNBOUNDED): AdvanceResult {
    const last = this.number + budget.events
    let nextCheck = Math.ceil(this.number / BUDGET_CHECK_INTERVAL) * BUDGET_CHECK_INTERVAL
    while (this.excess === undefined) {
      // Advance idle periods in chunks: they can span millions of samples.
      const until = Math.min(to.time, this.#samples.horizon)
      const outcome = this.#runBatch(until, Math.min(to.event, last, nextCheck))
      if (outcome === 'stopped') return this.excess === undefined ? outcome : 'outgrown'
      if (outcome === 'behind' && this.number >= to.event) return 'arrived'
      if (outcome === 'arrived' && this.#advanceIdle(to, until)) return outcome
      if (this.number === nextCheck) {
        this.#checkLimits()
        nextCheck += BUDGET_CHECK_INTERVAL
      }
      if (this.number >= last || budget.expired?.()) return 'behind'
    }
    return 'outgrown'
  }

  /** Advances the clock through an idle period and returns whether the target was reached. */
  #advanceIdle(to: Position, until: Millis): boolean {
    const { next } = this
    if (until < to.time && (next === Infinity ? to.time === Infinity : this.number >= to.event && next <= to.time)) {
      return true
    }
    if (until > this.now && until < Infinity) {
      this.#sampleBefore(until)
      this.#clock[0] = until
    }
    return until === to.time
  }

  #checkLimits(): void {
    const excess = this.#limits.excess(this.now, this.number, this.world)
    if (excess !== undefined) this.#stopAtLimit(excess)
  }

  #stopAtLimit(excess: ExceededLimit): void {
    this.excess = excess
    this.#stopping = true
  }

  /**
   * Handles events up to number `end`. As a separate method it is optimised once, whereas one long loop would be
   * recompiled on each call.
   */
  #runBatch(time: Millis, end: number): AdvanceResult {
    const queue = this.#queue
    for (;;) {
      const next = queue.next
      const acting = this.#actAt < next
      const due = acting ? Math.max(this.#actAt, this.now) : next
      if (due > time || due === Infinity) return 'arrived'
      if (this.number >= end) return 'behind'
      if (this.#samples.next < due) this.#sampleBefore(due)
      this.#clock[0] = due + 0
      this.number += 1
      if (acting) this.#intervene()
      else this.#handle()
      if (this.#stopping) {
        this.#stopping = false
        return 'stopped'
      }
    }
  }

  #handle(): void {
    const event = this.#queue.pop()
    this.#eventTimes.bits(this.#clockBits)
    this.observer?.handling?.(this.number, this.now, this.#queue.cause, event)
    this.#model.handle(this.world, event, this)
    this.observer?.handled?.()
  }

  #intervene(): void {
    const act = this.#acts[this.#acted] as Intervention<Params, Event>
    this.#acted += 1
    this.#actAt = this.#acts[this.#acted]?.at ?? Infinity
    this.#eventTimes.number(-1 - this.now)
    this.observer?.handling?.(this.number, this.now, 0, act.event)
    if (act.set) {
      const before = this.params
      const set = { ...before, ...act.set }
      this.params = withStableShape(this.#setup.normalizeParams?.(set) ?? set)
      this.#model.changed?.(this.world, before, this)
    }
    if (act.event !== undefined) this.#model.handle(this.world, act.event, this)
    this.observer?.handled?.()
  }

  #sampleBefore(due: Millis): void {
    if (this.#samples.next < due && this.observer?.sampled === undefined) this.#samples.rewind(due)
    while (this.#samples.next < due) {
      this.observer?.sampled?.(this.#samples.next)
      this.#samples.pass()
    }
  }

  /** Hash of the current position and the times of all events and interventions so far. */
  eventHash(): string {
    const digest = new Digest()
    digest.state.set(this.#eventTimes.state)
    digest.number(this.now)
    digest.number(this.number)
    return digest.toString()
  }

  /** 32-bit hash of the event numbers at which a part was recorded. */
  partHash(part: number): number {
    return this.#rows[part * TALLY_COLUMNS + 7] as number
  }

  /** Hash of the history, parameters and entire world, for replay tests. It depends on internal field names. */
  stateHash(): string {
    const digest = new Digest()
    digest.list([this.eventHash(), this.#partOrder.state, this.params, this.world])
    return digest.toString()
  }

  snapshot(): Snapshot<Params, World, Event> {
    return {
      position: this.position,
      params: this.params,
      world: deepCopy(this.world),
      queue: this.#queue.snapshot(),
      streams: this.#streams.slice(),
      tally: this.#rows.slice(),
      eventTimes: this.#eventTimes.state.slice(),
      partOrder: this.#partOrder.state.slice(),
      acts: this.#acted,
      external: this.#model.external?.save(this.world),
      halted: this.halted,
    }
  }

  /** Restores a snapshot taken from a run with the same setup. */
  restore(from: Snapshot<Params, World, Event>): void {
    this.halted = from.halted
    this.excess = from.halted && 'halted'
    this.#stopping = false
    this.#clock[0] = from.position.time
    this.number = from.position.event
    this.params = from.params
    this.world = copyForSimulation(from.world)
    this.#model.external?.restore(this.world, from.external)
    this.#queue.restore(from.queue)
    this.#streams.set(from.streams)
    this.#rows.set(from.tally)
    this.#eventTimes.state.set(from.eventTimes)
    this.#partOrder.state.set(from.partOrder)
    this.#acted = from.acts
    this.#actAt = this.#acts[this.#acted]?.at ?? Infinity
    this.#samples.rewind(this.now)
  }
}

/** A run of any model: its parameters can be read by name, and its world and events are opaque. */
export type AnySimulation = Simulation<Readonly<Record<string, number | string | boolean>>, unknown, unknown>
