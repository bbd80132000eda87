import { readFileSync } from 'node:fs'
import { applyQuickFix } from '../../src/contract/design/design-slot.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { DESIGN_SEEDS } from '../../src/course/model/design-challenge.ts'
import type { HasDesignSlot } from '../../src/design/driver.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { presetScenario, type Scenario, withDesign } from '../../src/scenario/scenario.ts'
import { runDesignTask } from '../course/check/runs.ts'

/** Builds a preset's scenario with a design installed. */
export const designed = (lab: AnyLab, design: string, preset?: string): Scenario =>
  withDesign(lab, presetScenario(lab, preset), design)

/** Runs a scenario and returns the run and its design state. */
export function play(lab: AnyLab, scenario: Scenario, until: number) {
  const run = startRun(lab, scenario)
  run.advance({ time: until, event: Infinity })
  return { run, designSlot: (run.world as HasDesignSlot).designSlot! }
}

/** Returns the keys of the tasks whose first scenario the design passes. */
export const tasksPassed = (lab: AnyLab, design: string): readonly string[] =>
  lab
    .designSlot!.selectedBy(design)
    .tasks.filter((task) => runDesignTask(lab, task, { design }, 0).passed)
    .map(({ key }) => key)

/** Returns true if a design passes all scenarios of a task. */
export function passesTask(lab: AnyLab, key: string, design: string): boolean {
  const task = lab.designSlot!.selectedBy(design).tasks.find((one) => one.key === key)!
  return DESIGN_SEEDS.every((world) => runDesignTask(lab, task, { design }, world).passed)
}

/** Applies quick fixes until none remains. */
export function applyAllQuickFixes(lab: AnyLab, text: string, remaining = 40): string {
  const diagnostic = lab.designSlot!.review(text).diagnostics.find(({ fix }) => fix)
  if (diagnostic && remaining === 0)
    throw new Error(`the quick fix “${diagnostic.fix?.label}” does not resolve its diagnostic`)
  return diagnostic ? applyAllQuickFixes(lab, applyQuickFix(text, diagnostic), remaining - 1) : text
}

/** Reads one of a lab's three sample diagrams. */
export const exerciseOf = (lab: AnyLab, number: number): string =>
  readFileSync(`tests/design/exercises/${lab.id}-${number}.mmd`, 'utf8').trimEnd()
