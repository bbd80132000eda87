import type { ParamValues } from '../../contract/param.ts'
import type { DiagramRequirement } from './course-task.ts'
import { FURTHER_SEEDS, type FurtherRun, type FurtherRuns } from './further-run.ts'
import type { CourseTask } from './task-kinds.ts'

function toRequirement(run: FurtherRun | DiagramRequirement, base: ParamValues): Omit<DiagramRequirement, 'key'> {
  if ('draw' in run) return { ...run, runs: 0 }
  const { acts, fixed, miss, ...rest } = run
  return {
    ...rest,
    fixed: { ...base, ...fixed },
    draw: () => acts,
    runs: FURTHER_SEEDS,
    misses: [{ when: [], text: miss }],
  }
}

/** Adds the further runs of a challenge or a design challenge to its requirements. */
export function addFurtherRuns<Task extends CourseTask>(task: Task, { challenges, designs }: FurtherRuns): Task {
  // Saved work is found by the keys of requirements, so these must not be those of a numbered task.
  const keyAt = (index: number): string => `further-${index}`
  if (task.kind === 'challenge') {
    const furtherRuns = challenges?.[task.challenge.key] ?? []
    const added = furtherRuns.map(({ title }, index) => ({ key: keyAt(index), title }))
    return { ...task, furtherRuns, requirements: task.requirements.toSpliced(task.challenge.goals.length, 0, ...added) }
  }
  if (task.kind !== 'diagram' || !task.goalTitles) return task
  const { goalTitles, requirements } = task
  const added = (designs?.[task.key] ?? []).map((run, index) => ({
    ...toRequirement(run, requirements[0]!.fixed),
    key: keyAt(index),
  }))
  return {
    ...task,
    requirements: [...requirements, ...added],
    goalTitles: [...goalTitles, ...added.map(({ title }) => title)],
  }
}
