import type { Millis, Unit } from '../base/units.ts'
import type { DesignCause, Disagreement } from '../contract/design/design-slot.ts'
import { isCode, type Params } from '../contract/param.ts'
import type { SimContext } from '../sim/model.ts'
import { type Blame, describeLoop } from './causes.ts'
import type { CodeBinding, EventDetail } from './code/binding.ts'
import { readCode } from './code/diagram.ts'
import { type CodeRunState, createCodeRun } from './code/instance.ts'
import { CodeDispatch } from './code/run.ts'
import {
  DECISION_EVENT,
  DESIGN_LIMITS,
  type Design,
  type DesignInstance,
  type DesignRule,
  type DesignState,
  type DesignVocabulary,
  type EvalContext,
} from './design.ts'
import type { ValueScope } from './expression.ts'
import {
  createInstance,
  dispatchDesignEvent,
  type Execution,
  fireEventlessTransitions,
  fireTimeouts,
  getNextTimeout,
  startInstance,
} from './interpreter.ts'
import { memoizeByText } from './memoize.ts'
import { type ParsedDesign, parseDesign } from './parser.ts'
import { createScope } from './scope.ts'

/** Simulation state of a running design. */
export interface DesignRunState {
  readonly text: string
  /** Index of the `DIFFERS` part. The design's transitions are numbered after it. */
  readonly firstPart: number
  readonly instances: DesignInstance[]
  /** Named counters that the lab maintains only while a design runs. */
  readonly tally: Record<string, number>
  /** For the displayed instance: the event that entered its current state, and its latest decision. */
  enteredBy: number
  answer: string
  /** The first infinite loop. */
  loop?: DesignCause
  /** For any instance: the latest decision, its state and branch, and the transition that began the latest state change. */
  readonly latest: { member: number; decision: string; state: number; arrow: number; branch: number }
  readonly blamed: Blame[]
  difference?: Disagreement
  /** Set if the design is TypeScript. */
  code?: CodeRunState
}

/** A world that can run a design. `designSlot` is undefined while the built-in mechanism runs. */
export interface HasDesignSlot {
  designSlot?: DesignRunState
}

/** The timer event that a design adds to its lab's events. */
export interface DesignTimer {
  readonly type: 'designTimer'
  readonly member: number
}

type AnyContext<Values> = SimContext<Values, unknown, never>

/** Connects a lab to the design interpreter. */
export interface DesignAdapter<World, Values> extends DesignVocabulary<World, Values> {
  /** Names the subject of a decision, such as "call 88". */
  subject(number: number): string
  /** Number of instances to run. Defaults to 1. */
  members?(params: Values): number
  /** The instance that the diagram and the caption follow, if there are several. */
  readonly drawn?: { readonly member: number; readonly name: string }
  /** Called when an instance enters a top-level state. `state` is the active state or substate. */
  entered?(context: EvalContext<World, Values>, state: DesignState): void
  /** Set if a TypeScript class can take the place of a diagram. */
  readonly code?: CodeBinding<World, Values>
}

/** Increments a design counter. Does nothing if no design is running. */
export function incrementDesignCounter({ designSlot }: HasDesignSlot, name: string, by = 1): void {
  if (designSlot) designSlot.tally[name] = (designSlot.tally[name] ?? 0) + by
}

/** Returns a design counter, or 0 if it was never incremented. */
export const getDesignCounter = ({ designSlot }: HasDesignSlot, name: string): number => designSlot?.tally[name] ?? 0

/** Creates a probe for a cumulative design counter. */
export const createDesignCounterProbe = (name: string, label: string, unit: Unit = '') =>
  ({ label, unit, kind: 'count', read: (world: HasDesignSlot) => getDesignCounter(world, name) }) as const

/** An execution that records transitions for the diagram and notifies the lab's adapter. */
class LabExecution<World extends HasDesignSlot, Values> implements Execution {
  readonly design: Design
  readonly instance: DesignInstance
  readonly member: number
  readonly world: World
  readonly params: Values
  readonly now: Millis
  readonly drawn: boolean
  answer: string | undefined = undefined
  amount = 0
  decidedIn = 0
  steps = 0
  /** Index of the arrow out of a flowchart's last question before the decision, or -1. */
  branch = -1
  /** The transitions after the first, which is all that most events fire. */
  #chain: number[] | undefined
  readonly #adapter: DesignAdapter<World, Values>
  readonly #ctx: AnyContext<Values>

