import { selectLearningTab, usePanels } from '../page/panels.ts'
import { useComparison } from '../run/compare.ts'
import { useLesson } from '../session/lesson.ts'
import { setPreferences, usePreferences } from '../storage/preferences.ts'

/** Whether the lesson step decides what is on screen. Anything that needs another panel brings the workbench back. */
export function useIsStepScreen(): boolean {
  const inLesson = useLesson((state) => state.active !== undefined)
  const wanted = usePreferences((state) => !state.fullWorkbench && selectLearningTab(state) === 'learn')
  const hasCourseItem = usePanels((state) => state.course !== undefined)
  const comparing = useComparison((state) => state.on)
  return inLesson && wanted && !hasCourseItem && !comparing
}

/** Shows all controls beside the lesson, now and in later lessons. The run continues. */
export function openFullWorkbench(): void {
  if (useLesson.getState().active) setPreferences({ fullWorkbench: true })
}
