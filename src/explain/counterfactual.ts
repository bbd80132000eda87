import type { Millis } from '../base/units.ts'
import { type Caption, hasKind, isCalm } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import type { Budget } from '../sim/budget.ts'
import type { Intervention, Position } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'
import { readCaption } from './caption.ts'

/** Only this many of the most recently used controls are tested. */
const MAX_CONTROLS = 5
/** A caption counts as absent from a replay if it has another kind at this many instants before the question. */
const CAPTION_SAMPLES = 5

type AnyTimeline = Timeline<unknown, unknown, unknown>
type AnySimulation = Simulation<unknown, unknown, unknown>
type AnyIntervention = Intervention<unknown, unknown>

/** What is to be explained: an occurrence of a part, a caption, or both. */
export interface Effect {
  /** Where the part occurred or, without one, where the caption was read. */
  readonly position: Position
  readonly part: number | undefined
  /** How often the part had occurred when the question was asked. */
  readonly count: number
  readonly caption: Caption | undefined
  /** Where the question was asked. */
  readonly asked: Position
}

/** A run's acts, with the event in which each was applied. */
export interface ActHistory {
  readonly acts: readonly PlannedAct[]
  readonly events: readonly number[]
  /** The settings before the first act. */
  readonly params: ParamValues
}

/** The indices of all uses of one slider or button, in order. */
export type ControlUses = readonly number[]

export interface Causes {
  readonly controls: readonly ControlUses[]
  /** True if none was found, but an act lies before the part of the run that could be replayed. */
  readonly isTooFarBack: boolean
}

/** What becomes of an effect in a replay. A weaker one comes later or less often. */
type Fate = 'gone' | 'weaker' | 'remains'

/** Replays one run with some of its acts left out. */
class Replays {
  readonly #lab: AnyLab
  readonly #run: AnyTimeline
  readonly #history: ActHistory
  readonly #effect: Effect
  readonly #budget: Budget
  readonly #secondOfPlayback: Millis
  /** How many events one replay may go back. */
  readonly #reach: number

  constructor(
    lab: AnyLab,
    run: AnyTimeline,
    history: ActHistory,
    effect: Effect,
    reach: number,
    second: Millis,
    budget: Budget,
  ) {
    this.#lab = lab
    this.#run = run
    this.#history = history
    this.#effect = effect
    this.#reach = reach
    this.#secondOfPlayback = second
    this.#budget = budget
  }

  /** Whether an act is too early to be replayed. */
  isBeyondReach(act: number): boolean {
    return this.#history.events[act]! <= this.#effect.asked.event - this.#reach
  }

  /**
   * What becomes of the effect without these acts. A setting that was changed too early to be replayed returns to its
   * first value where the replay begins.
   */
  *findFate(without: readonly number[]): Generator<number, Fate> {
    const { asked, count, part, position } = this.#effect
    const first = Math.min(...without)
    const start = Math.min(position.event, Math.max(this.#history.events[first]!, asked.event - this.#reach)) - 1
    const copy = this.#run.replay(start)
    while (copy.advance({ time: Infinity, event: start }, this.#budget) === 'behind') yield 0
    copy.plan(this.#planWithout(without, copy))
    const limit = start + 2 * this.#reach
    const countOf = ({ tally }: AnySimulation): number => (part === undefined ? 0 : tally.counts[part]!)
    const actual = count - countOf(copy)
    const earlier = countOf(copy)
    let hasCaption = false
    for (let left = CAPTION_SAMPLES - 1; left >= 0; left -= 1) {
      const time = asked.time - left * this.#secondOfPlayback
      if (time < copy.now) continue
      while (copy.advance({ time, event: limit }, this.#budget) === 'behind') yield 0
      // A replay that cannot be completed proves nothing.
      if (copy.now < time) return 'remains'
      hasCaption ||= this.#showsCaption(copy)
    }
    // Any change reshuffles chance events, so a part that still occurs half as often has not gone.
    const isRarer = part !== undefined && 2 * (countOf(copy) - earlier) + 2 <= actual
    const isAbsent = part !== undefined && actual > 0 && countOf(copy) === earlier
    if (!isAbsent && hasCaption) return isRarer ? 'weaker' : 'remains'
    for (let later = 1; later <= CAPTION_SAMPLES; later += 1) {
      const time = asked.time + later * this.#secondOfPlayback
      while (copy.advance({ time, event: limit }, this.#budget) === 'behind') yield 0
      if (this.#showsCaption(copy) && (!isAbsent || countOf(copy) > earlier)) return 'weaker'
    }
    return 'gone'
  }

  /** One kind can report both health and trouble. True also if the question is not about a caption. */
  #showsCaption(copy: AnySimulation): boolean {
    const { caption } = this.#effect
    if (caption?.kind === undefined) return true
    const other = readCaption(this.#lab, copy)
    return caption.kind.split('+').every((kind) => hasKind(other, kind)) && (isCalm(caption) || !isCalm(other))
  }

  #planWithout(without: readonly number[], { acted, now }: AnySimulation): readonly AnyIntervention[] {
    const { acts } = this.#run
    const changed = without.filter((index) => index < acted).flatMap((index) => Object.keys(acts[index]!.set ?? {}))
    const set = Object.fromEntries(changed.map((name) => [name, this.#history.params[name]]))
    const later = acts.filter((_, index) => index >= acted && !without.includes(index))
    return [...acts.slice(0, acted), ...(changed.length > 0 ? [{ at: now, set }] : []), ...later]
  }
}

/** Groups the acts before an event by their slider or button, most recently used last. */
export function groupByControl({ acts, events }: ActHistory, event: number): readonly ControlUses[] {
  const controls = new Map<string, number[]>()
  for (const [index, act] of acts.entries()) {
    if (!(events[index]! <= event)) break
    const key = act.do ?? Object.keys(act.set ?? {}).join()
    controls.set(key, [...(controls.get(key) ?? []), index])
  }
  return [...controls.values()].sort((a, b) => a.at(-1)! - b.at(-1)!)
}

/**
 * Finds the user's actions without which an effect does not happen, by replaying the run without each. All replays
 * together go back at most `maxEvents`.
 */
export function* findCausalActs(
  lab: AnyLab,
  run: AnyTimeline,
  history: ActHistory,
  effect: Effect,
  maxEvents: number,
  secondOfPlayback: Millis,
  budget: Budget,
): Generator<number, Causes> {
  // A lasting condition can begin with an act that follows the latest event.
  const all = groupByControl(history, (effect.caption ? effect.asked : effect.position).event)
  const tested = all.slice(-MAX_CONTROLS)
  const replayCount = tested.length > 1 ? 2 * tested.length + 1 : 1
  const replays = new Replays(lab, run, history, effect, Math.floor(maxEvents / replayCount), secondOfPlayback, budget)
  const fates: Fate[] = []
  for (const uses of tested) fates.push(yield* replays.findFate(uses))
  // More load makes any failure earlier and more frequent, so that counts only if no action is necessary.
  const decisive = fates.includes('gone') ? 'gone' : 'weaker'
  const controls = tested.filter((_, index) => fates[index] === decisive)
  // Two actions can each be enough, so that leaving out either changes nothing.
  if (controls.length === 0 && tested.length > 1 && (yield* replays.findFate(tested.flat())) !== 'remains') {
    for (const uses of tested)
      if ((yield* replays.findFate(tested.filter((other) => other !== uses).flat())) === 'remains') controls.push(uses)
  }
  const isUntested = all.length > tested.length || tested.some(([first]) => replays.isBeyondReach(first!))
  return { controls, isTooFarBack: controls.length === 0 && isUntested }
}
