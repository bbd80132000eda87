import './ending.css'
import { useEffect, useRef } from 'react'
import { encodeHandInLink } from '../../../../course/answers/hand-in-link.ts'
import type { Progress } from '../../../../course/answers/progress.ts'
import { MAX_NAME_LENGTH } from '../../../../course/answers/task-work.ts'
import { MAX_LINK_LENGTH } from '../../../../scenario/sharing/link-text.ts'
import { toAbsoluteUrl } from '../../../state/page/address.ts'
import { EVENING_LABS, EVENING_LINK, leaveEvening } from '../../../state/page/evening.ts'
import { suspendPlayback } from '../../../state/run/playback.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import { CopyField } from '../../../ui/CopyField.tsx'
import { LocalLinkNote } from '../../../ui/LocalLinkNote.tsx'
import { PageBar } from '../../site/navigation/PageBar.tsx'
import { listEvening, selectEveningWork } from '../outline/evening.ts'
import { describeTime, listOutline } from '../outline/outline.ts'
import { HandedIn } from './HandedIn.tsx'
import { BuiltDiagram } from './LazyDiagram.tsx'

/** The evening's last page. The work in a link that was `handedIn` is shown instead of the user's own. */
export default function Ending({ handedIn }: { readonly handedIn: string | undefined }) {
  const main = useRef<HTMLElement>(null)
  useEffect(() => {
    // The previous run is no longer visible.
    suspendPlayback()
    scrollTo(0, 0)
    main.current?.querySelector('h1')?.focus({ preventScroll: true })
  }, [])
  return (
    <div className="page">
      <PageBar />
      <main ref={main} id="main" className="ending" tabIndex={-1}>
        {handedIn === undefined ? <OwnEvening /> : <HandedIn link={handedIn} />}
      </main>
    </div>
  )
}

function OwnEvening() {
  const progress = useProgress()
  const open = listEvening(progress).filter(({ done }) => !done)
  const isFinished = open.length === 0
  useEffect(() => {
    if (isFinished) leaveEvening()
  }, [isFinished])
  return (
    <>
      <h1 tabIndex={-1}>{isFinished ? 'You finished the evening' : 'Your evening so far'}</h1>
      <p>
        {isFinished
          ? 'You drew four mechanisms that most services need, and each of them passed its checks.'
          : `What remains takes ${describeTime(open)}. You can already hand in what you have.`}
      </p>
      {!isFinished && (
        <a className="button primary large" href={EVENING_LINK}>
          Continue the evening
        </a>
      )}
      <h2>What you built</h2>
      <Built progress={progress} />
      <HandIn progress={progress} />
      <WhereNext progress={progress} />
    </>
  )
}

function Built({ progress }: { readonly progress: Progress }) {
  const tasks = listEvening(progress).filter(({ kind }) => kind === 'task')
  return (
    <ol className="ending-built">
      {tasks.map(({ lab, key, label, link, done, started }) => (
        <li key={key} className="card">
          <header>
            <strong>{label}</strong>
            <span data-solved={done}>{done ? 'Solved' : 'Not solved yet'}</span>
          </header>
          {done || started ? (
            <BuiltDiagram lab={lab} task={key} work={progress.labs[lab]!} />
          ) : (
            <p className="ending-diagram">There is no answer to this task.</p>
          )}
          <a href={link}>Open task {key}</a>
        </li>
      ))}
    </ol>
  )
}

function HandIn({ progress }: { readonly progress: Progress }) {
  const { name = '' } = progress
  const work = selectEveningWork(progress)
  const link = encodeHandInLink(name, work)
  const afterReference = EVENING_LABS.filter(({ lab }) =>
    Object.values(work[lab]?.tasks ?? {}).some((each) => each.afterReference || each.solutionAfterReference),
  ).map(({ task }) => task)
  return (
    <section className="ending-hand-in">
      <h2>Hand it in</h2>
      <p>Your teacher can read everything that the link carries:</p>
      <ul>
        <li>The name that you enter here.</li>
        <li>Your latest answer to each of these tasks, and the last one that passed.</li>
        <li>
          Whether you had seen the reference before you wrote each answer.
          {afterReference.length > 0 && ` You had for ${afterReference.map((key) => `task ${key}`).join(' and ')}.`}
        </li>
      </ul>
      <p>Copy it again after any change.</p>
      <label>
        Your name
        <input
          autoComplete="name"
          maxLength={MAX_NAME_LENGTH}
          value={name}
          onChange={({ target }) => useProgress.setState({ name: target.value })}
        />
      </label>
      {link.length > MAX_LINK_LENGTH ? (
        <p role="status">
          Your answers are too long for a link. Save a backup on the <a href="#/about">About page</a> instead.
        </p>
      ) : (
        <>
          <LocalLinkNote url={toAbsoluteUrl(link)} alternative="A teacher can still grade it." />
          <CopyField label="Link to hand in" text={toAbsoluteUrl(link)} main />
        </>
      )}
    </section>
  )
}

function WhereNext({ progress }: { readonly progress: Progress }) {
  const code = EVENING_LABS.flatMap(({ lab }) => listOutline(lab, progress))
    .filter(({ kind, done }) => kind === 'code' && !done)
    .toSorted((a, b) => a.minutes - b.minutes)[0]
  const places = [
    ...(code ? [{ ...code, note: `Turn your diagram into a TypeScript class, in ${describeTime([code])}.` }] : []),
    {
      label: 'Take an on-call drill',
      link: '#/drill',
      note: 'Find the cause of an incident from its evidence, and fix it.',
    },
    { label: 'Build a system', link: '#/system', note: 'Combine the mechanisms, and see how they interact.' },
    {
      label: 'Continue the course',
      link: '#/course',
      note: 'It has more tasks on these mechanisms, and the other labs.',
    },
  ]
  return (
    <nav aria-label="Where to go next">
      <h2>Where to go next</h2>
      <ul className="ending-next">
        {places.map(({ label, link, note }) => (
          <li key={link}>
            <a className="card" href={link} onClick={leaveEvening}>
              <strong>{label}</strong> {note}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}
