import type { LabProgress, Progress } from '../../../../course/answers/progress.ts'
import { ENDING_LINK, EVENING_LABS } from '../../../state/page/evening.ts'
import { listOutline, type OutlineItem } from './outline.ts'

export interface EveningItem extends OutlineItem {
  readonly lab: string
  readonly labTitle: string
  /** Whether the path has nothing more to show here. A lesson's unmet goal does not hold the learner back. */
  readonly isPassed: boolean
}

/** A lesson counts without its optional steps. */
function judgeItem(
  { done, evening, kind, minutes }: OutlineItem,
  { goalsMet, steps = [], tourDone = false, visited }: Partial<LabProgress>,
): Pick<EveningItem, 'done' | 'isPassed' | 'minutes'> {
  if (!evening) return { done, minutes, isPassed: done || (kind === 'lesson' && tourDone) }
  const needed = evening.steps.split(' ')
  const isPassed = tourDone || needed.every((key) => visited?.[key])
  const hasOpenGoal = steps.some(({ key, hasGoal }) => hasGoal && needed.includes(key) && !goalsMet?.[key])
  return { done: done || (isPassed && !hasOpenGoal), minutes: evening.minutes, isPassed }
}

/** Lists one evening's worth of the course: a lesson and a task from each of four labs. */
export const listEvening = (progress: Progress): readonly EveningItem[] =>
  EVENING_LABS.flatMap(({ lab, title, task }) =>
    listOutline(lab, progress)
      .filter(({ key, kind }) => kind === 'lesson' || (kind === 'task' && key === task))
      .map((item) => ({ ...item, lab, labTitle: title, ...judgeItem(item, progress.labs[lab] ?? {}) })),
  )

/** Returns the index of the first open item from the one that the learner left, else of a skipped one, or else -1. */
export function findResumeStop(progress: Progress, left = 0): number {
  const open = listEvening(progress).flatMap(({ isPassed }, index) => (isPassed ? [] : index))
  return open.find((index) => index >= left) ?? open[0] ?? -1
}

/** Returns the first open item after the one at an index, or else the ending. The path never leads backward. */
export function findEveningStep(progress: Progress, after: number): Pick<OutlineItem, 'label' | 'link'> {
  const next = listEvening(progress).find(({ isPassed }, index) => index > after && !isPassed)
  if (!next) return { label: 'Finish the evening', link: ENDING_LINK }
  const label = next.kind === 'lesson' ? `Next lesson: ${next.labTitle}` : `Next task: ${next.key} ${next.title}`
  return { label, link: next.link }
}

/** Selects the work on the evening's tasks, including the designs with which earlier releases solved them. */
export function selectEveningWork(progress: Progress): Progress['labs'] {
  const tasks = listEvening(progress).filter(({ kind }) => kind === 'task')
  return Object.fromEntries(
    tasks.map(({ lab, key, designs }) => {
      const keys = [key, ...(designs?.split(' ') ?? [])]
      const work = Object.entries(progress.labs[lab]?.tasks ?? {}).filter(([each]) => keys.includes(each))
      return [lab, { tasks: Object.fromEntries(work) }]
    }),
  )
}
