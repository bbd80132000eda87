import type { TaskAnswer } from '../model/course-task.ts'

/** Whether two answers have the same values, in any order. */
export const isSameAnswer = (a: TaskAnswer, b: TaskAnswer): boolean =>
  Object.keys({ ...a, ...b }).every((name) => a[name] === b[name])
