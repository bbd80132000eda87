import type { AnyLab } from '../../../src/contract/lab.ts'
import { type ChallengeTask, toChallengeTask } from '../../../src/course/model/challenge-task.ts'
import type { DiagramTask } from '../../../src/course/model/course-task.ts'
import { withDesignChallenges } from '../../../src/course/model/design-challenge.ts'
import type { CourseTask } from '../../../src/course/model/task-kinds.ts'
import { loadTasks, withFurtherRuns } from '../../../src/labs/task-catalog.ts'
import { system } from '../../../src/system/lab.ts'
import { loadLabsWithTools } from '../../labs/with-tools.ts'

/** A challenge with its further runs. Its name is `lab/key`. */
export interface Subject<Task> {
  readonly name: string
  readonly lab: AnyLab
  readonly task: Task
}

async function toSubject<Task extends CourseTask>(lab: AnyLab, key: string, task: Task): Promise<Subject<Task>> {
  return { name: `${lab.id}/${key}`, lab, task: await withFurtherRuns(lab.id, task) }
}

export const challenges: Subject<ChallengeTask>[] = []
export const designChallenges: Subject<DiagramTask>[] = []

for (const lab of await loadLabsWithTools()) {
  for (const each of lab.challenges)
    challenges.push(await toSubject(lab, each.key, toChallengeTask(lab, each as never)))
  for (const task of withDesignChallenges(lab, await loadTasks(lab.id)))
    if (task.kind === 'diagram' && task.goalTitles) designChallenges.push(await toSubject(lab, task.key, task))
}

/** Only `checkAnswer` gives their whole verdict, because the judge of systems loads on demand. */
export const builderChallenges: readonly Subject<ChallengeTask>[] = await Promise.all(
  system.challenges.map((each) => toSubject(system, each.key, toChallengeTask(system, each as never))),
)
