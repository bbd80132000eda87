import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { labIds } from '../../../../labs/catalog.ts'
import type { Bookmark } from '../../../../scenario/sharing/bookmark.ts'
import { labIdInLink } from '../../../../scenario/sharing/codec.ts'
import { serializeScenarioFile } from '../../../../scenario/sharing/file.ts'
import type { Sequence } from '../../../../scenario/sharing/sequence.ts'
import { encodeSequenceLink, readSequenceLink } from '../../../../scenario/sharing/sequence-codec.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { toSharedScenario } from '../../../state/page/history.ts'
import { getHashQuery, resumeRun } from '../../../state/routing/navigation.ts'
import { dismissAllNotices, useSession } from '../../../state/session/session.ts'
import { IconButton } from '../../../ui/IconButton.tsx'
import { useOpenClip } from '../../play/stage/SmallStage.tsx'
import { PageBar } from '../../site/navigation/PageBar.tsx'
import { reportSkippedBookmarks } from './actions.ts'
import Slide from './Slide.tsx'
import { saveSequence } from './store.ts'

const hasLab = ({ link }: Bookmark): boolean => labIds.includes(labIdInLink(link) ?? '')

/** Presents the sequence encoded in the URL. Invalid bookmarks are skipped and reported. */
export default function SequencePage() {
  const [read] = useState(() => readSequenceLink(location.hash))
  useEffect(() => {
    const broken = read?.sequence.moments.filter((bookmark) => !hasLab(bookmark)) ?? []
    const problems = [
      ...(read?.errors ?? []),
      ...broken.map(({ title }) => `Skipped “${title}” because its lab is unknown.`),
    ]
    reportSkippedBookmarks(problems)
  }, [read])
  if (read?.sequence.moments.some(hasLab)) return <SequenceSlides sequence={read.sequence} />
  return (
    <div className="page">
      <PageBar />
      <main id="main" className="text-page" tabIndex={-1}>
        <h1>Nothing to present</h1>
        <p>This link contains no valid bookmark. It may have been truncated.</p>
        <button type="button" className="button" onClick={() => openDialog({ shown: 'sequence' })}>
          Your sequences
        </button>
      </main>
    </div>
  )
}

function SequenceSlides({ sequence }: { readonly sequence: Sequence }) {
  const moments = sequence.moments.filter(hasLab)
  const within = (index: number): number => Math.max(0, Math.min(moments.length - 1, index))
  // The URL's bookmark index also counts invalid bookmarks, so convert it to an index among the valid ones.
  const [index, setIndex] = useState(() => within(sequence.moments.slice(0, requestedIndex()).filter(hasLab).length))
  const bookmark = moments[index] as Bookmark
  const move = (by: number): void => {
    // Dismiss the previous bookmark's notices.
    dismissAllNotices()
    setIndex((before) => within(before + by))
  }
  const clip = useMemo(
    () => ({ ...bookmark, paused: true, display: { say: bookmark.caption, picture: bookmark.picture ?? '' } }),
    [bookmark],
  )
  useEffect(() => {
    history.replaceState(
      history.state,
      '',
      `#${encodeSequenceLink(sequence)}&moment=${sequence.moments.indexOf(bookmark) + 1}`,
    )
  }, [sequence, bookmark])
  useClicker(move)
  const edit = (): void => {
    saveSequence(sequence)
    openDialog({ shown: 'sequence' })
  }
  return (
    <Slide onLeave={leaveForLab} placeholder={useOpenClip(clip)}>
      <nav className="slide-bookmarks" aria-label="Bookmarks">
        <IconButton label="Previous bookmark" icon={ChevronLeft} aria-disabled={index === 0} onClick={() => move(-1)} />
        <button type="button" data-hint="Save this sequence in this browser and edit it" onClick={edit}>
          <span role="status">
            Bookmark <strong>{index + 1}</strong> of {moments.length}
          </span>
        </button>
        <IconButton
          label="Next bookmark"
          icon={ChevronRight}
          aria-disabled={!moments[index + 1]}
          onClick={() => move(1)}
        />
      </nav>
    </Slide>
  )
}

const requestedIndex = (): number => Math.max(0, Number(new URLSearchParams(getHashQuery()).get('moment')) - 1)

/** Continues the run in its lab. The browser's Back button returns to the same bookmark. */
function leaveForLab(): void {
  const session = useSession.getState()
  const shared = toSharedScenario(session)
  if (shared)
    resumeRun(shared.scenario.lab, { run: serializeScenarioFile(shared), playing: false, speed: session.speed })
  else location.hash = '/'
}

const moves: Readonly<Record<string, number>> = {
  PageDown: 1,
  ArrowRight: 1,
  ArrowDown: 1,
  PageUp: -1,
  ArrowLeft: -1,
  ArrowUp: -1,
}

/** Handles presentation remotes. Page keys always navigate; arrow keys do unless a control consumes them. */
function useClicker(move: (by: number) => void): void {
  useEffect(() => {
    const aborter = new AbortController()
    const onKey = (event: KeyboardEvent): void => {
      const by = moves[event.key]
      if (!by || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return
      const dialog = document.querySelector<HTMLDialogElement>('dialog[open]')
      if (dialog && !dialog.closest('.scan')) return
      event.preventDefault()
      event.stopPropagation()
      // A remote has no other key for closing the enlarged QR code.
      if (dialog) dialog.close()
      else move(by)
    }
    const { signal } = aborter
    addEventListener('keydown', (event) => event.key.startsWith('Page') && onKey(event), { signal, capture: true })
    addEventListener('keydown', (event) => event.target instanceof HTMLInputElement || onKey(event), { signal })
    return () => aborter.abort()
  }, [move])
}
