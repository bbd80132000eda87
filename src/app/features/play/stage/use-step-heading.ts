import { fillTemplate } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { LessonScreen } from '../../../../contract/lesson-step.ts'
import { formatSettings } from '../../../../course/model/claim.ts'
import { useLesson } from '../../../state/session/lesson.ts'

/** Returns the heading of a step's own run, with the settings that the learner has chosen. */
export function useStepHeading(lab: AnyLab, { compare }: LessonScreen): string | undefined {
  const params = useLesson(({ active }) => active?.scenario.params)
  return compare && params && fillTemplate(compare, formatSettings(lab, params))
}
