import { formatSettings } from '../../../contract/claim.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { StepScreen } from '../../../contract/lesson-step.ts'
import { fillTemplate } from '../../../contract/text.ts'
import { useLesson } from '../../state/lesson.ts'

/** Returns the heading of a step's own run, with the settings that the learner has chosen. */
export function useStepHeading(lab: AnyLab, { compare }: StepScreen): string | undefined {
  const params = useLesson(({ active }) => active?.scenario.params)
  return compare && params && fillTemplate(compare, formatSettings(lab, params))
}
