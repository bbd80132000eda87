import { groupBy } from '../../base/group-by.ts'
import { normalizeName, type Source, type Submission } from './submission.ts'

export interface Learner {
  readonly submissions: readonly Submission[]
  /** The last source with one of the submissions. */
  readonly last: Source
  readonly hasNamesake: boolean
}

/**
 * Finds the learner of each submission. A name is one learner in all sources, unless it has two addresses or student
 * numbers, or one table or folder has it for different rows or files. Nameless answers belong together only in their source.
 */
export function identifyLearners(sources: readonly Source[], isByName: boolean): ReadonlyMap<Submission, Learner> {
  const all = sources.flatMap((source, index) =>
    source.submissions
      .filter(({ isSkipped }) => !isSkipped)
      .map((submission) => {
        const { name, key, id = '', variant = '', scope = index } = submission
        const group = normalizeName(key || name) || `${index}\n${variant}`
        return { submission, source, scope, group, id: normalizeName(id), variant: normalizeName(variant) }
      }),
  )
  const learners = new Map<Submission, Learner>()
  for (const named of groupBy(all, ({ group }) => group).values()) {
    const byScope = groupBy(named, ({ scope }) => scope)
    const byKindOfId = groupBy(named, ({ id }) => (id === '' ? 'none' : id.includes('@')))
    const differ = (groups: Iterable<typeof named>, field: 'id' | 'variant'): boolean =>
      [...groups].some((group) => group.some((each) => each[field] !== group[0]![field]))
    const hasNamesake = !isByName && (differ(byScope.values(), 'variant') || differ(byKindOfId.values(), 'id'))
    for (const own of groupBy(named, ({ id, variant }) => hasNamesake && (id || variant)).values()) {
      const learner = { submissions: own.map(({ submission }) => submission), last: own.at(-1)!.source, hasNamesake }
      for (const submission of learner.submissions) learners.set(submission, learner)
    }
  }
  return learners
}
