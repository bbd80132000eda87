import type { Millis } from '../../base/units.ts'
import type { LabBeats } from '../../contract/beats.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import { playSpeedOf } from '../../contract/play.ts'
import type { Scheduled } from '../action-text.ts'
import { findIncidentSpan } from '../incident-span.ts'
import { type RecordedRun, toActionSource } from '../moment-search.ts'
import type { Incident } from '../types.ts'
import { tellActions } from './action-beat.ts'
import { listActions } from './actions.ts'
import { chooseBeats } from './choose.ts'
import { deriveMechanism } from './derived.ts'
import { observeIncident } from './observe.ts'

/** How much playback an incident's range has before and after its beats, and how long the outcome waits. */
const MARGIN: Millis = 1000

/** Which incident to tell, and to whom. */
export interface BeatsQuery {
  /** A time in the incident. Defaults to the latest incident. */
  readonly at?: Millis | undefined
  /** Nothing later is told. Defaults to the furthest time played. */
  readonly until?: Millis | undefined
  readonly scheduled?: Scheduled | undefined
}

/** Tells an incident of a run in beats. It replays a copy, and yields its progress whenever the budget expires. */
export function* tellIncident(
  recorded: RecordedRun,
  declared: LabBeats,
  { at, scheduled, until = Infinity }: BeatsQuery,
): Generator<number, Incident> {
  const { history, lab, run } = recorded
  const now = Math.min(until, run.end.time)
  const span = findIncidentSpan(recorded, now, at)
  if (!span) return { beats: [], start: 0, from: 0, to: now }
  const actions = listActions(toActionSource(recorded, scheduled), declared, span.episodes)
  // A system has no walkthrough, but its clips tell the actions.
  if (!recorded.log)
    return {
      beats: actions.map((action) => tellActions([action], undefined)),
      start: span.start,
      from: span.start,
      to: span.end,
    }
  const builtIn = designOf(history.params) === '' ? declared.mechanism : undefined
  const mechanism =
    builtIn ?? deriveMechanism(recorded, span.start, declared.mechanism?.object, scheduled !== 'unknown')
  const margin = MARGIN * playSpeedOf(lab)
  const beats = chooseBeats(actions, yield* observeIncident(recorded, mechanism, span), margin)
  const to = Math.min(now, (beats.at(-1)?.position.time ?? now) + margin)
  return {
    beats,
    start: span.start,
    from: Math.max(0, span.start - margin),
    to,
    isOver: to < now || beats.at(-1)?.tone === 'fine',
  }
}
