import { useProgress } from '../../../state/storage/progress.ts'
import { describeOutline, isRequired, listOutline } from './outline.ts'

/** A lab's progress count, for pages that load the course's outline only when they need it. */
export default function LabCount({ lab }: { readonly lab: string }) {
  return describeOutline(listOutline(lab, useProgress()).filter(isRequired))
}
