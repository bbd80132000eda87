import { playSpeedOf } from '../contract/play.ts'
import type { Position } from '../sim/model.ts'
import type { ActionSource, Scheduled } from './action-text.ts'
import { MIN_CALM, type MomentLog } from './moment-log.ts'
import { comparePositions, listMoments, type MomentSource } from './moments.ts'
import type { Inspected } from './replays.ts'
import { observeRoutine, type Routine } from './routine.ts'
import { copyAt } from './transition-search.ts'
import type { Moment } from './types.ts'

/** The search for the next moment looks at most this many events beyond the next step. */
const MAX_LOOKAHEAD_EVENTS = 20_000

/** A seekable run with what was recorded while it played. */
export interface RecordedRun extends Inspected, Pick<MomentSource, 'violations'> {
  /** Undefined for a system. */
  readonly log: MomentLog | undefined
}

const routines = new WeakMap<RecordedRun['run'], Routine>()

export const toActionSource = ({ history, lab, run }: RecordedRun, scheduled?: Scheduled): ActionSource => ({
  lab,
  history,
  scheduled,
  interceptions: lab.interceptions?.(run.simulation.world) ?? [],
})

/** Returns what occurs in a run's normal operation. The first call can be slow. */
export function findRoutine({ lab, run }: RecordedRun): Routine {
  if (!routines.has(run)) {
    const undisturbed = run.replayFrom(() => false)
    undisturbed.plan([])
    routines.set(run, observeRoutine(lab, undisturbed))
  }
  return routines.get(run)!
}

function toMomentSource(recorded: RecordedRun, log: MomentLog, scheduled?: Scheduled): MomentSource {
  const { run, violations } = recorded
  return {
    ...toActionSource(recorded, scheduled),
    log,
    end: run.end,
    violations,
    findRoutine: () => findRoutine(recorded),
  }
}

/** Lists the moments up to the furthest position played. */
export const listRunMoments = (recorded: RecordedRun, scheduled?: Scheduled): readonly Moment[] =>
  recorded.log ? listMoments(toMomentSource(recorded, recorded.log, scheduled)) : []

/** Returns the latest moment before the current position, unless it precedes `limit`. */
export function findPreviousMoment(recorded: RecordedRun, limit: Position): Moment | undefined {
  const here = recorded.run.simulation.position
  return listRunMoments(recorded).findLast(
    ({ position }) => comparePositions(position, here) < 0 && comparePositions(position, limit) >= 0,
  )
}

/** Returns the first moment after the current position, up to `limit`. A copy plays on, to see whether harm or calm lasts. */
export function* findNextMoment(recorded: RecordedRun, limit: Position): Generator<number, Moment | undefined> {
  const { budget, history, lab, run } = recorded
  if (!recorded.log) return undefined
  const here = run.simulation.position
  const copy = yield* copyAt(run, here.event, budget)
  const log = recorded.log.branch(copy)
  const events = history.events.slice(0, copy.acted)
  copy.observer = {
    onPart: (part, a, b, c, d) => log.onPart(part, a, b, c, d),
    sampled: (time) => log.sampled(time),
    handled() {
      if (copy.acted > events.length) events.push(copy.number)
    },
  }
  const end = { time: limit.time + 2 * MIN_CALM * playSpeedOf(lab), event: limit.event + MAX_LOOKAHEAD_EVENTS }
  while (copy.advance(end, budget) === 'behind') yield 0
  const interceptions = lab.interceptions?.(copy.world) ?? []
  const source = {
    ...toMomentSource(recorded, log),
    history: { ...history, events },
    end: copy.position,
    interceptions,
  }
  const moments = listMoments(source)
  const isNext = ({ position }: Moment): boolean =>
    comparePositions(position, here) > 0 && comparePositions(position, limit) <= 0
  const next = moments.find(isNext)
  // Of the moments at one position, the last says the most: an action precedes its own event.
  return next && moments.findLast(({ position }) => comparePositions(position, next.position) === 0)
}
