import './sequence.css'
import { useProgress } from '../../state/storage/progress.ts'
import { describeItem, findNextStep, type SequenceItem, type SequencePlace } from './sequence.ts'

interface SequenceProps {
  readonly lab: string
  readonly place: SequencePlace
}

/** One segment for each item of a sequence, half filled once it is started and filled once it is done. */
export function SequenceBar({ items }: { readonly items: readonly SequenceItem[] }) {
  return (
    <span className="sequence-bar" aria-hidden>
      {items.map((item) => (
        <span key={item.link} data-state={describeItem(item)} />
      ))}
    </span>
  )
}

/** The link to what follows a finished item. */
export function NextStepLink({ lab, place }: SequenceProps) {
  const { label, link } = findNextStep(lab, useProgress(), place)
  return (
    <a className="button primary sequence-next" href={link}>
      {label}
    </a>
  )
}
