import type { Millis } from '../base/units.ts'
import type { Blame, Cause } from '../contract/account.ts'
import { isCalm } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Budget } from '../sim/budget.ts'
import type { Intervention } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'
import { type ActHistory, type ControlUses, groupByControl } from './act-history.ts'
import { type Effect, type EffectSample, sampleEffect } from './effect.ts'

/** All replays for one question share about this many events, which keeps the answer within a second. */
const MAX_EVENTS = 160_000
/** A run of at most this many events is replayed whole, however many replays it needs. */
const SHORT_RUN = 20_000
/** Only this many of the most recently used controls, and of an account's causes, are tested. */
const MAX_CONTROLS = 5
const MAX_CAUSES = 3

/**
 * Any change reshuffles chance events, so an effect is judged by its amount over a period. In seconds of playback, the
 * period begins `recent` before the effect, and a second one `past` before it. Both end `ahead` after it.
 */
const PERIOD = { past: 60, recent: 3, ahead: 6, step: 0.25 }
/** The share of an effect that may remain in the recent period, and in the longer one, which can hold other incidents. */
const MAX_REMAINING = { recent: 0.5, past: 0.7 }
/** A condition is steady if it shows in this share of the recent period's samples. */
const STEADY = 0.8
/** An occurrence is frequent or not with the load, so an action is necessary for it only if at most this share remains. */
const MAX_REMAINING_PARTS = 0.15

type AnySimulation = Simulation<unknown, unknown, unknown>
type AnyIntervention = Intervention<unknown, unknown>

/** The run that a question is about. */
export interface Inspected {
  readonly lab: AnyLab
  readonly run: Timeline<unknown, unknown, unknown>
  readonly history: ActHistory
  readonly budget: Budget
}

/** What a replay leaves out: some acts, by index, and the changes of some settings, which keep these values. */
interface Removal {
  readonly acts: readonly number[]
  readonly held?: ParamValues
}

/** What becomes of an effect in a replay. A weaker one is still reported, but occurs at most half as often. */
interface Fate {
  readonly kind: 'gone' | 'weaker' | 'remains'
  /** Whether the caption's condition goes, and not only the event that illustrates it. */
  readonly isConditionGone?: boolean
  /** The share that remains. */
  readonly share: number
}

const REMAINS: Fate = { kind: 'remains', share: 1 }

/** Replays one run without some of its acts or settings. Acts after the effect are left out of every replay. */
class Replays {
  readonly #inspected: Inspected
  readonly #effect: Effect
  readonly #second: Millis
  /** How many events one replay may go back. */
  readonly #reach: number
  #actual: readonly EffectSample[] = []

  constructor(inspected: Inspected, effect: Effect, reach: number) {
    this.#inspected = inspected
    this.#effect = effect
    this.#reach = reach
    this.#second = 1000 * playSpeedOf(inspected.lab)
  }

  /** Whether an act is too early to be replayed. */
  isBeyondReach(act: number): boolean {
    return this.#inspected.history.events[act]! <= this.#effect.position.event - this.#reach
  }

