import { DESIGN } from '../../../contract/design/design-slot.ts'
import { isSameAnswer } from '../../../course/answers/same-answer.ts'
import type { TaskWork } from '../../../course/answers/task-work.ts'
import type { TaskAnswer } from '../../../course/model/course-task.ts'
import { mergeVersions } from '../../state/storage/earlier-versions.ts'
import {
  isLessonDone,
  type LabProgress,
  type Progress,
  recordDrill,
  recordLastRun,
  selectLabProgress,
  updateProgress,
  useProgress,
} from '../../state/storage/progress.ts'

/** What a merge added. `rivals` are the answers and designs that became earlier versions of this browser's own. */
export interface ProgressCounts {
  lessons: number
  solved: number
  designs: number
  answers: number
  drills: number
  versions: number
  rivals: number
  lastRuns: number
}

/** The answer that each task opens with, by lab and task. */
export type Starters = Readonly<Record<string, Readonly<Record<string, TaskAnswer>>>>

const countNew = (mine: object = {}, theirs: object = {}): number =>
  Object.keys(theirs).filter((key) => !Object.hasOwn(mine, key)).length

function addRivals(lab: string, editor: string, answers: readonly TaskAnswer[], counts: ProgressCounts): void {
  const time = Date.now()
  counts.rivals += mergeVersions(
    lab,
    editor,
    answers.map((answer) => ({ answer, time, reason: 'backup' })),
  )
}

/** Merges the work on tasks. This browser keeps its answers, but an answer that equals the starter is no answer. */
function mergeTasks(
  lab: string,
  theirs: LabProgress['tasks'],
  starters: Starters,
  counts: ProgressCounts,
): Record<string, TaskWork> {
  const merged = { ...useProgress.getState().labs[lab]?.tasks }
  for (const [key, work] of Object.entries(theirs ?? {})) {
    const own = merged[key]
    const starter = starters[lab]?.[key]
    const isStarter = (answer: TaskAnswer): boolean =>
      starter !== undefined && isSameAnswer({ ...starter, ...answer }, starter)
    const takesAnswer = !own || (isStarter(own.answer) && !isStarter(work.answer))
    const { version, answer, afterReference } = takesAnswer ? work : own
    const { solution, solutionAfterReference } = own?.solution ? own : work
    const result = { ...work, ...own, version, answer, afterReference, solution, solutionAfterReference }
    if (takesAnswer || (work.solution && !own.solution)) counts.answers += 1
    const kept = [answer, solution ?? answer]
    const rivals = [work.answer, work.solution ?? work.answer].filter(
      (rival) => !isStarter(rival) && !kept.some((other) => isSameAnswer(rival, other)),
    )
    addRivals(lab, key, rivals, counts)
    merged[key] = result
  }
  return merged
}

/** Lists the designs of a backup in whose place this browser has others. */
function listRivalDesigns(mine: LabProgress, theirs: LabProgress): readonly TaskAnswer[] {
  const pairs = [
    [mine.draft, theirs.draft],
    ...Object.entries(theirs.drafts ?? {}).map(([title, text]) => [mine.drafts?.[title], text]),
    ...Object.entries(theirs.designs).map(([key, text]) => [mine.designs[key], text]),
  ]
  return pairs.flatMap(([own, text]) => (own && text && own !== text ? [{ [DESIGN]: text }] : []))
}

function mergeLesson(mine: LabProgress, theirs: LabProgress): Partial<LabProgress> {
  const openGoals = [mine.openGoal, theirs.openGoal].filter((index) => index !== undefined)
  const hasMetAll = openGoals.includes(-1) || isLessonDone(mine) || isLessonDone(theirs)
  return {
    tourStep: Math.max(mine.tourStep, theirs.tourStep),
    tourDone: mine.tourDone || theirs.tourDone,
    ...((mine.visited ?? theirs.visited) && { visited: { ...theirs.visited, ...mine.visited } }),
    ...((mine.goalsMet ?? theirs.goalsMet) && { goalsMet: { ...theirs.goalsMet, ...mine.goalsMet } }),
    ...(openGoals.length > 0 && { openGoal: hasMetAll ? -1 : Math.max(...openGoals) }),
  }
}

/** Merges progress from a backup. A lesson continues at the later step; in other conflicts, this browser wins. */
export function mergeProgress(other: Progress, starters: Starters): ProgressCounts {
  const counts: ProgressCounts = {
    lessons: 0,
    solved: 0,
    designs: 0,
    answers: 0,
    drills: 0,
    versions: 0,
    rivals: 0,
    lastRuns: 0,
  }
  for (const lab of Object.keys(other.labs)) {
    const mine = selectLabProgress(useProgress.getState(), lab)
    const theirs = selectLabProgress(other, lab)
    const takesDraft = !mine.draft && theirs.draft !== undefined
    if (theirs.tourStep > mine.tourStep || (isLessonDone(theirs) && !isLessonDone(mine))) counts.lessons += 1
    counts.solved += countNew(mine.solved, theirs.solved)
    counts.designs += countNew(mine.designs, theirs.designs) + countNew(mine.drafts, theirs.drafts)
    if (takesDraft && theirs.draft) counts.designs += 1
    addRivals(lab, DESIGN, listRivalDesigns(mine, theirs), counts)
    updateProgress(lab, {
      solved: { ...theirs.solved, ...mine.solved },
      designs: { ...theirs.designs, ...mine.designs },
      ...(theirs.tasks && { tasks: mergeTasks(lab, theirs.tasks, starters, counts) }),
      ...(takesDraft && { draft: theirs.draft, draftOver: theirs.draftOver ?? '' }),
      ...(theirs.drafts && { drafts: { ...theirs.drafts, ...mine.drafts } }),
      ...(theirs.referenceShown && { referenceShown: { ...theirs.referenceShown, ...mine.referenceShown } }),
      seen: { ...theirs.seen, ...mine.seen },
      opened: mine.opened || theirs.opened,
      ...mergeLesson(mine, theirs),
    })
    for (const [editor, versions] of Object.entries(theirs.earlier ?? {}))
      counts.versions += mergeVersions(lab, editor, versions)
  }
  for (const [id, record] of Object.entries(other.drills?.records ?? {})) {
    const own = useProgress.getState().drills?.records[id]
    if (own && (own.solved || !record.solved)) continue
    recordDrill(id, record)
    counts.drills += 1
  }
  if (useProgress.getState().left.link === '' && other.left.link !== '') {
    recordLastRun(other.left)
    counts.lastRuns = 1
  }
  return counts
}
