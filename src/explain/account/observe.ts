import type { Millis } from '../../base/units.ts'
import type { BeatRule, Instant, MechanismBeats, Subject, Wording } from '../../contract/beats.ts'
import { type Caption, type CaptionTone, hasKind } from '../../contract/caption.ts'
import { valuesByName } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import { playSpeedOf } from '../../contract/play.ts'
import { createRunState } from '../../experiment/run-state.ts'
import { deepCopy } from '../../sim/copy.ts'
import type { Position } from '../../sim/model.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { readCaption, readCondition } from '../caption.ts'
import type { Inspected } from '../replays.ts'
import { copyAt } from '../transition-search.ts'
import type { Beat } from '../types.ts'
import { type Gesture, selectDeliberate } from './gestures.ts'
import { findRow } from './rows.ts'
import type { IncidentSpan } from './span.ts'

/** How much playback passes between two readings. */
const READING_PERIOD: Millis = 200
/** Later readings are this share of the incident's age apart, so that a long one needs few of them. */
const READING_GROWTH = 1 / 300

/** The replays that leave out a gesture share this many events. */
const MAX_TESTED_EVENTS = 60_000

const TONES = { harm: 'failed', response: 'caution', recovery: 'fine' } as const

type Rule = BeatRule<Params, unknown>
type AnyInstant = Instant<Params, unknown>

type Look = AnyInstant & { readonly condition: () => Caption }

export type ToldOutcome = readonly [tone: CaptionTone, ...Wording]

/** The sentences for what can happen in an incident: a lab's own, or those derived from a design's arrows. */
export interface Narration extends Pick<MechanismBeats<Params, unknown>, 'object' | 'purpose' | 'rules'> {
  tellOutcome(run: AnyInstant, condition: () => Caption): ToldOutcome
}

/** A moment at which one of a lab's rules applied. */
export interface Sighting {
  readonly beat: Beat
  /** The rule's index. A lab declares the most important first. */
  readonly rule: number
  /** The first sighting of the rule that this one comes `after`, without which it makes no sense. */
  readonly premise?: Sighting | undefined
  readonly isDetail: boolean
  readonly isRecovery: boolean
}

/** The moments of an incident, in order. */
export interface Observations {
  readonly sightings: readonly Sighting[]
  /** How things stood at each reading. The last is at the incident's end. */
  readonly outcomes: readonly Beat[]
  /** How things stood just before the incident. */
  readonly opening?: Beat
  /** By gesture: the sightings up to the next one, in a replay without it. A gesture that was not tested has no entry. */
  readonly withoutGesture?: ReadonlyMap<Gesture, readonly Sighting[]>
  /** What the mechanism is waiting for at the end. */
  readonly purpose: Beat
}

/** Applies a lab's rules to a replay as it plays. */
class Witness {
  readonly #lab: AnyLab
  readonly #mechanism: Narration
  readonly #copy: AnySimulation
  readonly #start: Millis
  #before: unknown
  #countsBefore: ArrayLike<number>
  readonly #rulesByPart: readonly (readonly Rule[])[]
  /** The rules that have applied since the previous reading, or whose state held then. They do not apply again yet. */
  #applied = new Set<Rule>()
  /** The first sighting of the rules with each key. */
  #keys = new Map<string, Sighting>()
  #pending: (readonly [rule: Rule, part: number, numbers: readonly number[]])[] = []
  #nextReading: Millis
  readonly #opening: Beat
  readonly sightings: Sighting[] = []
  readonly outcomes: Beat[] = []

