import type { AnyLab } from '../../../contract/lab.ts'
import { EditedRunSelector } from '../../features/compare/Comparison.tsx'
import { useTaskControls } from '../../features/course/store.ts'
import { Lesson } from '../../features/learn/Lesson.tsx'
import { Settings } from '../../features/parameters/Settings.tsx'
import { selectLearningTab, showLearningTab, usePanels } from '../../state/page/panels.ts'
import { useLesson } from '../../state/session/lesson.ts'
import { usePreferences } from '../../state/storage/preferences.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { Tabs } from '../../ui/Tabs.tsx'

const Challenges = lazyComponent('The list of challenges', () => import('../../features/challenges/Challenges.tsx'))
const CourseCard = lazyComponent('This task', () => import('../../features/course/CourseCard.tsx'))
const Notes = lazyComponent('The notebook', () => import('../../features/notebook/Notes.tsx'))
const Introduction = lazyComponent('The example', () =>
  afterFirstPicture(() => import('../../features/system/builder/Introduction.tsx')),
)
const Builder = lazyComponent(
  'The builder',
  () => afterFirstPicture(() => import('../../features/system/builder/Builder.tsx')),
  { fallback: <div className="diagram-wait" /> },
)

/** The left column: the lesson, challenges or notes, followed by the settings or the system builder. */
export function LearningColumn({ lab }: { readonly lab: AnyLab }) {
  const tab = usePreferences(selectLearningTab)
  const item = usePanels((state) => state.course)
  const taskControls = useTaskControls((state) => state.featured)
  const inLesson = useLesson((state) => state.active !== undefined)
  const tabs = [
    { key: 'learn', label: lab.derive ? 'Build' : item ? 'Course' : 'Lesson' },
    { key: 'challenges', label: 'Challenges' },
    { key: 'notes', label: 'Notes' },
  ] as const
  return (
    <section id="learning-column" className="column" aria-label="Learning">
      <header className="column-head">
        <h2 className="unseen">Learning</h2>
        <Tabs label="Learning" panel="learning" tabs={tabs} selected={tab} onSelect={showLearningTab} />
      </header>
      <div className="column-body">
        <div
          id="learning"
          className="learning-panel"
          data-tab={tab}
          role="tabpanel"
          aria-labelledby={`learning-${tab}`}
        >
          {tab === 'learn' && lab.derive && (inLesson ? <Lesson lab={lab} /> : <Introduction lab={lab} />)}
          {tab === 'learn' && !lab.derive && (item ? <CourseCard lab={lab} item={item} /> : <Lesson lab={lab} />)}
          {tab === 'challenges' && <Challenges lab={lab} />}
          {tab === 'notes' && <Notes lab={lab} />}
        </div>
        <EditedRunSelector
          label="Editing"
          note={
            tab === 'challenges'
              ? 'Challenges check run A.'
              : lab.derive
                ? 'Faults, services and calls apply to both runs.'
                : 'Action buttons apply to both runs.'
          }
        />
        {lab.derive ? (
          <Builder lab={lab} />
        ) : (
          <Settings lab={lab} featured={tab === 'learn' && item ? taskControls : undefined} />
        )}
      </div>
    </section>
  )
}
