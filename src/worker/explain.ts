import { formatNumber } from '../base/units.ts'
import { type Caption, type Inquiry, isCalm } from '../contract/caption.ts'
import { formatGuard, valuesByName } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Occurrence } from '../contract/run-state.ts'
import type { Step } from '../contract/step.ts'
import { asSystem } from '../contract/system/lab.ts'
import { createRunState } from '../experiment/run-state.ts'
import { isSameAct } from '../scenario/scenario.ts'
import type { Budget } from '../sim/budget.ts'
import type { Timeline } from '../sim/timeline.ts'
import { describeUses } from './action-text.ts'
import { chainOf } from './causal-chain.ts'
import { type ActHistory, type ControlUses, type Effect, findCausalActs, groupByControl } from './counterfactual.ts'
import { Journal } from './journal.ts'
import { recallHarm } from './past-harm.ts'
import type { HarmSpan, WhyExplanation } from './protocol.ts'
import { describeMove, type Replayed, replayThrough, type Taken } from './step.ts'

/** Number of preceding events that are replayed to find an event's causes. */
const LOOKBACK_EVENTS = 50_000

const TOO_FAR_BACK = 'Earlier actions are too far back to test whether they caused this.'

const LED_HERE = 'That led to this step.'

type Run = Timeline<unknown, unknown, unknown>

/** What to explain: an occurrence of a part, the caption, or both. */
export interface WhyQuery {
  /** The part's index. */
  readonly part: number | undefined
  /** Defaults to the part's latest occurrence. */
  readonly event?: number | undefined
  readonly caption?: Caption
  /** Set if the question is about a step, whose values tell apart several occurrences in one event. */
  readonly step?: Step | undefined
  /** When the caption has reported harm. */
  readonly harms?: readonly HarmSpan[]
  /** True if a lesson or task has scheduled the acts. */
  readonly isScripted?: boolean | undefined
}

/**
 * Explains a caption or an occurrence of a part: the account from the user's action to the result, and the guard,
 * evidence and causes of its event. Replay can be slow, so it yields its progress whenever the budget expires.
 */
export function* explain(
  lab: AnyLab,
  run: Run,
  history: ActHistory,
  query: WhyQuery,
  budget: Budget,
): Generator<number, Omit<WhyExplanation, 'subject'>> {
  const { caption, part } = query
  const asked = run.simulation.position
  const name = lab.partRegistry.names[part ?? -1]
  const event = part === undefined ? asked.event : (query.event ?? run.simulation.tally.lastEvent[part] ?? 0)
  if (event === 0 && !caption) return { part: name }
  const copy = run.replay(Math.max(0, event - LOOKBACK_EVENTS))
  while (copy.advance({ time: Infinity, event: event - LOOKBACK_EVENTS }, budget) === 'behind') yield 0
  const journal = new Journal(copy)
  copy.observer = journal
  const replayed = yield* replayThrough(copy, event, budget)
  const entry = journal.events.get(event)
  const occurrences = entry?.parts.filter((each) => each.part === part) ?? []
  const found =
    occurrences.findLast(({ numbers }) => numbers.join() === query.step?.numbers.join()) ?? occurrences.at(-1)
  const taken = found && { ...found, event }
  if (!taken && !caption) return { part: name }
  if (!taken) copy.advance(asked)

  const effect: Effect = { position: taken ? copy.position : asked, part: taken?.part, caption, asked }
  const speed = playSpeedOf(lab)
  const causes = yield* findCausalActs(lab, run, history, effect, 1000 * speed, budget)
  // Reading the acts of the builder's presets would compile them all.
  const scheduled = asSystem(lab)?.plannedActs ?? lab.presets.flatMap(({ acts }) => acts)
  const isOwn = (index: number): boolean =>
    !query.isScripted && !scheduled.some((act) => isSameAct(act, history.acts[index]!))
  const interceptions = lab.interceptions?.(run.simulation.world) ?? []
  const tell = (uses: ControlUses): string =>
    describeUses(lab, history, uses, isOwn(uses.at(-1)!), speed, interceptions)
  const actions = causes.controls.map(tell)
  const own = lab.account?.(createInquiry(lab, journal, replayed, taken, caption))
  const story = own ?? (taken && (query.step?.reason ?? tellMove(lab, taken, replayed)))
  // A step's reason gives only the last link, which can be a recovery.
  const bridge = actions.length > 0 && query.step && own === undefined ? [LED_HERE] : []
  const latest = history.events.findLastIndex((each) => each <= asked.event)
  const isOver = caption !== undefined && isCalm(caption) && actions.length === 0 && latest >= 0
  const action = { at: history.acts[latest]?.at ?? 0, event: history.events[latest] ?? 0 }
  const past = isOver ? yield* recallHarm(lab, run, query.harms ?? [], action, budget) : undefined
  const account = [
    ...(past ? [tell(groupByControl(history, asked.event).at(-1)!), past] : []),
    ...actions,
    ...bridge,
    ...(story ? [story] : []),
    ...(causes.isTooFarBack ? [TOO_FAR_BACK] : []),
  ]
  const causalActs = causes.controls.map((uses) => uses.at(-1)!)
  if (!taken || !entry) return { part: undefined, account, causalActs }

  const text = lab.partRegistry.texts[taken.part]!
  const params = copy.params as ParamValues
  const evidence = lab.evidence?.(taken.part, createRunState(lab, copy) as never)
  const rule = formatGuard(lab, text, taken.numbers, params)
  const actEvents = causalActs.map((index) => history.events[index]!)
  return {
    part: name,
    account,
    causalActs,
    taken: {
      position: { time: entry.time, event },
      numbers: valuesByName(text, taken.numbers, 0),
      ...(rule ? { rule } : {}),
      ...(evidence ? { evidence } : {}),
      chain: chainOf(lab, journal, entry, evidence, history.acts, history.events, actEvents, params),
      followUpStats: lab.followUpStats?.(taken.part, createRunState(lab, run.simulation) as never) ?? [],
    },
  }
}

/** A reason can refer to its actor as "it", so the actor is named first. */
function tellMove(lab: AnyLab, taken: Taken, replayed: Replayed): string {
  const { actor, reason } = describeMove(lab, taken, replayed)
  const drawable = lab.partRegistry.diagrams[lab.partRegistry.names[taken.part]!.split('.')[0]!]
  const subject =
    actor ?? (drawable?.kind === 'flow' ? `${drawable.subject} ${formatNumber(taken.numbers[0]!)}` : undefined)
  return subject ? `${subject}: ${reason}` : reason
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
