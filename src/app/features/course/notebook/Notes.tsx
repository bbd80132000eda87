import type { AnyLab } from '../../../../contract/lab.ts'
import type { Bookmark } from '../../../../scenario/sharing/bookmark.ts'
import { labIdInLink } from '../../../../scenario/sharing/codec.ts'
import { resumeRun } from '../../../state/routing/navigation.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'
import { AddBookmarkButton, NoteEntries } from './Entries.tsx'
import { NotebookStatus, RemovedEntries } from './NotebookStatus.tsx'
import { NOTEBOOK_HEADINGS } from './notebook.ts'
import { useNotes } from './store.ts'

/** The Notes tab of a lab: the active entry and its bookmarks. */
export default function Notes({ lab }: { readonly lab: AnyLab }) {
  const question = useNotes((state) => state.question)
  const picture = usePreferences((state) => state.diagram[lab.id])
  return (
    <div className="panel-section notes">
      <select
        className="menu"
        aria-label="Question"
        value={question}
        onChange={({ target }) => useNotes.setState({ question: Number(target.value) })}
      >
        {NOTEBOOK_HEADINGS.map((heading, index) => (
          <option key={heading} value={index}>
            {heading}
          </option>
        ))}
      </select>
      <AddBookmarkButton viewKey={picture} />
      <NoteEntries question={question} onPlay={open} />
      <NotebookStatus />
      <RemovedEntries />
      <p className="note">
        Notes stay in this browser; nothing is sent. Read, export and import them in{' '}
        <a href={`#/reflection?question=${Math.max(1, question)}`}>Reflection</a>.
      </p>
    </div>
  )
}

function open({ link, speed, picture }: Bookmark): void {
  const lab = labIdInLink(link) ?? ''
  resumeRun(lab, { run: link, speed, playing: false, view: picture })
}
