import './reflection.css'
import { Play } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { Bookmark } from '../../../../../scenario/sharing/bookmark.ts'
import { setPageShortcuts } from '../../../../state/page/shortcuts.ts'
import { togglePlayback } from '../../../../state/run/playback.ts'
import { useSession } from '../../../../state/session/session.ts'
import { updateProgress } from '../../../../state/storage/progress.ts'
import { Tabs } from '../../../../ui/Tabs.tsx'
import { PageBar } from '../../../site/navigation/PageBar.tsx'
import { SwitcherButton } from '../../../site/navigation/SwitcherButton.tsx'
import { NoteEntries } from '../Entries.tsx'
import { NotebookStatus, RemovedEntries } from '../NotebookStatus.tsx'
import { entriesForQuestion, NO_QUESTION, NOTEBOOK_HEADINGS } from '../notebook.ts'
import { addBookmark, useNotes } from '../store.ts'
import { NotebookTools, PrintedNotes } from './NotebookTools.tsx'
import { type ExampleRunKey, exampleRuns, type ReflectionQuestion, reflectionQuestions } from './questions.ts'
import { ExampleRunPlayer, RunCards } from './Runs.tsx'
import { createReflectionSelection, useReflectionSelection } from './selection.ts'

/** Answer length, in characters, at which the takeaways are revealed. */
const MIN_ANSWER_LENGTH = 40

/** The reflection page: four questions with example runs and a notebook for the user's answers. */
export default function Reflection() {
  const [choice, choose] = useReflectionSelection()
  const { question, run } = choice
  const notebook = useNotes((state) => state.notebook)
  const written = ({ number }: ReflectionQuestion): number =>
    entriesForQuestion(notebook, number).reduce((sum, { text }) => sum + text.trim().length, 0)
  const showQuestion = Object.fromEntries(
    reflectionQuestions.map((item) => [item.number, () => choose(createReflectionSelection(item))]),
  )
  const play = (wanted: string | Bookmark): void => {
    choose(createReflectionSelection(question, wanted))
    document.querySelector('.small-stage')?.scrollIntoView({ block: 'nearest' })
  }
  useEffect(() => updateProgress('reflection', { opened: true }), [])
  useEffect(() =>
    setPageShortcuts({
      ...showQuestion,
      ' ': togglePlayback,
      n: () => addBookmark(useSession.getState(), run.picture),
    }),
  )
  const tabs = reflectionQuestions.map((item) => ({
    key: String(item.number),
    label: `${item.number} · ${item.tab}`,
    note: written(item) > 0 ? '✓ written' : undefined,
  }))
  const chosen = String(question.number)
  return (
    <div className="page reflection">
      <PageBar>
        <SwitcherButton number={20} title="Reflection" />
      </PageBar>
      <main id="main" tabIndex={-1}>
        <Tabs
          label="Questions"
          panel="question"
          tabs={tabs}
          selected={chosen}
          onSelect={(key) => showQuestion[key]?.()}
        />
        <div id="question" className="reflection-body" role="tabpanel" aria-labelledby={`question-${chosen}`}>
          <h1>{NOTEBOOK_HEADINGS[question.number]}</h1>
          <RunCards choice={choice} onPlay={play} />
          <ExampleRunPlayer choice={choice} onAgain={() => choose({ ...choice, run: { ...run, left: undefined } })} />
          <div className="notes" key={chosen}>
            <NoteEntries question={question.number} onPlay={play} />
            <NotebookStatus />
            <Takeaways question={question} earned={written(question) >= MIN_ANSWER_LENGTH} onPlay={play} />
            {entriesForQuestion(notebook, NO_QUESTION).length > 0 && (
              <NoteEntries question={NO_QUESTION} onPlay={play} />
            )}
            <RemovedEntries />
            <NotebookTools answered={reflectionQuestions.filter(written).length} />
          </div>
        </div>
      </main>
      <PrintedNotes />
    </div>
  )
}

interface TakeawaysProps {
  readonly question: ReflectionQuestion
  /** True once the user's answer is long enough. */
  readonly earned: boolean
  readonly onPlay: (run: ExampleRunKey) => void
}

function Takeaways({ question, earned, onPlay }: TakeawaysProps) {
  const [anyway, setAnyway] = useState(false)
  const shown = earned || anyway
  return (
    <section className="agreed">
      <h2>What practitioners agree on</h2>
      {shown && (
        <ol>
          {question.takeaways.map(([point, run]) => (
            <li key={point}>
              <p>{point}</p>
              <button type="button" onClick={() => onPlay(run)}>
                <Play size={13} strokeWidth={1.75} aria-hidden /> {exampleRuns[run].title}
              </button>
            </li>
          ))}
        </ol>
      )}
      <p className="note">
        {shown
          ? 'These are widely held views. Nothing is graded.'
          : 'Write your own answer first to reveal these points.'}{' '}
        {!earned && (
          <button type="button" onClick={() => setAnyway(!anyway)}>
            {anyway ? 'Hide it' : 'Show it anyway'}
          </button>
        )}
      </p>
    </section>
  )
}
