import { DESIGN, designOf } from '../../contract/design/design-slot.ts'
import { startAsDrawn } from '../../contract/design/flow-start.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ScenarioRecipe } from '../../contract/lesson-step.ts'
import { asCode, defaults } from '../../contract/param.ts'
import { type Scenario, withDesign } from '../../scenario/scenario.ts'
import type { DiagramTask, SettingsRequirement, SettingsTask, TaskAnswer, Verdict } from './course-task.ts'
import { buildScenario } from './recipe.ts'
import { recipeAfterMove } from './step-move.ts'
import type { CourseTask } from './task-kinds.ts'
import { asTaskDesign } from './task-reading.ts'

/** The verdict on one answer to a task. */
export type TaskVerdict = Verdict<Scenario>

/** Returns the scenario in which a requirement judges the learner's settings. */
export const recipeWithAnswer = (
  lab: AnyLab,
  { controls }: SettingsTask,
  { scenario }: SettingsRequirement,
  answer: TaskAnswer,
): ScenarioRecipe => recipeAfterMove(lab, { scenario, controls }, { set: answer })

/** Returns a diagram task's answer in the form in which it runs, so that the order of its lines does not choose its start. */
export const toRunnableDiagram = (lab: AnyLab, answer: TaskAnswer): TaskAnswer => ({
  ...answer,
  [DESIGN]: asTaskDesign(
    lab.designSlot!,
    startAsDrawn(designOf(answer), lab.designSlot!.review(designOf(answer)).parts),
  ),
})

/** Returns a typical run of a diagram task's first requirement, with every random time in the middle of its range. */
export function diagramScenario(lab: AnyLab, { requirements: [first] }: DiagramTask, answer: TaskAnswer): Scenario {
  const needs = lab.designSlot?.selectedBy(designOf(answer)).needs
  const params = { ...defaults(lab.params), ...toRunnableDiagram(lab, answer), ...first?.fixed, ...needs }
  const acts = first?.draw((min, max) => Math.floor((min + max) / 2)) ?? []
  return { lab: lab.id, semantics: lab.semantics, seed: 1, params, acts }
}

/** Returns one of a coding task's scenarios with the learner's code installed. */
export const codeScenario = (lab: AnyLab, recipe: ScenarioRecipe, answer: TaskAnswer): Scenario =>
  withDesign(lab, buildScenario(lab, recipe), asCode(designOf(answer)))

/** Marks any text of a coding task as code, so that the worker loads the sandbox for it. */
export const toRunnable = (task: CourseTask, answer: TaskAnswer): TaskAnswer =>
  task.kind === 'code' ? { [DESIGN]: asCode(designOf(answer)) } : answer