  /** Measures the effect in the run as it was, from the start of the earliest of these replays. */
  *measureActual(removals: readonly Removal[]): Generator<number, void> {
    const { budget, lab } = this.#inspected
    const { event, time } = this.#effect.position
    const copy = yield* this.#copyAt(Math.min(...removals.map((removal) => this.#findStart(removal))), { acts: [] })
    const first = Math.max(copy.now, time - PERIOD.past * this.#second)
    const step = PERIOD.step * this.#second
    const before = Math.floor((time - first) / step)
    const grid = Array.from({ length: before + 1 + PERIOD.ahead / PERIOD.step }, (_, n) => time + (n - before) * step)
    // The first sample precedes the events of its own instant, which can include the effect.
    const start = first === copy.now ? [this.#readStart(copy)] : []
    const samples = yield* sampleEffect(lab, copy, this.#effect, grid, event + this.#reach / 2, budget)
    this.#actual = [...start, ...samples]
  }

  *findFate(removal: Removal): Generator<number, Fate> {
    const { budget, lab } = this.#inspected
    const { caption, part, position } = this.#effect
    const copy = yield* this.#copyAt(this.#findStart(removal), removal)
    if (this.#actual.length === 0) return REMAINS
    // Both runs are the same up to the replay's start, so they share the sample before it.
    const shared = this.#actual.findLastIndex(({ time }, index) => index === 0 || time < copy.now)
    const isLater = this.#actual[shared]!.time > copy.now
    const actual = this.#actual.slice(shared)
    const times = actual.slice(isLater ? 0 : 1).map(({ time }) => time)
    const samples = yield* sampleEffect(lab, copy, this.#effect, times, position.event + 2 * this.#reach, budget)
    // A replay that does not reach the effect proves nothing.
    if ((samples.at(-1)?.time ?? -1) < position.time) return REMAINS
    const replayed = isLater ? samples : [{ ...actual[0]!, captions: 0 }, ...samples]
    const since = position.time - PERIOD.recent * this.#second
    const recent = actual.findLastIndex(({ time }, index) => index === 0 || time < since)
    const asked = actual.findIndex(({ time }) => time >= position.time)
    const last = replayed.length - 1
    const shareOf = (amount: 'captions' | 'parts'): number => {
      const between = (from: number, to: number): number =>
        (replayed[to]![amount] - replayed[from]![amount]) / (actual[to]![amount] - actual[from]![amount])
      // Only an effect that comes and goes can be absent by chance.
      const isSteady =
        amount === 'captions' && actual[last]!.captions - actual[recent]!.captions >= STEADY * (last - recent)
      // An action that only prolongs the effect beyond the question has not caused it.
      return isSteady || between(0, last) <= MAX_REMAINING.past
        ? Math.max(between(recent, last), between(recent, asked))
        : 1
    }
    const captions = shareOf('captions')
    const parts = shareOf('parts')
    const share = Math.min(...[captions, parts, 1].filter(Number.isFinite))
    if (captions <= MAX_REMAINING.recent || parts <= MAX_REMAINING_PARTS)
      return { kind: 'gone', share, isConditionGone: captions <= MAX_REMAINING.recent }
    const tone = lab.partRegistry.texts[part ?? -1]?.tone
    const isHarm = caption?.kind === undefined ? tone !== undefined && tone !== 'fine' : !isCalm(caption)
    return isHarm && parts <= MAX_REMAINING.recent ? { kind: 'weaker', share } : REMAINS
  }

  #readStart({ now, tally }: AnySimulation): EffectSample {
    return { time: now, captions: 0, parts: tally.counts[this.#effect.part ?? -1] ?? 0 }
  }

  /** The event after which a replay departs from the run. */
  #findStart({ acts, held = {} }: Removal): number {
    const first =
      Object.keys(held).length > 0 ? 1 : Math.min(...acts.map((act) => this.#inspected.history.events[act]!))
    return Math.max(0, first - 1, this.#effect.position.event - this.#reach)
  }

  *#copyAt(event: number, removal: Removal): Generator<number, AnySimulation> {
    const copy = this.#inspected.run.replay(event)
    while (copy.advance({ time: Infinity, event }, this.#inspected.budget) === 'behind') yield 0
    copy.plan(this.#planWithout(removal, copy))
    return copy
  }

  /** A setting that was changed too early to be replayed returns to its first value where the replay begins. */
  #planWithout({ acts: without, held }: Removal, { acted, now }: AnySimulation): readonly AnyIntervention[] {
    const { history, run } = this.#inspected
    const changed = without.filter((index) => index < acted).flatMap((index) => Object.keys(run.acts[index]!.set ?? {}))
    const set = { ...Object.fromEntries(changed.map((name) => [name, history.params[name]])), ...held }
    const later = run.acts
      .filter((_, index) => index >= acted && history.events[index]! <= this.#effect.position.event)
      .flatMap((act, index) => (without.includes(index + acted) ? [] : act))
      .map((act) => (act.set && held ? { ...act, set: { ...act.set, ...held } } : act))
    return [...run.acts.slice(0, acted), ...(Object.keys(set).length > 0 ? [{ at: now, set }] : []), ...later]
  }
}

/** Returns what a replay must leave out to remove these blames, or undefined if the run has none of them. */
function toRemoval({ history, run }: Inspected, blames: readonly Blame[], event: number): Removal | undefined {
  const applied = history.acts.flatMap((_, index) => (history.events[index]! <= event ? index : []))
  const acts = applied.filter((index) =>
    blames.some((blame) => 'act' in blame && blame.act === history.acts[index]!.do),
  )
  const settings = [history.params, ...applied.map((index) => run.acts[index]!.set as ParamValues | undefined)]
  const held = blames.flatMap((blame) =>
    'setting' in blame && settings.some((set) => (set?.[blame.setting] ?? blame.harmless) !== blame.harmless)
      ? [[blame.setting, blame.harmless] as const]
      : [],
  )
  return acts.length + held.length > 0 ? { acts, held: Object.fromEntries(held) } : undefined
}

/** Finds the controls without which most of the effect goes, the one with the largest share first. */
function* findCausalControls(
  replays: Replays,
  tested: readonly ControlUses[],
): Generator<number, Pick<Causes, 'controls' | 'areEachSufficient'>> {
  const fates = new Map<ControlUses, Fate>()
  for (const uses of tested) fates.set(uses, yield* replays.findFate({ acts: uses }))
  const select = (kind: Fate['kind']): readonly ControlUses[] =>
    tested.filter((uses) => fates.get(uses)!.kind === kind).sort((a, b) => fates.get(a)!.share - fates.get(b)!.share)
  const decisive = select('gone').filter((uses) => fates.get(uses)!.isConditionGone)
  if (decisive.length > 0) return { controls: decisive, areEachSufficient: false }
  if (select('gone').length > 0) return { controls: select('gone'), areEachSufficient: false }
  // More load makes any failure more frequent, so that counts only if no action is necessary.
  if (tested.length < 2 || (yield* replays.findFate({ acts: tested.flat() })).kind !== 'gone')
    return { controls: select('weaker'), areEachSufficient: false }
  // Two actions can each be enough, so that leaving out either changes little.
  const sufficient = new Map<ControlUses, number>()
  for (const uses of tested) {
    const others = tested.filter((other) => other !== uses)
    const alone = others.length === 1 ? fates.get(others[0]!)! : yield* replays.findFate({ acts: others.flat() })
    if (alone.kind !== 'gone') sufficient.set(uses, alone.share)
  }
  const controls = [...sufficient.keys()].sort((a, b) => sufficient.get(b)! - sufficient.get(a)!)
  return { controls, areEachSufficient: true }
}

/** What replays have confirmed about an effect. */
export interface Causes {
  readonly controls: readonly ControlUses[]
  /** Whether the effect goes only if all of the controls are left out together. */
  readonly areEachSufficient: boolean
  /** The first of the account's causes that passed. */
  readonly cause: Cause | undefined
  /** True if nothing was found, but an act lies before the part of the run that could be replayed. */
  readonly isTooFarBack: boolean
}

/** Tests the user's actions and an account's causes, by replaying the run without each. */
export function* testCauses(
  inspected: Inspected,
  effect: Effect,
  candidates: readonly Cause[],
): Generator<number, Causes> {
  const all = groupByControl(inspected.history, effect.position.event)
  const tested = all.slice(-MAX_CONTROLS)
  const present = candidates
    .map((cause) => ({ cause, removal: toRemoval(inspected, cause.blames, effect.position.event) }))
    .filter(({ cause, removal }) => removal || cause.blames.length === 0)
    .slice(0, MAX_CAUSES)
  const removals = [...tested.map((acts) => ({ acts })), ...present.flatMap(({ removal }) => removal ?? [])]
  const replayCount = 1 + removals.length + (tested.length > 2 ? tested.length + 1 : tested.length > 1 ? 1 : 0)
  const reach = Math.max(Math.floor(MAX_EVENTS / replayCount), effect.position.event < SHORT_RUN ? SHORT_RUN : 0)
  const replays = new Replays(inspected, effect, reach)
  if (removals.length > 0) yield* replays.measureActual(removals)
  const { controls, areEachSufficient } = yield* findCausalControls(replays, tested)
  let cause: Cause | undefined
  for (const { cause: candidate, removal } of present)
    if (!cause && (!removal || (yield* replays.findFate(removal)).kind !== 'remains')) cause = candidate
  const isUntested = all.length > tested.length || tested.some(([first]) => replays.isBeyondReach(first!))
  return { controls, areEachSufficient, cause, isTooFarBack: controls.length === 0 && !cause && isUntested }
}
