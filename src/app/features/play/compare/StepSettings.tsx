import type { AnyLab } from '../../../../contract/lab.ts'
import { type ComparingStep, nameStepSettings } from '../../../../course/model/step-titles.ts'
import { useShownParams } from '../../../state/session/displayed-run.ts'
import { useIsOwnRun } from './Pair.tsx'

/** Completes a lesson's title of the learner's run with the settings that they can change. */
export default function StepSettings({ lab, step }: { readonly lab: AnyLab; readonly step: ComparingStep }) {
  const params = useShownParams()
  const isOwn = useIsOwnRun()
  const text = isOwn && params && nameStepSettings(lab, step, params)
  return text && <small>: {text}</small>
}
