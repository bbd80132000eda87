import type { Millis } from '../../base/units.ts'
import {
  type CodeConfig,
  CodeError,
  type CodeObject,
  type CodeValue,
  returns,
} from '../../contract/design/code-slot.ts'
import type { SettingChange } from '../../contract/design/design-slot.ts'
import type { SimContext } from '../../sim/model.ts'
import type { Execution } from '../interpreter.ts'
import type { CodeBinding, CodeEvent, EventDetail } from './binding.ts'
import { findPath } from './diagram.ts'
import { getSandbox } from './loader.ts'
import type { Program, ProgramImage } from './program.ts'

/** The random stream that seeds `Math.random`. */
export const CODE_STREAM = 'code'

/** Simulation state of running code. The interpreter's memory is kept outside the world; see `saveProgram`. */
export interface CodeRunState {
  readonly source: string
  readonly seed: number
  /** The settings that each instance has, by its number. */
  readonly configs: Record<number, CodeConfig>
  readonly memory: Record<string, number>
  /** Why the code was stopped. Empty while it runs. */
  failure: string
  /** The latest change of a mechanism setting. */
  change?: SettingChange
}

const DEFAULT_NOTE = ' The lab finished this event with its default decision.'

const programs = new WeakMap<CodeRunState, Program>()

/** Returns the interpreter's state for a checkpoint. */
export const saveProgram = (state: CodeRunState): ProgramImage | undefined => programs.get(state)?.save()

/** Gives a copy of the simulation state its own program, which continues from a checkpoint. */
export function restoreProgram(state: CodeRunState, className: string, image: ProgramImage | undefined): void {
  if (image) programs.set(state, getSandbox().createProgram(className, image))
}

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
    try {
      if (constructs || this.#instance in this.#run.configs) this.#object = this.#prepareObject()
      handler?.(this)
    } catch (error) {
      if (!(error instanceof CodeError)) throw error
      const hasStarted = Object.keys(this.#run.configs).length > 0
      this.#run.failure = `Your code stopped the run. ${error.message}${hasStarted ? DEFAULT_NOTE : ''}`
      this.#ctx.halt?.({ message: this.#run.failure, line: error.line })
    }
    for (const text of programs.get(this.#run)?.takeLog() ?? []) this.#ctx.note?.({ kind: 'log', text })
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

  /** Loads the source, constructs the instance and applies changed settings, each only if it is due. */
  #prepareObject(): CodeObject {
    const { configs, seed, source } = this.#run
    const loaded = programs.get(this.#run)
    const program = loaded ?? getSandbox().createProgram(this.#binding.className)
    program.now = this.now
    if (!loaded) {
      programs.set(this.#run, program)
      program.load(source, seed)
    }
    const config = this.#binding.config(this.params, this.world)
    const applied = configs[this.#instance]
    const object = applied ? program.getObject(this.#instance) : program.construct(config, this.#instance)
    if (!applied || Object.keys(config).some((key) => !Object.is(config[key], applied[key]))) {
      if (applied && !object.configure(config)) this.#binding.onStateLost?.(this)
      configs[this.#instance] = { ...config }
      this.#report(applied ? 'configure' : 'constructor', [config], undefined)
    }
    return {
      ...object,
      call: (method, args, expected) =>
        this.#report(method, args, object.call(method, args, expected), { isDecision: expected !== returns.anything }),
      read: (property, expected) => this.#report(property, [], object.read(property, expected), { isProperty: true }),
    }
  }

  #report<T>(
    method: string,
    args: readonly CodeValue[],
    result: T,
    { isProperty = false, isDecision = false } = {},
  ): T {
    this.#ctx.note?.({ kind: 'call', instance: this.#instance, method, args, result, isProperty, isDecision })
    return result
  }
}
