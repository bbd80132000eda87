import type { ListedLab } from '../../features/catalog/lab-list.ts'
import { selectLabProgress, useProgress } from '../../state/progress.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

// A thumbnail is decoration, so one that fails to load is left empty.
const LabThumbnail = lazyComponent('The thumbnail', () => afterFirstPicture(() => import('./lab-thumbnails.tsx')), {
  frame: () => null,
})

/** A link to a lab, with its thumbnail, number, question and, once opened, the number of solved challenges. */
export function LabCard({ listed: { id, number, title, question, lab } }: { readonly listed: ListedLab }) {
  const opened = useProgress((state) => selectLabProgress(state, id).opened)
  const solved = useProgress((state) => Object.keys(selectLabProgress(state, id).solved).length)
  return (
    <a className="lab-card" href={`#/${id}`}>
      <span className="card-thumbnail">
        <LabThumbnail id={id} />
      </span>
      <span className="lab-card-text">
        <span>
          <span className="lab-card-number">{number}</span> {title}
        </span>{' '}
        <span className="lab-card-question">{question}</span>
      </span>
      {opened && lab && (
        <span className="standing">
          {solved}/{lab.challenges.length}
          <span className="unseen"> challenges solved</span>
        </span>
      )}
    </a>
  )
}
