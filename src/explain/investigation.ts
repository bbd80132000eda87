import type { Caption, Inquiry } from '../contract/caption.ts'
import { valuesByName } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Occurrence } from '../contract/run-state.ts'
import type { Step } from '../contract/step.ts'
import { createRunState } from '../experiment/run-state.ts'
import type { Budget } from '../sim/budget.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'
import { type ActHistory, type Causes, type Effect, findCausalActs } from './counterfactual.ts'
import { Journal } from './journal.ts'
import { type Replayed, replayThrough, type Taken } from './step.ts'

/** How many events are replayed to find an event's causes, and to test the user's actions. */
interface Reach {
  readonly journal: number
  readonly replays: number
}

/** Together, these keep an answer within a second. */
export const QUESTION_REACH: Reach = { journal: 50_000, replays: 160_000 }
export const BACKGROUND_REACH: Reach = { journal: 10_000, replays: 40_000 }

/** The run that a question is about. */
export interface Inspected {
  readonly lab: AnyLab
  readonly run: Timeline<unknown, unknown, unknown>
  readonly history: ActHistory
  readonly budget: Budget
}

/** What to explain: an occurrence of a part, the caption, or both. */
export interface Question {
  /** The part's index. */
  readonly part: number | undefined
  /** Defaults to the part's latest occurrence. */
  readonly event?: number | undefined
  readonly caption?: Caption
  /** Set if the question is about a step, whose values tell apart several occurrences in one event. */
  readonly step?: Step | undefined
}

export const askAbout = (caption: Caption): Question => ({
  part: caption.event?.part,
  event: caption.event?.event,
  caption,
})

/** What a replay found out about an effect. */
export interface Finding {
  readonly journal: Journal
  /** The run just after the event or, without one, where the question was asked. */
  readonly replayed: Replayed
  readonly taken: Taken | undefined
  readonly causes: Causes
  /** The lab's account, if it has one for this effect. */
  readonly story: string | undefined
}

/** Replays an effect's event, and tests which actions caused it. Returns undefined if there is nothing to explain. */
export function* investigate(
  { lab, run, history, budget }: Inspected,
  { caption, part, step, event: chosen }: Question,
  { position: asked, tally }: Simulation<unknown, unknown, unknown>,
  reach: Reach,
): Generator<number, Finding | undefined> {
  const event = part === undefined ? asked.event : (chosen ?? tally.lastEvent[part] ?? 0)
  if (event === 0 && !caption) return undefined
  const copy = run.replay(Math.max(0, event - reach.journal))
  while (copy.advance({ time: Infinity, event: event - reach.journal }, budget) === 'behind') yield 0
  const journal = new Journal(copy)
  copy.observer = journal
  const replayed = yield* replayThrough(copy, event, budget)
  const occurrences = journal.events.get(event)?.parts.filter((each) => each.part === part) ?? []
  const found = occurrences.findLast(({ numbers }) => numbers.join() === step?.numbers.join()) ?? occurrences.at(-1)
  const taken = found && { ...found, event }
  if (!taken && !caption) return undefined
  if (!taken) copy.advance(asked)
  const count = taken ? tally.counts[taken.part]! : 0
  const effect: Effect = { position: taken ? copy.position : asked, part: taken?.part, count, caption, asked }
  const causes = yield* findCausalActs(lab, run, history, effect, reach.replays, 1000 * playSpeedOf(lab), budget)
  const story = lab.account?.(createInquiry(lab, journal, replayed, taken, caption))
  return { journal, replayed, taken, causes, story }
}

function createInquiry(
  lab: AnyLab,
  journal: Journal,
  { simulation }: Replayed,
  taken: Taken | undefined,
  caption: Caption | undefined,
): Inquiry<never, unknown, unknown> {
  const toOccurrence = ({ part, event, numbers }: Taken, time: number): Occurrence => ({
    part,
    event,
    time,
    values: valuesByName(lab.partRegistry.texts[part]!, numbers, 0),
  })
  return {
    ...createRunState(lab, simulation),
    caption,
    occurrence: taken && toOccurrence(taken, simulation.now),
    findEarlier: (parts, accepts = () => true) =>
      journal.findLast(({ number, time, parts: recorded }) =>
        recorded
          .filter(({ part }) => (typeof parts === 'number' ? part === parts : parts.includes(part)))
          .map((each) => toOccurrence({ ...each, event: number }, time) as never)
          .findLast(accepts),
      ),
    findEvent: (accepts) =>
      journal.findLast(({ event, time }) => (event !== undefined && accepts(event) ? { event, time } : undefined)),
  }
}
