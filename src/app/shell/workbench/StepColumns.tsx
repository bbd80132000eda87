import './step-columns.css'
import { useEffect, useMemo } from 'react'
import { findViewTab } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { findStepPicture } from '../../../course/model/step-screen.ts'
import { Lesson } from '../../features/course/learn/Lesson.tsx'
import { CaptionBar } from '../../features/play/stage/CaptionBar.tsx'
import { StepResults } from '../../features/play/stage/StepResults.tsx'
import { PointedOutline } from '../../features/play/stage/StepStage.tsx'
import { startBaselineRun } from '../../state/lesson/baseline-run.ts'
import { createStepControls } from '../../state/lesson/step-controls.ts'
import { useViewData } from '../../state/run/use-view-tab.ts'
import { type ActiveStep, isAwaitingAnswer, useLesson } from '../../state/session/lesson.ts'
import { useSession } from '../../state/session/session.ts'
import type { Layout } from '../../ui/layout.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { ScrollRegion } from '../../ui/ScrollRegion.tsx'
import { StepGrid } from './StepGrid.tsx'
import { StepStack } from './StepStack.tsx'

const WhyPanel = lazyComponent('The explanation', () => import('../../features/play/inspect/WhyPanel.tsx'))

interface StepColumnsProps {
  readonly lab: AnyLab
  readonly layout: Layout
}

/** A lesson step's text, figures and results, with only what the step declares. */
export default function StepColumns(props: StepColumnsProps) {
  const active = useLesson((state) => state.active)
  return active && <Columns {...props} active={active} />
}

function Columns({ lab, layout, active }: StepColumnsProps & { readonly active: ActiveStep }) {
  const { step } = active
  const picture = findStepPicture(lab, step.screen)
  const tab = picture ?? findViewTab(lab, step.screen.diagram || undefined)
  const hasBaseline = step.baseline !== undefined && active.phase !== 'changed'
  const controls = useMemo(() => createStepControls(lab, active), [lab, active])
  useViewData(lab, tab)
  useEffect(() => (hasBaseline ? startBaselineRun() : undefined), [hasBaseline])
  // A transition that gives its own reason would otherwise be told twice.
  const prefersStep = active.step.stepThrough !== undefined && !active.step.captionExplains
  // A caption could give away the answer to an open question.
  const caption = isAwaitingAnswer(active) ? (
    <div className="caption" />
  ) : (
    <CaptionBar tab={tab} prefersStep={prefersStep} />
  )
  const text = (
    <ScrollRegion id="learning-column" className="step-text" aria-label="Learning" tabIndex={undefined}>
      <h2 className="unseen">Lesson</h2>
      <Lesson lab={lab} />
    </ScrollRegion>
  )
  const results = <Results lab={lab} active={active} compared={hasBaseline} />
  const Frame = layout === 'phone' ? StepStack : StepGrid
  return (
    <Frame lab={lab} step={step} tab={picture} compared={hasBaseline} controls={controls} text={text} caption={caption}>
      {results}
      <PointedOutline />
    </Frame>
  )
}

interface ResultsProps {
  readonly lab: AnyLab
  readonly active: ActiveStep
  readonly compared: boolean
}

/** The step's metrics and chart, or the explanation of a transition that the learner has selected. */
function Results({ lab, active, compared }: ResultsProps) {
  const explaining = useSession((state) => state.pinned !== undefined)
  return (
    <ScrollRegion id="results-column" className="step-results" aria-label="Run results">
      <h2 className={explaining ? 'run-label' : 'unseen'}>{explaining ? 'Why' : 'Results'}</h2>
      {explaining ? <WhyPanel lab={lab} /> : <StepResults lab={lab} step={active.step} compared={compared} />}
    </ScrollRegion>
  )
}
