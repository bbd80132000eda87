import type { Millis } from '../../base/units.ts'
import type { BeatRule, Instant, MechanismBeats, Standing, Subject, Wording } from '../../contract/beats.ts'
import { type Caption, hasKind, type TypedCaption } from '../../contract/caption.ts'
import { valuesByName } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Params, ParamValues } from '../../contract/param.ts'
import { playSpeedOf } from '../../contract/play.ts'
import { createRunState } from '../../experiment/run-state.ts'
import { deepCopy } from '../../sim/copy.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { readCaption, readCondition } from '../caption.ts'
import type { IncidentSpan } from '../incident-span.ts'
import type { Inspected } from '../replays.ts'
import type { Beat } from '../types.ts'
import type { Observations, Sighting } from './choose.ts'
import { commonOutcomes } from './common-outcomes.ts'
import { findRow } from './rows.ts'

// These durations are in playback time.
const READING_PERIOD: Millis = 200
const RECENT: Millis = 2000
/** A long incident is read less often, because the timeline has about 1,000 pixels. */
const MAX_READINGS = 1000

const TONES = { harm: 'failed', response: 'caution', recovery: 'fine' } as const

type Mechanism = MechanismBeats<Params, unknown>
type Rule = BeatRule<Params, unknown>
type AnyInstant = Instant<Params, unknown>

/** Applies a lab's rules to a replay as it plays. */
class Witness {
  readonly #lab: AnyLab
  readonly #mechanism: Mechanism
  readonly #copy: AnySimulation
  readonly #period: Millis
  readonly #before: unknown
  readonly #countsBefore: ArrayLike<number>
  readonly #rulesByPart: readonly (readonly Rule[])[]
  /** How many acts there had been when each rule last applied. It applies again only after an act or a recovery. */
  readonly #appliedAfter = new Map<Rule, number>()
  readonly #keys = new Set<string | undefined>()
  /** The rules without parts whose state held at the previous reading. */
  #holding: readonly Rule[] = []
  #pending: (readonly [rule: Rule, part: number, numbers: readonly number[]])[] = []
  #nextReading: Millis
  readonly sightings: Sighting[] = []
  readonly standings: Beat[] = []

