import './sequence.css'
import { ListPlus } from 'lucide-react'
import { useState } from 'react'
import { MAX_LINK_CAPTION_LENGTH } from '../../../../scenario/sharing/bookmark.ts'
import { createBookmark, getDisplayOptions } from '../../../state/page/bookmark.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { setSentence, useSession } from '../../../state/session/session.ts'
import { useHeadline } from '../../play/summary/Headline.tsx'
import { addToSequence, areSequencesSaved, useSequences } from './store.ts'

/** Adds a bookmark of the current position to the selected sequence. Its caption defaults to the headline. */
export function AddToSequence({ inEditor = false }: { readonly inEditor?: boolean }) {
  const headline = useHeadline()
  const sentence = useSession((state) => state.sentence ?? '')
  const [outcome, setOutcome] = useState('')
  const add = (event: React.SyntheticEvent): void => {
    event.preventDefault()
    const session = useSession.getState()
    const bookmark = createBookmark(session, getDisplayOptions(session).picture)
    if (bookmark) setOutcome(addToSequence({ ...bookmark, caption: sentence.trim() || headline }))
    else setOutcome('This run is too long for a link, so it was not added.')
  }
  return (
    <form className="link-field add-moment" onSubmit={add}>
      <input
        aria-label="Bookmark caption"
        placeholder={headline}
        maxLength={MAX_LINK_CAPTION_LENGTH}
        value={sentence}
        onChange={({ target }) => setSentence(target.value)}
      />
      <button type="submit" className="button">
        <ListPlus size={16} strokeWidth={1.75} aria-hidden />
        Add to sequence
      </button>
      <p className="field-note">
        <span aria-live="polite">{outcome || 'The caption appears above the view and is included in links.'}</span>{' '}
        {!inEditor && (
          <>
            <StorageWarning />{' '}
            <button type="button" className="text-button" onClick={() => openDialog({ shown: 'sequence' })}>
              Show sequence
            </button>
          </>
        )}
      </p>
    </form>
  )
}

/** Warns when sequences could not be saved to browser storage. */
export function StorageWarning() {
  useSequences()
  if (areSequencesSaved()) return null
  return <span className="failed-text">Browser storage is full or disabled. Save the sequence as a file.</span>
}
