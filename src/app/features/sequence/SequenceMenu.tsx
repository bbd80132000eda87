import './sequence.css'
import { ChevronDown } from 'lucide-react'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { useProgress } from '../../state/storage/progress.ts'
import { Menu } from '../../ui/Menu.tsx'
import {
  describeItem,
  describeSequence,
  findNextStep,
  isAt,
  listSequence,
  type SequenceItem,
  type SequencePlace,
} from './sequence.ts'

interface SequenceProps {
  readonly lab: string
  readonly place: SequencePlace
}

/** One segment for each item of a sequence, half filled once it is started and filled once it is done. */
export function SequenceBar({
  items,
  place,
}: {
  readonly items: readonly SequenceItem[]
  readonly place?: SequencePlace
}) {
  return (
    <span className="sequence-bar" aria-hidden>
      {items.map((item) => (
        <span
          key={item.link}
          data-state={describeItem(item)}
          data-current={(place && isAt(item, place)) || undefined}
        />
      ))}
    </span>
  )
}

/** The progress through a lab's lesson, tasks and challenges, with a menu that opens any of them. */
export function SequenceMenu({ lab, place }: SequenceProps) {
  const items = listSequence(lab, useProgress())
  const status = `Lab: ${describeSequence(items)}`
  return (
    <Menu
      label={`${status}. Lesson, tasks and challenges`}
      className="button plain sequence-button"
      align="end"
      button={
        <>
          {/* A lesson has its own strip of steps. */}
          {place.kind !== 'lesson' && <SequenceBar items={items} place={place} />}
          {status}
          <ChevronDown size={14} strokeWidth={1.75} aria-hidden />
        </>
      }
      items={items.map((item) => {
        const note = [isAt(item, place) && 'You are here', describeItem(item)].filter(Boolean).join(' · ')
        return { key: item.link, label: item.label, ...(note && { note }), onSelect: () => location.assign(item.link) }
      })}
    />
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

/** A lab's sequence as links, with its count. */
export function SequenceLinks({ lab }: { readonly lab: string }) {
  const items = listSequence(lab, useProgress())
  return (
    <nav className="card sequence-links" aria-label="Lesson, tasks and challenges">
      <h3>Lab: {describeSequence(items)}</h3>
      {items.map((item) => (
        <a key={item.link} href={item.link}>
          {item.label}{' '}
          <small>
            {item.done && <ToneShape tone="fine" />} {describeItem(item)}
          </small>
        </a>
      ))}
    </nav>
  )
}
