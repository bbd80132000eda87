import './notes.css'
import { Play, Plus, Trash2, X } from 'lucide-react'
import { useId, useRef } from 'react'
import { formatNumber } from '../../../../base/units.ts'
import type { Bookmark } from '../../../../scenario/sharing/bookmark.ts'
import { useSession } from '../../../state/session/session.ts'
import { SIZE_WARNING_RATIO } from './NotebookStatus.tsx'
import { isBlankNote, MAX_ENTRY_LENGTH, NO_QUESTION, type NotebookEntry } from './notebook.ts'
import { addBookmark, editEntry, entriesToEdit, removeBookmark, removeEntry, useNotes } from './store.ts'

interface Playing {
  readonly onPlay: (bookmark: Bookmark) => void
}

/** Bookmarks the current position and view in the active note. */
export function AddBookmarkButton({ viewKey }: { readonly viewKey: string | undefined }) {
  return (
    <button
      type="button"
      className="button"
      aria-keyshortcuts="N"
      onClick={() => addBookmark(useSession.getState(), viewKey)}
    >
      <Plus size={16} strokeWidth={1.75} aria-hidden /> Add bookmark <kbd aria-hidden>N</kbd>
    </button>
  )
}

/** Editors for a question's notes and their bookmarks. */
export function NoteEntries({ question, onPlay }: Playing & { readonly question: number }) {
  const notebook = useNotes((state) => state.notebook)
  const name = question === NO_QUESTION ? 'Your notes' : 'Your answer'
  return entriesToEdit(notebook, question).map((entry, index) => {
    const label = index === 0 ? name : `${name} (${index + 1})`
    return <Editor key={label} entry={entry} label={label} onPlay={onPlay} />
  })
}

const storageWords = { saved: 'saved in this browser', saving: 'saving…', refused: 'not saved', exported: 'not saved' }

function Editor({ entry, label, onPlay }: Playing & { readonly entry: NotebookEntry; readonly label: string }) {
  const storage = useNotes((state) => state.storage)
  const field = useRef<HTMLTextAreaElement>(null)
  const id = useId()
  const remove = (bookmark?: Bookmark): void => {
    field.current?.focus()
    if (bookmark) removeBookmark(entry, bookmark)
    else removeEntry(entry)
  }
  return (
    <div className="entry">
      <div className="entry-head">
        <label htmlFor={id}>{label}</label>
        {entry.text.length >= SIZE_WARNING_RATIO * MAX_ENTRY_LENGTH && (
          <b>{`${formatNumber(entry.text.length)} of ${formatNumber(MAX_ENTRY_LENGTH)} characters`}</b>
        )}
        {!isBlankNote(entry) && <span>{storageWords[storage]}</span>}
        {entry.written > 0 && (
          <button type="button" className="icon-button" aria-label="Delete this entry" onClick={() => remove()}>
            <Trash2 size={16} strokeWidth={1.75} aria-hidden />
          </button>
        )}
      </div>
      <textarea
        ref={field}
        id={id}
        value={entry.text}
        placeholder="Watch a run, then write down what you observed."
        onChange={({ target }) => editEntry(entry, { text: target.value })}
      />
      <Evidence entry={entry} onPlay={onPlay} onRemove={remove} />
    </div>
  )
}

interface EvidenceProps extends Playing {
  readonly entry: NotebookEntry
  readonly onRemove: (bookmark: Bookmark) => void
}

function Evidence({ entry, onPlay, onRemove }: EvidenceProps) {
  return (
    <ul aria-label="Evidence">
      {entry.moments.map((bookmark, index) => {
        const reword = (words: Partial<Bookmark>) =>
          editEntry(entry, { moments: entry.moments.with(index, { ...bookmark, ...words }) })
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: titles change while typing, and links may repeat
          <li key={index} className="saved-moment">
            <button
              type="button"
              className="play-mark"
              aria-label={`Show ${bookmark.title}`}
              onClick={() => onPlay(bookmark)}
            >
              <Play size={14} strokeWidth={1.75} aria-hidden />
            </button>
            <div>
              <input
                aria-label="Bookmark title"
                value={bookmark.title}
                onChange={({ target }) => reword({ title: target.value })}
              />
              <textarea
                aria-label="Bookmark caption"
                value={bookmark.caption}
                onChange={({ target }) => reword({ caption: target.value.replaceAll('\n', ' ') })}
              />
            </div>
            <button
              type="button"
              className="icon-button"
              aria-label={`Delete ${bookmark.title}`}
              onClick={() => onRemove(bookmark)}
            >
              <X size={16} strokeWidth={1.75} aria-hidden />
            </button>
          </li>
        )
      })}
    </ul>
  )
}
