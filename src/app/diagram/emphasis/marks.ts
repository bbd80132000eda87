import type { Highlight } from '../../../contract/lab.ts'
import type { Tone } from '../../../machine/part.ts'
import type { DiagramFrame } from '../diagram-frame.ts'

/** A drawn arrow. Several transitions may share one, and a transition with several sources has one for each. */
export interface Arrow {
  readonly keys: readonly string[]
  readonly from: string
}

/** How an arrow that has been taken is lit. */
export interface ArrowMark {
  /** The transition that labels it. */
  readonly key: string
  /** In screen pixels. An arrow without a mark is thinner than any with one. */
  readonly width: number
  /** `plain` is the accent colour. */
  readonly tone: Tone
}

export interface NodeMark {
  /** `passed` is a state that was entered and left a moment ago. */
  readonly fill: 'solid' | 'tint' | 'passed'
  /** Replaces the node's own tone. */
  readonly tone?: Tone
}

/** Everything that a diagram marks at one position. */
export interface Emphasis {
  readonly arrows: ReadonlyMap<Arrow, ArrowMark>
  /** The arrows of the latest transition or path, in order. Empty while a flowchart shows shares. */
  readonly latest: readonly Arrow[]
  /** The arrows that can fire next. */
  readonly next: readonly Arrow[]
  readonly nodes: ReadonlyMap<string, NodeMark>
  /** Each outcome's share of the recent traffic, from 0 to 1. */
  readonly shares: ReadonlyMap<string, number>
}

/** `trace` shows how the run got here, `routine` is the least for anything recent, and `full` is all of the traffic. */
export const WIDTH = { trace: 1.5, routine: 2, recent: 2.5, fired: 4, full: 6 } as const

export const isFailure = (tone: Tone | undefined): boolean =>
  tone === 'failed' || tone === 'refused' || tone === 'suspect'

export const markTroubled = ({ troubled = {} }: Highlight): readonly (readonly [string, NodeMark])[] =>
  Object.entries(troubled).map(([node, tone]) => [node, { fill: 'solid', tone }])

export const startsIn = ({ from }: Pick<Arrow, 'from'>, state: string): boolean =>
  state === from || state.startsWith(`${from}.`)

/** Returns the items with the greatest value. */
export function listGreatest<Item>(items: readonly Item[], measure: (item: Item) => number): readonly Item[] {
  const greatest = Math.max(...items.map(measure))
  return items.filter((item) => measure(item) === greatest)
}

/** The arrows that stand for a transition. If it has several sources and is marked, only the one that it took. */
export function listFeaturedArrows(
  drawn: readonly Arrow[],
  key: string | undefined,
  marked: Emphasis['arrows'],
): readonly Arrow[] {
  const all = drawn.filter(({ keys }) => key !== undefined && keys.includes(key))
  return listGreatest(all, (arrow) => Number(marked.get(arrow)?.key === key))
}

/** The transitions of one step or request, in order, with the states that they left if those are known. */
export type SinglePath = readonly { readonly key: string; readonly from?: string | undefined }[]

export type DecideEmphasis = (frame: DiagramFrame, highlight: Highlight, path: SinglePath | undefined) => Emphasis
