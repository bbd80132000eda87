import { DESIGN, declaredVersionOf, designOf, VERSION_MARKER } from '../../contract/design/design-slot.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import { readSavedValues } from '../answers/saved-answer.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { LabTask } from '../model/task-kinds.ts'

/** Where an answer came from, and whose it is. */
export type Origin = Readonly<Record<'source' | 'name', string>>

export interface Candidate {
  readonly answer: TaskAnswer
  readonly afterReference: boolean | undefined
  /** Whether the learner's browser marked this answer as solved. */
  readonly isMarked?: boolean
}

/** What was handed in for one task. */
export interface Submission extends Origin {
  /** It is undefined if the input names no known task. */
  readonly about?: LabTask | undefined
  /** The answers to check, up to the first that passes. */
  readonly candidates: readonly Candidate[]
  /** Present for a drill, which is no task and has no candidates. `packed` is the `d` of its link, if it has an answer. */
  readonly drill?: { readonly id: string; readonly packed?: string; readonly gaveUp?: boolean }
  /** Why there are no candidates. With candidates, a remark that precedes the verdict's text. */
  readonly note?: string
  readonly isUnreadable?: boolean
}

export const unreadable = (origin: Origin, note: string, about?: LabTask): Submission => ({
  ...origin,
  about,
  candidates: [],
  note,
  isUnreadable: true,
})

export const describeUnknownTask = (lab: string, task: string): string =>
  `This version of Setpoint has no task ${quoteUntrusted(task)} in the lab ${quoteUntrusted(lab)}.`

/** Reads a source as the page's editor does when it is pasted. The marker comes last, so that line numbers stay. */
function asPasted({ task }: LabTask, source: string): string {
  const text = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
  return task.kind === 'diagram' && declaredVersionOf(text) === undefined ? `${text}\n${VERSION_MARKER}` : text
}

/** Reads an answer that was written outside the page. */
export function readWrittenAnswer(about: LabTask, source: string, values: TaskAnswer): Submission {
  const design = values[DESIGN]
  const pasted = typeof design === 'string' ? { ...values, [DESIGN]: asPasted(about, design) } : values
  const { answer, problems } = readSavedValues(about.lab, about.task, pasted)
  if (!answer || problems.length > 0) return unreadable({ source, name: '' }, problems.join(' '), about)
  return { source, name: '', about, candidates: [{ answer, afterReference: undefined }] }
}

/** Returns a function that names an earlier source of the same diagram or code. Only spacing may differ. */
export function createCopyFinder(): (submission: Submission, candidate: Candidate) => string {
  const firsts = new Map<string, string>()
  const compact = (design: string): string => design.replace(/%% setpoint: \d|\s+/g, '')
  return ({ about, source }, { answer }) => {
    if (!about || answer[DESIGN] === undefined) return ''
    const text = compact(designOf(answer))
    if (text === compact(designOf(about.task.reference))) return 'reference'
    const key = `${about.lab.id} ${about.task.key} ${text}`
    const first = firsts.get(key)
    if (first === undefined) firsts.set(key, source)
    return first ?? ''
  }
}
