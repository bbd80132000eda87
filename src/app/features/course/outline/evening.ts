import type { Progress } from '../../../../course/answers/progress.ts'
import { ENDING_LINK, EVENING_LABS } from '../../../state/page/evening.ts'
import { listOutline, type OutlineItem } from './outline.ts'

export interface EveningItem extends OutlineItem {
  readonly lab: string
  readonly labTitle: string
  /** Whether the path has nothing more to show here. A lesson's unmet goal does not hold the learner back. */
  readonly isPassed: boolean
}

/** Lists one evening's worth of the course: a lesson and a task from each of four labs. */
export const listEvening = (progress: Progress): readonly EveningItem[] =>
  EVENING_LABS.flatMap(({ lab, title, task }) =>
    listOutline(lab, progress)
      .filter(({ key, kind }) => kind === 'lesson' || (kind === 'task' && key === task))
      .map((item) => {
        const isPassed = item.done || (item.kind === 'lesson' && progress.labs[lab]?.tourDone === true)
        return { ...item, lab, labTitle: title, isPassed }
      }),
  )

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
