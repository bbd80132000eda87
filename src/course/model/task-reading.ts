import type { DesignSlot } from '../../contract/design/design-slot.ts'
import { TASK_MARKER, withoutTaskMarker } from '../../contract/design/task-marker.ts'
import type { AnyLab } from '../../contract/lab.ts'

/** Returns a diagram as a task runs it: informal labels get no condition that they do not state. Other diagrams are unchanged. */
export function asTaskDesign({ review }: DesignSlot<AnyLab>, text: string): string {
  const marked = withoutTaskMarker(text) + TASK_MARKER
  return JSON.stringify(review(marked)) === JSON.stringify(review(text)) ? text : marked
}

/** The editor redraws whenever its slot changes, so each lab's slots are wrapped once. */
const taskSlots = new WeakMap<object, readonly DesignSlot<AnyLab>[]>()

/** Returns a lab whose slots read every diagram as a task does, so that a task's editor shows what will be judged. */
export function withTaskReading(lab: AnyLab): AnyLab {
  const plain = lab.designSlot!.all()
  const slots: readonly DesignSlot<AnyLab>[] =
    taskSlots.get(plain) ??
    plain.map((slot) => ({
      ...slot,
      all: () => slots,
      selectedBy: (text) => slots[plain.indexOf(slot.selectedBy(text))]!,
      review: (text) => slot.review(withoutTaskMarker(text) + TASK_MARKER),
      install: (text) => slot.install(asTaskDesign(slot, text)),
    }))
  taskSlots.set(plain, slots)
  return { ...lab, designSlot: slots[plain.indexOf(lab.designSlot!)]! }
}
