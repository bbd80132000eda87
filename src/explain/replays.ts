import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Numbers } from '../contract/run-state.ts'
import type { Budget } from '../sim/budget.ts'
import type { Intervention, Position } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'
import { type ActHistory, countActs } from './act-history.ts'
import { type Amounts, type Effect, listFigures, OCCURRENCES, readFigures } from './effect.ts'
import { copyAt } from './transition-search.ts'

/** All replays for one question share about this many events, which keeps the answer within a second. */
const MAX_EVENTS = 200_000
/** A run of at most this many events is replayed whole, however many replays it needs. */
const SHORT_RUN = 20_000
/** Any change reshuffles chance events, so an effect is measured from this much playback before it to this much after. */
const PERIOD = { before: 3000, after: 6000 }

type AnySimulation = Simulation<unknown, unknown, unknown>
type Plan = readonly Intervention<unknown, unknown>[]

/** The run that a question is about. */
export interface Inspected {
  readonly lab: AnyLab
  readonly run: Timeline<unknown, unknown, unknown>
  readonly history: ActHistory
  readonly budget: Budget
}

/** What a replay leaves out: some acts, by index, and the changes of some settings, which keep these values. */
export interface Removal {
  readonly acts: readonly number[]
  readonly held?: ParamValues
}

/** Replays one run without some of its acts or settings. Acts after the effect are left out of every replay. */
export class Replays {
  readonly #inspected: Inspected
  readonly #effect: Effect
  /** How many events one replay may go back. */
  readonly #reach: number
  readonly #measured = new Map<string, Amounts | undefined>()
  #from: Position = { time: 0, event: 0 }
  #until: Millis = 0

  constructor(inspected: Inspected, effect: Effect, count: number) {
    this.#inspected = inspected
    this.#effect = effect
    this.#reach = Math.max(Math.floor(MAX_EVENTS / count), effect.position.event < SHORT_RUN ? SHORT_RUN : 0)
  }

  get #earliest(): number {
    return Math.max(0, this.#effect.position.event - this.#reach)
  }

  /** Whether any of these acts is too early to be replayed. */
  isBeyondReach(acts: readonly number[]): boolean {
    return Math.min(...acts) < countActs(this.#inspected.history, this.#earliest)
  }

  /** Fits the period to the events that a replay may take, and measures the run as it was. Call it first. */
  *measureActual(): Generator<number, Amounts | undefined> {
    const { budget, lab, run } = this.#inspected
    const { caption, position } = this.#effect
    const copy = yield* copyAt(run, this.#earliest, budget)
    copy.plan(this.#planWithout({ acts: [] }, copy))
    yield* this.#advance(copy, (caption?.event ?? position).time - PERIOD.before * playSpeedOf(lab))
    this.#from = copy.position
    yield* this.#advance(copy, position.time + PERIOD.after * playSpeedOf(lab), Math.floor(this.#reach / 2))
    this.#until = copy.now
    return yield* this.measure({ acts: [] })
  }

  /** Returns undefined if the replay needs too many events. */
  *measure(removal: Removal): Generator<number, Amounts | undefined> {
    const key = JSON.stringify(removal)
    if (!this.#measured.has(key)) this.#measured.set(key, yield* this.#replay(removal))
    return this.#measured.get(key)
  }

  *#replay(removal: Removal): Generator<number, Amounts | undefined> {
    const { budget, history, lab, run } = this.#inspected
    const { part = -1, position } = this.#effect
    const firstChange = removal.held ? 0 : (history.events[Math.min(...removal.acts)] ?? Infinity)
    const copy = yield* copyAt(run, Math.max(this.#earliest, Math.min(firstChange - 1, this.#from.event)), budget)
    const plan = this.#planWithout(removal, copy)
    copy.plan(plan)
    const strategy = findFinalStrategy(lab, plan)
    const read = (): Numbers => ({
      ...readFigures(lab, copy.world, { ...(copy.params as ParamValues), ...strategy }, copy.now),
      [OCCURRENCES]: copy.tally.counts[part] ?? 0,
    })
    if (this.#from.event > 0) yield* this.#advance(copy, this.#from.time)
    const start = read()
    yield* this.#advance(copy, position.time)
    const total = read()
    yield* this.#advance(copy, this.#until)
    if (copy.now < this.#until) return undefined
    return { recent: subtract(lab, total, start), around: subtract(lab, read(), start), total }
  }

  *#advance(copy: AnySimulation, time: Millis, eventsAhead = 2 * this.#reach): Generator<number, void> {
    const event = this.#effect.position.event + eventsAhead
    while (copy.advance({ time, event }, this.#inspected.budget) === 'behind') yield 0
  }

  /** A setting that was changed too early to be replayed returns to its first value where the replay begins. */
  #planWithout({ acts: without, held }: Removal, { acted, now }: AnySimulation): Plan {
    const { history, run } = this.#inspected
    const changed = without.filter((index) => index < acted).flatMap((index) => Object.keys(run.acts[index]?.set ?? {}))
    const set = { ...Object.fromEntries(changed.map((name) => [name, history.params[name]])), ...held }
    const later = run.acts
      .slice(acted, countActs(history, this.#effect.position.event))
      .filter((_, index) => !without.includes(index + acted))
      .map((act) => (act.set && held ? { ...act, set: { ...act.set, ...held } } : act))
    return [...run.acts.slice(0, acted), ...(Object.keys(set).length > 0 ? [{ at: now, set }] : []), ...later]
  }
}

/** Strategies that run side by side have their own totals, so both ends of a period must read the same one. */
function findFinalStrategy({ probes }: AnyLab, plan: Plan): ParamValues {
  const changes: ParamValues = Object.assign({}, ...plan.map(({ set }) => set))
  const selectors = Object.values(probes).map(({ selectedBy }) => selectedBy)
  return Object.fromEntries(Object.entries(changes).filter(([name]) => selectors.includes(name)))
}

/** A momentary figure does not accumulate, so it keeps its value. */
function subtract(lab: AnyLab, end: Numbers, start: Numbers): Numbers {
  const momentary = listFigures(lab).flatMap(([key, { isMomentary }]) => (isMomentary ? key : []))
  return Object.fromEntries(
    Object.entries(end).map(([key, value]) => [key, momentary.includes(key) ? value : value - (start[key] || 0)]),
  )
}
