import { formatGuard } from '../contract/display/text.ts'
import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { formatStepTitle, type Step } from '../contract/step.ts'
import { createRunState } from '../experiment/run-state.ts'
import { describeActions } from './action-text.ts'
import { readCaption } from './caption.ts'
import { chainOf } from './causal-chain.ts'
import { type Finding, investigate, type Question } from './investigation.ts'
import { listRunMoments, type RecordedRun, toActionSource } from './moment-search.ts'
import { type ToldMove, tellMove } from './step.ts'
import type { Moment, WhyExplanation } from './types.ts'

const TOO_FAR_BACK = 'Earlier actions are too far back to test whether they caused this.'
const MAX_SENTENCES = 3

/** What the user asks about: a selected part, or else the moment or step at which the run is paused, or else the caption. */
export interface WhyQuery {
  readonly part?: string
  readonly event?: number
  readonly step: Step | undefined
  readonly moment: Moment | undefined
  /** The acts that a lesson or task scheduled. */
  readonly scheduled?: readonly PlannedAct[]
}

type Subject = WhyExplanation['subject']

function toQuestion({ lab, run }: RecordedRun, { event, moment, part, step }: WhyQuery): [Question, Subject] {
  const indexOf = (name: string): number => lab.partRegistry.names.indexOf(name)
  const time = run.simulation.now
  if (part !== undefined) return [{ part: indexOf(part), event }, undefined]
  if (moment?.part)
    return [
      { part: indexOf(moment.part), event: moment.position.event },
      { time, moment },
    ]
  if (step && !moment)
    return [
      { part: indexOf(step.part), event: step.event, step },
      { time, step },
    ]
  const caption = readCaption(lab, run.simulation)
  return [
    { part: caption.event?.part, event: caption.event?.event, caption },
    { time, caption },
  ]
}

/** Tells the way from the user's actions to the present. `actions` is the sentence about those that replays confirmed. */
function tellAccount(
  { account, causes: { cause, isTooFarBack } }: Finding,
  actions: string | undefined,
  move: ToldMove | undefined,
  isStep: boolean,
): { readonly sentences: readonly string[]; readonly hasCause: boolean } {
  // A reason can call the actor “it”, so it needs its title, unless that is the line above.
  const needsTitle = !account && (actions !== undefined || !isStep)
  const rule = account?.rule ?? (move && (needsTitle ? `${move.title}. ${move.reason}` : move.reason))
  const rest = [rule, account?.present].flatMap((text) => text ?? [])
  const hasCause = cause !== undefined && (actions === undefined || rest.length + 2 <= MAX_SENTENCES)
  const sentences = [...new Set([...(actions ? [actions] : []), ...(hasCause ? [cause.text] : []), ...rest])]
  return {
    sentences: isTooFarBack && sentences.length < MAX_SENTENCES ? [...sentences, TOO_FAR_BACK] : sentences,
    hasCause,
  }
}

/** Returns the guard, evidence and recorded causes of the finding's event. */
function describeOccurrence(
  { history, lab, run }: RecordedRun,
  { causes, explanations, journal, replayed: { simulation: copy } }: Finding,
  occurrence: NonNullable<Finding['occurrence']>,
  move: ToldMove,
  isStandIn: boolean,
): NonNullable<WhyExplanation['taken']> {
  const params = copy.params as ParamValues
  const event = { position: copy.position, numbers: occurrence.values }
  const actEvents = causes.controls.map((uses) => history.events[uses.at(-1)!]!)
  if (isStandIn)
    return { ...event, chain: chainOf(lab, journal, undefined, history, actEvents, params), followUpStats: [] }
  const [evidence] = explanations.flatMap((each) => each.evidence?.(occurrence, createRunState(lab, copy)) ?? [])
  const rule = formatGuard(lab, lab.partRegistry.texts[occurrence.part]!, occurrence.recorded, params)
  const target = { entry: journal.events.get(occurrence.event)!, evidence, move: `${move.title}. ${move.reason}` }
  const present = createRunState(lab, run.simulation)
  return {
    ...event,
    ...(rule ? { rule } : {}),
    ...(evidence ? { evidence } : {}),
    chain: chainOf(lab, journal, target, history, actEvents, params),
    followUpStats: explanations.flatMap((each) => each.followUpStats?.(occurrence, present) ?? []),
  }
}

/**
 * Explains a caption or an occurrence of a part: a short account, the guard, evidence and causes of its event, and the
 * run's moments. Replay can be slow, so it yields its progress whenever the budget expires.
 */
export function* explain(recorded: RecordedRun, query: WhyQuery): Generator<number, WhyExplanation> {
  const { lab } = recorded
  const [question, subject] = toQuestion(recorded, query)
  if (question.part === -1) return { part: query.part }
  const { caption, step } = question
  const part = lab.partRegistry.names[question.part ?? -1]
  const context = subject && { subject, moments: listRunMoments(recorded, query.scheduled) }
  const finding = yield* investigate(recorded, question)
  if (!finding) return { ...context, part }
  const { causes, occurrence, replayed, taken } = finding
  const move = taken && (step ? { title: formatStepTitle(step), reason: step.reason } : tellMove(lab, taken, replayed))
  const actions =
    causes.controls.length > 0 ? describeActions(toActionSource(recorded, query.scheduled), causes.controls) : undefined
  const { hasCause, sentences } = tellAccount(finding, actions, move, step !== undefined)
  const answer = {
    ...context,
    account: sentences,
    causalActs: causes.controls.map((uses) => uses.at(-1)!),
    blames: hasCause ? causes.cause!.blames : [],
  }
  if (!occurrence || !move) return { ...answer, part: undefined }
  const isStandIn = caption?.event?.isStandIn === true
  return { ...answer, part, taken: describeOccurrence(recorded, finding, occurrence, move, isStandIn) }
}
