import './step-columns.css'
import { useEffect, useMemo } from 'react'
import { findViewTab } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { findStepPicture } from '../../../course/model/step-screen.ts'
import { Lesson } from '../../features/course/learn/Lesson.tsx'
import { CaptionBar } from '../../features/play/stage/CaptionBar.tsx'
import { StepResults } from '../../features/play/stage/StepResults.tsx'
import { PointedOutline, StepDiagram, StepPictures } from '../../features/play/stage/StepStage.tsx'
import { SharedCaption } from '../../features/play/summary/Headline.tsx'
import { startBaselineRun } from '../../state/lesson/baseline-run.ts'
import { createStepControls } from '../../state/lesson/step-controls.ts'
import { useViewData } from '../../state/run/use-view-tab.ts'
import { type ActiveStep, isAwaitingAnswer, useLesson } from '../../state/session/lesson.ts'
import { useSession } from '../../state/session/session.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { StepStack } from './StepStack.tsx'

const WhyPanel = lazyComponent('The explanation', () => import('../../features/play/inspect/WhyPanel.tsx'))

interface StepColumnsProps {
  readonly lab: AnyLab
  readonly stacked: boolean
}

/** The workbench's three columns, with only what the lesson step declares. */
export default function StepColumns(props: StepColumnsProps) {
  const active = useLesson((state) => state.active)
  return active && <Columns {...props} active={active} />
}

function Columns({ lab, stacked, active }: StepColumnsProps & { readonly active: ActiveStep }) {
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
    <section id="learning-column" className="step-text" aria-label="Learning">
      <h2 className="unseen">Lesson</h2>
      <Lesson lab={lab} />
    </section>
  )
  const results = <Results lab={lab} active={active} compared={hasBaseline} />
  if (!stacked) {
    return (
      <div className="step-columns">
        {text}
        <section id="main" className="stage step-stage" tabIndex={-1} aria-label="Simulation">
          <SharedCaption />
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
          <div id="view" className="stage-body" tabIndex={0}>
            {picture && <StepPictures lab={lab} step={step} tab={picture} compared={hasBaseline} controls={controls} />}
            <StepDiagram lab={lab} step={step} natural={false} />
          </div>
          {caption}
        </section>
        {results}
        <PointedOutline />
      </div>
    )
  }
  return (
    <StepStack
      lab={lab}
      step={step}
      tab={picture}
      compared={hasBaseline}
      controls={controls}
      text={text}
      caption={caption}
    >
      {results}
      <PointedOutline />
    </StepStack>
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
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
    <section id="results-column" className="step-results" aria-label="Run results" tabIndex={0}>
      <h2 className={explaining ? 'run-label' : 'unseen'}>{explaining ? 'Why' : 'Results'}</h2>
      {explaining ? <WhyPanel lab={lab} /> : <StepResults lab={lab} step={active.step} compared={compared} />}
    </section>
  )
}
