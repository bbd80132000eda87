// Finds the columns or series that count the same requests as another, so that they are not added to it.
import { groupBy } from '../../base/group-by.ts'
import type { ImportFailure } from '../../contract/tools.ts'

interface Named {
  readonly name: string
}

/** The load is what arrived. A name without a stage ranks next, then what was completed, and last what was planned. */
const STAGES: readonly (readonly [rank: number, words: RegExp])[] = [
  [0, /^(?:sent|offered|incoming|arriv\w+|received|issued|started|submitted|attempted|generated)$/],
  [1, /^(?:actual|observed|measured|real|true|achieved|raw)$/],
  [3, /^(?:complete[d]?|finished|processed|served|handled|answered|delivered|responses?|goodput|throughput)$/],
  [4, /^(?:target|pred\w*|forecast\w*|expected|planned|desired|estimated?|baseline|smooth\w*|rolling|lag\d*|yhat)$/],
]
const UNSTAGED = 2
/** Words that name the load or its unit, and so do not tell two sources apart. */
const GENERIC = /^(?:requests?|reqs?|[rq]p[smh]|load|traffic|rate|count|number|num|of|per|s|sec|second|min|minute|y)$/

const splitWords = (name: string): readonly string[] =>
  name
    .slice(0, 500)
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu) ?? []

const rankOf = (word: string): number | undefined => STAGES.find(([, words]) => words.test(word))?.[0]

/** Returns what a name says about whose requests it counts: “api” for “api_requests_sent”. */
const sourceOf = ({ name }: Named): string =>
  splitWords(name)
    .filter((word) => rankOf(word) === undefined && !GENERIC.test(word))
    .join(' ')

function stageOf({ name }: Named): number {
  const ranks = splitWords(name).flatMap((word) => rankOf(word) ?? [])
  // A predicted arrival rate is a prediction, but an actual throughput is no more than a throughput.
  return ranks.length > 0 ? Math.max(...ranks) : UNSTAGED
}

/** Of the stages at which one source's requests were counted, keeps the one that is closest to their arrival. */
export function keepEarliestStage<Item extends Named>(items: readonly Item[]): readonly Item[] {
  const kept = [...groupBy(items, sourceOf).values()].flatMap((group) => {
    const best = group.reduce((rank, item) => Math.min(rank, stageOf(item)), Infinity)
    return group.filter((item) => stageOf(item) === best)
  })
  const chosen = new Set(kept)
  return items.filter((item) => chosen.has(item))
}

/** Refuses to add up what may be the same requests. `names` are quoted already. */
export const describeAmbiguity = (names: string, first: string): ImportFailure => ({
  failed:
    `${names} may count the same requests, so they cannot be added up. ` +
    `Select one, as in --import 'file#${first.slice(0, 200)}', or remove the others from the file.`,
})

/**
 * Returns the items that add up to the load. One that names no source, such as “requests”, includes those that do.
 * Returns undefined if that cannot be so, or if several have different names for the whole load.
 */
export function selectDistinct<Item extends Named>(
  items: readonly Item[],
  sizeOf: (item: Item) => number,
): readonly Item[] | undefined {
  const staged = keepEarliestStage(items)
  const wholes = staged.filter((item) => item.name !== '' && sourceOf(item) === '' && stageOf(item) <= UNSTAGED)
  const [whole] = wholes
  if (!whole || staged.every(({ name }) => name === whole.name)) return staged
  const size = sizeOf(whole)
  return wholes.length === 1 && staged.every((item) => sizeOf(item) <= size) ? wholes : undefined
}
