import * as v from 'valibot'
import { isRecord, isSameJson, tryParseJson } from '../../base/json.ts'
import { salvage, summarizeProblems } from '../../base/salvage.ts'
import { DRILL, packedOf } from '../answers/drill-work.ts'
import type { LabProgress } from '../answers/progress.ts'
import { readOwnAnswer, readPassingAnswer } from '../answers/saved-answer.ts'
import { answersSchema } from '../answers/stored-progress.ts'
import { BACKUP_VERSION, TASK_WORK_VERSION, type TaskWork } from '../answers/task-work.ts'
import { isChallengeTaskKey } from '../model/challenge-key.ts'
import type { Course, LabTask } from '../model/task-kinds.ts'
import { readDrill } from './drills.ts'
import { type Candidate, describeUnknownTask, type Origin, type Submission, unreadable } from './submission.ts'

/** The part of a backup that holds answers. Damage elsewhere, such as in a note, does not matter here. */
const backupSchema = v.object({ name: v.optional(v.string(), ''), progress: v.optional(answersSchema) })

/** A solved task stays solved, so the answer that passed is checked first, and then the latest. */
function readTask(origin: Origin, about: LabTask, saved: Partial<LabProgress>): readonly Submission[] {
  const { lab, task } = about
  const work = saved.tasks?.[task.key]
  if (work && work.version !== TASK_WORK_VERSION)
    return [unreadable(origin, 'This answer is from another version of Setpoint.', about)]
  const latest = readOwnAnswer(lab, task, saved)
  const solution = readPassingAnswer(lab, task, saved)
  const isNew = ![task.starter, solution ?? task.starter].some((known) => isSameJson(latest, known))
  const candidates: readonly Candidate[] = [
    ...(solution ? [{ answer: solution, afterReference: work?.solutionAfterReference, isMarked: true }] : []),
    ...(isNew ? [{ answer: latest, afterReference: work?.afterReference }] : []),
  ]
  if (candidates.length > 0) return [{ ...origin, about, candidates }]
  return work ? [{ ...origin, about, candidates, note: 'The answer is still the task’s starting point.' }] : []
}

const readDrillWork = (origin: Origin, work: TaskWork): Submission =>
  work.version === TASK_WORK_VERSION
    ? readDrill(origin, packedOf(work))
    : unreadable(origin, 'This drill is from another version of Setpoint.')

/** Whether saved work belongs to a task, or to a design that passed one of its requirements. */
const hasKey = ({ task }: LabTask, key: string): boolean =>
  task.key === key || (task.kind === 'diagram' && task.requirements.some((each) => each.key === key))

/** Returns a backup's answers in the order of the course, then its drills, and then whatever could not be read. */
export function readBackup(course: Course, source: string, text: string): readonly Submission[] {
  const file = tryParseJson(text.trim())
  const fail = (note: string): readonly Submission[] => [unreadable({ source, name: '' }, note)]
  if (!isRecord(file)) return fail('This file is not valid JSON. It may be a backup that was cut off or edited.')
  if (file['setpointBackup'] === undefined) return fail('This file is not a Setpoint backup.')
  if (file['setpointBackup'] !== BACKUP_VERSION) return fail('This backup is from another version of Setpoint.')
  const { value, problems } = salvage(backupSchema, file)
  const name = value?.name ?? ''
  const origin = { source, name, signature: name, isFromBackup: true }
  const { [DRILL]: drills, ...labs } = value?.progress?.labs ?? {}
  const unknown = Object.entries(labs).flatMap(([id, { tasks = {} }]) =>
    Object.keys(tasks)
      .filter((key) => !isChallengeTaskKey(key) && !course.some((about) => about.lab.id === id && hasKey(about, key)))
      .map((key) => describeUnknownTask(id, key)),
  )
  const skipped = summarizeProblems([...problems, ...unknown]).join(' ')
  const submissions = [
    ...course.flatMap((about) => readTask(origin, about, labs[about.lab.id] ?? {})),
    ...Object.values(drills?.tasks ?? {}).map((work) => readDrillWork(origin, work)),
    ...(skipped ? [unreadable(origin, `Part of this backup was skipped. ${skipped}`)] : []),
  ]
  return submissions.length > 0 ? submissions : [{ ...origin, candidates: [], note: 'This backup has no answers.' }]
}
