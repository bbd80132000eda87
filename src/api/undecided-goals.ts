// A goal on a duration, such as the time to recover, is missed if the run ends first. A longer run may still pass it.
import { formatDuration, type Millis } from '../base/units.ts'
import { describeGoal } from '../contract/condition.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { isProbeUnfinished, readProbe, startRun } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { getSweepRunScenario, type Sweep, type SweepRunResult } from '../scenario/sweep/sweep.ts'
import { MAX_RUN_DURATION } from '../scenario/valid-values.ts'
import type { Budget } from '../sim/budget.ts'
import type { RunRequest } from './request.ts'
import { reachWithin } from './story-replays.ts'

/**
 * Returns a run length that decides a goal which `results` missed only by an unfinished time within its bound. That time
 * began before the runs ended, so a whole bound later it has either ended or exceeded the bound.
 */
export function* findDecidingLength(
  lab: AnyLab,
  sweep: Sweep,
  goal: number,
  results: readonly SweepRunResult[],
  budget: Budget,
): Resumable<Millis | undefined> {
  const { atMost, probe } = sweep.goals[goal]!
  const misses = results.filter(({ goals }) => !goals[goal]?.passed)
  if (atMost === undefined || !misses[0] || !lab.probes[probe]?.unfinished) return undefined
  if (!misses.every(({ goals }) => goals[goal]?.unfinished)) return undefined
  const run = startRun(lab, getSweepRunScenario(sweep, misses[0].run))
  let lastFinished: Millis = 0
  run.observer = {
    sampled(time) {
      if (!isProbeUnfinished(lab, run, probe)) lastFinished = time
    },
  }
  if (!(yield* reachWithin(run, { time: sweep.until, event: Infinity }, budget))) return undefined
  // Until its event happens, a duration probe reads the elapsed time, an earlier measurement or nothing.
  const value = readProbe(lab, run, probe)
  const isElapsed = readProbe(lab, run, probe, run.now + 1) > value
  const isSpoiled = value > atMost && (isElapsed || lab.probes[probe].covers !== 'latest')
  if (isSpoiled || (!isElapsed && run.now - lastFinished > atMost + lab.sampleInterval)) return undefined
  return Math.min(MAX_RUN_DURATION, 1000 * (Math.floor((sweep.until + atMost) / 1000) + 1))
}

export const describeUndecided = ({ lab, notation, shared }: RunRequest, goal: Goal, length: Millis): string =>
  `“${describeGoal(lab, goal)}” counts as missed because that time was still running, within its bound, when the run ` +
  `ended after ${formatDuration(shared.trial.until)}. Use ${notation.options.until} ${notation.writeTime(length)} to decide it.`
