import type { Highlight } from '../../../contract/lab.ts'
import type { Subject } from '../diagram-frame.ts'
import { type Arrow, type Emphasis, listFeaturedArrows, WIDTH } from './marks.ts'

/**
 * Reduces a diagram's highlights to the event being explained: its arrow (or else the latest arrow), and the states
 * that are current or still cause trouble. A flowchart that shows traffic percentages is returned unchanged.
 */
export function singleOut(
  emphasis: Emphasis,
  drawn: readonly Arrow[],
  { key }: Subject,
  { troubled = {} }: Highlight,
): Emphasis {
  if (emphasis.shares.size > 0) return emphasis
  const named = listFeaturedArrows(drawn, key, emphasis.arrows).filter((arrow) => emphasis.arrows.has(arrow))
  const latest = named.every((arrow) => emphasis.latest.includes(arrow)) ? emphasis.latest : named
  if (latest.length === 0) return emphasis
  const arrows = [...emphasis.arrows]
    .filter(([arrow]) => latest.includes(arrow))
    .map(([arrow, mark]) => [arrow, named.includes(arrow) ? { ...mark, width: WIDTH.fired } : mark] as const)
  const nodes = [...emphasis.nodes].filter(([node, { fill }]) => fill !== 'passed' || node in troubled)
  return { ...emphasis, arrows: new Map(arrows), latest, nodes: new Map(nodes) }
}
