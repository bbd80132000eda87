import { designOf } from '../../../src/contract/design/design-slot.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import type { DiagramTask } from '../../../src/course/model/course-task.ts'
import type { CourseTask } from '../../../src/course/model/task-kinds.ts'
import { loadLab } from '../../../src/labs/catalog.ts'
import { correctDiagrams } from './answers.ts'

/** A diagram task with its correct answers, the reference first. */
export interface DiagramSubject {
  readonly lab: AnyLab
  readonly task: DiagramTask
  readonly answers: readonly string[]
}

/** The lab of each diagram task. */
export const diagramLabs: Readonly<Record<string, string>> = {
  '1.1': 'circuit-breaker',
  '1.2': 'circuit-breaker',
  '2.2': 'rate-limiting',
  '3.2': 'distributed-lock',
  '4.1': 'backpressure',
  '4.2': 'backpressure',
  '5.1': 'autoscaling',
  '5.2': 'autoscaling',
  '7.2': 'health-checks',
}

/** Loads a diagram task by its number. */
export async function loadDiagramSubject(key: string): Promise<DiagramSubject> {
  const lab = (await loadLab(diagramLabs[key]!))!
  const { tasks }: { tasks: readonly CourseTask[] } = await import(`../../../src/labs/${lab.id}/course/tasks.ts`)
  const task = tasks.find((each) => each.key === key) as DiagramTask
  return { lab, task, answers: [designOf(task.reference), ...correctDiagrams[key]!] }
}
