import './outline.css'
import { useProgress } from '../../../state/storage/progress.ts'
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
  const { label, link } = findNextStep(lab, useProgress(), place)
  return (
    <a className="button primary outline-next" href={link}>
      {label}
    </a>
  )
}
