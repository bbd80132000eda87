import type { ActionSource, Scheduled } from './action-text.ts'
import type { MomentLog } from './moment-log.ts'
import { listMoments, type MomentSource } from './moments.ts'
import type { Inspected } from './replays.ts'
import { observeRoutine, type Routine } from './routine.ts'
import type { Moment } from './types.ts'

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
