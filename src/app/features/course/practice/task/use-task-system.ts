import { useEffect } from 'react'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { playScenario } from '../../../../../course/model/task-run.ts'
import { loadCourseTasks } from '../../../../../labs/task-catalog.ts'
import { useTaskOpening } from '../../../../state/session/design-opening.ts'
import { useProgress } from '../../../../state/storage/progress.ts'

/** Makes Start over and the controls' reset arrows return to the system of a solved task. */
export function useTaskSystem(lab: AnyLab, key: string): void {
  const solution = useProgress(({ labs }) => labs[lab.id]?.tasks?.[key]?.solution)
  useEffect(() => {
    let isCurrent = true
    loadCourseTasks(lab).then(
      (tasks) => {
        const task = tasks.find((each) => each.key === key)
        if (isCurrent && solution && task?.kind === 'diagram')
          useTaskOpening.setState({ params: playScenario(lab, task, solution).params })
      },
      // Start over then reads the system from the run, as it does for a link's recipient.
      () => undefined,
    )
    return () => {
      isCurrent = false
      useTaskOpening.setState({ params: undefined })
    }
  }, [lab, key, solution])
}
