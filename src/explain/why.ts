import { formatEventTime, type Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import { formatGuard } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { formatStepTitle, type Step } from '../contract/step.ts'
import { createRunState } from '../experiment/run-state.ts'
import { accountFor, type IncidentAccount } from './account/index.ts'
import { tellSetting } from './account/setting-text.ts'
import type { ControlUses } from './act-history.ts'
import { readCaption } from './caption.ts'
import { chainOf } from './causal-chain.ts'
import { type ToldActions, tellCauses } from './cause-text.ts'
import type { Harm } from './counterfactual/causes.ts'
import { findDecisiveArrow } from './design-arrow.ts'
import { tellHarmReason } from './harm-reason.ts'
import type { Finding, Question } from './investigation.ts'
import { MIN_CALM } from './moment-log.ts'
import { listRunMoments, type RecordedRun, toActionSource } from './moment-search.ts'
import { type ToldMove, tellMove } from './step.ts'
import type { Moment, WhyExplanation } from './types.ts'

const TOO_FAR_BACK = 'Earlier actions are too far back to test whether they caused this.'
const UNTESTED_FAULT = 'The latest fault may have added to this, but is too many events back to test.'
const MAX_SENTENCES = 3
const MAX_WORDS = 65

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

function toQuestion(recorded: RecordedRun, { event, moment, part, step }: WhyQuery): [Question, Subject] {
  const { lab, run } = recorded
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
  const arrow = findDecisiveArrow(recorded, caption) ?? caption.event
  return [
    { part: arrow?.part, event: arrow?.event, caption },
    { time, caption },
  ]
}

/** Words unserved requests as “in flight” while none has failed. */
function markPending({ run: { simulation } }: RecordedRun, harm: Harm): Harm {
  const { failures, pendingText } = harm.figure
  const isPending = pendingText && failures?.read(simulation.world, simulation.params as never, simulation.now) === 0
  return isPending ? { ...harm, figure: { ...harm.figure, shortfallText: pendingText } } : harm
}

/** Lists the episodes that an answer does not name. Empty if it names no action at all. */
function listUntold({ causes, episodes }: Finding): Finding['episodes'] {
  const told = [...causes.controls.flat(), ...(causes.kind === 'fix' ? causes.uses : [])]
  return told.length > 0 ? episodes.filter(({ peak }) => !told.includes(peak)) : []
}

/** Tells how the latest trouble ended, if it has. An end before the fix, or after another action, is not the fix's result. */
function tellRecovery(
  lab: AnyLab,
  finding: Finding,
  moments: readonly Moment[],
  fixedAt: Millis,
  now: Millis,
): string | undefined {
  const past = moments.filter(({ position }) => position.time <= now)
  // An event did not end the trouble if it had to be repeated, or if the trouble went on long after it.
  const calmSince = past.findLast(({ kind }) => kind === 'recovery')?.position.time ?? 0
  const earliest = Math.max(fixedAt, calmSince - MIN_CALM * playSpeedOf(lab))
  // Nor did a transition that the machine has since left, as when a switch turned on and then off.
  const lastTransition = past.findLast(({ part }) => part?.startsWith(`${lab.main}.`))
  const isUndone = (moment: Moment): boolean =>
    moment.part?.startsWith(`${lab.main}.`) === true && lastTransition?.tone !== 'fine'
  const findEndAfter = (index: number) =>
    past
      .slice(index)
      .filter((moment) => !isUndone(moment))
      .find(({ firstText, position, tone }) => tone === 'fine' && !firstText && position.time >= earliest)
  const trouble = past.findLastIndex(({ kind, tone }) => kind !== 'action' && tone !== 'fine')
  if (trouble < 0) return undefined
  // Harm can be counted after the event that ended it, as when calls time out.
  const end = findEndAfter(trouble) ?? findEndAfter(past.findLastIndex(({ kind }) => kind === 'action'))
  if (!end || listUntold(finding).some(({ start }) => start > fixedAt && start < end.position.time)) return undefined
  // A caption reports trouble for a while after it has ended, so write “by 00:12” and not “at 00:12”.
  return `${end.text.slice(0, -1)}, ${end.kind === 'recovery' ? 'by' : 'at'} ${formatEventTime(end.position.time)}.`
}

/** Returns the act after which to look for a recovery: the fix, the end of a culprit, or else the latest culprit. */
function findTurnToCalm({ causes, episodes }: Finding): number {
  if (causes.kind === 'fix') return causes.uses[0]!
  const controls = causes.kind === 'second' && causes.controls.length === 0 ? [causes.uses] : causes.controls
  const named = controls.flat()
  const ended = episodes.findLast(({ back, end }) => end !== undefined && named.includes(back[0]!))
  return ended?.back[0] ?? Math.max(-1, ...controls.map((uses) => findPeak(episodes, uses)))
}

/** Qualifies a fix that gained nothing, because it came only after the harm had stopped. */
function markLateFix(
  helpful: string | undefined,
  causes: Finding['causes'],
  { turningPoint }: IncidentAccount,
): string | undefined {
  const { laterAct = Infinity, position } = turningPoint ?? {}
  const isLate = helpful && causes.kind === 'fix' && causes.differences.length === 0 && causes.uses[0]! >= laterAct
  return isLate ? `${helpful.slice(0, -1)}, but the harm had stopped by ${formatEventTime(position!.time)}.` : helpful
}

/** Names the setting that decided the incident, unless the answer's cause or one of its actions is that setting. */
function tellFurtherSetting(
  { lab, run }: RecordedRun,
  { causes }: Finding,
  { setting }: IncidentAccount,
): string | undefined {
  if (!setting || causes.kind === 'tooFarBack') return undefined
  const named = [
    ...(causes.cause?.blames ?? []).flatMap((blame) => ('setting' in blame ? blame.setting : [])),
    ...[...causes.controls.flat(), ...('uses' in causes ? causes.uses : [])].flatMap((act) =>
      Object.keys(run.acts[act]?.set ?? {}),
    ),
  ]
  return named.some((name) => name in setting.set) ? undefined : tellSetting(lab, setting)[1].replaceAll('**', '')
}

type Sentences = readonly (string | undefined)[]

/** Leaves out the optional sentences, in their order, until the rest is short enough. */
function shorten(sentences: Sentences, optional: Sentences): readonly string[] {
  const kept = new Set(sentences.filter((text) => text !== undefined))
  for (const text of optional)
    if (text && (kept.size > MAX_SENTENCES || [...kept].join(' ').split(' ').length > MAX_WORDS)) kept.delete(text)
  return [...kept]
}

/** What decides which sentences an answer has, besides its causes. */
interface Circumstances {
  /** Whether the explained event came after the fix. */
  readonly followsFix: boolean
  /** Whether the caption is calm and reports only normal operation, such as a served request. */
  readonly isRoutine: boolean
  readonly isStep: boolean
  /** The sentences on why past harm occurred, and on how it ended. */
  readonly reason: string | undefined
  readonly recovery: string | undefined
}

/** Selects and orders the answer's sentences: the actions, the reason for the harm, the rule and the outcome. */
function tellAccount(
  { account, causes }: Finding,
  { harmful, harmless, helpful, second }: ToldActions,
  move: ToldMove | undefined,
  { followsFix, isRoutine, isStep, reason, recovery }: Circumstances,
): readonly string[] {
  const { blamesLoad, cause } = causes
  // A reason such as “It timed out” needs its title to say what “it” is. A step already shows that title.
  const needsTitle = !account?.causes && (harmful !== undefined || !isStep)
  const rule = account?.rule ?? (move && (needsTitle ? `${move.title}. ${move.reason}` : move.reason))
  const link = cause?.text ?? reason ?? (account?.present ? undefined : recovery)
  const hasNoGain = causes.kind === 'fix' && causes.differences.length === 0
  const ending = hasNoGain ? (account?.present ?? helpful) : (helpful ?? account?.present)
  const notice = causes.kind === 'tooFarBack' ? TOO_FAR_BACK : undefined
  if (!harmful && !cause)
    return shorten([helpful ?? second ?? harmless, link, rule, account?.present, notice], [notice, link, harmless])
  if (notice) return shorten([harmful, link, rule, UNTESTED_FAULT], [link, rule])
  // The recovery came after the fix. A fault's name implies the reason for its harm, but a rise in load does not.
  if (helpful && recovery && !cause && !account?.present && !(reason && blamesLoad))
    return shorten([harmful, helpful, recovery], [recovery])
  if (reason && (isRoutine || blamesLoad)) {
    const outcome = account?.present ?? (isRoutine ? recovery : rule)
    return shorten([harmful, reason, helpful ?? second ?? outcome], [outcome, reason])
  }
  // A fault's name and the lab's rule imply the cause. A rise in load does not say which limit it exceeded.
  const needsCause = cause && (blamesLoad || !account?.rule) && (second || (helpful && ending === helpful))
  const [lesser, greater] = needsCause ? [rule, link] : [link, rule]
  return shorten(
    followsFix && ending === helpful ? [harmful, link, ending, rule] : [harmful ?? second, link, rule, second, ending],
    [lesser, ending && second, (ending ?? second) && greater, second],
  )
}

/** Returns the act that stands for a control: the press or the extreme of its last episode that is named. */
const findPeak = (episodes: Finding['episodes'], uses: ControlUses): number =>
  episodes.findLast(({ peak }) => uses.includes(peak))?.peak ?? uses.at(-1)!

/** Returns the guard, evidence and recorded causes of the finding's event. */
function describeOccurrence(
  { history, lab, run }: RecordedRun,
  { causes, episodes, explanations, journal, replayed: { simulation: copy } }: Finding,
  occurrence: NonNullable<Finding['occurrence']>,
  move: ToldMove,
  isStandIn: boolean,
): NonNullable<WhyExplanation['taken']> {
  const params = copy.params as ParamValues
  const event = { position: copy.position, numbers: occurrence.values }
  const actEvents = causes.controls.map((uses) => history.events[findPeak(episodes, uses)]!)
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
  const incident = yield* accountFor(recorded, { now: recorded.run.simulation.now, question })
  const { finding } = incident
  if (!finding) return { ...context, part }
  const { causes, occurrence, replayed, taken } = finding
  const move = taken && (step ? { title: formatStepTitle(step), reason: step.reason } : tellMove(lab, taken, replayed))
  const params = recorded.run.simulation.params as ParamValues
  // A percentile can have risen for a while, and be normal again.
  const hadHarm =
    context?.moments.some(({ kind, position }) => kind === 'harm' && position.time <= context.subject.time) ?? false
  const source = { ...toActionSource(recorded, query.scheduled), episodes: finding.episodes, params }
  const told = tellCauses(source, { ...causes, harm: causes.harm && markPending(recorded, causes.harm) }, hadHarm)
  const actions = { ...told, helpful: markLateFix(told.helpful, causes, incident) }
  // If the caption's event is in What happened, as a breaker's closing is, it is the recovery and not routine.
  const isRoutine =
    caption &&
    isCalm(caption) &&
    question.event === caption.event?.event &&
    context?.moments.every((moment) => !part || moment.part !== part)
  const fixedAt = recorded.history.acts[findTurnToCalm(finding)]?.at ?? 0
  const recovery =
    context && isRoutine ? tellRecovery(lab, finding, context.moments, fixedAt, context.subject.time) : undefined
  const followsFix = causes.kind === 'fix' && replayed.simulation.now >= fixedAt
  // Omit the latest routine step if an action that the answer does not name could have caused it.
  const isStepUnrelated =
    isRoutine && causes.kind !== 'second' && listUntold(finding).some(({ start }) => start > fixedAt)
  const reason = caption && isCalm(caption) ? yield* tellHarmReason(recorded, finding) : undefined
  const selected = tellAccount(finding, actions, recovery || isStepUnrelated ? undefined : move, {
    followsFix,
    isRoutine: Boolean(isRoutine),
    isStep: step !== undefined,
    reason,
    recovery,
  })
  const setting = tellFurtherSetting(recorded, finding, incident)
  // The lab's sentence on the setting says more than its general rule. The result of a replay is told only if there is room.
  const lesser = incident.setting?.text === undefined ? undefined : finding.account?.rule
  const sentences = setting ? shorten([...selected, setting], [lesser, setting]) : selected
  const answer = {
    ...context,
    account: sentences,
    causalActs: causes.controls.map((uses) => findPeak(finding.episodes, uses)),
    blames: causes.cause && sentences.includes(causes.cause.text) ? causes.cause.blames : [],
    figure: causes.figure,
    second:
      causes.kind === 'second' ? { act: findPeak(finding.episodes, causes.uses), figure: causes.added.key } : undefined,
  }
  if (!occurrence || !move) return { ...answer, part: undefined }
  const isStandIn = caption?.event?.isStandIn === true
  return { ...answer, part, taken: describeOccurrence(recorded, finding, occurrence, move, isStandIn) }
}
