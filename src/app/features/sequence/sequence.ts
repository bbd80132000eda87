import { labIds } from '../../../labs/catalog.ts'
import { type LabProgress, type Progress, selectLabProgress } from '../../state/progress.ts'
import { SYSTEM } from '../../state/system.ts'
import recorded from './outline.json' with { type: 'json' }

/** A task or challenge of a lab. The outline is recorded from the labs, so that listing it loads none of them. */
export interface OutlineEntry {
  /** `task`, `challenge`, `design` (a design challenge) or `code` (the coding task). */
  readonly kind: string
  readonly key: string
  readonly title: string
  /** The title of the design slot, if the answer is a diagram. */
  readonly slot?: string
  /** The keys of the design slot's tasks that it includes, separated by spaces. Passing all of them solves it. */
  readonly designs?: string
}

/** One item of a lab's sequence: its lesson, a task or a challenge. */
export interface SequenceItem extends OutlineEntry {
  /** "Task 1.1: Circuit breaker state machine". */
  readonly label: string
  readonly link: string
  readonly done: boolean
}

const outline: Readonly<Record<string, readonly OutlineEntry[]>> = recorded

export const WRITE_THE_CODE = 'Write the code'

/** The tasks in which the learner writes a mechanism, with their labs. */
export const codingTasks: readonly (OutlineEntry & { readonly lab: string })[] = Object.entries(outline).flatMap(
  ([lab, entries]) => entries.filter(({ kind }) => kind === 'code').map((entry) => ({ ...entry, lab })),
)

/** Returns the URL fragment that opens a task or a design challenge with the learner's saved work. */
export const taskLink = (lab: string, key: string): string => `#/${lab}?task=${key}`

/** Returns the URL fragment that opens a lesson at the saved step. The builder's own address opens no lesson. */
export const lessonLink = (lab: string, progress: Progress): string =>
  lab === SYSTEM ? `#/${lab}?lesson=${Math.max(0, selectLabProgress(progress, lab).tourStep) + 1}` : `#/${lab}`

function toItem(lab: string, { solved, designs, tasks }: LabProgress, entry: OutlineEntry): SequenceItem {
  const { kind, key, title } = entry
  if (kind === 'challenge')
    return { ...entry, label: `Challenge: ${title}`, link: `#/${lab}?challenge=${key}`, done: key in solved }
  const wasPassed = entry.designs?.split(' ').every((each) => each in designs) ?? false
  return {
    ...entry,
    label: `${kind === 'task' ? `Task ${key}` : kind === 'code' ? WRITE_THE_CODE : 'Design challenge'}: ${title}`,
    link: taskLink(lab, key),
    done: wasPassed || tasks?.[key]?.solution !== undefined,
  }
}

/** Lists a lab's lesson, tasks and challenges in order. */
export function listSequence(lab: string, progress: Progress): readonly SequenceItem[] {
  const own = selectLabProgress(progress, lab)
  return [
    { ...LESSON, title: 'Lesson', label: 'Lesson', link: lessonLink(lab, progress), done: own.tourDone },
    ...(outline[lab] ?? []).map((entry) => toItem(lab, own, entry)),
  ]
}

/** Whether a lab is finished only with this item. Challenges and the coding task are optional. */
export const isRequired = ({ kind }: SequenceItem): boolean => kind === 'lesson' || kind === 'task'

/** Where the learner is in a sequence. */
export type SequencePlace = Pick<OutlineEntry, 'kind' | 'key'>

export const LESSON: SequencePlace = { kind: 'lesson', key: '' }

export const isAt = (item: SequencePlace, { kind, key }: SequencePlace): boolean =>
  item.kind === kind && item.key === key

/** Returns the next unsolved task or challenge, then a skipped one, and finally the next lab. */
export function findNextStep(
  lab: string,
  progress: Progress,
  place: SequencePlace,
): Pick<SequenceItem, 'label' | 'link'> {
  const items = listSequence(lab, progress)
  const index = items.findIndex((item) => isAt(item, place))
  const open = [...items.slice(index + 1), ...items.slice(1, Math.max(0, index))].find(({ done }) => !done)
  if (open?.kind === 'code') return { label: `Next: ${WRITE_THE_CODE}`, link: open.link }
  if (open) {
    const label = open.kind === 'task' ? `Next task: ${open.key}` : 'Next challenge:'
    return { label: `${label} ${open.title}`, link: open.link }
  }
  return findNextLab(lab)
}

/** Returns the next lab, or the reflection page after the last. The builder's lesson leads to its first incident. */
export function findNextLab(lab: string): Pick<SequenceItem, 'label' | 'link'> {
  if (lab === SYSTEM) return { label: 'Next: An incident', link: '#/system/autoscaling-overload' }
  const next = labIds[labIds.indexOf(lab) + 1]
  return { label: next ? 'Next lab' : 'Next: Reflection', link: `#/${next ?? 'reflection'}` }
}

export const describeSequence = (items: readonly SequenceItem[]): string =>
  `${items.filter(({ done }) => done).length} of ${items.length} done`