  constructor(lab: AnyLab, mechanism: Mechanism, copy: AnySimulation, { end, start }: IncidentSpan) {
    this.#lab = lab
    this.#mechanism = mechanism
    this.#copy = copy
    this.#period = Math.max(READING_PERIOD * playSpeedOf(lab), (end - start) / MAX_READINGS)
    this.#nextReading = start
    this.#before = deepCopy(copy.world)
    this.#countsBefore = copy.tally.counts.slice()
    this.#rulesByPart = lab.partRegistry.names.map((_, part) =>
      mechanism.rules.filter(({ parts }) => parts?.includes(part)),
    )
  }

  onPart(part: number, a: number, b: number, c: number, d: number): void {
    for (const rule of this.#rulesByPart[part]!) if (this.#isDue(rule)) this.#pending.push([rule, part, [a, b, c, d]])
  }

  handled(): void {
    if (this.#pending.length === 0) return
    const run = this.#look(this.#copy.now)
    const known = this.sightings.length
    for (const [rule, part, numbers] of this.#pending) this.#apply(rule, run, part, numbers)
    this.#pending = []
    if (this.sightings.length > known) this.#readStanding(run)
  }

  sampled(time: Millis): void {
    if (time < this.#nextReading) return
    this.#nextReading = time + this.#period
    const run = this.#look(time)
    const states = this.#mechanism.rules.filter(({ parts }) => !parts)
    for (const rule of states) this.#apply(rule, run)
    this.#holding = states.filter((rule) => this.#isEnabled(rule) && rule.tell(run, {}))
    this.#readStanding(run)
  }

  /** Takes the last reading, and returns all that was seen. */
  finish(): Observations {
    const run = this.#look(this.#copy.now)
    this.#readStanding(run)
    const off = this.#lab.play?.off?.(run.params as never)
    const wording: Wording = off ? ['These settings turn the response off.', off.text] : this.#mechanism.purpose(run)
    const purpose: Beat = { ...this.#place(run, wording, { row: 'signal' }), role: 'response', tone: 'plain' }
    return { sightings: this.sightings, standings: this.standings, purpose }
  }

  #isDue(rule: Rule): boolean {
    return this.#appliedAfter.get(rule) !== this.#copy.acted && this.#isEnabled(rule)
  }

  #isEnabled({ after }: Rule): boolean {
    return after === undefined || this.#keys.has(after)
  }

  #apply(rule: Rule, run: AnyInstant, part = -1, numbers: readonly number[] = []): void {
    const { names, texts } = this.#lab.partRegistry
    const wording = this.#isDue(rule) && rule.tell(run, part < 0 ? {} : valuesByName(texts[part]!, numbers, 0))
    if (!wording) return
    this.#appliedAfter.set(rule, this.#copy.acted)
    this.#keys.add(rule.key)
    if (rule.role === 'recovery')
      for (const each of this.#mechanism.rules) if (each.role !== 'recovery') this.#appliedAfter.delete(each)
    const role = rule.role === 'harm' ? 'harm' : 'response'
    const placed = this.#place(run, wording, { row: role === 'harm' ? 'result' : 'response', ...rule })
    this.sightings.push({
      beat: { ...placed, role, tone: TONES[rule.role], part: names[part] },
      rank: this.#mechanism.rules.indexOf(rule),
      isOngoing: this.#holding.includes(rule),
      isDetail: rule.isDetail === true,
      isRecovery: rule.role === 'recovery',
    })
  }

  #readStanding(run: AnyInstant): void {
    const [tone, ...wording] = this.#mechanism.standing?.(run) ?? this.#tellOutcome(run)
    this.standings.push({ ...this.#place(run, wording, {}), role: 'outcome', tone })
  }

  #tellOutcome(run: AnyInstant): Standing {
    const { figures, mainKind, tone } = readCondition(this.#lab, this.#copy, run.now) as TypedCaption
    const tell = this.#mechanism.outcomes?.[mainKind] ?? commonOutcomes[mainKind]!
    return [tone, ...tell(figures as never, run)]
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

  #look(now: Millis): AnyInstant {
    const state = createRunState(this.#lab, this.#copy)
    let read: Caption | undefined
    const caption = (): Caption => (read ??= readCaption(this.#lab, this.#copy, now))
    let decided: Caption | undefined
    const condition = (): Caption => (decided ??= readCondition(this.#lab, this.#copy, now))
    return {
      ...state,
      now,
      before: this.#before,
      caption,
      shows: ({ kind }) => [caption(), condition()].find((each) => hasKind(each, kind))?.figures as never,
      since: (...parts) => parts.reduce((sum, part) => sum + state.count(part) - this.#countsBefore[part]!, 0),
      isRecent: (...parts) => parts.some((part) => now - state.last(part) < RECENT * playSpeedOf(this.#lab)),
      follows: (key) => this.#keys.has(key),
    }
  }
}

/** Replays an incident on a copy of the run, and notes the moments at which rules apply. It yields its progress. */
export function* observeIncident(
  { budget, history, lab, run }: Inspected,
  mechanism: Mechanism,
  span: IncidentSpan,
): Generator<number, Observations> {
  const { end, episodes, start } = span
  const firstEvent = history.events[episodes[0]?.acts[0] ?? -1] ?? Infinity
  const copy = run.replayFrom((_, event, time) => event < firstEvent && time <= start)
  while (copy.advance({ time: start, event: firstEvent - 1 }, budget) === 'behind') yield 0
  const witness = new Witness(lab, mechanism, copy, span)
  copy.observer = witness
  const last = { time: end, event: run.end.event }
  while (copy.advance(last, budget) === 'behind') yield (copy.now - start) / (end - start) || 0
  return witness.finish()
}
