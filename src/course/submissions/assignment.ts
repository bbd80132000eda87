import type { Course } from '../model/task-kinds.ts'
import type { Submission } from './submission.ts'

/** The tasks to check, and those of them that every learner must answer. */
export interface Assignment {
  readonly checked: Course
  readonly required: Course
}

/** The submissions of one file, link or written answer. */
interface Source {
  readonly source: string
  readonly isFile: boolean
  readonly submissions: readonly Submission[]
}

/**
 * Drops the answers to other tasks, and adds one without candidates for each task that a learner left out of all sources.
 * A name is the same learner in every source. Answers without a name belong together only within their source.
 */
export function applyAssignment(sources: readonly Source[], { checked, required }: Assignment): readonly Submission[] {
  const identify = (name: string, index: number): string | number => name.trim().toLowerCase() || index
  const learners = new Map<string | number, { name: string; last: number; own: Submission[] }>()
  for (const [last, { submissions }] of sources.entries()) {
    for (const each of submissions.filter(({ about, isUnreadable }) => about || !isUnreadable)) {
      const own = learners.get(identify(each.name, last))?.own ?? []
      own.push(each)
      learners.set(identify(each.name, last), { name: each.name, last, own })
    }
  }
  return sources.flatMap(({ source, isFile, submissions }, index) => {
    const kept = submissions.filter(({ name, about, candidates, isUnreadable }) => {
      if (!about) return isUnreadable || required.length === 0
      const isBlank = name !== '' && candidates.length === 0 && !isUnreadable
      const others = isBlank ? learners.get(identify(name, index))!.own : []
      return checked.includes(about) && !others.some((each) => each.about === about && each.candidates.length > 0)
    })
    // A link or a written answer is about one task, so it leaves out no other.
    const expected = isFile || required.length === 1 ? required : []
    const missing = [...learners.values()].flatMap(({ name, last, own }) =>
      expected
        .filter((about) => last === index && !own.some((each) => each.about === about))
        .map((about) => ({ source, name, about, candidates: [], note: 'There is no answer to this task.' })),
    )
    return [...kept, ...missing]
  })
}