  constructor(lab: AnyLab, mechanism: Narration, copy: AnySimulation, start: Millis) {
    this.#lab = lab
    this.#mechanism = mechanism
    this.#copy = copy
    this.#start = start
    this.#nextReading = start
    this.#before = deepCopy(copy.world)
    this.#countsBefore = copy.tally.counts.slice()
    this.#rulesByPart = lab.partRegistry.names.map((_, part) =>
      mechanism.rules.filter(({ parts }) => parts?.includes(part)),
    )
    this.#opening = this.#readOutcome(this.#look(copy.now))
  }

  /** Returns a witness for another copy at the same position, which remembers what this one has seen. */
  branch(copy: AnySimulation): Witness {
    const other = new Witness(this.#lab, this.#mechanism, copy, this.#start)
    other.#before = this.#before
    other.#countsBefore = this.#countsBefore
    other.#applied = new Set(this.#applied)
    other.#keys = new Map(this.#keys)
    other.#nextReading = this.#nextReading
    return other
  }

  onPart(part: number, a: number, b: number, c: number, d: number): void {
    for (const rule of this.#rulesByPart[part]!) if (this.#isDue(rule)) this.#pending.push([rule, part, [a, b, c, d]])
  }

  handled(): void {
    if (this.#pending.length === 0) return
    const run = this.#look(this.#copy.now)
    for (const [rule, part, numbers] of this.#pending) {
      const values = valuesByName(this.#lab.partRegistry.texts[part]!, numbers, 0)
      if (this.#isDue(rule)) this.#sight(rule, run, rule.tell(run, values), part)
    }
    this.#pending = []
  }

  sampled(time: Millis): void {
    if (time < this.#nextReading) return
    this.#nextReading = time + Math.max(READING_PERIOD * playSpeedOf(this.#lab), (time - this.#start) * READING_GROWTH)
    const run = this.#look(time)
    const holding = new Set<Rule>()
    for (const rule of this.#mechanism.rules) {
      const wording = !rule.parts && this.#isEnabled(rule) && rule.tell(run, {})
      if (wording) holding.add(rule)
      if (this.#isDue(rule)) this.#sight(rule, run, wording)
    }
    this.#applied = holding
    this.outcomes.push(this.#readOutcome(run))
  }

  /** Takes the last reading, and returns all that was seen. */
  finish(): Observations {
    const run = this.#look(this.#copy.now)
    this.outcomes.push(this.#readOutcome(run))
    const purpose = this.#place(run, this.#mechanism.purpose(run), { row: 'signal' })
    return {
      sightings: this.sightings,
      outcomes: this.outcomes,
      opening: this.#opening,
      purpose: { ...purpose, role: 'response', tone: 'plain' },
    }
  }

  #isDue(rule: Rule): boolean {
    return !this.#applied.has(rule) && this.#isEnabled(rule)
  }

  #isEnabled({ after }: Rule): boolean {
    return after === undefined || this.#keys.has(after)
  }

  #sight(rule: Rule, run: AnyInstant, wording: ReturnType<Rule['tell']>, part = -1): void {
    if (!wording) return
    this.#applied.add(rule)
    const role = rule.role === 'harm' ? 'harm' : 'response'
    const placed = this.#place(run, wording, { row: role === 'harm' ? 'result' : 'response', ...rule })
    this.sightings.push({
      beat: { ...placed, role, tone: TONES[rule.role], part: this.#lab.partRegistry.names[part] },
      rule: this.#mechanism.rules.indexOf(rule),
      premise: this.#keys.get(rule.after ?? ''),
      isDetail: rule.isDetail === true,
      isRecovery: rule.role === 'recovery',
    })
    if (rule.key && !this.#keys.has(rule.key)) this.#keys.set(rule.key, this.sightings.at(-1)!)
  }

  #readOutcome(run: Look): Beat {
    const [tone, ...wording] = this.#mechanism.tellOutcome(run, run.condition)
    return { ...this.#place(run, wording, {}), role: 'outcome', tone }
  }

  #place(run: AnyInstant, [title, text, object]: Wording, subject: Subject): Omit<Beat, 'role' | 'tone'> {
    return {
      position: { time: run.now, event: this.#copy.number },
      title,
      text,
      object: object ?? subject.object ?? this.#mechanism.object,
      row: findRow(this.#lab, run.params as ParamValues, subject.row ?? 'result'),
    }
  }

  #look(now: Millis): Look {
    const state = createRunState(this.#lab, this.#copy)
    let read: Caption | undefined
    const caption = (): Caption => (read ??= readCaption(this.#lab, this.#copy, now))
    let decided: Caption | undefined
    const condition = (): Caption => (decided ??= readCondition(this.#lab, this.#copy, now))
    return {
      ...state,
      now,
      before: this.#before,
      condition,
      shows: ({ kind }) => [caption(), condition()].find((each) => hasKind(each, kind))?.figures as never,
      since: (...parts) => parts.reduce((sum, part) => sum + state.count(part) - this.#countsBefore[part]!, 0),
      follows: (key) => this.#keys.has(key),
    }
  }
}

/** Replays an incident on a copy of the run, and notes the moments at which rules apply. It yields its progress. */
export function* observeIncident(
  { budget, history, lab, run }: Inspected,
  mechanism: Narration,
  span: IncidentSpan,
  gestures: readonly Gesture[],
): Generator<number, Observations> {
  const { end, episodes, start } = span
  const firstEvent = history.events[episodes[0]?.acts[0] ?? -1] ?? Infinity
  const copy = run.replayFrom((_, event, time) => event < firstEvent && time <= start)
  while (copy.advance({ time: start, event: firstEvent - 1 }, budget) === 'behind') yield 0
  const witness = new Witness(lab, mechanism, copy, start)
  copy.observer = witness
  function* playTo(position: Position): Generator<number> {
    while (copy.advance(position, budget) === 'behind') yield (copy.now - start) / (end - start) || 0
  }
  const last = { time: end, event: run.end.event }
  const findEdge = (gesture: Gesture | undefined): Position =>
    gesture ? { time: gesture.positions[0]!.time, event: gesture.positions[0]!.event - 1 } : last
  const later = selectDeliberate(gestures).slice(1)
  // One fault and its repair leave no doubt about what caused what.
  const tested = later.every(({ kind }) => kind === 'back') ? [] : later
  const withoutGesture = new Map<Gesture, readonly Sighting[]>()
  for (const [index, gesture] of tested.entries()) {
    yield* playTo(findEdge(gesture))
    const other = yield* copyAt(run, copy.number, budget)
    other.plan(run.acts.slice(0, other.acted))
    const branch = witness.branch(other)
    other.observer = branch
    const seenBefore = witness.sightings.length
    yield* playTo(findEdge(tested[index + 1]))
    if (witness.sightings.length === seenBefore) continue
    const until = { time: copy.now, event: other.number + Math.floor(MAX_TESTED_EVENTS / tested.length) }
    while (other.advance(until, budget) === 'behind') yield (copy.now - start) / (end - start) || 0
    if (other.now >= until.time) withoutGesture.set(gesture, branch.sightings)
  }
  yield* playTo(last)
  return { ...witness.finish(), withoutGesture }
}
