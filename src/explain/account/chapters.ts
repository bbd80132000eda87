// The rules that decide what a chapter holds. None of them needs a simulation.
import { groupBy } from '../../base/group-by.ts'
import type { Millis } from '../../base/units.ts'
import { type Episode, isInForce } from '../../scenario/episodes.ts'
import type { Beat } from '../types.ts'
import type { Action } from './actions.ts'

/** A chapter tells at most this many events. */
const MAX_EVENTS = 5

/** A moment at which one of a lab's rules applied. */
export interface RuleMatch {
  readonly beat: Beat
  /** The rule's index. A lab declares the most important first. */
  readonly rule: number
  readonly isDetail: boolean
}

/** Whether a match only continues an earlier one with the same title, from less than `gap` before. */
function continues({ beat }: RuleMatch, previous: RuleMatch | undefined, gap: Millis): boolean {
  return previous?.beat.title === beat.title && beat.position.time - previous.beat.position.time < gap
}

/**
 * Selects each chapter's events from its matches, in order of time: the first of each rule, unless it was already going
 * on before the action. A detail is told in only one chapter, and gives way first if there are too many.
 */
export function selectEvents(chapters: readonly (readonly RuleMatch[])[], gap: Millis): readonly (readonly Beat[])[] {
  const latest = new Map<number, RuleMatch>()
  const told = new Set<number>()
  return chapters.map((matches) => {
    const firsts = [...groupBy(matches, ({ rule }) => rule).values()].map(([first]) => first)
    const chosen = firsts
      .filter((match) => !continues(match, latest.get(match.rule), gap) && !(match.isDetail && told.has(match.rule)))
      .sort((a, b) => Number(a.isDetail) - Number(b.isDetail) || a.rule - b.rule)
      .slice(0, MAX_EVENTS)
    for (const match of matches) latest.set(match.rule, match)
    for (const { rule } of chosen) told.add(rule)
    return firsts.filter((match) => chosen.includes(match)).map(({ beat }) => beat)
  })
}

/** Selects the faults and changes of load that are in force at a time. A setting of the mechanism is neither. */
export const selectInForce = (episodes: readonly Episode[], time: Millis): readonly Episode[] =>
  episodes.filter((episode) => episode.group !== 'mechanism' && isInForce(episode, time))

/**
 * Returns the index of the chapter at which a story with several faults opens: that of the culprit or, if no harm was
 * counted, of the last fault before the trouble. A story with one fault has none, and plays straight through.
 */
export function findMainChapter(
  actions: readonly Pick<Action, 'episode' | 'kind' | 'positions'>[],
  culprit: { readonly key: string; readonly worstAt: Millis } | undefined,
  troubleAt: Millis = 0,
): number | undefined {
  const faults = actions.filter(({ kind }) => kind === 'fault')
  if (faults.length < 2) return undefined
  const main = faults.findLast(({ episode, positions }) =>
    culprit ? episode.key === culprit.key && positions[0]!.time <= culprit.worstAt : positions[0]!.time <= troubleAt,
  )
  return actions.indexOf(main ?? faults[0]!)
}
