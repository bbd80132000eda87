import type { ListedLab } from '../../features/site/catalog/lab-list.ts'
import { playLink } from '../../state/page/lab-links.ts'
import { selectLabProgress, useProgress } from '../../state/storage/progress.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

// A thumbnail is decoration, so one that fails to load is left empty.
const LabThumbnail = lazyComponent('The thumbnail', () => afterFirstPicture(() => import('./lab-thumbnails.tsx')), {
  frame: () => null,
})
const LabCount = lazyComponent(
  'The progress',
  () => afterFirstPicture(() => import('../../features/course/outline/LabCount.tsx')),
  {
    frame: () => null,
  },
)

/** A link to a lab, with its thumbnail, number, question and, once opened, its progress. */
export function LabCard({ listed: { id, number, title, question } }: { readonly listed: ListedLab }) {
  const opened = useProgress((state) => selectLabProgress(state, id).opened)
  return (
    <a className="lab-card" href={playLink(id)}>
      <span className="card-thumbnail">
        <LabThumbnail id={id} />
      </span>
      <span className="lab-card-text">
        <span>
          <span className="lab-card-number">{number}</span> {title}
        </span>{' '}
        <span className="lab-card-question">{question}</span>
      </span>
      {opened && (
        <span className="standing">
          <LabCount lab={id} />
        </span>
      )}
    </a>
  )
}
