import type { Millis } from '../../base/units.ts'
import type { CodeObject } from '../../contract/design/code-slot.ts'
import type { SimContext } from '../../sim/model.ts'
import type { Execution } from '../interpreter.ts'
import type { CodeBinding, CodeEvent, EventDetail } from './binding.ts'
import { findPath } from './diagram.ts'
import { type CodeRunState, guardCode, prepareInstance } from './instance.ts'

type CodeExecution = Execution & { finish(next?: Millis): void }

/** Passes one event of a slot to a binding, and applies what it reports to the execution. */
export class CodeDispatch<World, Values> implements CodeEvent<World, Values> {
  readonly world: World
  readonly params: Values
  readonly now: Millis
  readonly member: number
  readonly detail: EventDetail
  readonly memory: Record<string, number>
  readonly #binding: CodeBinding<World, Values>
  readonly #run: CodeRunState
  readonly #execution: CodeExecution
  readonly #ctx: SimContext<Values, unknown, never>
  readonly #instance: number
  #object: CodeObject | undefined

  constructor(
    binding: CodeBinding<World, Values>,
    run: CodeRunState,
    execution: CodeExecution,
    ctx: SimContext<Values, unknown, never>,
    detail: EventDetail = {},
  ) {
    this.world = execution.world as World
    this.params = ctx.params
    this.now = ctx.now
    this.member = execution.member
    this.detail = detail
    this.memory = run.memory
    this.#binding = binding
    this.#run = run
    this.#execution = execution
    this.#ctx = ctx
    this.#instance = binding.isShared ? 0 : execution.member
  }

  /**
   * Runs a handler. If the code fails, the event ends with the default decision and the run halts. `constructs` also
   * creates an instance that the handler does not use, so that an error in the source is reported at the start.
   */
  handle(handler: ((event: CodeEvent<World, Values>) => void) | undefined, constructs = false): void {
    if (this.#run.failure !== '') return
    const { design, instance } = this.#execution
    guardCode(this.#run, this.#ctx, () => {
      if (constructs || this.#instance in this.#run.configs) this.#object = this.#prepareObject()
      handler?.(this)
    })
    this.#execution.decidedIn = instance.state
    if (design.flowchart) instance.state = design.initial
  }

  get object(): CodeObject {
    this.#object ??= this.#prepareObject()
    return this.#object
  }

  get state(): string {
    return this.#execution.design.states[this.#execution.instance.state]!.name
  }

  decide(answer: string, amount = 0): void {
    this.#execution.answer = answer
    this.#execution.amount = amount
  }

  enter(state: string): void {
    const execution = this.#execution
    const { design, instance } = execution
    const target = design.states.findIndex(({ name }) => name === state)
    if (target < 0) throw new Error(`The diagram of ${this.#binding.className} has no state ${state}`)
    for (const arrow of findPath(design, instance.state, target)) {
      execution.steps = 1
      execution.onTransition(arrow)
      this.#arrive(arrow.to!)
    }
    if (instance.state !== target) this.#arrive(target)
  }

  wakeAt(time: Millis): void {
    if (time > this.now) this.#execution.finish(time)
  }

  #arrive(state: number): void {
    const { instance } = this.#execution
    instance.state = state
    instance.since = this.now
    instance.innerSince = this.now
    this.#execution.steps = 1
    this.#execution.entered()
  }

  #prepareObject(): CodeObject {
    return prepareInstance(this.#run, this.#ctx, {
      className: this.#binding.className,
      instance: this.#instance,
      config: this.#binding.config(this.params, this.world),
      onStateLost: () => this.#binding.onStateLost?.(this),
    })
  }
}
