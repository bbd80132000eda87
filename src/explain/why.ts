import { formatEventTime, type Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import { formatGuard } from '../contract/display/guard-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import { isTotal } from '../contract/probe-scope.ts'
import { formatStepTitle, type Step } from '../contract/step.ts'
import { isSystem } from '../contract/system/lab.ts'
import type { Figure } from '../contract/without.ts'
import { createRunState } from '../experiment/run-state.ts'
import { MIN_CALM } from '../scenario/unhealthy-periods.ts'
import type { ControlUses } from './act-history.ts'
import type { Actors } from './action-text.ts'
import { readCaption } from './caption.ts'
import type { FigureSample } from './caption-log.ts'
import { chainOf } from './causal-chain.ts'
import { introduce, type ToldActions, tellCauses } from './cause-text.ts'
import { type Causes, type Harm, listAmounts } from './counterfactual/causes.ts'
import { blamesControl } from './counterfactual/replay-set.ts'
import { findDecisiveArrow } from './design-arrow.ts'
import { tellHarmReason } from './harm-reason.ts'
import { nameInForce } from './in-force.ts'
import { type HarmCourse, toHarmPeriod } from './incident/harm.ts'
import { type Incident, readIncident } from './incident/record.ts'
import { type DecidingSetting, findDecidingSetting } from './incident/setting.ts'
import { nameReplayedSettings } from './incident/setting-text.ts'
import { type Investigation, investigate, type Question } from './investigation.ts'
import { countOnlyFailures, wordOverdue } from './quoted-amounts.ts'
import { findNormalOperation, type RecordedRun, toActionSource } from './recorded-run.ts'
import { type ToldArrow, tellArrow } from './step.ts'
import type { WhyExplanation } from './types.ts'
import { listComparisons } from './why-comparisons.ts'
import { type AnswerParts, composeAnswer, withInForce } from './why-text.ts'

/**
 * What the user asks the Why panel about: a selected arrow, or else the step at which the run is paused, or else the
 * caption.
 */
export interface WhyQuery extends Actors {
  readonly part?: string
  readonly event?: number
  readonly step: Step | undefined
}

type AskedAbout = WhyExplanation['subject']

function toQuestion(recorded: RecordedRun, { event, part, step }: WhyQuery): [Question, AskedAbout] {
  const { lab, run } = recorded
  const indexOf = (name: string): number => lab.partRegistry.names.indexOf(name)
  const time = run.simulation.now
  if (part !== undefined) return [{ part: indexOf(part), event }, undefined]
  if (step)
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

/** While no request has failed, words unserved ones as `3 requests were in flight` instead of as failed or waiting. */
function markPending({ run: { simulation } }: RecordedRun, harm: Harm): Harm {
  const { failures, pendingText } = harm.figure
  const isPending = pendingText && failures?.read(simulation.world, simulation.params, simulation.now) === 0
  return isPending ? { ...harm, figure: { ...harm.figure, shortfallText: pendingText } } : harm
}

/** Whether a metric goes on rising while its harm continues. A peak or a percentile stays at the same level. */
const risesWithHarm = (figure: Figure): boolean => isTotal(figure) || figure.covers === 'latest'

/** Returns the last time before `until` at which any total of harm rose, even if the run looked healthy. */
function findLastRise({ log }: RecordedRun, until: Millis): Millis {
  const { figures = [], readings = [] } = log ?? {}
  const past = readings.filter(({ position }) => position.time <= until)
  const hasRisen = ({ values }: FigureSample, at: number): boolean =>
    figures.some((figure, index) => risesWithHarm(figure) && values[index]! > (past[at - 1]?.values[index] ?? 0))
  return past.findLast(hasRisen)?.position.time ?? 0
}

/** Adds `, but the harm had stopped by 00:12.0` to the sentence on a fix that came too late to prevent any harm. */
function markLateFix(recorded: RecordedRun, causes: Causes, harm: HarmCourse | undefined, helpful: string): string {
  if (causes.kind !== 'fix' || causes.differences.length > 0 || !harm?.stopped) return helpful
  if (harm.figure && !risesWithHarm(harm.figure[1])) return helpful
  const fixedAt = recorded.history.acts[causes.uses[0]!]!.at
  const time = Math.max(harm.stopped.time, findLastRise(recorded, fixedAt))
  // Harm can come in waves, so the fix counts as late only after a longer pause than any between two waves.
  const isLate = fixedAt - time > harm.longestLull
  return isLate ? `${helpful.slice(0, -1)}, but the harm had stopped by ${formatEventTime(time)}.` : helpful
}

/**
 * Whether any harm has been counted at any time so far. It checks the whole log, because a percentile can be normal
 * again by now.
 */
function hasCountedHarm(recorded: RecordedRun): boolean {
  const { figures = [], readings = [] } = recorded.log ?? {}
  const past = readings.filter(({ position }) => position.time <= recorded.run.simulation.now)
  return figures.some(
    (figure, index) =>
      past.some(({ values }) => values[index]! >= (figure.margin ?? 1)) &&
      !findNormalOperation(recorded).figures.has(figure),
  )
}

/**
 * Whether the blamed actions ended a while ago. Their sentence then begins with `Earlier,`, or it would read as the
 * cause of the sentence before it.
 */
function areLongOver({ lab, run }: RecordedRun, { causes, episodes }: Investigation): boolean {
  const named = episodes.filter(({ peak }) => causes.controls.flat().includes(peak))
  const isOver = ({ end = Infinity }): boolean => run.simulation.now - end >= MIN_CALM * playSpeedOf(lab)
  return causes.kind === 'plain' && named.length > 0 && named.every(isOver)
}

/**
 * Whether the named actions added almost nothing to a harm that has another cause. Their sentence then begins with
 * `Separately,`, or it would read as that cause.
 */
const areBesideCause = (recorded: RecordedRun, { cause, controls, negligibleControls = [] }: Causes): boolean =>
  cause !== undefined &&
  controls.length > 0 &&
  controls.every((uses) => negligibleControls.flat().includes(uses[0]!) && !blamesControl(recorded, cause, uses))

/** Returns the sentences that name the actions behind the harm, such as `You pressed “Take backend down”.` */
function tellTestedActions(
  recorded: RecordedRun,
  { causes, episodes }: Investigation,
  harm: HarmCourse | undefined,
  actors: Actors,
): ToldActions {
  const { params } = recorded.run.simulation
  const hadHarm = causes.kind === 'harmless' && (harm?.figure !== undefined || hasCountedHarm(recorded))
  const source = { ...toActionSource(recorded, actors), episodes, params: params as ParamValues }
  const marked = wordOverdue(recorded, { ...causes, harm: causes.harm && markPending(recorded, causes.harm) })
  const told = tellCauses(source, marked, hadHarm)
  const briefHarmful = tellCauses({ ...source, isBrief: true }, marked, hadHarm).harmful
  return { ...told, briefHarmful, helpful: told.helpful && markLateFix(recorded, causes, harm, told.helpful) }
}

const listNamedUses = (causes: Causes): readonly ControlUses[] => [
  ...causes.controls,
  ...('uses' in causes ? [causes.uses] : []),
]

/**
 * Lists the faults and changes of load that still apply, apart from the controls that the explanation names. It does so
 * only if replays cannot rule them out, because heavy load masks any fault or the replays were too short.
 */
function listUnnamedInForce(
  recorded: RecordedRun,
  { causes, episodes }: Investigation,
  named: readonly ControlUses[],
): readonly string[] {
  if (!causes.blamesLoad && !causes.isPartial) return []
  const told = episodes.filter(({ out }) => out.some((act) => named.flat().includes(act))).map(({ control }) => control)
  return nameInForce(recorded, recorded.run.simulation.position, ({ control }) => told.includes(control))
}

/**
 * Finds the setting that caused the incident's harm, unless the explanation already names it as a cause or an action.
 */
function* findFurtherSetting(
  recorded: RecordedRun,
  causes: Causes,
  incident: Incident | undefined,
): Generator<number, DecidingSetting | undefined> {
  const { run } = recorded
  const period = incident?.harm && toHarmPeriod(incident.harm, incident.start, run.simulation.position)
  if (!period || causes.kind === 'tooFarBack') return undefined
  const setting = yield* findDecidingSetting(recorded, period)
  const named = [
    ...(causes.cause?.blames ?? []).flatMap((blame) => ('setting' in blame ? blame.setting : [])),
    ...listNamedUses(causes)
      .flat()
      .flatMap((act) => Object.keys(run.acts[act]?.set ?? {})),
  ]
  return named.some((name) => name in (setting?.set ?? {})) ? undefined : setting
}

/** A setting is replayed only until the run recovered. Returns ` up to 01:42.0` if that leaves out later actions. */
function limitReplay({ history }: RecordedRun, incident: Incident | undefined): string {
  const end = incident?.harm?.calm?.time
  const lastAct = history.acts[history.events.length - 1]
  return end !== undefined && lastAct && lastAct.at > end ? ` up to ${formatEventTime(end)}` : ''
}

/**
 * Gives the recorded reason for the event that was asked about, such as `2 probes succeeded, so the breaker closed.`,
 * and the recorded cause of the harm, such as `Calls failed because the backend was down.`
 */
function* tellReasons(
  recorded: RecordedRun,
  investigation: Investigation,
  { caption, event, step }: Question,
  toldArrow: ToldArrow | undefined,
  incident: Incident | undefined,
): Generator<number, AnswerParts> {
  const { reasoning, causes } = investigation
  const isOver = caption !== undefined && (isCalm(caption) || causes.kind === 'tooFarBack')
  // A reason such as “It timed out” needs its title to say what “it” is. A step already shows that title.
  const told = toldArrow && (step ? toldArrow.reason : `${toldArrow.title}. ${toldArrow.reason}`)
  // For a user's design, the explained arrow can be older than the caption. Add its time, or it would contradict the
  // present state.
  const isEarlier = caption !== undefined && event !== caption.event?.event
  const reason = told && isEarlier ? `At ${formatEventTime(investigation.replayed.simulation.now)}: ${told}` : told
  return {
    rule: reasoning?.rule ?? reason,
    cause: causes.cause?.text ?? (isOver ? yield* tellHarmReason(recorded, investigation, incident) : undefined),
    needsCause: causes.blamesLoad || !reasoning?.rule,
    isCauseOfEvent: causes.cause !== undefined,
    present: reasoning?.present,
    isUntested: causes.kind === 'tooFarBack',
  }
}

/**
 * Returns the one action that represents a control's uses: the last button press, or the slider's most extreme value.
 */
const findPeak = (episodes: Investigation['episodes'], uses: ControlUses): number =>
  episodes.findLast(({ peak }) => uses.includes(peak))?.peak ?? uses.at(-1)!

/** Returns the causes that the Why panel names as data instead of sentences: actions, settings and metric keys. */
function describeCauses({ causes, episodes }: Investigation, reasoning: readonly string[]): Partial<WhyExplanation> {
  const toShare = (uses: ControlUses, { key, since = 0 }: Harm) => ({
    act: findPeak(episodes, uses),
    figure: key,
    since,
  })
  const [contributor] = listAmounts(causes).flatMap((each) =>
    each.contributor ? toShare(each.contributor.uses, each) : [],
  )
  return {
    contributor,
    causalActs: causes.controls.map((uses) => findPeak(episodes, uses)),
    blames: causes.cause && reasoning.includes(causes.cause.text) ? causes.cause.blames : [],
    figure: causes.figure,
    second: causes.kind === 'second' ? toShare(causes.uses, causes.added) : undefined,
  }
}

const tellEvent = (lab: AnyLab, { replayed, taken }: Investigation, step: Step | undefined): ToldArrow | undefined =>
  taken && (step ? { title: formatStepTitle(step), reason: step.reason } : tellArrow(lab, taken, replayed))

/**
 * Returns the details that the Why panel shows below its explanation: the arrow's guard, the evidence and the chain of
 * causes.
 */
function describeOccurrence(
  { history, lab, run }: RecordedRun,
  { causes, episodes, explanations, journal, replayed: { simulation: copy } }: Investigation,
  occurrence: NonNullable<Investigation['occurrence']>,
  toldArrow: ToldArrow,
  isStandIn: boolean,
): NonNullable<WhyExplanation['taken']> {
  const params = copy.params as ParamValues
  const event = { position: copy.position, numbers: occurrence.values }
  const actEvents = causes.controls.map((uses) => history.events[findPeak(episodes, uses)]!)
  if (isStandIn)
    return { ...event, chain: chainOf(lab, journal, undefined, history, actEvents, params), followUpStats: [] }
  const [evidence] = explanations.flatMap((each) => each.evidence?.(occurrence, createRunState(lab, copy)) ?? [])
  const rule = formatGuard(lab, lab.partRegistry.texts[occurrence.part]!, occurrence.recorded, params)
  const target = {
    entry: journal.events.get(occurrence.event)!,
    evidence,
    toldArrow: `${toldArrow.title}. ${toldArrow.reason}`,
  }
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
 * Explains a caption, a transition or an arrow for the Why panel. The result has a few sentences, and the guard,
 * evidence and causes of the event. Replays can be slow, so it yields its progress whenever its time budget expires.
 */
export function* explain(recorded: RecordedRun, query: WhyQuery): Generator<number, WhyExplanation> {
  const { lab, run } = recorded
  const [question, subject] = toQuestion(recorded, query)
  if (question.part === -1) return { part: query.part }
  if (isSystem(lab) && question.caption)
    return { subject, part: undefined, diagnosis: lab.diagnostics.tellChain(createRunState(lab, run.simulation)) }
  const part = lab.partRegistry.names[question.part ?? -1]
  const investigation = yield* investigate(recorded, question)
  if (!investigation) return { subject, part }
  const { causes, occurrence } = investigation
  // Look up the incident only for a question about the caption. One about a step or an arrow concerns a single event.
  const incident = question.caption && readIncident(recorded, run.simulation.now)
  const setting = yield* findFurtherSetting(recorded, causes, incident)
  const toldArrow = tellEvent(lab, investigation, question.step)
  const isRunCalm = question.caption && isCalm(question.caption)
  const counted = isRunCalm ? countOnlyFailures(causes) : causes
  const told = tellTestedActions(recorded, { ...investigation, causes: counted }, incident?.harm, query)
  const reasons = yield* tellReasons(recorded, investigation, question, toldArrow, incident)
  const isPast = question.caption && reasons.rule && areLongOver(recorded, investigation)
  const link = isPast ? 'Earlier' : areBesideCause(recorded, causes) && 'Separately'
  const composed = composeAnswer({
    ...reasons,
    ...told,
    harmful: link && told.harmful ? introduce(link, told.harmful) : told.harmful,
    setting: setting?.text?.replaceAll('**', ''),
    replayedSetting:
      setting && !setting.text
        ? `With ${nameReplayedSettings(lab, setting)}, a replay avoids most of the harm${limitReplay(recorded, incident)}.`
        : undefined,
  })
  const named = told.second && !composed.includes(told.second) ? causes.controls : listNamedUses(causes)
  const reasoning = withInForce(composed, isRunCalm === false ? listUnnamedInForce(recorded, investigation, named) : [])
  const comparisons = listComparisons(lab, investigation.episodes, named, setting)
  const answer = { subject, reasoning, comparisons, ...describeCauses(investigation, reasoning) }
  if (!occurrence || !toldArrow) return { ...answer, part: undefined }
  const isStandIn = question.caption?.event?.isStandIn === true
  return { ...answer, part, taken: describeOccurrence(recorded, investigation, occurrence, toldArrow, isStandIn) }
}
