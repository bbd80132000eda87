import { useEffect, useState } from 'react'
import { Lecture, type LecturePage as Page } from '../../../state/lecture/lecture.ts'
import { useLecture } from '../../../state/lecture/store.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { PageBar } from '../../site/navigation/PageBar.tsx'
import { Screen } from './Screen.tsx'

/** Presents a lesson, an incident, a run or a sequence. */
export default function LecturePage({ page }: { readonly page: Page }) {
  const [lecture, setLecture] = useState<Lecture>()
  const [failure, setFailure] = useState<unknown>()
  const isEmpty = useLecture(({ slides, status }) => slides.length === 0 && status === 'ready')
  useEffect(() => {
    const opened = new Lecture(page)
    setLecture(opened)
    setFailure(undefined)
    opened.open().catch(setFailure)
    return () => opened.close()
  }, [page])
  if (!failure && !isEmpty) return lecture && <Screen lecture={lecture} />
  return (
    <div className="page">
      <PageBar />
      <main id="main" className="text-page" tabIndex={-1}>
        {failure ? (
          <LoadError what="This lecture" failure={failure} onRetry={() => usePage.setState({ page: { ...page } })} />
        ) : (
          <>
            <h1>Nothing to present</h1>
            <p>This link contains no valid bookmark. It may have been truncated.</p>
            <button type="button" className="button" onClick={() => openDialog({ shown: 'sequence' })}>
              Your sequences
            </button>
          </>
        )}
      </main>
    </div>
  )
}
