import { describeGoal } from './condition.ts'
import { type DiagramTask, requireDesignTask } from './course-task.ts'
import { DESIGN, type DesignSlot, type Task, withVersionMarker } from './design-slot.ts'
import type { AnyLab } from './lab.ts'
import { defaults, type Params } from './param.ts'
import type { CourseTask } from './task-kinds.ts'

/** Number of test scenarios that a design must pass to solve a design challenge. */
export const TASK_SCENARIO_COUNT = 10

const MAX_METRICS = 3

/** A slot's tasks build on each other, so each starts from the solution of the one before it. */
function toDiagramTask(lab: AnyLab, slot: DesignSlot<AnyLab>, task: Task): DiagramTask {
  const { key, text, hints, goals, fixed, solution, solvedWith = {} } = task
  // Some probes exist only while a design is installed.
  const designed = slot.install(solution)
  const initial = defaults(lab.params as Params)
  const settings = Object.keys(solvedWith)
  const chart = designed.charts.find(({ shownWhen }) => shownWhen?.({ ...initial, ...fixed }) !== false)
  return {
    kind: 'diagram',
    key,
    problem: `${text} Change the diagram until it meets this goal:`,
    starter: {
      [DESIGN]: slot.tasks[slot.tasks.indexOf(task) - 1]?.solution ?? withVersionMarker(slot.empty),
      ...Object.fromEntries(settings.map((name) => [name, initial[name]])),
    },
    controls: settings.map((param) => ({ param })),
    requirements: [
      requireDesignTask(slot, key, {
        title: goals.map((goal) => describeGoal(designed, goal)).join('. '),
        runs: TASK_SCENARIO_COUNT,
      }),
    ],
    hints,
    reference: { [DESIGN]: solution, ...solvedWith },
    explanation: '',
    screen: { metrics: goals.slice(0, MAX_METRICS).map(({ probe }) => probe), ...(chart && { chart: chart.key }) },
    speed: lab.presets[0]?.speed ?? 1,
  }
}

/** Returns a lab's numbered tasks, followed by its design challenges: the slots' tasks that none of them requires. */
export function withDesignChallenges(lab: AnyLab, tasks: readonly CourseTask[]): readonly CourseTask[] {
  const required = tasks.flatMap((task) => (task.kind === 'diagram' ? task.requirements.map(({ key }) => key) : []))
  const challenges = (lab.designSlot?.all() ?? []).flatMap((slot) =>
    slot.tasks.filter(({ key }) => !required.includes(key)).map((task) => toDiagramTask(lab, slot, task)),
  )
  return [...tasks, ...challenges]
}
