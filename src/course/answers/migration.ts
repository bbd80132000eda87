// Converts the progress and the answers that earlier releases stored.
import * as v from 'valibot'
import { dictionary } from '../../base/salvage.ts'
import { challengeTaskKey } from '../model/challenge-key.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import { DRILL, toDrillWork } from './drill-work.ts'
import { mergeLab } from './merge.ts'
import type { LabProgress, Progress } from './progress.ts'
import { TASK_WORK_VERSION, valuesSchema } from './task-work.ts'

/** Releases up to 0.5.0 recorded solved challenges and design challenges beside a lab's `tasks`. */
export const earlierLabFields = { solved: dictionary(valuesSchema), designs: dictionary(v.string()) }

/** Releases up to 0.5.0 stored drill records in a field of their own, beside the labs' progress. */
export const earlierFields = {
  drills: v.object({
    version: v.number(),
    records: dictionary(v.object({ packed: v.string(), time: v.number(), solved: v.optional(v.string()) })),
  }),
}

/** A lab's stored progress, including the fields that only earlier releases wrote. */
export type StoredLab = LabProgress & { solved: Record<string, TaskAnswer>; designs: Record<string, string> }

/** The stored progress record, including the fields that only earlier releases wrote. */
export type StoredProgress = Omit<Progress, 'labs'> & {
  labs: Record<string, Partial<StoredLab>>
  drills: v.InferOutput<typeof earlierFields.drills>
}

const CONVERTED = { reason: 'replaced', time: 0 } as const

function migrateLab({ solved = {}, designs = {}, ...lab }: Partial<StoredLab>): Partial<LabProgress> {
  const tasks = [
    ...Object.entries(solved).map(([key, settings]) => [challengeTaskKey(key), settings] as const),
    ...Object.entries(designs).map(([key, design]) => [key, { ...lab.tasks?.[key]?.solution, design }] as const),
  ].map(([key, solution]) => [key, { version: TASK_WORK_VERSION, answer: solution, ...lab.tasks?.[key], solution }])
  return tasks.length > 0 ? mergeLab(CONVERTED, lab, { tasks: Object.fromEntries(tasks) }) : lab
}

/** Converts stored progress by moving solved challenges, designs and drills of earlier releases into `tasks`. */
export function migrateProgress({ drills, labs: stored = {}, ...rest }: Partial<StoredProgress>): Partial<Progress> {
  const labs = Object.fromEntries(Object.entries(stored).map(([id, lab]) => [id, migrateLab(lab)]))
  const tasks = Object.entries(drills?.records ?? {}).map(([id, record]) => [id, toDrillWork(record, drills?.version)])
  if (tasks.length > 0) labs[DRILL] = mergeLab(CONVERTED, labs[DRILL], { tasks: Object.fromEntries(tasks) })
  return { ...rest, labs }
}

/** By `lab/task`, the values that a task originally started with, if they have changed since its release. */
const EARLIER_STARTERS: Readonly<Record<string, TaskAnswer>> = { 'distributed-lock/3.3': { ttl: 1500 } }

/**
 * Fills in the values that a stored answer omits with those that its task started with, so that its verdict is kept.
 */
export const migrateAnswer = (lab: string, task: string, raw: object): object => ({
  ...EARLIER_STARTERS[`${lab}/${task}`],
  ...raw,
})
