import { QUANTITY } from '../../../ui/quantity-pattern.ts'
import type { TermUse } from '../../../ui/terms/store.ts'
import { type GlossaryTerm, glossaryTerms } from './glossary-terms.ts'

const MAX_MARKS_PER_SENTENCE = 2

export interface TermFinder {
  /** Every use of a term, in order. */
  readonly findAll: (text: string) => readonly (GlossaryTerm & TermUse)[]
  /** The first use of each term, and at most two in a sentence. The lab's own terms win, and basic ones come last. */
  readonly choose: (text: string) => readonly TermUse[]
}

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/** Finds the glossary's terms and their plurals, with the meanings that they have in a lab. */
export function createTermFinder(lab: string): TermFinder {
  const byWord = new Map(
    glossaryTerms
      .filter(({ isLocal, labs }) => !isLocal || labs.includes(lab))
      .flatMap((entry) => [entry.term, ...(entry.also ?? [])].map((word) => [word.toLowerCase(), entry] as const)),
  )
  const words = [...byWord.keys()].sort((a, b) => b.length - a.length).map(escaped)
  const pattern = new RegExp(`(?<![\\w-])(${words.join('|')})s?(?![\\w-])`, 'gi')
  const rank = ({ isBasic, labs }: GlossaryTerm): number => (isBasic ? 2 : Number(!labs.includes(lab)))
  const findAll = (text: string): (GlossaryTerm & TermUse)[] =>
    [...text.matchAll(pattern)].map(({ 0: whole, 1: word = '', index }) => ({
      ...byWord.get(word.toLowerCase())!,
      start: index,
      end: index + whole.length,
    }))
  const choose = (text: string): readonly TermUse[] => {
    const sentenceOf = ({ start }: TermUse): number => text.slice(0, start).split(/[.?!]\**\s/).length
    const chosen: TermUse[] = []
    for (const use of findAll(text).sort((a, b) => rank(a) - rank(b))) {
      if (use.isUnmarked) continue
      const marks = chosen.filter((other) => sentenceOf(other) === sentenceOf(use)).length
      if (marks < MAX_MARKS_PER_SENTENCE && !chosen.some(({ term }) => term === use.term)) chosen.push(use)
    }
    // The mark of a unit, as in "6 pods", includes its number, so that the two stay on one line.
    const quantities = [...text.matchAll(new RegExp(QUANTITY, 'g'))]
    const startOf = ({ start, end }: TermUse): number =>
      quantities.find(({ 0: whole, index }) => index + whole.length === end && !/\w/.test(text[index - 1] ?? ''))
        ?.index ?? start
    return chosen.map((use) => ({ ...use, start: startOf(use) })).sort((a, b) => a.start - b.start)
  }
  return { findAll, choose }
}
