import * as v from 'valibot'
import { dictionary } from '../../base/salvage.ts'
import type { TaskAnswer } from '../model/course-task.ts'

/** The format of the backups that this release reads and writes. */
export const BACKUP_VERSION = 1

/** The format of `TaskWork` that this release writes. */
export const TASK_WORK_VERSION = 1

/** The longest name of a learner, in characters. */
export const MAX_NAME_LENGTH = 80

/** The user's work on one task, challenge, design challenge or drill. Field names are part of the storage format. */
export interface TaskWork {
  readonly version: number
  readonly answer: TaskAnswer
  /** The latest answer that passed. */
  readonly solution?: TaskAnswer | undefined
  /** Whether the reference had been shown when `answer` was last edited. Releases up to 0.4.0 did not record it. */
  readonly afterReference?: boolean | undefined
  /** Whether the reference had been shown when `solution` was written. */
  readonly solutionAfterReference?: boolean | undefined
  /** Drills only: time of the last change, in milliseconds since the epoch. */
  readonly time?: number | undefined
  /** Drills only: the topic of the weakness. It would reveal the answer, so it is stored only with a solution. */
  readonly topic?: string | undefined
}

/** An answer, or other settings, in browser storage and in backups. */
export const valuesSchema = dictionary(v.union([v.number(), v.string(), v.boolean()]))

/** The work on a lab's tasks, by key. */
export const taskWorkSchema = dictionary<TaskWork>(
  v.looseObject({
    version: v.number(),
    answer: valuesSchema,
    solution: v.optional(valuesSchema),
    afterReference: v.optional(v.boolean()),
    solutionAfterReference: v.optional(v.boolean()),
    time: v.optional(v.number()),
    topic: v.optional(v.string()),
  }),
)
