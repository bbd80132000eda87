import type { Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { playSpeedOf } from '../../contract/play.ts'
import { findSelector } from '../../contract/timeline.ts'
import type { RecordedRun } from '../recorded-run.ts'
import type { Beat } from '../types.ts'
import type { Action } from './actions.ts'
import { selectEvents } from './chapters.ts'
import { type HarmCourse, traceHarm } from './harm.ts'
import { type ChapterStart, MARGIN, type Narration, observeIncident } from './observe.ts'
import type { Incident } from './record.ts'

/** What happened in a run between one action of the user and the next. */
export interface ChapterFacts {
  /** The action that opens the chapter. Undefined if the run is unhealthy without any action. */
  readonly action: Action | undefined
  /** Set if the action is a press that changed nothing, such as a crash of the leader while there is none. */
  readonly hasNoEffect: boolean
  /** The object that the press hit, such as the node that crashed, or −1 if that is not known. */
  readonly target: number
  readonly events: readonly Beat[]
  /** The walkthrough step that describes the run's state at the end of the chapter. */
  readonly outcome: Beat
  /** The walkthrough step that says what the mechanism is waiting for, in case it has not responded. */
  readonly purpose: Beat
}

/** The events and outcomes of an incident, chapter by chapter, before they are assembled into a story. */
export interface IncidentFacts {
  readonly chapters: readonly ChapterFacts[]
  /** What came before the incident: an earlier incident, or an unhealthy period that no action caused. */
  readonly preceded: 'incident' | 'unhealthy' | undefined
  /** The walkthrough step that describes the run's state just before the incident. */
  readonly opening: Beat
}

/**
 * Returns `incident` if an earlier incident came before this one, or `unhealthy` if the run had a problem before any
 * action, as when it starts overloaded. Such a problem counts only if it did harm or had not ended.
 */
function findEarlierUnhealthyPeriod(recorded: RecordedRun, { episodes, start }: Incident): IncidentFacts['preceded'] {
  if (episodes.length === 0) return undefined
  const actedAt = recorded.history.acts[0]!.at
  const harm = traceHarm(recorded, { start: actedAt < start ? actedAt : 0, end: start - 1 })
  if (actedAt < start) return harm && 'incident'
  return harm && (!harm.calm || harm.figure) ? 'unhealthy' : undefined
}

export function toChapterStart(lab: AnyLab, { control, episode, kind, positions, movement }: Action): ChapterStart {
  const { event, time } = positions[0]!
  const noun = movement ? 'change' : kind === 'repair' ? 'repair' : episode.isFault ? 'fault' : 'action'
  return {
    position: { time, event: event - 1 },
    period: `since this ${noun}`,
    changesStrategy: control === findSelector(lab),
    isPress: !movement,
  }
}

/**
 * Returns the time from which the story may end, once the run looks healthy. It is Infinity if the run has not
 * recovered or was never unhealthy, so that the story follows it to the end.
 */
function findCalmTime(harm: HarmCourse | undefined, lastActedAt: Millis, margin: Millis): Millis {
  return harm?.calm ? Math.max(harm.calm.time, lastActedAt + margin) : Infinity
}

/**
 * Replays an incident on a copy of the run, and collects the events and the outcome that follow each action. It yields
 * its progress whenever its time budget expires.
 */
export function* gatherFacts(
  recorded: RecordedRun,
  incident: Incident,
  actions: readonly Action[],
  narration: Narration,
): Generator<number, IncidentFacts> {
  const { end, harm, start } = incident
  const margin = MARGIN * playSpeedOf(recorded.lab)
  const whole = { position: { time: start, event: 0 }, period: 'so far' }
  const starts = actions.length > 0 ? actions.map((action) => toChapterStart(recorded.lab, action)) : [whole]
  const calmFrom = findCalmTime(harm, actions.at(-1)?.positions.at(-1)?.time ?? start, margin)
  const observed = yield* observeIncident(recorded, narration, starts, { calmFrom, end })
  const events = selectEvents(
    observed.chapters.map(({ matches }) => matches),
    margin,
  )
  const chapters = observed.chapters.map(({ hasNoEffect, outcome, purpose, target }, index) => ({
    action: actions[index],
    hasNoEffect,
    target,
    events: events[index]!,
    outcome,
    purpose,
  }))
  return { chapters, opening: observed.opening, preceded: findEarlierUnhealthyPeriod(recorded, incident) }
}
