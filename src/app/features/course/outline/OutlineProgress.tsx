import type { OutlinePlace } from './place.ts'
import './outline.css'
import { useEveningStop } from '../../../state/page/evening.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import { findEveningStep } from './evening.ts'
import { useHomeworkStop } from './homework.ts'
import { describeItem, findNextStep, type OutlineItem } from './outline.ts'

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

/** Returns what follows an item: in the homework or the evening that the learner is following, and otherwise in its lab. */
export function useNextStep(lab: string, place: OutlinePlace): Pick<OutlineItem, 'label' | 'link'> {
  const progress = useProgress()
  const stop = useEveningStop(lab, place.key)
  const homework = useHomeworkStop(lab, place)
  if (homework) return homework.next
  return stop === undefined ? findNextStep(lab, progress, place) : findEveningStep(progress, stop)
}
