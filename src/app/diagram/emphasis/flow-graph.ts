import type { Flow, FlowEdge } from '../../../machine/flow.ts'
import type { Tone } from '../../../machine/part.ts'
import type { Arrow } from './marks.ts'

/** A drawn edge of a flowchart. */
export interface Link {
  readonly key: string
  readonly part: number
  readonly arrow: Arrow
  readonly from: string
  readonly to: string
  readonly isData: boolean
  readonly tone: Tone
}

/** The drawn part of a flowchart. */
export interface FlowGraph {
  readonly links: readonly Link[]
  /** The nodes between which the traffic is divided. */
  readonly outcomes: readonly string[]
}

export function toFlowGraph(flow: Flow, offset: number, arrows: readonly Arrow[]): FlowGraph {
  const drawn = arrows.flatMap((arrow) => arrow.keys.map((key) => ({ key, arrow, edge: flow.edges[key]! })))
  const paths = drawn.map(({ edge }) => edge).filter(({ isData }) => !isData)
  const listTargets = (node: string): readonly string[] => [
    ...new Set(paths.filter(({ from }) => from === node).map(({ to }) => to)),
  ]
  const nodes = [...new Set(paths.flatMap(({ from, to }) => [from, to]))]
  const isEnd = (node: string): boolean =>
    flow.nodes[node]!.shape === 'end' || (flow.nodes[node]!.shape !== 'cell' && listTargets(node).length === 0)
  const outcomes = nodes.filter((node) => flow.outcomes?.includes(node) ?? isEnd(node))

  /** The tone of the outcome that a node leads to without another branch. */
  const findOutcomeTone = (node: string, seen: readonly string[]): Tone | undefined => {
    if (outcomes.includes(node)) return flow.nodes[node]!.tone
    const [only, other] = listTargets(node)
    return only === undefined || other !== undefined || seen.includes(node)
      ? undefined
      : findOutcomeTone(only, [...seen, node])
  }
  const toneOf = ({ to, tone }: FlowEdge<string>): Tone => {
    const outcome = findOutcomeTone(to, [])
    // A detour that ends well, such as a wait, keeps its warning.
    return (outcome === 'fine' && tone === 'caution' ? tone : outcome) ?? tone ?? flow.nodes[to]!.tone ?? 'plain'
  }
  const links = drawn.map(({ key, arrow, edge }): Link => {
    const { from, to, isData = false } = edge
    return {
      key,
      part: offset + flow.partKeys.indexOf(key),
      arrow,
      from,
      to,
      isData,
      tone: isData ? 'plain' : toneOf(edge),
    }
  })
  return { links, outcomes }
}
