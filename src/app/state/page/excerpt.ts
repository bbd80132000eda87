import { capitalize, type Millis } from '../../../base/units.ts'
import { describeChange } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { listSchedule } from '../../../scenario/schedule.ts'
import type { Moment } from '../../../worker/protocol.ts'
import type { TimeRange } from '../session/time-range.ts'

// These durations are in playback time. A range is in virtual time.
export const EXCERPT_LENGTH: Millis = 10_000
/** How long an excerpt shows the system before the trouble, and after its last moment. */
const LEAD_IN: Millis = 2000
const TAIL: Millis = 3000
/** A comparison runs on towards the present for this long, because its sentence may still change. */
const COMPARISON_LENGTH: Millis = 30_000
/** An outcome that comes later than this after the response is left out. */
const MAX_OUTCOME_DELAY: Millis = 15_000
/** Moments that follow each other within this time are one: an event and its direct consequences. */
const TOGETHER: Millis = 1000

const timeOf = ({ position }: Moment): Millis => position.time
const isFailure = ({ tone }: Moment): boolean => tone === 'failed' || tone === 'refused'
const isTrouble = (moment: Moment): boolean =>
  moment.kind === 'harm' || isFailure(moment) || moment.tone === 'caution' || moment.tone === 'suspect'

/** Rounds a time down to a tenth of a second, or of a second of playback if that is slower, so that it is short to write. */
function roundDown(time: Millis, speed: number): Millis {
  const grid = Math.max(1, Math.round(100 * Math.min(1, speed)))
  return Math.max(0, Math.floor(time / grid) * grid)
}

export const toLeadInStart = (time: Millis, speed: number): Millis => roundDown(time - LEAD_IN * speed, speed)

/** The actions as moments, for a system, which has no others, and for a run whose moments have not arrived. */
export const listActionMoments = (lab: AnyLab, scenario: Scenario): readonly Moment[] =>
  listSchedule(lab, scenario).map(({ act, isBack }) => ({
    kind: 'action',
    position: { time: act.at, event: 0 },
    tone: 'plain',
    text: `${capitalize(describeChange(lab, act, scenario.params))}.`,
    isBack,
  }))

/** Returns the moments of the latest incident. The next one begins with the first action after a recovery. */
function findIncident(moments: readonly Moment[], now: Millis, speed: number): readonly Moment[] {
  const incidents: Moment[][] = [[]]
  for (const moment of moments) {
    if (moment.kind === 'action' && incidents.at(-1)!.some(({ kind }) => kind === 'recovery')) incidents.push([])
    incidents.at(-1)!.push(moment)
  }
  const last = incidents.at(-1)!
  const mayStillAct = last.some((moment) => moment.kind === 'action' && now - timeOf(moment) < TAIL * speed)
  return mayStillAct ? last : (incidents.findLast((incident) => incident.some(isTrouble)) ?? last)
}

/** Picks what says most about how the response ended: a broken guarantee, the repair, the last trouble or the recovery. */
function findOutcome(later: readonly Moment[], speed: number): Moment | undefined {
  const together = (moment: Moment | undefined): readonly Moment[] =>
    moment ? later.filter((each) => Math.abs(timeOf(moment) - timeOf(each)) < TOGETHER * speed) : []
  const isRepair = ({ kind, tone }: Moment): boolean => kind === 'event' && tone === 'fine'
  const recovery = later.findLast(({ kind }) => kind === 'recovery')
  const trouble = together(later.findLast(isTrouble))
  return (
    later.find(({ kind }) => kind === 'violation') ??
    together(recovery).find((moment) => isRepair(moment) && timeOf(moment) <= timeOf(recovery!)) ??
    trouble.find(isFailure) ??
    trouble.find(isTrouble) ??
    recovery ??
    later.findLast(isRepair)
  )
}

/** The part of a run that a clip or a playing link shows. */
export interface Excerpt extends TimeRange {
  /** At most three, in order: the action that caused the trouble, the mechanism's response and the outcome. */
  readonly moments: readonly Moment[]
}

/**
 * Chooses the excerpt that tells a run's latest incident. It starts before the trouble, includes the mechanism's response
 * and never goes past `now`. Without any moment, it is the last ten seconds of playback.
 */
export function chooseExcerpt(all: readonly Moment[], now: Millis, speed: number, isComparison = false): Excerpt {
  const past = all.filter((moment) => timeOf(moment) <= now)
  const incident = findIncident(past, now, speed)
  const onset = incident.find(isTrouble)
  const actions = incident.filter((moment) => moment.kind === 'action' && (!onset || timeOf(moment) <= timeOf(onset)))
  // Harm can show after a slider is already on its way back.
  const cause = actions.findLast(({ isBack }) => !isBack) ?? actions.at(-1)
  const effects = incident.filter(
    (moment) => moment.kind !== 'action' && timeOf(moment) >= timeOf(onset ?? cause ?? moment),
  )
  // An event in the instant of an action only carries it out, unless nothing else follows.
  const events = effects.filter(({ kind }) => kind === 'event')
  const response = events.find((event) => !cause || timeOf(event) > timeOf(cause)) ?? events[0] ?? onset
  const later = effects.filter((moment) => {
    const delay = (timeOf(moment) - timeOf(response ?? moment)) / speed
    return delay <= MAX_OUTCOME_DELAY && (delay >= TOGETHER || moment.kind === 'violation')
  })
  const picked = [cause, response, findOutcome(later, speed)]
  const moments = incident.filter((moment) => picked.includes(moment))
  const length = EXCERPT_LENGTH * speed
  const first = cause && (!onset || timeOf(onset) - timeOf(cause) <= length) ? cause : onset
  const from = first ? toLeadInStart(timeOf(first), speed) : roundDown(now - length, speed)
  const end = Math.max(
    from + (isComparison ? COMPARISON_LENGTH * speed : length),
    ...moments.map((moment) => roundDown(timeOf(moment) + TAIL * speed, speed)),
  )
  return { from, to: first ? Math.min(end, now) : now, moments }
}