  constructor(driver: DesignDriver<World, Values>, world: World, ctx: AnyContext<Values>, member: number) {
    this.design = driver.getDesign(world)
    this.instance = world.designSlot!.instances[member]!
    this.member = member
    this.world = world
    this.params = ctx.params
    this.now = ctx.now
    this.drawn = member === (driver.adapter.drawn?.member ?? 0)
    this.#adapter = driver.adapter
    this.#ctx = ctx
  }

  onTransition({ compared: [a, b, c, d], from, index }: DesignRule): void {
    if (this.steps === 1) this.world.designSlot!.latest.arrow = index
    else if (this.#chain) this.#chain.push(index)
    else this.#chain = [index]
    if (this.answer === undefined && this.design.states[from]!.shape === 'question') this.branch = index
    if (!this.drawn) return
    const { enteredBy, firstPart } = this.world.designSlot!
    const part = firstPart + 1 + index
    if (this.design.flowchart) {
      this.#ctx.recordPart(part, this.instance.counts[DECISION_EVENT], a?.read(this), b?.read(this), c?.read(this))
      return
    }
    this.#ctx.recordPart(part, a?.read(this), b?.read(this), c?.read(this), d?.read(this))
    if (enteredBy > 0 && enteredBy < this.#ctx.number) this.#ctx.because(enteredBy)
  }

  entered(): void {
    if (this.drawn) this.world.designSlot!.enteredBy = this.#ctx.number
    this.#adapter.entered?.(this, this.design.states[this.instance.state]!)
  }

  /** Schedules the next timer unless one is already due at or before that time. */
  finish(next = getNextTimeout(this)): void {
    if (this.steps > DESIGN_LIMITS.steps)
      this.world.designSlot!.loop ??= {
        text: describeLoop(this.design, this.#chain ?? [], this),
        position: { time: this.now, event: this.#ctx.number },
      }
    const time = Math.max(next, this.now)
    if (time >= this.instance.timer) return
    this.instance.timer = time
    this.#ctx.at(time, { type: 'designTimer', member: this.member } satisfies DesignTimer)
  }
}

/** Runs designs for one lab. Call `decide`, `notify` and `compare` only while `world.designSlot` is set. */
export class DesignDriver<World extends HasDesignSlot, Values> {
  readonly adapter: DesignAdapter<World, Values>
  readonly scope: ValueScope
  readonly read: (text: string) => ParsedDesign
  readonly #events: readonly string[]
  readonly #defaultDecision: string

  constructor(params: Params, adapter: DesignAdapter<World, Values>) {
    this.adapter = adapter
    this.scope = createScope(adapter, params)
    this.read = memoizeByText((text) =>
      isCode(text) ? readCode(text, adapter.code?.diagram, adapter) : parseDesign(text, adapter, this.scope),
    )
    this.#events = Object.keys(adapter.events)
    this.#defaultDecision = Object.keys(adapter.answers)[0]!
  }

  getDesign(world: World): Design {
    return this.read(world.designSlot!.text).design!
  }

  /** Returns the current state of an instance. */
  getState(world: World, member = 0): DesignState {
    return this.getDesign(world).states[world.designSlot!.instances[member]!.state]!
  }

  /** Dispatches the decision event. Returns the default decision if no rule makes one. */
  decide(
    world: World,
    ctx: AnyContext<Values>,
    member = 0,
    detail?: EventDetail,
  ): { readonly answer: string; readonly amount: number } {
    const {
      answer = this.#defaultDecision,
      amount,
      branch,
      decidedIn,
      drawn,
    } = this.#dispatch(world, ctx, DECISION_EVENT, member, detail)
    world.designSlot!.latest.member = member
    world.designSlot!.latest.decision = answer
    world.designSlot!.latest.state = decidedIn
    world.designSlot!.latest.branch = branch
    if (drawn) world.designSlot!.answer = answer
    return { answer, amount }
  }

  /** Dispatches an event that needs no decision. */
  notify(world: World, ctx: AnyContext<Values>, event: string, member = 0, detail?: EventDetail): void {
    this.#dispatch(world, ctx, this.#events.indexOf(event), member, detail)
  }

  /** Compares a decision with the reference implementation's and records the first mismatch. */
  compare({ designSlot }: World, ctx: AnyContext<Values>, subject: number, yours: string, reference: string): void {
    // The default decision that follows a failure is not the code's.
    if (yours === reference || !designSlot || designSlot.difference || designSlot.code?.failure) return
    designSlot.difference = {
      time: ctx.now,
      event: ctx.number,
      subject: this.adapter.subject(subject),
      yours: this.nameAnswer(designSlot, yours),
      reference: this.nameAnswer(designSlot, reference),
      ...(designSlot.code?.change && { after: { ...designSlot.code.change } }),
    }
    ctx.recordPart(designSlot.firstPart)
  }

  /** Returns a decision in the words of the running diagram or class. */
  nameAnswer({ code }: DesignRunState, answer: string): string {
    return (code && this.adapter.code?.answerNames?.[answer]) ?? answer
  }

  /** Attributes harm to the latest decision, under a key of the slot's `causes`. Does nothing if no design is running. */
  blame({ designSlot }: World, ctx: AnyContext<Values>, cause: string): void {
    if (!designSlot) return
    const { blamed, latest } = designSlot
    const known = blamed.find(
      (blame) =>
        blame.cause === cause &&
        blame.state === latest.state &&
        blame.decision === latest.decision &&
        blame.branch === latest.branch,
    )
    if (known) known.count += 1
    else {
      const variables = [...(designSlot.instances[latest.member]?.variables ?? [])]
      blamed.push({ ...latest, cause, variables, count: 1, time: ctx.now, event: ctx.number })
    }
  }

  /** Records the `violation` part, which is numbered after the design's transitions. */
  recordViolation(world: World, ctx: AnyContext<Values>): void {
    ctx.recordPart(world.designSlot!.firstPart + 1 + this.getDesign(world).arrows.length)
  }

  /** Starts all instances. Eventless transitions fire in a separate event so that they are logged. */
  start(world: World, ctx: AnyContext<Values>, text: string, firstPart: number): void {
    world.designSlot = {
      text,
      firstPart,
      instances: [],
      tally: {},
      enteredBy: 0,
      answer: '',
      latest: {
        member: 0,
        decision: this.#defaultDecision,
        state: this.read(text).design!.initial,
        arrow: -1,
        branch: -1,
      },
      blamed: [],
    }
    if (isCode(text)) world.designSlot.code = createCodeRun(text, ctx)
    for (let member = 0; member < (this.adapter.members?.(ctx.params) ?? 1); member += 1) {
      world.designSlot.instances.push(createInstance(this.getDesign(world), ctx.now))
      const execution = new LabExecution(this, world, ctx, member)
      startInstance(execution)
      execution.finish(ctx.now)
    }
  }

  /** Fires the transitions enabled by an expired timer or a changed setting. Returns true if any fired. */
  wake(world: World, ctx: AnyContext<Values>, member: number): boolean {
    const execution = new LabExecution(this, world, ctx, member)
    if (execution.instance.timer <= ctx.now) execution.instance.timer = Infinity
    const { code } = world.designSlot!
    const binding = this.adapter.code
    if (code && binding) new CodeDispatch(binding, code, execution, ctx).handle(binding.wake, execution.drawn)
    else {
      fireTimeouts(execution)
      fireEventlessTransitions(execution)
    }
    execution.finish()
    return execution.steps > 0
  }

  #dispatch(
    world: World,
    ctx: AnyContext<Values>,
    event: number,
    member: number,
    detail?: EventDetail,
  ): LabExecution<World, Values> {
    const execution = new LabExecution(this, world, ctx, member)
    if (execution.instance.timer <= ctx.now) this.wake(world, ctx, member)
    const { code } = world.designSlot!
    const binding = this.adapter.code
    if (code && binding)
      new CodeDispatch(binding, code, execution, ctx, detail).handle(binding.on[this.#events[event]!])
    else dispatchDesignEvent(execution, event)
    execution.finish()
    return execution
  }
}
