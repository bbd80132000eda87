import type { Millis } from '../../base/units.ts'
import { playSpeedOf } from '../../contract/play.ts'
import type { Episode } from '../../scenario/episodes.ts'
import type { Position } from '../../sim/model.ts'
import { type Finding, investigate, type Question } from '../investigation.ts'
import type { RecordedRun } from '../moment-search.ts'
import { findBystanders } from './bystanders.ts'
import { findCulprit } from './culprit.ts'
import { type Gesture, listGestures } from './gestures.ts'
import { type HarmCourse, traceHarm } from './harm.ts'
import { type Narration, type Observations, observeIncident, type Sighting } from './observe.ts'
import { type IncidentOutline, outlineIncident } from './outline.ts'
import { listPhases, type Phase } from './phases.ts'
import { type DecidingSetting, findDecidingSetting } from './setting.ts'
import type { IncidentSpan } from './span.ts'

/** A rule that applies more often than this in an incident tells a continuous activity, and not separate decisions. */
const MAX_DECISIONS = 8

/** Responses that are less playback apart than this are one activity too. */
const MIN_DECISION_GAP: Millis = 1000

/** Where an incident's harm stopped for good. */
export interface TurningPoint {
  readonly position: Position
  /** The mechanism's latest response before the harm stopped. */
  readonly response: Sighting | undefined
  /** The index of the first action after the harm stopped, which therefore did not stop it. */
  readonly laterAct: number | undefined
}

/** What happened in an incident, as data. Every text about the incident selects from it and words it. */
export interface IncidentAccount extends IncidentOutline {
  /** What came before the incident: an earlier one, or trouble that no action caused. */
  readonly preceded: 'incident' | 'trouble' | undefined
  /** The actions that added no harm to the incident. They are tested only if the query has a `narration`. */
  readonly bystanders: readonly Episode[]
  /** The presses and drags, in order. */
  readonly gestures: readonly Gesture[]
  /** What followed each gesture, if a narration was given. */
  readonly phases: readonly Phase[]
  /** The faults that still apply at the end. */
  readonly lasting: readonly Episode[]
  /** Undefined while the trouble lasts. `setting` or the outcome then gives the reason. */
  readonly turningPoint: TurningPoint | undefined
  readonly setting: DecidingSetting | undefined
  /** The harms, the responses and the outcome, if a narration was given. */
  readonly observed: Observations | undefined
  /** The tested causes, if a question was given. */
  readonly finding: Finding | undefined
}

/** Which incident to account for. The last two fields each cost replays, so they are given only for a text that needs them. */
export interface AccountQuery {
  /** Nothing later counts. Without a narration, it must be the run's position. */
  readonly now: Millis
  /** A time in the incident. Defaults to the latest incident. */
  readonly at?: Millis | undefined
  readonly narrate?: (span: IncidentSpan) => Narration
  readonly question?: Question
}

type Ending = Readonly<Record<'peaked' | 'stopped' | 'calm', Position>>

/** Returns the recovery that followed the bulk of the harm, or else the latest response that came in time to stop it. */
function findTurningResponse(
  sightings: readonly Sighting[],
  { calm, peaked, stopped }: Ending,
  speed: number,
): Sighting | undefined {
  const isBefore =
    ({ time }: Position) =>
    (each: Sighting) =>
      each.beat.position.time <= time
  const all = sightings.filter(({ beat, isDetail }) => beat.role === 'response' && !isDetail)
  const recovery = all
    .filter(isBefore(calm))
    .find(({ beat, isRecovery }) => isRecovery && beat.position.time >= peaked.time)
  const responses = all.filter(isBefore(stopped))
  const repeats = responses.filter(({ rule }) => rule === responses.at(-1)!.rule)
  const isSeparate = (each: Sighting, index: number): boolean =>
    index === 0 || each.beat.position.time - repeats[index - 1]!.beat.position.time >= MIN_DECISION_GAP * speed
  return (
    recovery ?? (repeats.length > MAX_DECISIONS && !repeats[0]!.isRecovery ? repeats[0] : repeats.findLast(isSeparate))
  )
}

