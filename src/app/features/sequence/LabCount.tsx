import { useProgress } from '../../state/storage/progress.ts'
import { describeSequence, listSequence } from './sequence.ts'

/** A lab's progress count, for pages that load the course's outline only when they need it. */
export default function LabCount({ lab }: { readonly lab: string }) {
  return describeSequence(listSequence(lab, useProgress()))
}
