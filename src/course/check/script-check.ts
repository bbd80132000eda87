import { formatQuantity, type Millis } from '../../base/units.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { type AnyRun, isWithinGoal, readProbe, startRun } from '../../experiment/condition.ts'
import { advanceOrThrow } from '../../experiment/limit-diagnosis.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { Position } from '../../sim/model.ts'
import type { Expectation, Script } from '../model/course-task.ts'
import { findViolatedInvariant } from './challenge.ts'

/** The first expectation of a script that a design did not meet. */
export interface ScriptFailure {
  /** The failure message, in which the placeholder `{state}` is not yet replaced. */
  readonly text: string
  /** The run, at the event that shows the failure. */
  readonly run: AnyRun
  readonly end: Millis
}

/** Advances a run through an expectation's period. Returns the value that misses it, and the latest time without a miss. */
function findMiss(
  lab: AnyLab,
  { from, until, ...goal }: Expectation,
  run: AnyRun,
  advance: (time: Millis) => void,
): { readonly value: number; readonly base: number; readonly after: Millis } | undefined {
  advance(from)
  const isCount = goal.measures === 'increase'
  const base = isCount ? readProbe(lab, run, goal.probe) : 0
  const step = isCount ? until - from : lab.sampleInterval
  for (let time = isCount ? until : from; time <= until; time += step) {
    advance(time)
    const value = readProbe(lab, run, goal.probe) - base
    if (!isWithinGoal(goal, value)) return { value, base, after: Math.max(from, time - step) }
  }
  return undefined
}

/** Runs a script's scenario, and returns the first of its expectations that fails. Throws at a resource limit. */
export function checkScript(lab: AnyLab, scenario: Scenario, { expects }: Script): ScriptFailure | undefined {
  const run = startRun(lab, scenario)
  const advance = (time: Millis) => advanceOrThrow(lab, scenario, run, { time, event: Infinity })
  for (const expectation of expects) {
    const miss = findMiss(lab, expectation, run, advance)
    const broken = findViolatedInvariant(lab, run)
    if (broken !== undefined) return { text: describeViolatedInvariant(broken), run, end: run.now }
    if (!miss) continue
    const { probe, until, measures, atLeast = -Infinity } = expectation
    const text = expectation.text.replace(
      '{value}',
      formatQuantity(miss.value, lab.probes[probe]?.unit === 'ms' ? 'ms' : ''),
    )
    // A count that stays too low has no single event to show.
    if (measures === 'increase' && miss.value < atLeast) return { text, run, end: until }
    const isMet = (replay: AnyRun): boolean =>
      isWithinGoal(
        { ...expectation, atLeast: measures === 'increase' ? 0 : atLeast },
        readProbe(lab, replay, probe) - miss.base,
      )
    return { text, run: replayWhile(lab, scenario, miss.after, run.position, isMet), end: until }
  }
  return undefined
}

/** Replays a scenario to `start`, and then event by event while `holds`, but not beyond `end`. */
function replayWhile(
  lab: AnyLab,
  scenario: Scenario,
  start: Millis,
  end: Position,
  holds: (run: AnyRun) => boolean,
): AnyRun {
  const run = startRun(lab, scenario)
  run.advance({ time: start, event: Infinity })
  while (holds(run) && run.number < end.event) run.advance({ time: Infinity, event: run.number + 1 })
  return run
}
