import type { FurtherCheck } from '../../contract/check.ts'
import { DESIGN, type DesignSlot, type DesignTask, withVersionMarker } from '../../contract/design/design-slot.ts'
import { describeGoalBriefly } from '../../contract/goal-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { getCheckDefaults } from './challenge-params.ts'
import { type Requirement, toFurtherRequirement, withFurtherKey } from './check.ts'
import type { DiagramTask } from './course-task.ts'
import type { CourseTask } from './task-kinds.ts'

/** The seeds on which a design must meet a design challenge's goals, unless that has its own. */
export const DESIGN_SEEDS: readonly number[] = Array.from({ length: 10 }, (_, seed) => seed)

/**
 * What a lab's design challenges require once their goals are met, by their keys. Of a numbered task's requirement,
 * only the checks with expectations run.
 */
export type FurtherDesignChecks = Readonly<Record<string, readonly (FurtherCheck | Requirement)[]>>

/** A slot's tasks build on each other, so each starts from the solution of the one before it. */
function toDiagramTask(
  lab: AnyLab,
  slot: DesignSlot<AnyLab>,
  task: DesignTask,
  further: FurtherDesignChecks,
): DiagramTask {
  const { key, text, hints, goals, fixed, solution, solvedWith = {} } = task
  // Some probes exist only while a design is installed.
  const designed = slot.install(solution)
  const initial = getCheckDefaults(lab)
  const settings = Object.keys(solvedWith)
  const { chart = designed.charts.find(({ shownWhen }) => shownWhen?.({ ...initial, ...fixed }) !== false)?.key } = task
  const titles = goals.map((goal) => task.goalTitles?.[goal.probe] ?? describeGoalBriefly(designed, goal))
  const added = (further[key] ?? []).map((each) =>
    'checks' in each
      ? { ...each, checks: each.checks.filter(({ expects }) => expects) }
      : toFurtherRequirement({ fixed, seeds: DESIGN_SEEDS }, each),
  )
  return {
    kind: 'diagram',
    key,
    problem: `${text} ${settings.length > 0 ? 'Meet' : 'Change the diagram until it meets'} every goal:`,
    starter: {
      [DESIGN]: task.starter ?? slot.tasks[slot.tasks.indexOf(task) - 1]?.solution ?? withVersionMarker(slot.empty),
      ...Object.fromEntries(settings.map((name) => [name, initial[name]])),
    },
    controls: settings.map((param) => ({ param })),
    challenge: { seeds: DESIGN_SEEDS, ...task },
    requirements: [...titles.map((title) => ({ key, title, checks: [] })), ...added.map(withFurtherKey)],
    hints,
    reference: { [DESIGN]: solution, ...solvedWith },
    background: task.background,
    explanation: task.explanation ?? '',
    // Above the editor, there is no room for both a chart and metrics.
    screen: chart ? { metrics: [], chart } : { metrics: goals.map(({ probe }) => probe) },
    speed: lab.presets[0]?.speed ?? 1,
  }
}

/** Returns a lab's numbered tasks, followed by its design challenges: the slots' tasks that none of them requires. */
export function withDesignChallenges(
  lab: AnyLab,
  tasks: readonly CourseTask[],
  further: FurtherDesignChecks = {},
): readonly CourseTask[] {
  const required = tasks.flatMap((task) => (task.kind === 'diagram' ? task.requirements.map(({ key }) => key) : []))
  const challenges = (lab.designSlot?.all() ?? []).flatMap((slot) =>
    slot.tasks.filter(({ key }) => !required.includes(key)).map((task) => toDiagramTask(lab, slot, task, further)),
  )
  return [...tasks, ...challenges]
}

/** Lists the tasks that a task's starter solves. A design challenge starts from the solution of the one before it. */
export function listRevealedTasks(
  lab: AnyLab,
  tasks: readonly CourseTask[],
  { starter }: CourseTask,
): readonly string[] {
  const design = starter[DESIGN]
  if (design === undefined) return []
  // A slot's tasks build on each other, so a solution also solves those before it.
  const solved = (lab.designSlot?.all() ?? []).flatMap((slot) =>
    slot.tasks.slice(0, slot.tasks.findIndex(({ solution }) => solution === design) + 1),
  )
  const isRevealed = (task: CourseTask): boolean =>
    task.reference[DESIGN] === design ||
    (task.kind === 'diagram' && task.requirements.some(({ key }) => solved.some((each) => each.key === key)))
  return tasks.filter((task) => task.starter !== starter && isRevealed(task)).map(({ key }) => key)
}
