import { setTimeout } from 'node:timers/promises'
import { DESIGN, designOf } from '../../contract/design/design-slot.ts'
import { MAX_NAME_LENGTH } from '../../course/answers/task-work.ts'
import type { AnswerFile, AnswerSource, CheckedAnswer, CheckOptions } from '../answer-types.ts'
import { POLL_INTERVAL, WorkerTeam } from '../batch.ts'
import type { Execution } from '../execution.ts'
import { claimRun, shareWork } from '../worker-protocol.ts'
import { readBackup } from './backup.ts'
import { type Course, requireTask, selectLab, selectTasks } from './course.ts'
import { type Check, type CheckOutcome, executeCheck } from './judge.ts'
import { readLink, readLinks } from './links.ts'
import { type Candidate, DRILL, readWrittenAnswer, type Submission, unreadable } from './submission.ts'

/** A file that its caller could not read. It keeps its place among the results. */
export interface UnreadableFile extends Pick<AnswerFile, 'name'> {
  readonly problem: string
}

/** The tasks to check, and those of them that every learner must answer. */
interface Assignment {
  readonly checked: Course
  readonly required: Course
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
  return /^\s*\{(?!\\)/.test(source.text) ? readBackup(course, source) : readLinks(course, source)
}

/** Drops the answers to other tasks, and adds one without candidates for each task that a learner left out. */
function applyAssignment(all: readonly Submission[], source: string, { checked, required }: Assignment): Submission[] {
  const kept = all.filter(({ about, isUnreadable }) =>
    about ? checked.includes(about) : isUnreadable || required.length === 0,
  )
  const learners = new Set(all.flatMap(({ name, about, isUnreadable }) => (isUnreadable && !about ? [] : name)))
  const missing = [...learners].flatMap((name) =>
    required
      .filter((about) => !kept.some((each) => each.name === name && each.about === about))
      .map((about) => ({ source, name, about, candidates: [], note: 'There is no answer to this task.' })),
  )
  return [...kept, ...missing]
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

/** Returns a function that names an earlier source of the same diagram or code. Only spacing may differ. */
function createCopyFinder(): (submission: Submission, candidate: Candidate) => string {
  const firsts = new Map<string, string>()
  const compact = (design: string): string => design.replace(/%% setpoint: \d|\s+/g, '')
  return ({ about, source }, { answer }) => {
    if (!about || answer[DESIGN] === undefined) return ''
    const text = compact(designOf(answer))
    if (text === compact(designOf(about.task.reference))) return 'reference'
    const key = `${about.lab.id} ${about.task.key} ${text}`
    const first = firsts.get(key)
    if (first === undefined) firsts.set(key, source)
    return first ?? ''
  }
}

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
  const submissions = sources.flatMap((source, index) => {
    const label = nameSource(source, index)
    // A link or a written answer is about one task, so it leaves out no other.
    const isFile = typeof source !== 'string' && 'text' in source
    const expected = isFile || assignment.required.length === 1 ? assignment : { ...assignment, required: [] }
    return applyAssignment(readSource(course, source, label), label, expected)
  })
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
