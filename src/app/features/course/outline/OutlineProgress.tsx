import './outline.css'
import { useEveningStop } from '../../../state/page/evening.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import { findEveningStep } from './evening.ts'
import { describeItem, findNextStep, type OutlineItem, type OutlinePlace } from './outline.ts'

interface OutlineProps {
  readonly lab: string
  readonly place: OutlinePlace
}

/** One segment for each item of an outline, half filled once it is started and filled once it is done. */
export function OutlineBar({ items }: { readonly items: readonly OutlineItem[] }) {
  return (
    <span className="outline-bar" aria-hidden>
      {items.map((item) => (
        <span key={item.link} data-state={describeItem(item)} />
      ))}
    </span>
  )
}

/** The link to what follows a finished item. */
export function NextStepLink({ lab, place }: OutlineProps) {
  const progress = useProgress()
  const stop = useEveningStop(lab, place.key)
  const { label, link } = stop === undefined ? findNextStep(lab, progress, place) : findEveningStep(progress, stop)
  return (
    <a className="button primary outline-next" href={link}>
      {label}
    </a>
  )
}