function findTurningPoint(
  { history, lab }: RecordedRun,
  { episodes }: IncidentSpan,
  { calm, longestLull, peaked, stopped, troubles, worst }: HarmCourse,
  gestures: readonly Gesture[],
  sightings: readonly Sighting[] = [],
): TurningPoint | undefined {
  if (!stopped || !calm) return undefined
  const later = episodes.flatMap(({ acts }) => acts).filter((act) => history.acts[act]!.at > stopped.time)
  // Harm that comes in waves may only have paused when the action came.
  const first = Math.min(...later)
  const laterAct = (history.acts[first]?.at ?? 0) - stopped.time > longestLull ? first : undefined
  // If trouble came and went several times, the response is the one that first met the action behind the worst harm.
  const actedAt = history.acts.findLast(({ at }) => at <= (worst?.position.time ?? Infinity))?.at ?? 0
  const end = troubles.find((each) => each.end!.time > actedAt)?.end ?? calm
  const last = end.time < stopped.time ? end : stopped
  const response = findTurningResponse(
    sightings,
    { calm: end, peaked: peaked ?? last, stopped: last },
    playSpeedOf(lab),
  )
  // If the harm went on until a repair, a response that merely repeated did not stop it.
  const isRepaired = gestures.findLast(({ positions }) => positions[0]!.time <= last.time)?.kind === 'back'
  const isRepeat = sightings.find(({ rule }) => rule === response?.rule) !== response
  return {
    position: stopped,
    response: isRepaired && isRepeat && !response?.isRecovery ? undefined : response,
    laterAct,
  }
}

/** Trouble after an earlier action is an incident. Before any action, it counts if it did harm or still lasted. */
function findEarlierTrouble(recorded: RecordedRun, { episodes, start }: IncidentSpan): IncidentAccount['preceded'] {
  if (episodes.length === 0) return undefined
  const actedAt = recorded.history.acts[0]!.at
  const harm = traceHarm(recorded, { start: actedAt < start ? actedAt : 0, end: start - 1 })
  if (actedAt < start) return harm && 'incident'
  return harm && (!harm.calm || harm.figure) ? 'trouble' : undefined
}

/** Works out what happened in an incident. It replays copies of the run, and yields its progress whenever the budget expires. */
export function* accountFor(recorded: RecordedRun, query: AccountQuery): Generator<number, IncidentAccount> {
  const { at, narrate, now, question } = query
  const finding = question && (yield* investigate(recorded, question))
  // A question about one step or arrow is not about the incident.
  const outline = question && !question.caption ? undefined : outlineIncident(recorded, now, at)
  const { harm, span } = outline ?? {}
  const gestures = listGestures(recorded, span?.episodes ?? [], harm?.troubles ?? [])
  const observed = span && narrate && recorded.log && (yield* observeIncident(recorded, narrate(span), span, gestures))
  const end = observed?.outcomes.at(-1)?.position ?? recorded.run.simulation.position
  const setting = span && harm && (yield* findDecidingSetting(recorded, span, harm, harm.calm ?? end))
  const lasting = span?.episodes.filter((each) => each.isFault && each.end === undefined) ?? []
  const preceded = span && findEarlierTrouble(recorded, span)
  const phases = observed ? listPhases(observed, gestures) : []
  const hadEffect = ({ control }: Episode): boolean =>
    phases.some(
      ({ caused, gesture }) => gestures[gesture]?.control === control && caused.some((each) => !each.isRecovery),
    )
  const minor =
    span && observed && harm?.figure
      ? yield* findBystanders(recorded, span, harm.troubles, end, preceded === 'trouble')
      : []
  // A fault that outlasts another's repair can be why the trouble goes on.
  const mayProlong = (each: Episode): boolean =>
    !harm?.calm &&
    lasting.includes(each) &&
    gestures.some(({ control, kind }) => kind === 'back' && control !== each.control)
  const bystanders = minor.filter((each) => !hadEffect(each) && !mayProlong(each))
  const suspects = span?.episodes.filter(({ control }) => !bystanders.some((each) => each.control === control)) ?? []
  const turningPoint = span && harm && findTurningPoint(recorded, span, harm, gestures, observed?.sightings)
  const culprit = bystanders.length > 0 ? findCulprit(suspects, harm?.rises ?? []) : outline?.culprit
  return {
    span,
    gestures,
    phases,
    preceded,
    culprit,
    bystanders,
    lasting,
    harm,
    turningPoint,
    setting,
    observed,
    finding,
  }
}
