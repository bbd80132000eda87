import { setTimeout } from 'node:timers/promises'
import { DRILL } from '../../course/answers/drill-work.ts'
import { MAX_NAME_LENGTH } from '../../course/answers/task-work.ts'
import type { Course } from '../../course/model/task-kinds.ts'
import { type Assignment, applyAssignment } from '../../course/submissions/assignment.ts'
import { readBackup } from '../../course/submissions/backup.ts'
import { readLink, readLinks } from '../../course/submissions/links.ts'
import {
  createCopyFinder,
  readWrittenAnswer,
  type Submission,
  unreadable,
} from '../../course/submissions/submission.ts'
import type { AnswerFile, AnswerSource, CheckedAnswer, CheckOptions } from '../answer-types.ts'
import { POLL_INTERVAL, WorkerTeam } from '../batch.ts'
import type { Execution } from '../execution.ts'
import { claimRun, shareWork } from '../worker-protocol.ts'
import { requireTask, selectLab, selectTasks } from './course.ts'
import { type Check, type CheckOutcome, executeCheck } from './judge.ts'

/** A file that its caller could not read. It keeps its place among the results. */
export interface UnreadableFile extends Pick<AnswerFile, 'name'> {
  readonly problem: string
}

function resolveAssignment(course: Course, { lab, tasks = [] }: CheckOptions): Assignment {
  if (lab === DRILL && tasks.length === 0) return { checked: [], required: [] }
  const inLab = selectLab(course, lab)
  const named = tasks.flatMap((name) => selectTasks(inLab, name))
  const checked = named.length > 0 ? inLab.filter((about) => named.includes(about)) : inLab
  if (named.length > 0) return { checked, required: checked }
  return { checked, required: lab === undefined ? [] : inLab.filter(({ task }) => /^\d/.test(task.key)) }
}

const nameSource = (source: AnswerSource | UnreadableFile, index: number): string =>
  typeof source === 'string' ? `link ${index + 1}` : (source.name ?? `answer ${index + 1}`)

function readSource(course: Course, source: AnswerSource | UnreadableFile, label: string): readonly Submission[] {
  const origin = { source: label, name: '' }
  if (typeof source === 'string') return [readLink(course, origin, source)]
  if ('problem' in source) return [unreadable(origin, source.problem)]
  if ('task' in source) return [readWrittenAnswer(requireTask(course, source.lab, source.task), label, source.answer)]
  // A rich-text file also starts with a brace.
  return /^\s*\{(?!\\)/.test(source.text)
    ? readBackup(course, label, source.text)
    : readLinks(course, label, source.text)
}

/** Executes checks on the calling thread and, if they turn out to be long, on worker threads too. */
async function executeAll(checks: readonly Check[], execution: Execution): Promise<ReadonlyMap<number, CheckOutcome>> {
  const work = { ...shareWork(checks.length), checks }
  const outcomes = new Map<number, CheckOutcome>()
  const team = new WorkerTeam('joinChecks', work, outcomes, execution.jobs - 1)
  let counted = 0
  execution.plan(checks.length)
  try {
    while (counted < checks.length) {
      const run = claimRun(work)
      if (run !== undefined) outcomes.set(run, await executeCheck(work, run))
      team.growIfWorthwhile()
      await execution.pause(run === undefined ? setTimeout(POLL_INTERVAL) : undefined)
      team.throwIfFailed()
      for (; counted < outcomes.size; counted += 1) execution.completeRun()
    }
    return outcomes
  } finally {
    await team.stop()
  }
}

/** Puts a learner's text on one line, without the control characters that could redraw or reorder a terminal's output. */
const toPlainText = (text: string): string => text.replace(/[\p{Cc}\p{Bidi_Control}\s]+/gu, ' ').trim()

/** Explains a verdict that differs from what the learner's page shows. */
function describeMark({ candidates }: Submission, { verdict, answer }: CheckOutcome): string {
  if (!candidates[0]?.isMarked) return ''
  if (verdict === 'failed') return 'The backup marks this task as solved, but the answer does not pass.'
  return answer === 0 && candidates.length > 1
    ? 'The answer was edited after it passed; this is the passing version.'
    : ''
}

/** Reruns every answer in the sources. Identical answers are checked once. Throws `SetpointError` for an unknown task or lab. */
export async function checkSources(
  course: Course,
  sources: readonly (AnswerSource | UnreadableFile)[],
  options: CheckOptions,
  execution: Execution,
): Promise<CheckedAnswer[]> {
  const assignment = resolveAssignment(course, options)
  const read = sources.map((source, index) => {
    const label = nameSource(source, index)
    const isFile = typeof source !== 'string' && 'text' in source
    return { source: label, isFile, submissions: readSource(course, source, label) }
  })
  const submissions = applyAssignment(read, assignment)
  const keys = submissions.map(({ about, candidates, drill }) =>
    drill?.packed
      ? JSON.stringify({ drill: drill.packed })
      : about &&
        candidates.length > 0 &&
        JSON.stringify({ lab: about.lab.id, task: about.task.key, answers: candidates.map(({ answer }) => answer) }),
  )
  const runs = new Map([...new Set(keys.filter((key) => typeof key === 'string'))].map((key, run) => [key, run]))
  const outcomes = await executeAll(
    [...runs.keys()].map((key) => JSON.parse(key) as Check),
    execution,
  )
  const findCopy = createCopyFinder()
  return submissions.map((submission, index) => {
    const { source, name, about, candidates, drill, note = '', isUnreadable } = submission
    const key = keys[index]
    const outcome = key ? outcomes.get(runs.get(key)!) : undefined
    const judged = outcome && candidates[outcome.answer]
    return {
      source: toPlainText(source),
      name: [...toPlainText(name.slice(0, 4 * MAX_NAME_LENGTH))].slice(0, MAX_NAME_LENGTH).join(''),
      lab: drill ? DRILL : (about?.lab.id ?? ''),
      task: drill?.id ?? about?.task.key ?? '',
      verdict: outcome?.verdict ?? (isUnreadable ? 'unreadable' : 'unanswered'),
      reason: toPlainText(outcome ? `${note} ${describeMark(submission, outcome)} ${outcome.reason}` : note),
      referenceShownFirst: judged?.afterReference ?? drill?.gaveUp ?? null,
      sameAs: judged ? toPlainText(findCopy(submission, judged)) : '',
    }
  })
}
