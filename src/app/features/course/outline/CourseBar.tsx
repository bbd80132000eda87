import './outline.css'
import { designOf } from '../../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { asCode, isCode } from '../../../../contract/param.ts'
import type { Progress } from '../../../../course/answers/progress.ts'
import { toRunnableDiagram } from '../../../../course/model/task-run.ts'
import { EVENING_LINK } from '../../../state/page/evening.ts'
import { useSession } from '../../../state/session/session.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import EveningLabel from './EveningLabel.tsx'
import { useNextStep } from './OutlineProgress.tsx'
import { listOutline, type OutlineItem } from './outline.ts'

/** The task is found from the running design, so that it is still known after a reload, Back or Undo. */
function findSolvedItem(lab: AnyLab, progress: Progress, design: string): OutlineItem | undefined {
  if (design === '') return undefined
  const solved = listOutline(lab.id, progress).filter(({ key, kind }) => {
    const { solution = {} } = progress.labs[lab.id]?.tasks?.[key] ?? {}
    const text = designOf(solution)
    if (text === '' || isCode(design) !== (kind === 'code')) return false
    if (kind === 'code') return asCode(text) === design
    return designOf(toRunnableDiagram(lab, solution)) === design
  })
  return solved.find(({ kind }) => kind === 'task') ?? solved.at(-1)
}

/** Keeps the course in view in Play: the task whose answer is running and what follows it, or the way back to the evening. */
export default function CourseBar({ lab, isInEvening }: { readonly lab: AnyLab; readonly isInEvening: boolean }) {
  const design = useSession((state) => state.design)
  const item = findSolvedItem(lab, useProgress(), design)
  if (!item && !isInEvening) return null
  return (
    <nav className="course-bar" aria-label="Course">
      {item ? (
        <SolvedTask lab={lab.id} item={item} />
      ) : (
        <a className="button" href={EVENING_LINK}>
          <EveningLabel />
        </a>
      )}
    </nav>
  )
}

function SolvedTask({ lab, item }: { readonly lab: string; readonly item: OutlineItem }) {
  const { label, link } = useNextStep(lab, item)
  return (
    <>
      <p>
        <strong>Your {item.kind === 'code' ? 'class' : 'diagram'} is in control.</strong> Cause a fault, and watch it
        respond. A slider changes it only if it reads that setting.
      </p>
      <a className="button plain" href={item.link}>
        Back to task
      </a>
      <a className="button primary outline-next" href={link}>
        {label}
      </a>
    </>
  )
}
