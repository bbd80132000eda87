import type { Millis } from '../../base/units.ts'
import { labOf } from '../../contract/derive.ts'
import { DESIGN, type DesignTask, tunableParamsOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { defaults } from '../../contract/param.ts'
import {
  GoalTracker,
  isWithinGoal,
  measureGoal,
  readProbe,
  readVerdictValue,
  startRun,
} from '../../experiment/condition.ts'
import { advanceOrThrow } from '../../experiment/limit-diagnosis.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { Random, seededStreams } from '../../sim/random.ts'
import { type ChallengeResult, findViolatedInvariant } from './challenge.ts'

/** A design's result in one test scenario. */
export type DesignTaskResult = ChallengeResult & { readonly failsAt: Millis }

/**
 * Generates one test scenario. Its seed depends only on the task and `scenarioIndex`, so every design meets the same
 * faults. Only the user settings in `tunableParamsOf` apply.
 */
export function taskScenario(
  lab: AnyLab,
  task: DesignTask,
  settings: Scenario['params'],
  scenarioIndex: number,
): Scenario {
  const random = new Random(seededStreams((task.firstSeed ?? 0) + scenarioIndex, ['scenario']), 0)
  const between = (min: number, max: number): number => min + random.below(max - min + 1)
  const counted = [DESIGN, ...tunableParamsOf(lab.designSlot!, task)]
  const own = Object.fromEntries(Object.entries(settings).filter(([name]) => counted.includes(name)))
  const params = { ...defaults(lab.params), ...own, ...task.fixed, ...lab.designSlot?.needs }
  return { lab: lab.id, semantics: lab.semantics, seed: between(1, 10_000), params, acts: task.draw(between) }
}

/** Returns the time from which a run misses a goal until its end, or from which it violates an invariant. */
function findFailureTime(lab: AnyLab, scenario: Scenario, { goals, until }: DesignTask): Millis | undefined {
  const run = startRun(lab, scenario)
  let since: Millis | undefined
  run.observer = {
    sampled(time) {
      const isFine =
        findViolatedInvariant(lab, run) === undefined &&
        goals.every((goal) => isWithinGoal(goal, readProbe(lab, run, goal.probe, time)))
      since = isFine ? undefined : (since ?? time)
    },
  }
  run.advance({ time: until, event: Infinity })
  return since
}

/**
 * Runs one test scenario. It fails on a missed goal or a violated invariant. Throws if the run exceeds a resource
 * limit.
 */
export function runDesignTask(
  baseLab: AnyLab,
  task: DesignTask,
  settings: Scenario['params'],
  scenarioIndex: number,
): DesignTaskResult {
  const lab = labOf(baseLab, settings)
  const scenario = taskScenario(lab, task, settings, scenarioIndex)
  const run = startRun(lab, scenario)
  advanceOrThrow(lab, scenario, run, { time: task.until, event: Infinity })
  const broken = findViolatedInvariant(lab, run)
  const goals = task.goals.map((goal) => measureGoal(lab, run, new GoalTracker({ ...goal, for: 0 })))
  const passed = broken === undefined && goals.every((goal) => goal.passed)
  const missed = task.goals.find((_, index) => !goals[index]!.passed)
  const side = missed && readVerdictValue(lab, run, missed) > (missed.atMost ?? Infinity) ? 'above' : 'below'
  const { findCause, findLoop } = lab.designSlot!
  const cause =
    broken === undefined ? missed && findCause(run.world, { probe: missed.probe, side }) : findLoop(run.world)
  // A goal that was never met is reported at the end of the run.
  return {
    seed: scenario.seed,
    scenario,
    passed,
    goals,
    broken,
    ...(cause && { cause: cause.text }),
    failsAt: cause?.position.time ?? ((!passed && findFailureTime(lab, scenario, task)) || task.until),
  }
}
