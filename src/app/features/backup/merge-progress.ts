import {
  type LabProgress,
  type Progress,
  recordLastRun,
  selectLabProgress,
  type TaskWork,
  updateProgress,
  useProgress,
} from '../../state/progress.ts'

/** What a merge added, and how many drafts and answers it skipped because this browser has others in their place. */
export interface ProgressCounts {
  lessons: number
  solved: number
  designs: number
  answers: number
  skippedAnswers: number
  skippedDrafts: number
  lastRuns: number
}

const countNew = (mine: object = {}, theirs: object = {}): number =>
  Object.keys(theirs).filter((key) => !Object.hasOwn(mine, key)).length

/** Merges the work on tasks. This browser keeps its answers, and gains the solutions that it lacks. */
function mergeTasks(
  mine: LabProgress['tasks'],
  theirs: LabProgress['tasks'],
  counts: ProgressCounts,
): Record<string, TaskWork> {
  const merged = { ...mine }
  for (const [key, work] of Object.entries(theirs ?? {})) {
    const own = mine?.[key]
    const gainsSolution = work.solution !== undefined && own?.solution === undefined
    if (!own || gainsSolution) counts.answers += 1
    else if (JSON.stringify(own.answer) !== JSON.stringify(work.answer)) counts.skippedAnswers += 1
    merged[key] = { ...work, ...own }
  }
  return merged
}

/** Merges progress from a backup. A lesson continues at the later step; in other conflicts, this browser wins. */
export function mergeProgress(other: Progress): ProgressCounts {
  const counts: ProgressCounts = {
    lessons: 0,
    solved: 0,
    designs: 0,
    answers: 0,
    skippedAnswers: 0,
    skippedDrafts: 0,
    lastRuns: 0,
  }
  for (const lab of Object.keys(other.labs)) {
    const mine = selectLabProgress(useProgress.getState(), lab)
    const theirs = selectLabProgress(other, lab)
    const takesDraft = !mine.draft && theirs.draft !== undefined
    if (theirs.tourStep > mine.tourStep || (theirs.tourDone && !mine.tourDone)) counts.lessons += 1
    counts.solved += countNew(mine.solved, theirs.solved)
    counts.designs += countNew(mine.designs, theirs.designs) + countNew(mine.drafts, theirs.drafts)
    if (takesDraft && theirs.draft) counts.designs += 1
    const rivals = Object.entries(theirs.drafts ?? {}).map(([title, text]) => [mine.drafts?.[title], text])
    counts.skippedDrafts += [[mine.draft, theirs.draft], ...rivals].filter(([a, b]) => a && b && a !== b).length
    updateProgress(lab, {
      solved: { ...theirs.solved, ...mine.solved },
      designs: { ...theirs.designs, ...mine.designs },
      ...(theirs.tasks && { tasks: mergeTasks(mine.tasks, theirs.tasks, counts) }),
      ...(takesDraft && { draft: theirs.draft, draftOver: theirs.draftOver ?? '' }),
      ...(theirs.drafts && { drafts: { ...theirs.drafts, ...mine.drafts } }),
      seen: { ...theirs.seen, ...mine.seen },
      opened: mine.opened || theirs.opened,
      tourStep: Math.max(mine.tourStep, theirs.tourStep),
      tourDone: mine.tourDone || theirs.tourDone,
      ...((mine.visited ?? theirs.visited) && { visited: { ...theirs.visited, ...mine.visited } }),
    })
  }
  if (useProgress.getState().left.link === '' && other.left.link !== '') {
    recordLastRun(other.left)
    counts.lastRuns = 1
  }
  return counts
}
