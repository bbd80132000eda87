import './lesson-step.css'
import { labOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Lesson as LessonContent } from '../../../contract/lesson-step.ts'
import { useBaselineRun } from '../../state/lesson/baseline-run.ts'
import { fetchLesson, startLesson } from '../../state/lesson/lesson-player.ts'
import { usePanels } from '../../state/page/panels.ts'
import { type ActiveStep, useLesson } from '../../state/session/lesson.ts'
import { findPreset } from '../../state/session/scenario-edits.ts'
import { showNotice, useSession } from '../../state/session/session.ts'
import { selectLabProgress, useProgress } from '../../state/storage/progress.ts'
import { Emphasis } from '../../ui/Emphasis.tsx'
import { lazyComponent } from '../../ui/lazy.tsx'
import { NextStepLink } from '../sequence/SequenceMenu.tsx'
import { LESSON } from '../sequence/sequence.ts'
import { useScenarioSummary } from '../summary/Headline.tsx'
import { PausePointActions } from '../summary/PausePointActions.tsx'
import { focusStepTitle } from './focus.ts'
import { StepCard } from './StepCard.tsx'

const ReadMore = lazyComponent('The lesson', () => import('./ReadMore.tsx'))

/** The Lesson tab: the current step or the scenario's summary, and further reading. */
export function Lesson({ lab }: { readonly lab: AnyLab }) {
  const current = useLesson((state) => state.active)
  const isBehind = useBaselineRun((state) => state.catchingUp)
  // The result also describes the baseline, so it waits for that run.
  const active: ActiveStep | undefined =
    isBehind && current?.phase === 'at' ? { ...current, phase: 'before', reached: false } : current
  const expanded = usePanels((state) => state.readMore === lab.id)
  const done = useProgress((state) => selectLabProgress(state, lab.id).tourDone)
  const readMore = (
    <button
      type="button"
      className="button plain"
      aria-expanded={expanded}
      onClick={() => usePanels.setState({ readMore: expanded ? undefined : lab.id })}
    >
      {expanded ? 'Show less' : 'Read more'}
    </button>
  )
  return (
    <>
      {active ? (
        <StepCard
          lab={lab.derive ? labOf(lab, active.scenario.params) : lab}
          active={active}
          tool={!lab.derive && readMore}
        />
      ) : (
        <div className="lesson-summary">
          <ScenarioSummary lab={lab} />
          <div className="card-buttons">
            <StartButton lab={lab} done={done} />
            {done && <NextStepLink lab={lab.id} place={LESSON} />}
            {readMore}
          </div>
        </div>
      )}
      {expanded && <ReadMore lab={lab} />}
    </>
  )
}

function StartButton({ lab, done }: { readonly lab: AnyLab; readonly done: boolean }) {
  const started = useProgress((state) => selectLabProgress(state, lab.id).tourStep >= 0)
  const start = (lesson: LessonContent | undefined): void => {
    if (!lesson || useSession.getState().lab?.id !== lab.id) return
    void startLesson(lab, lesson, done ? 0 : undefined)
    focusStepTitle()
  }
  const report = (): void =>
    showNotice('The lesson could not be loaded.', ['Check your connection and reload the page.'])
  return (
    <button type="button" className="button" onClick={() => void fetchLesson(lab.id).then(start, report)}>
      {done ? 'Repeat lesson' : started ? 'Resume lesson' : 'Start lesson'}
    </button>
  )
}

function ScenarioSummary({ lab }: { readonly lab: AnyLab }) {
  const preset = useSession((state) => (state.design ? undefined : findPreset(lab, state.preset)))
  const [headline, text] = useScenarioSummary() ?? [preset?.watch ?? lab.title, preset?.description ?? lab.question]
  return (
    <>
      <h3 className="headline">{headline}</h3>
      <p>
        <Emphasis text={text} />
      </p>
      <PausePointActions />
    </>
  )
}
