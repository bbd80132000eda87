import type { AnyLab } from '../../../src/contract/lab.ts'
import { type ChallengeTask, toChallengeTask } from '../../../src/course/model/challenge-task.ts'
import type { DiagramTask } from '../../../src/course/model/course-task.ts'
import { loadCourseTasks } from '../../../src/labs/task-catalog.ts'
import { system } from '../../../src/system/lab.ts'
import { loadLabsWithTools } from '../../labs/with-tools.ts'

/** A challenge. Its name is `lab/key`. */
export interface Subject<Task> {
  readonly name: string
  readonly lab: AnyLab
  readonly task: Task
}

const toSubject = <Task>(lab: AnyLab, key: string, task: Task): Subject<Task> => ({
  name: `${lab.id}/${key}`,
  lab,
  task,
})

export const challenges: Subject<ChallengeTask>[] = []
export const designChallenges: Subject<DiagramTask>[] = []

for (const lab of await loadLabsWithTools()) {
  for (const each of lab.challenges) challenges.push(toSubject(lab, each.key, toChallengeTask(lab, each as never)))
  for (const task of await loadCourseTasks(lab))
    if (task.kind === 'diagram' && task.challenge) designChallenges.push(toSubject(lab, task.key, task))
}

/** Only `checkAnswer` gives their whole verdict, because the judge of systems loads on demand. */
export const builderChallenges: readonly Subject<ChallengeTask>[] = system.challenges.map((each) =>
  toSubject(system, each.key, toChallengeTask(system, each as never)),
)
