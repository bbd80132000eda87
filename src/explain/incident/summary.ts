import type { Millis } from '../../base/units.ts'
import type { RecordedRun } from '../recorded-run.ts'
import { type HarmCourse, traceHarm } from './harm.ts'
import { findMainEpisode, type MainEpisode } from './main-episode.ts'
import { findIncidentSpan, type IncidentSpan } from './span.ts'

/** The facts about an incident that need no replay, and that a frame can therefore use. */
export interface IncidentSummary {
  /** Its period and its actions. Undefined if nothing has happened. */
  readonly span: IncidentSpan | undefined
  readonly harm: HarmCourse | undefined
  readonly mainEpisode: MainEpisode | undefined
}

/** Reads the incident that was the latest at `at` from the run's log, as far as `now`. */
export function summarizeIncident(recorded: RecordedRun, now: Millis, at?: Millis): IncidentSummary {
  const span = findIncidentSpan(recorded, now, at)
  const harm = span && traceHarm(recorded, span)
  return { span, harm, mainEpisode: harm && findMainEpisode(span.episodes, harm) }
}
